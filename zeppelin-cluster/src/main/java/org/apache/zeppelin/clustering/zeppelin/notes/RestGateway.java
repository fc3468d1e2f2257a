// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.BodyParts;
import org.apache.zeppelin.clustering.hooks.Caller;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.login.DirectoryException;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.notes.forwarding.LongAnswer;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.RefusalException;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.web.ClientSessions;
import org.apache.zeppelin.clustering.web.LaunchRights;
import org.apache.zeppelin.clustering.web.NoteRename;
import org.apache.zeppelin.clustering.web.NoteRequests;
import org.apache.zeppelin.clustering.web.RequestBodies;
import org.apache.zeppelin.clustering.web.RestAnswers;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.config.CronExpressions;
import org.apache.zeppelin.clustering.zeppelin.jobs.AwaitedResults;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards REST calls about a note to the server that owns it, and handles the calls that other
 * servers forward.
 */
public final class RestGateway implements ClusterRest {

  private static final Logger LOGGER = LoggerFactory.getLogger(RestGateway.class);

  private static final String NOBODY_FOUND =
      "{\"status\":\"OK\",\"message\":\"\",\"body\":{\"users\":[],\"roles\":[]}}";

  private static final String ONE_STORAGE =
      "The notebook storage was not changed, because all servers of the cluster must use the same"
          + " one. Set zeppelin.notebook.dir (or the setting of your storage) on every server and"
          + " restart all servers";

  private final RestAnswers answers;
  private final LaunchRights launches;
  private final RequestBodies bodies;
  private final Supplier<OpenNotes> notes;
  private final Supplier<RunCoordinator> runs;
  private final Function<String, Optional<String>> ids;
  private final NoteRights rights;
  private final Runnable handled;
  private final Supplier<Optional<RequestContexts>> contexts;
  private final Function<String, Set<String>> roles;
  private final ClientSessions sessions;
  private final BooleanSupplier ready;
  private final Exports exports;
  private final Renames renames;
  private final Results results;
  private final ThreadLocal<Caller> caller = new ThreadLocal<>();

  /** The call of this thread, if it is forwarded or waits for a paragraph. */
  private final ThreadLocal<RestCall> current = new ThreadLocal<>();

  /** Ends the calling thread's read of a note that has no owner. */
  private final ThreadLocal<Runnable> unownedRead = new ThreadLocal<>();

  /** The call that this server's Zeppelin handles on the calling thread, if it can name a note. */
  private final ThreadLocal<Call> local = new ThreadLocal<>();

  /** Who has sent that call. */
  private final ThreadLocal<Asker> localAsker = new ThreadLocal<>();

  private volatile Dispatcher dispatcher;

  /** Changes the name of a user in a note that this server owns. */
  public interface Renames {
    void apply(NoteRename rename) throws IOException;
  }

  /** See {@link AwaitedResults#answer}. */
  public interface Results {
    Answer answer(String noteId, String callId) throws IOException;
  }

  /** Exports the notes that Zeppelin cannot export. */
  public interface Exports {
    /** Returns empty to leave the call to Zeppelin. The user's right has been checked. */
    Optional<BodyParts> body(String noteId) throws IOException;
  }

  /**
   * @param sessions answers {@code /api/session}
   * @param notes waits until this server has joined the cluster
   * @param runs also waits until this server has joined
   * @param ids finds the id of a note by its path; also waits until this server has joined
   * @param handled called when the calling thread has handled a call
   * @param contexts empty until this server has joined
   * @param roles returns the current roles of a user
   * @param ready whether load balancers should send users to this server; must not block
   */
  public RestGateway(
      RestAnswers answers,
      LaunchRights launches,
      RequestBodies bodies,
      ClientSessions sessions,
      Supplier<OpenNotes> notes,
      Supplier<RunCoordinator> runs,
      Function<String, Optional<String>> ids,
      NoteRights rights,
      Runnable handled,
      Supplier<Optional<RequestContexts>> contexts,
      Function<String, Set<String>> roles,
      BooleanSupplier ready,
      Exports exports,
      Renames renames,
      Results results) {
    this.results = results;
    this.renames = renames;
    this.exports = exports;
    this.ready = ready;
    this.sessions = sessions;
    this.roles = roles;
    this.ids = ids;
    this.rights = rights;
    this.handled = handled;
    this.contexts = contexts;
    this.answers = answers;
    this.launches = launches;
    this.bodies = bodies;
    this.notes = notes;
    this.runs = runs;
  }

