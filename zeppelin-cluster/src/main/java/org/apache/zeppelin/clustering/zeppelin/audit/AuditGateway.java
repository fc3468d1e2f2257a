// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.audit;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.shiro.env.Environment;
import org.apache.zeppelin.clustering.audit.AuditLine;
import org.apache.zeppelin.clustering.audit.AuditLog;
import org.apache.zeppelin.clustering.audit.CallAudit;
import org.apache.zeppelin.clustering.audit.ClientAddresses;
import org.apache.zeppelin.clustering.audit.MessageAudit;
import org.apache.zeppelin.clustering.hooks.ClusterAudit;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.hooks.TokenUser;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.release.NoteUse;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpChannel;
import org.eclipse.jetty.server.HttpConnection;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.ContextHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates this server's audit log, and keeps a {@link CallAudit} with each HTTP request. Uses
 * Jetty's classes, because those of the servlet API differ between releases. Thread safe.
 */
@TouchesZeppelin("write the audit log")
public final class AuditGateway implements ClusterAudit, HttpChannel.Listener {

  private static final Logger LOGGER = LoggerFactory.getLogger(AuditGateway.class);
  private static final String CALL = CallAudit.class.getName();

  /** Shiro stores its objects in this attribute of a web application. */
  private static final String SHIRO =
      "org.apache.shiro.web.env.EnvironmentLoader.ENVIRONMENT_ATTRIBUTE_KEY";

  private final ZeppelinRelease zeppelin;
  private final AuditLog log;
  private final MessageAudit messages;
  private final ClientAddresses addresses;
  private final UnaryOperator<String> naming;
  private volatile NoteManager notes;

  /**
   * @param paths finds the path of a note by its id; must not block
   */
  public AuditGateway(
      String server,
      ZeppelinConfiguration configuration,
      ZeppelinRelease zeppelin,
      Function<String, Optional<String>> paths) {
    this.zeppelin = zeppelin;
    this.log =
        new AuditLog(
            LoggerFactory.getLogger(AuditLog.LOGGER_NAME), Clock.systemUTC(), server, paths);
    this.messages = new MessageAudit(log);
    this.addresses = new ClientAddresses(configuration.getAllowedOrigins());
    this.naming =
        configuration.isUsernameForceLowerCase() ? String::toLowerCase : UnaryOperator.identity();
  }

  /** Call this before this server joins the cluster. */
  public void use(NoteManager complete) {
    notes = complete;
  }

  public AuditLog log() {
    return log;
  }

  public MessageAudit messages() {
    return messages;
  }

  @Override
  public void applicationStarts() {
    ContextHandler.Context application = ContextHandler.getCurrentContext();
    Object shiro = application.getAttribute(SHIRO);
    if (shiro instanceof Environment) {
      new ShiroListener(this::call, naming).addTo(((Environment) shiro).getSecurityManager());
    }
    for (Connector connector : application.getContextHandler().getServer().getConnectors()) {
      // Has no effect for the second web application.
      connector.addBean(this);
    }
  }

  private static Optional<Request> request() {
    return Optional.ofNullable(HttpConnection.getCurrentConnection())
        .map(connection -> connection.getHttpChannel().getRequest());
  }

  /** Zeppelin lets any client set the remote address of the request, but not of the connection. */
  private Map<String, String> client(Request request) {
    InetSocketAddress peer = request.getHttpChannel().getEndPoint().getRemoteAddress();
    return peer == null
        ? Map.of()
        : addresses.fields(
            peer.getAddress(), Collections.list(request.getHeaders("X-Forwarded-For")));
  }

  /** Returns the audit of the calling thread's request, and begins it if necessary. */
  private Optional<CallAudit> call(Supplier<String> user) {
    return request()
        .map(
            request -> {
              if (request.getAttribute(CALL) == null && log.isOn()) {
                String uri = request.getRequestURI();
                String api = Optional.ofNullable(request.getContextPath()).orElse("") + "/api/";
                String path = uri.startsWith(api) ? uri.substring(api.length()) : uri;
                request.setAttribute(
                    CALL,
                    new CallAudit(log, request.getMethod(), path, client(request), user.get()));
              }
              return (CallAudit) request.getAttribute(CALL);
            });
  }

  @Override
  public void tokenAccepted(TokenUser user) {
    call(user::name).ifPresent(call -> call.tokenAccepted(user.name(), user.tokenId()));
  }

  @Override
  public void tokenRefused() {
    call(() -> null).ifPresent(CallAudit::tokenRefused);
  }

  /** Adds the id of a new API token to the line of the calling thread's request. */
  public void tokenCreated(String tokenId) {
    call(() -> null).ifPresent(call -> call.tokenCreated(tokenId));
  }

  /** See {@link CallAudit#noteRestored}; for the calling thread's request. */
  public void noteRestored(String noteId, boolean certain) {
    call(() -> null).ifPresent(call -> call.noteRestored(noteId, certain));
  }

  @Override
  public void passed(String path, ClusterRest.Asker asker, byte[] body) {
    Optional<CallAudit> call = call(asker::name);
    if (call.isPresent()) {
      call.get().passed(path, asker.name(), body);
    }
  }

  @Override
  public void admitted(ClusterRest.Call call) {
    if (log.isOn()) {
      Map<String, String> client = request().map(this::client).orElse(Map.of());
      new CallAudit(log, call.method(), call.path(), client, call.user()).admitted(this::canRun);
    }
  }

  private boolean canRun(String noteId, String paragraphId) {
    return read(
            noteId,
            note ->
                paragraphId == null ? !note.isRunning() : note.getParagraph(paragraphId) != null)
        .orElse(false);
  }

  @Override
  public void answered(int status, boolean unavailable) {
    request().ifPresent(request -> answered(request, status, unavailable));
  }

  /** Ends the requests that Shiro has answered, and those that ended with an exception. */
  @Override
  public void onComplete(Request request) {
    answered(request, request.getResponse().getStatus(), false);
  }

  private static void answered(Request request, int status, boolean unavailable) {
    CallAudit call = (CallAudit) request.getAttribute(CALL);
    if (call != null) {
      call.answered(status, unavailable);
    }
  }

  /**
   * Called after a call of the command line to the service port, which has no user.
   *
   * @param path after {@code /api/}
   */
  public void administered(String method, String path, byte[] body, int status) {
    if (log.isOn()) {
      CallAudit call = new CallAudit(log, method, path, Map.of(), null);
      call.passed(path, null, body);
      call.answered(status, status == 503);
    }
  }

  /** Called on the note's owner before it runs the note for its schedule. */
  public void scheduledRun(String noteId) {
    if (log.isOn()) {
      String user = read(noteId, AuditGateway::scheduledUser).orElse(null);
      log.write(
          log.begin("note.run", user).with("request", "schedule").with("note", noteId),
          AuditLine.Outcome.ACCEPTED);
    }
  }

  private static String scheduledUser(Note note) {
    Map<String, Object> config = note.getConfig();
    Object user = config == null ? null : config.get("cronExecutingUser");
    return user == null ? "anonymous" : user.toString();
  }

  private <T> Optional<T> read(String noteId, NoteUse<T> use) {
    try {
      return Optional.of(zeppelin.withNote(notes, noteId, false, use));
    } catch (IOException | RuntimeException e) {
      // Zeppelin reads the note next, and reports the error.
      LOGGER.debug("Note not read for the audit log note={}", noteId, e);
      return Optional.empty();
    }
  }
}
