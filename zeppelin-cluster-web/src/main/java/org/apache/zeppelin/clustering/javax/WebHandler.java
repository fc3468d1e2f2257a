// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import java.io.IOException;
import java.util.Optional;
import javax.servlet.ServletException;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.apache.zeppelin.clustering.hooks.ClusterHooks;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.HandlerWrapper;
import org.eclipse.jetty.server.handler.gzip.GzipHandler;

/**
 * Compresses the static files of Zeppelin's web application, and gives its metrics their type. No
 * other answer is compressed, because its size could reveal a secret. In an outage, it serves the
 * files of the page "Cluster" before Shiro can refuse them. Thread safe.
 */
@TouchesZeppelin("compress the files and the messages of the web interfaces")
public final class WebHandler extends GzipHandler {

  private static final String CLUSTER = "/api/cluster/";

  private WebHandler() {
    setIncludedPaths("*.js", "*.css", "*.svg", "*.ttf");
    setExcludedPaths("/api/*");
  }

  /** Returns Jetty's type, so that the caller links without the class of the other namespace. */
  public static HandlerWrapper create() {
    return new WebHandler();
  }

  @Override
  public void handle(
      String path, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    Optional<Answer> file =
        request.getMethod().equals("GET") && path.startsWith(CLUSTER)
            ? ClusterHooks.cluster().rest().fileWithoutLogin(path.substring(CLUSTER.length()))
            : Optional.empty();
    if (file.isPresent()) {
      base.setHandled(true);
      file.get().headers().forEach(response::setHeader);
      response.setContentType(file.get().contentType());
      response.getOutputStream().write(file.get().body());
      return;
    }
    if (path.equals("/metrics")) {
      // Zeppelin 0.12.1 sends no type, and Prometheus 3 refuses such an answer.
      response.setContentType("text/plain; version=0.0.4; charset=utf-8");
    }
    if (request.getHeader("Range") == null) {
      super.handle(path, base, request, response);
    } else {
      // Jetty would compress the part, and keep the range of the uncompressed file.
      getHandler().handle(path, base, request, response);
    }
  }
}