  /** The user for whom the calling thread handles a forwarded call; null when it handles none. */
  public Caller caller() {
    return caller.get();
  }

  /** The id by which the call of this thread finds its run or its job at any owner. */
  public Optional<String> awaitedRun() {
    return Optional.ofNullable(current.get()).map(RestCall::getRunId);
  }

  /** The user's roles in this server's Shiro configuration; empty while the REST service starts. */
  public Set<String> configuredRoles(String user) {
    Dispatcher present = dispatcher;
    return present == null ? Set.of() : present.roles(user);
  }

  @Override
  public Answer answer(String method, String path, String query, byte[] body, Asker asker) {
    return answers.answer(method, path, query, body, asker);
  }

  /** See {@link RestAnswers#inspect}. */
  public String inspect(String path, String query) {
    return answers.inspect(path, query);
  }

  /** See {@link RestAnswers#administer}. */
  public Answer administer(String method, String path, byte[] body) {
    return answers.administer(method, path, body);
  }

  @Override
  public Optional<Answer> fileWithoutLogin(String path) throws IOException {
    return ready.getAsBoolean() ? Optional.empty() : answers.file(path);
  }

  @Override
  public byte[] body(String path, long declared, InputStream body) throws IOException {
    return bodies.read(path, declared, body);
  }

  @Override
  public void begins(String method, String path) {
    if (NoteRequests.addsNote(method, path)) {
      // Waits until this server has joined, as adding the note would.
      notes.get();
      contexts.get().ifPresent(all -> all.begin().addsNote());
    }
  }

  @Override
  public Answer saveChanges() {
    Optional<RequestContexts> present = contexts.get();
    try {
      if (present.isPresent()) {
        present.get().current().complete(sentence -> {});
      }
      return null;
    } catch (RefusalException e) {
      return refused(e);
    } catch (IOException e) {
      LOGGER.warn("Changes of a REST call not saved", e);
      return unavailable(e);
    }
  }

  /** Asks by a GET with the id of the call, which starts nothing and can go to each next owner. */
  @Override
  public Answer awaitResult() {
    RestCall failed = current.get();
    if (failed == null || caller.get() != null) {
      return null;
    }
    RestCall question = failed.deepCopy().setMethod("GET").setBody(new byte[0]);
    try {
      Answer answer;
      do {
        // The failed call still holds its job and its note.
        handled();
        answer = answer(notes.get().requests().forward(question).orElseGet(() -> handle(question)));
      } while (answer.status() == AwaitedResults.NOT_YET);
      return answer.status() == 200 ? whole(answer) : null;
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Result of a paragraph not fetched path={}: {}", failed.getPath(), e.toString());
      return null;
    }
  }

  /**
   * Load balancers take a server out if it answers with status 503, and repeat the request on the
   * next one. A request that fails on all servers would take all of them out.
   */
  @Override
  public int sentStatus(int status) {
    return status == 503 && ready.getAsBoolean() && contexts.get().isPresent() ? 500 : status;
  }

  @Override
  public void handled() {
    current.remove();
    local.remove();
    localAsker.remove();
    endUnownedRead();
    contexts.get().ifPresent(RequestContexts::end);
    handled.run();
  }

  @Override
  public boolean answersFor(String method, String path) {
    return ClientSessions.concerns(path)
        || changesRepositories(method, path)
        || launches.reserves(method, path)
        || isSearchWithFilter(path);
  }

