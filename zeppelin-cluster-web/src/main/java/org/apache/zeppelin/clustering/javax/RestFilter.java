// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import com.google.gson.Gson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.inject.Inject;
import javax.inject.Provider;
import javax.ws.rs.HttpMethod;
import javax.ws.rs.WebApplicationException;
import javax.ws.rs.container.ContainerRequestContext;
import javax.ws.rs.container.ContainerRequestFilter;
import javax.ws.rs.container.ContainerResponseContext;
import javax.ws.rs.container.ContainerResponseFilter;
import javax.ws.rs.container.PreMatching;
import javax.ws.rs.core.HttpHeaders;
import javax.ws.rs.core.MediaType;
import javax.ws.rs.core.Response;
import javax.ws.rs.core.StreamingOutput;
import javax.ws.rs.ext.ExceptionMapper;
import org.apache.zeppelin.clustering.hooks.BodyParts;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.ClusterHooks;
import org.apache.zeppelin.clustering.hooks.ClusterLogins;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.service.AuthenticationService;
import org.eclipse.jetty.http.BadMessageException;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ContainerResponse;
import org.glassfish.jersey.server.monitoring.ApplicationEvent;
import org.glassfish.jersey.server.monitoring.ApplicationEventListener;
import org.glassfish.jersey.server.monitoring.RequestEvent;
import org.glassfish.jersey.server.monitoring.RequestEventListener;
import org.glassfish.jersey.server.spi.AbstractContainerLifecycleListener;
import org.glassfish.jersey.server.spi.Container;
import org.glassfish.jersey.uri.UriTemplate;

/**
 * JAX-RS filter that handles calls to Zeppelin's REST API for the cluster. Zeppelin creates it. It
 * runs inside Zeppelin's REST servlet, and therefore behind Zeppelin's login.
 *
 * <ul>
 *   <li>It answers calls to {@code /api/cluster/...} before Zeppelin does. Releases up to 0.11 have
 *       a resource of the old cluster mode at this path.
 *   <li>It answers calls for which Zeppelin would use the data of one server only.
 *   <li>It forwards calls about a note to the owner of the note.
 *   <li>It refuses routes that could name a note in an unknown way.
 *   <li>It reports calls and their answers to the audit log.
 *   <li>It saves what a call has changed before the answer is sent.
 *   <li>It inserts the ticket into answers to the browser. Zeppelin never gets the ticket, because
 *       it would write it to its log.
 * </ul>
 */
