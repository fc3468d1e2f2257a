// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.security.Principal;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.inject.Provider;
import javax.ws.rs.HttpMethod;
import javax.ws.rs.container.ContainerRequestContext;
import javax.ws.rs.container.ContainerResponseContext;
import javax.ws.rs.core.HttpHeaders;
import javax.ws.rs.core.SecurityContext;
import org.apache.zeppelin.clustering.hooks.BodyParts;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.service.AuthenticationService;
import org.glassfish.jersey.internal.MapPropertiesDelegate;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ContainerResponse;

/** Passes REST calls from other servers to Zeppelin's REST resources, without HTTP. Thread-safe. */
final class RestDispatcher implements ClusterRest.Dispatcher {

  private static final URI BASE = URI.create("http://cluster/api/");

  /** Property of the requests of this class; it gets the text of the answer. */
  private static final String TEXT = RestDispatcher.class.getName() + ".text";

  /** Property of the same requests; the body of an answer of the module. */
  private static final String PARTS = RestDispatcher.class.getName() + ".parts";

  private final ApplicationHandler application;
  private final RoleLookup roles;

  RestDispatcher(ApplicationHandler application, Provider<AuthenticationService> authentication) {
    this.application = application;
    this.roles = new RoleLookup(authentication);
  }

  @Override
  public Set<String> roles(String user) {
    return roles.of(user);
  }

  @Override
  public ClusterRest.Answer dispatch(ClusterRest.Call call) {
    ContainerRequest request =
        new ContainerRequest(
            BASE,
            BASE.resolve(call.path()),
            call.method(),
            new Unchecked(),
            new MapPropertiesDelegate(),
            application.getConfiguration());
    if (call.contentType() != null) {
      request.header(HttpHeaders.CONTENT_TYPE, call.contentType());
    }
    if (call.accept() != null) {
      request.header(HttpHeaders.ACCEPT, call.accept());
    }
    request.setEntityStream(new ByteArrayInputStream(call.body()));
    AtomicReference<String> text = new AtomicReference<>();
    request.setProperty(TEXT, (Consumer<String>) text::set);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try {
      ContainerResponse response = application.apply(request, body).get();
      String type = response.getMediaType() == null ? null : response.getMediaType().toString();
      if (text.get() == null && request.getProperty(PARTS) != null) {
        return new ClusterRest.Answer(
            response.getStatus(), type, (BodyParts) request.getProperty(PARTS));
      }
      return text.get() == null
          ? new ClusterRest.Answer(response.getStatus(), type, body.toByteArray())
          : new ClusterRest.Answer(response.getStatus(), type, new BodyParts.Text(text.get()));
    } catch (ExecutionException e) {
      throw new IllegalStateException("The REST call failed: " + e.getCause(), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("This server is stopping", e);
    }
  }

  /**
   * Takes the text out of the answer to a call of this class, before Jersey writes it. A buffer
   * would need several times its size, and Jersey reports success also if a write fails.
   */
  static void takeText(ContainerRequestContext request, ContainerResponseContext response) {
    @SuppressWarnings("unchecked")
    Consumer<String> text = (Consumer<String>) request.getProperty(TEXT);
    if (text == null || request.getMethod().equals(HttpMethod.HEAD)) {
      return;
    }
    if (response.getEntity() instanceof String) {
      text.accept((String) response.getEntity());
      response.setEntity("");
    } else {
      text.accept(null);
    }
  }

  /**
   * Takes the body of the answer if the call is one of this class, so that Jersey needs no buffer.
   */
  static boolean takesParts(ContainerRequestContext request, BodyParts body) {
    if (request.getProperty(TEXT) == null) {
      return false;
    }
    request.setProperty(PARTS, body);
    return true;
  }

  /** Placeholder that Jersey requires. Zeppelin uses its own authentication service instead. */
  private static final class Unchecked implements SecurityContext {
    @Override
    public Principal getUserPrincipal() {
      return null;
    }

    @Override
    public boolean isUserInRole(String role) {
      return false;
    }

    @Override
    public boolean isSecure() {
      return false;
    }

    @Override
    public String getAuthenticationScheme() {
      return null;
    }
  }
}
