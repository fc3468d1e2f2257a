// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import org.eclipse.jetty.server.HttpConnection;
import org.eclipse.jetty.server.Request;

/**
 * Recognises the callback of an OpenID Connect provider by its parameter {@code state}, because its
 * path is configurable. The answer grants nothing: it only makes a server read the latest state.
 */
public final class CallbackRequest {

  private CallbackRequest() {}

  /** True if the calling thread handles such a request. Shiro does not pass on the request. */
  public static boolean isPresent() {
    HttpConnection connection = HttpConnection.getCurrentConnection();
    if (connection == null) {
      return false;
    }
    Request request = connection.getHttpChannel().getRequest();
    return request.getRequestURI() != null && matches(request.getQueryString());
  }

  /**
   * @param query null if the request has none
   */
  static boolean matches(String query) {
    return query != null && ("&" + query).contains("&state=");
  }
}