@PreMatching
@TouchesZeppelin("know who makes a REST call that is passed on")
public final class RestFilter extends AbstractContainerLifecycleListener
    implements ContainerRequestFilter,
        ContainerResponseFilter,
        ApplicationEventListener,
        ExceptionMapper<BadMessageException> {

  private static final String PREFIX = "cluster/";
  private static final int LONG_CHARS = 4 << 20;

  /** Property of a request: the module's message about its failure. */
  private static final String REASON = "zeppelin-cluster.reason";

  /** Since 0.12, Zeppelin answers each exception with this text. */
  private static final String NO_REASON =
      "{\"status\":\"error\",\"message\":\"Internal server error\"}";

  private static final String NO_DIRECTORY =
      "Cannot check the password: the directory server or database of logins does not answer, or"
          + " refuses Zeppelin. Try again later, or tell an administrator";

  private static final String UNKNOWN_ROUTE =
      "The call was not executed: zeppelin-cluster does not support this route of Zeppelin, and"
          + " cannot check its rights. Ask an administrator to upgrade the module";

  private final Provider<AuthenticationService> authentication;

  /**
   * @param authentication used only during calls, because Zeppelin creates the service at the first
   *     call
   */
  @Inject
  public RestFilter(Provider<AuthenticationService> authentication) {
    this.authentication = authentication;
  }

  @Override
  public void onStartup(Container container) {
    Cluster cluster = ClusterHooks.cluster();
    if (cluster != null) {
      cluster.rest().serve(new RestDispatcher(container.getApplicationHandler(), authentication));
      cluster.audit().applicationStarts();
      cluster.applicationStarts();
      new TokenFilter(cluster.logins(), cluster.audit()).addToShiro();
    }
  }

  @Override
  public void onEvent(ApplicationEvent event) {}

  @Override
  public RequestEventListener onRequest(RequestEvent begin) {
    return event -> {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && event.getType() == RequestEvent.Type.FINISHED) {
        cluster.rest().handled();
        // An exception that nothing maps has no response, and becomes status 500.
        ContainerResponse response = event.getContainerResponse();
        ContainerRequest request = event.getContainerRequest();
        if (request.getMethod().equals(HttpMethod.GET)
            && request.getRequestUri().getRawQuery() == null) {
          cluster.answered(
              request.getPath(false),
              response == null ? 500 : response.getStatus(),
              event.getException());
        }
      } else if (cluster != null && event.getType() == RequestEvent.Type.REQUEST_MATCHED) {
        requireSupported(cluster.rest(), event.getUriInfo().getMatchedTemplates());
      } else if (event.getType() == RequestEvent.Type.ON_EXCEPTION) {

        reason(event.getException())
            .ifPresent(text -> event.getContainerRequest().setProperty(REASON, text));
      }
    };
  }

  /**
   * A path cannot tell a new route from the id of a note, so this checks what Jersey has matched.
   *
   * @param matched the parts of the route, the last one first
   */
  private static void requireSupported(ClusterRest rest, List<UriTemplate> matched) {
    String route =
        matched.stream()
            .map(UriTemplate::getTemplate)
            .reduce("", (tail, part) -> part + "/" + tail);
    if (!rest.supports(route)) {
      throw new WebApplicationException(
          Response.status(Response.Status.FORBIDDEN)
              .type(MediaType.APPLICATION_JSON)
              .entity(new Gson().toJson(Map.of("status", "FORBIDDEN", "message", UNKNOWN_ROUTE)))
              .build());
    }
  }

  /** The store of logins fails with this exception, which has a status and a reason. */
  @Override
  public Response toResponse(BadMessageException refusal) {
    String status =
        Optional.ofNullable(Response.Status.fromStatusCode(refusal.getCode()))
            .map(Enum::name)
            .orElse("error");
    return Response.status(refusal.getCode())
        .type(MediaType.APPLICATION_JSON)
        .entity(
            new Gson()
                .toJson(Map.of("status", status, "message", String.valueOf(refusal.getReason()))))
        .build();
  }

  /** The module's {@link IOException}s have messages for the user. */
  private static Optional<String> reason(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException
          && cause.getStackTrace().length > 0
          && cause.getStackTrace()[0].getClassName().contains(".zeppelin.clustering.")) {
        return Optional.ofNullable(cause.getMessage());
      }
    }
    return Optional.empty();
  }

  @Override
  public void filter(ContainerRequestContext request) throws IOException {
    Cluster cluster = ClusterHooks.cluster();
    if (cluster == null) {
      return;
    }
    String path = request.getUriInfo().getPath();
    String relative = path.startsWith("/") ? path.substring(1) : path;
    byte[] body = new byte[0];
    String refusal = null;
    try {
      // Jersey's own method fails above 2 GB.
      String length = request.getHeaderString(HttpHeaders.CONTENT_LENGTH);
      long declared = length == null ? -1 : Long.parseLong(length);
      String route = request.getUriInfo().getPath(false);
      body = cluster.rest().body(route, declared, request.getEntityStream());
    } catch (IllegalArgumentException e) {
      refusal = e.getMessage();
    }
    request.setEntityStream(new ReadOnce(body));
    String query = request.getUriInfo().getRequestUri().getRawQuery();
    if (cluster.caller() == null) {
      String whole = request.getUriInfo().getPath(false) + (query == null ? "" : "?" + query);
      cluster.audit().passed(whole, new LoggedIn(authentication.get()), body);
    }
    if (refusal != null) {
      request.abortWith(toResponse(new BadMessageException(400, refusal)));
      return;
    }
    if (climbs(request.getUriInfo().getPath(false))) {
      request.abortWith(Response.status(Response.Status.BAD_REQUEST).build());
      return;
    }
    Optional<String> closed = cluster.access().missingLogins();
    if (closed.isPresent()) {
      request.abortWith(toResponse(new BadMessageException(503, closed.get())));
      return;
    }
    boolean replaced =
        cluster.rest().answersFor(request.getMethod(), request.getUriInfo().getPath(false));
    if ((replaced || relative.startsWith(PREFIX)) && refusesContentType(cluster.rest(), request)) {
      return;
    }
    ClusterRest.Answer answer = null;
    if (relative.startsWith(PREFIX)) {
      answer =
          cluster
              .rest()
              .answer(
                  request.getMethod(),
                  relative.substring(PREFIX.length()),
                  query == null ? "" : query,
                  body,
                  new LoggedIn(authentication.get()));
    } else if (replaced) {
      answer = cluster.rest().answerFor(call(request, body), new LoggedIn(authentication.get()));
    } else if (cluster.rest().aboutNote(request.getUriInfo().getPath(false))) {
      answer = note(cluster, call(request, body));
    } else {
      cluster.rest().begins(request.getMethod(), request.getUriInfo().getPath(false));
    }
    if (answer != null) {
      Response.ResponseBuilder response = Response.status(answer.status());
      answer.headers().forEach(response::header);
      if (answer.parts() != null && RestDispatcher.takesParts(request, answer.parts())) {
        response.type(answer.contentType()).entity(new byte[0]);
      } else if (answer.parts() != null) {
        // Without the length, an answer that ends early would look complete.
        response
            .type(answer.contentType())
            .header(HttpHeaders.CONTENT_LENGTH, answer.parts().bytes())
            .entity((StreamingOutput) answer.parts()::writeTo);
      } else if (answer.contentType() != null) {
        response.type(answer.contentType()).entity(answer.body());
      }
      request.abortWith(response.build());
    }
  }

  /**
   * Jersey does not reach Zeppelin's filter if the module answers. A body without a type passes,
   * because programs for release 0.4.0 did not have to declare one.
   */
  private static boolean refusesContentType(ClusterRest rest, ContainerRequestContext request)
      throws IOException {
    Optional<Object> filter = rest.contentTypeFilter();
    if (filter.isEmpty() || request.getHeaderString(HttpHeaders.CONTENT_TYPE) == null) {
      return false;
    }
    ((ContainerRequestFilter) filter.get()).filter(request);
    return ((ContainerRequest) request).getAbortResponse() != null;
  }

  /** Frees a body when Jersey has read it, because Zeppelin makes further copies of a note. */
  private static final class ReadOnce extends ByteArrayInputStream {
    ReadOnce(byte[] body) {
      super(body);
    }

    @Override
    public synchronized void close() {
      buf = new byte[0];
      pos = 0;
      count = 0;
    }
  }

  /**
   * Returns whether the path has a segment {@code .} or {@code ..}. The REST service takes them as
   * they are, but others resolve them, and so would check another path than the one that is used.
   */
  private static boolean climbs(String path) {
    return Stream.of(path.split("/"))
        .map(segment -> segment.split(";", 2)[0].replaceAll("(?i)%2e", "."))
        .anyMatch(segment -> segment.equals(".") || segment.equals(".."));
  }

  /** Returns null when Zeppelin must handle the call on this server. */
  private ClusterRest.Answer note(Cluster cluster, ClusterRest.Call call) {
    ClusterRest.Answer elsewhere = cluster.caller() == null ? cluster.rest().forward(call) : null;
    if (elsewhere != null) {
      return elsewhere;
    }
    ClusterRest.Answer refusal = cluster.rest().refusal(call, new LoggedIn(authentication.get()));
    if (refusal == null) {
      cluster.audit().admitted(call);
    }
    return refusal;
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    Cluster cluster = ClusterHooks.cluster();
    if (cluster == null) {
      return;
    }
    boolean succeeded = response.getStatusInfo().getFamily() == Response.Status.Family.SUCCESSFUL;
    if (succeeded) {
      replace(response, cluster.rest().saveChanges());
    }
    if (response.getStatusInfo().getFamily() == Response.Status.Family.SERVER_ERROR) {
      replace(response, cluster.rest().awaitResult());
    }
    if (NO_REASON.equals(response.getEntity()) && request.getProperty(REASON) != null) {
      response.setEntity(
          new Gson().toJson(Map.of("status", "error", "message", request.getProperty(REASON))));
    }
    if (response.getStatus() == Response.Status.FORBIDDEN.getStatusCode()
        && request.getUriInfo().getPath().matches("/?login/?")
        && request.getProperty(ClusterLogins.REALM_FAILED) != null) {
      response.setStatus(Response.Status.INTERNAL_SERVER_ERROR.getStatusCode());
      response.setEntity(new Gson().toJson(Map.of("status", "error", "message", NO_DIRECTORY)));
    }
    if (isPageAtLogin(request, response)) {
      response.setStatus(Response.Status.FOUND.getStatusCode());
      response.setEntity(null);
      response
          .getHeaders()
          .putSingle(
              HttpHeaders.LOCATION, request.getUriInfo().getBaseUri().resolve("..").getRawPath());
    }
    int sent = cluster.rest().sentStatus(response.getStatus());
    if (cluster.caller() == null) {
      cluster.audit().answered(sent, isUnavailable(response));
    }
    if (sent != response.getStatus()) {
      response.setStatus(sent);
    }
    if (response.getEntity() instanceof String) {
      response.setEntity(cluster.logins().revealed((String) response.getEntity()));
    }
    RestDispatcher.takeText(request, response);
    writeInParts(response);
  }

  /**
   * @param answer null to leave the response as it is
   */
  private static void replace(ContainerResponseContext response, ClusterRest.Answer answer) {
    if (answer != null) {
      response.setStatus(answer.status());
      response.setEntity(answer.json());
      response.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, answer.contentType());
    }
  }

  /** Jersey would copy the whole text into an array, with two bytes for each character. */
  private static void writeInParts(ContainerResponseContext response) {
    Object text = response.getEntity();
    if (text instanceof String && ((String) text).length() > LONG_CHARS) {
      BodyParts parts = new BodyParts.Text((String) text);
      response.getHeaders().putSingle(HttpHeaders.CONTENT_LENGTH, parts.bytes());
      response.setEntity((StreamingOutput) parts::writeTo);
    }
  }

  /**
   * Shiro sends a browser without a login to {@code api/login}, which has no page. Zeppelin's start
   * page has the login. Programs rely on the status 405; only browsers that open a page ask for
   * XHTML.
   */
  private static boolean isPageAtLogin(
      ContainerRequestContext request, ContainerResponseContext response) {
    return response.getStatus() == Response.Status.METHOD_NOT_ALLOWED.getStatusCode()
        && request.getMethod().equals("GET")
        && request.getUriInfo().getPath().matches("/?login(;.*)?")
        && String.valueOf(request.getHeaderString(HttpHeaders.ACCEPT))
            .contains("application/xhtml+xml");
  }

  /** The owner of a note has already replaced the status 503 in its answer. */
  private static boolean isUnavailable(ContainerResponseContext response) {
    return response.getStatus() == 503
        || (response.getStatus() == 500
            && response.getEntity() instanceof byte[]
            && new String((byte[]) response.getEntity(), StandardCharsets.UTF_8)
                .startsWith("{\"status\":\"SERVICE_UNAVAILABLE\""));
  }

  private ClusterRest.Call call(ContainerRequestContext request, byte[] body) {
    URI relative =
        request.getUriInfo().getBaseUri().relativize(request.getUriInfo().getRequestUri());
    return new ClusterRest.Call(
        authentication.get().getPrincipal(),
        request.getMethod(),
        relative.toString(),
        body,
        request.getHeaderString(HttpHeaders.CONTENT_TYPE),
        request.getHeaderString(HttpHeaders.ACCEPT));
  }
}