  /** Zeppelin puts the text into a filter for LDAP, where a parenthesis adds conditions. */
  private static boolean isSearchWithFilter(String path) {
    return String.join("/", NoteRequests.parts(path)).matches("(?s)security/userlist/.*[()].*");
  }

  /** True for changes on Zeppelin's page of notebook repositories. */
  private static boolean changesRepositories(String method, String path) {
    return method.equals("PUT") && path.replace("/", "").equals("notebook-repositories");
  }

  @Override
  public Answer answerFor(Call call, Asker asker) {
    if (launches.reserves(call.method(), call.path())) {
      return launches.refusal(asker).orElse(null);
    }
    if (isSearchWithFilter(call.path())) {
      return new Answer(200, NOBODY_FOUND);
    }
    return ClientSessions.concerns(call.path())
        ? sessions.answer(call, asker)
        : answer(409, "CONFLICT", ONE_STORAGE);
  }

  /** Lets Zeppelin handle a call, on the server that owns the note. */
  public Answer ask(Call call) {
    try {
      Answer elsewhere = forward(call);
      return whole(elsewhere == null ? answer(handle(wire("", call))) : elsewhere);
    } catch (IOException e) {
      return unavailable(e);
    } finally {
      handled();
    }
  }

  private static Answer whole(Answer answer) throws IOException {
    return answer.parts() == null
        ? answer
        : new Answer(answer.status(), answer.contentType(), answer.parts().whole());
  }

  @Override
  public boolean supports(String route) {
    return NoteRequests.supports(route);
  }

  @Override
  public Optional<Object> contentTypeFilter() {
    return Releases.present().contentTypeFilter();
  }

  @Override
  public boolean aboutNote(String path) {
    return NoteRequests.possible(path);
  }

  @Override
  public boolean updatesParagraph() {
    Call call = local.get();
    return call != null && NoteRequests.updatesParagraph(call.method(), call.path());
  }

  @Override
  public boolean hidesSetting() {
    Call call = local.get();
    return call != null
        && NoteRequests.restarts(call.path())
        && !answers.administers(localAsker.get());
  }

  @Override
  public Answer refusal(Call call, Asker asker) {
    local.set(call);
    localAsker.set(asker);
    return loadingAsNeeded(call, () -> admit(call, asker));
  }

  /** An export and a removal also work if the heap has no room for the note. */
  private static Answer loadingAsNeeded(Call call, Supplier<Answer> step) {
    return NoteRequests.exports(call.method(), call.path())
            || NoteRequests.removes(call.method(), call.path())
        ? HeapRoom.OWN.withoutWaiting(step::get)
        : step.get();
  }

  private Answer admit(Call call, Asker asker) {
    Optional<String> noteId = NoteRequests.noteId(call.path(), call.body(), ids);
    if (noteId.isEmpty()) {
      return null;
    }
    Optional<RequestContexts> present = contexts.get();
    if (present.isEmpty()) {
      return denial(call, noteId.get(), asker).orElse(null);
    }
    RequestContext request = present.get().begin();
    request.checks(noteId.get(), NoteRequests.right(call.method(), call.path()) == Right.READ);
    Optional<Answer> denied = denial(call, noteId.get(), asker);
    if (denied.isPresent() || request.lacks(noteId.get())) {
      return denied.orElse(null);
    }
    Optional<String> endless =
        NoteRequests.cron(call.method(), call.path(), call.body())
            .flatMap(CronExpressions::whyEndless);
    if (endless.isPresent()) {
      return answer(400, "BAD_REQUEST", "The schedule was not set: " + endless.get());
    }
    try {
      Requester requester =
          new Requester(
              noteId.get(),
              NoteRequests.change(call.method(), call.path()),
              call.user(),
              asker::roles,
              NoteRequests.cause(call.method(), call.path()),
              false);
      Optional<String> version = NoteRequests.version(call.method(), call.path(), call.body());
      if (version.isPresent()) {
        rights.requireVersion(noteId.get(), version.get(), requester.names());
        request.usesVersion();
      }
      request.admit(requester);
      if (awaitedRun().isPresent() && call.method().equals("GET")) {
        return results.answer(noteId.get(), awaitedRun().get());
      }
      awaitedRun().ifPresent(request::callId);
      if (NoteRequests.exports(call.method(), call.path())) {
        // The stored text can be newer than the permissions of the first check.
        return exports
            .body(noteId.get())
            .map(
                body ->
                    denial(call, noteId.get(), asker)
                        .orElse(new Answer(200, "application/json", body)))
            .filter(any -> !request.lacks(noteId.get()))
            .orElse(null);
      }
      if (NoteRequests.awaitsParagraph(call.method(), call.path())) {
        request.afterSave(RequestContext.AfterSave.RUNS);
      }
      if (NoteRequests.startsParagraph(call.method(), call.path())) {
        present.get().admitStarts(noteId.get(), 1);
      }
      if (NoteRequests.stopsRun(call.method(), call.path())) {
        // Zeppelin aborts only paragraphs, and would miss a run between two of them.
        runs.get().cancelIf(noteId.get(), any -> true);
      }
      return null;
    } catch (RefusalException e) {
      return refused(e);
    } catch (IOException e) {
      return unavailable(e);
    }
  }

