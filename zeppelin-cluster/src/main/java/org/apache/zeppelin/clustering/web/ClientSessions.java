// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Call;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ClientSessionEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements Zeppelin's client API ({@code /api/session}) for the whole cluster. A session consists
 * of an entry in the metadata, a note for its statements, and its own interpreter group. The
 * permissions of the note are the permissions of the session.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Thread safe; methods block.
 */
public final class ClientSessions implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(ClientSessions.class);
  private static final String PATH = "session";
  private static final String NOBODY = "anonymous";
  private static final Gson GSON = new Gson();

  private final Metadata metadata;
  private final SessionEntries entries;
  private final Permitted rights;
  private final Zeppelin zeppelin;
  private volatile Optional<Task> checks = Optional.empty();

  /** The calls to Zeppelin that sessions need. */
  public interface Zeppelin {

    /** Sends a call to Zeppelin's REST API on the owner of the note and returns the answer. */
    Answer ask(Call call);

    /** Like {@link #ask(Call)}, for a body in JSON. */
    default Answer ask(String user, String method, String path, String body) {
      return ask(
          new Call(
              user,
              method,
              path,
              body.getBytes(StandardCharsets.UTF_8),
              "application/json",
              "application/json"));
    }

    /** Stops the process of an interpreter group on any server. */
    void stop(String interpreterGroupId) throws IOException;
  }

  public ClientSessions(Metadata metadata, Permitted rights, Zeppelin zeppelin) {
    this.metadata = metadata;
    this.entries = new SessionEntries(metadata);
    this.rights = rights;
    this.zeppelin = zeppelin;
  }

  /**
   * Starts the regular removal of stopped sessions.
   *
   * @param checkMillis time between two checks
   */
  public void start(Reconciler reconciler, long checkMillis) {
    checks =
        Optional.of(reconciler.action("client-sessions", this::removeStopped).every(checkMillis));
  }

  /**
   * Returns whether a call belongs to the client API.
   *
   * @param path the undecoded path after {@code /api/}
   */
  public static boolean concerns(String path) {
    return NoteRequests.parts(path)[0].equals(PATH);
  }

  /** Returns the note of a session. Its permissions are those of the session. */
  public Optional<String> noteOf(String id) {
    return entries.get(id).filter(entries::hasNote).map(entry -> entry.value().getNoteId());
  }

  /** Answers a call in the format of Zeppelin's {@code SessionRestApi}. */
  public Answer answer(Call call, Asker asker) {
    if (asker.hasToLogIn() && !asker.loggedIn()) {
      return Outcome.NOT_LOGGED_IN.answer();
    }
    String[] parts = NoteRequests.parts(call.path());
    String id = parts.length == 2 ? parts[1] : "";
    try {
      switch (parts.length > 2 ? "" : call.method()) {
        case "POST":
          return create(NoteRequests.parameter(call.path(), "interpreter").orElse(""), call);
        case "GET":
          return id.isEmpty()
              ? list(NoteRequests.parameter(call.path(), "interpreter").orElse(""), asker)
              : get(id, asker);
        case "DELETE":
          return stop(id, asker);
        default:
          return Outcome.notAllowed(call.method()).answer();
      }
    } catch (IOException | MetadataException e) {
      LOGGER.warn("Client session call failed method={} path={}", call.method(), call.path(), e);
      return Outcome.failed(e.getMessage()).answer();
    }
  }

  private Answer create(String interpreter, Call call) throws IOException {
    if (interpreter.isEmpty() || interpreter.contains("/")) {
      return Outcome.invalid("The interpreter is missing. Use /api/session?interpreter=NAME")
          .answer();
    }
    String id =
        interpreter
            + "_"
            + System.currentTimeMillis()
            + "_"
            + UUID.randomUUID().toString().substring(0, 8);
    String notePath = "/_ZSession/" + interpreter + "/" + id;
    JsonObject note = new JsonObject();
    // Releases up to 0.11 read "name", later releases read "notePath".
    note.addProperty("name", notePath);
    note.addProperty("notePath", notePath);
    Answer made = zeppelin.ask(call.user(), "POST", "notebook", note.toString());
    if (made.status() != 200) {
      return made;
    }
    String noteId = GSON.fromJson(made.json(), JsonObject.class).get("body").getAsString();
    ClientSessionEntry session = new ClientSessionEntry(noteId, interpreter);
    boolean created = false;
    try {
      created = entries.create(id, session);
    } finally {
      if (!created) {
        zeppelin.ask(call.user(), "DELETE", "notebook/" + noteId, "");
      }
    }
    if (!created) {
      throw new IOException(
          "Session " + id + " was not created because its id is taken. Try again");
    }
    LOGGER.info("Client session created session={} note={} user={}", id, noteId, call.user());
    return Outcome.done(null, new SessionJson(id, session)).answer();
  }

  private Answer get(String id, Asker asker) throws IOException {
    Optional<Row<ClientSessionEntry>> session = entries.get(id);
    if (session.isEmpty() || readable(List.of(session.get()), asker).isEmpty()) {
      return Outcome.missing(unknown(id)).answer();
    }
    return Outcome.done("", entries.json(session.get(), entries.view())).answer();
  }

  private static String unknown(String id) {
    return "No such session: " + id;
  }

  private Answer list(String interpreter, Asker asker) throws IOException {
    List<Row<ClientSessionEntry>> sessions = entries.list(interpreter);
    MetadataView now = entries.view();
    List<SessionJson> shown = new ArrayList<>();
    for (Row<ClientSessionEntry> session : readable(sessions, asker)) {
      shown.add(entries.json(session, now));
    }
    return Outcome.done(null, shown).answer();
  }

  private List<Row<ClientSessionEntry>> readable(
      List<Row<ClientSessionEntry>> sessions, Asker asker) throws IOException {
    List<String> notes =
        sessions.stream().map(e -> e.value().getNoteId()).collect(Collectors.toList());
    Collection<String> allowed = rights.allowed(Right.READ, notes, Rights.names(asker));
    return sessions.stream()
        .filter(e -> allowed.contains(e.value().getNoteId()))
        .collect(Collectors.toList());
  }

  private Answer stop(String id, Asker asker) throws IOException {
    Optional<Row<ClientSessionEntry>> session = entries.get(id);
    // Without its note, a session cannot be used, and anybody may stop it before the leader does.
    boolean owned = session.filter(entries::hasNote).isPresent();
    if (session.isEmpty() || (owned && readable(List.of(session.get()), asker).isEmpty())) {
      return Outcome.error(unknown(id)).answer();
    }
    String noteId = session.get().value().getNoteId();
    if (owned && rights.allowed(Right.OWN, List.of(noteId), Rights.names(asker)).isEmpty()) {
      String refusal =
          "Session " + id + " was not stopped: user " + asker.name() + " does not own it";
      return Outcome.forbidden(refusal).answer();
    }
    remove(session.get(), asker.name());
    return Outcome.done(id, null).answer();
  }

  /** Removes a session with its process and its note. */
  private void remove(Row<ClientSessionEntry> session, String user) throws IOException {
    String id = session.id();
    zeppelin.stop(id);
    Answer removed = zeppelin.ask(user, "DELETE", "notebook/" + session.value().getNoteId(), "");
    if (removed.status() != 200 && removed.status() != 404) {
      throw new IOException("The note of session " + id + " was not removed: " + removed.json());
    }
    entries.remove(session);
    LOGGER.info("Client session removed session={} user={}", id, user);
  }

  /** The leader removes the sessions whose process has ended or whose note was removed. */
  private void removeStopped() {
    try {
      if (metadata.status().leading()) {
        entries.list("").forEach(this::removeIfStopped);
      }
    } catch (MetadataException e) {
      LOGGER.warn("Client sessions not checked", e);
    }
  }

  private void removeIfStopped(Row<ClientSessionEntry> session) {
    try {
      MetadataView now = entries.view();
      Optional<PermissionEntry> permission =
          now.value(Schema.PERMISSIONS, session.value().getNoteId());
      if (!entries.hasNote(session) || entries.json(session, now).stopped()) {
        List<String> owners = permission.map(PermissionEntry::getOwners).orElse(List.of());
        remove(session, owners.isEmpty() ? NOBODY : owners.get(0));
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Stopped client session not removed session={}", session.id(), e);
    }
  }

  @Override
  public void close() {
    checks.ifPresent(Task::close);
  }
}