  private Optional<Answer> denial(Call call, String noteId, Asker asker) {
    if (!asker.hasToLogIn()) {
      return Optional.empty();
    }
    Set<String> names = new HashSet<>(asker.roles());
    names.add(asker.name());
    Right right = NoteRequests.right(call.method(), call.path());
    return rights
        .refusal(right, noteId, asker.name(), names)
        .or(() -> refusalOfSession(call, asker.name(), names))
        .map(sentence -> answer(403, "FORBIDDEN", sentence));
  }

  /**
   * Without this check, any user could run code in the interpreter process of another one. The
   * right to run is not enough: a new note gives it to everybody.
   */
  private Optional<String> refusalOfSession(Call call, String user, Set<String> names) {
    Optional<String> session = NoteRequests.sessionId(call.path());
    if (session.isEmpty()) {
      return Optional.empty();
    }
    try {
      return sessions
          .noteOf(session.get())
          .map(noteId -> rights.refusal(Right.OWN, noteId, user, names))
          .orElse(Optional.of("No such session: " + session.get()));
    } catch (MetadataException e) {
      return Optional.of("The session cannot be used now: " + e.getMessage());
    }
  }

  private static Answer answer(int status, String name, String message) {
    JsonObject body = new JsonObject();
    body.addProperty("status", name);
    if (message != null) {
      body.addProperty("message", message);
    }
    return new Answer(status, body.toString());
  }

  @Override
  public Answer forward(Call call) {
    return loadingAsNeeded(call, () -> route(call));
  }

  private Answer route(Call call) {
    Optional<String> noteId = NoteRequests.noteId(call.path(), call.body(), ids);
    if (noteId.isEmpty()) {
      return null;
    }
    try {
      if (NoteRequests.onlyReads(call.method(), call.path()) && readsUnowned(noteId.get())) {
        return null;
      }
      RestCall sent = wire(noteId.get(), call);
      if (NoteRequests.awaitsJob(call.method(), call.path())) {
        current.set(sent.setRunId(Run.newId()));
      }
      return NoteRequests.awaitsRun(call.method(), call.path())
          ? runToEnd(sent.setRunId(Run.newId()))
          : toOwner(sent);
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("REST call failed method={} path={}", call.method(), call.path(), e);
      return unavailable(e);
    }
  }

  /** One round trip to the leader confirms the text, the permissions and that nobody owns it. */
  private boolean readsUnowned(String noteId) throws IOException {
    endUnownedRead();
    if (!notes.get().unowned().isReadable(noteId)) {
      return false;
    }
    try {
      unownedRead.set(rights.readOnce());
    } catch (IOException e) {
      throw new IOException("The note cannot be used now: " + e.getCause().getMessage(), e);
    }
    boolean loaded = notes.get().unowned().load(noteId);
    if (loaded) {
      Runnable endRights = unownedRead.get();
      unownedRead.set(
          () -> {
            endRights.run();
            notes.get().unowned().endRead(noteId);
          });
    } else {
      endUnownedRead();
    }
    return loaded;
  }

  private void endUnownedRead() {
    Runnable end = unownedRead.get();
    unownedRead.remove();
    if (end != null) {
      end.run();
    }
  }

  private Answer toOwner(RestCall call) throws IOException {
    return notes.get().requests().forward(call).map(RestGateway::answer).orElse(null);
  }

  /** If the owner is lost during the run, answers as its Zeppelin would have at the end. */
  private Answer runToEnd(RestCall call) throws IOException {
    try {
      return toOwner(call);
    } catch (IOException lost) {
      Run run = runs.get().awaitEnd(call.getNoteId(), call.getRunId()).orElseThrow(() -> lost);
      return run.lacksParagraph()
          ? answer(500, "INTERNAL_SERVER_ERROR", run.error())
          : answer(200, "OK", null);
    }
  }

  private static Answer refused(RefusalException e) {
    switch (e.reason()) {
      case CONFLICT:
        return answer(409, "CONFLICT", e.getMessage());
      case GONE:
        return answer(404, "NOT_FOUND", e.getMessage());
      case TOO_MANY_STARTS:
        return answer(429, "TOO_MANY_REQUESTS", e.getMessage());
      default:
        return answer(500, "INTERNAL_SERVER_ERROR", e.getMessage());
    }
  }

  private static Answer unavailable(Exception e) {
    return answer(
        503, "SERVICE_UNAVAILABLE", e.getMessage() == null ? e.toString() : e.getMessage());
  }

  private static RestCall wire(String noteId, Call call) {
    return new RestCall()
        .setNoteId(noteId)
        .setUser(call.user())
        .setMethod(call.method())
        .setPath(call.path())
        .setBody(call.body())
        .setContentType(call.contentType())
        .setAccept(call.accept());
  }

  private static Answer answer(RestAnswer answer) {
    return answer instanceof LongAnswer
        ? new Answer(answer.getStatus(), answer.getContentType(), ((LongAnswer) answer).parts())
        : new Answer(answer.getStatus(), answer.getContentType(), answer.getBody());
  }

  @Override
  public void serve(Dispatcher complete) {
    dispatcher = complete;
  }

  /** Handles a call that another server has forwarded. */
  public RestAnswer handle(RestCall call) {
    if (call.getMethod().equals(NoteRename.METHOD)) {
      Answer answer = rename(NoteRename.of(call.getBody()));
      return new RestAnswer(answer.status(), ByteBuffer.wrap(answer.body()))
          .setContentType(answer.contentType());
    }
    Dispatcher present = dispatcher;
    if (present == null) {
      throw new IllegalStateException("Zeppelin's REST service is still starting");
    }
    try {
      caller.set(new Caller(call.getUser(), roles.apply(call.getUser())));
    } catch (DirectoryException e) {
      Answer failure = answer(e.getCode(), "INTERNAL_SERVER_ERROR", e.getMessage());
      return new RestAnswer(failure.status(), ByteBuffer.wrap(failure.body()))
          .setContentType(failure.contentType());
    }
    current.set(call);
    try {
      Answer answer =
          present.dispatch(
              new Call(
                  call.getUser(),
                  call.getMethod(),
                  call.getPath(),
                  call.getBody(),
                  call.getContentType(),
                  call.getAccept()));
      return answer.parts() != null
          ? LongAnswer.of(answer.status(), answer.contentType(), answer.parts())
          : new RestAnswer(answer.status(), ByteBuffer.wrap(answer.body()))
              .setContentType(answer.contentType());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      caller.remove();
      current.remove();
    }
  }

  private Answer rename(NoteRename rename) {
    try {
      renames.apply(rename);
      return answer(200, "OK", null);
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("User not renamed note={}", rename.noteId, e);
      return unavailable(e);
    }
  }
}
