// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.web.NoteRequests;

/**
 * Follows one HTTP request through Shiro and the REST API, and writes its lines: those of logins
 * and logouts, those of the notes of a restored folder, and at most one for the call itself. For
 * one thread at a time.
 *
 * <p>A call that waits for a run can take hours, or outlive this server. So the note's owner writes
 * its line before the run, in {@link #admitted}.
 */
public final class CallAudit {

  private final AuditLog log;
  private final String method;
  private final Map<String, String> client;
  private String request;
  private String path;
  private String caller;
  private AuditRule rule;

  /** Null when it is written, or must not be. */
  private AuditLine line;

  /** A login whose session Shiro has yet to store. */
  private AuditLine login;

  private boolean loggedInOrOut;
  private boolean passed;

  /**
   * @param path the undecoded path after {@code /api/}, with or without the query
   * @param client see {@link ClientAddresses#fields}; empty if unknown
   */
  public CallAudit(
      AuditLog log, String method, String path, Map<String, String> client, String user) {
    this.log = log;
    this.method = method;
    this.client = client;
    describe(path, user);
  }

  /** The query and matrix parameters stay out of the line: they can contain codes and sessions. */
  private void describe(String newPath, String user) {
    path = newPath;
    caller = user;
    String[] parts = NoteRequests.parts(path);
    request = method + " " + String.join("/", parts);
    rule = AuditRule.ofCall(request);
    Optional<String> noteId =
        parts[0].equals("cluster")
            ? Stream.of(parts).filter(log::isNote).findFirst()
            : NoteRequests.noteId(path, new byte[0], notePath -> Optional.empty());
    line = rule.addRequest(log.begin(rule.action(), user), request);
    withClient(line).with("note", noteId.orElse(null));
    if (rule.runs()) {
      line.with("session", NoteRequests.sessionId(path).orElse(null));
    } else if (rule.action().equals("session.create")) {
      line.with("target", NoteRequests.parameter(path, "interpreter").orElse(null));
    } else if (parts[0].equals("cluster") && List.of(parts).contains("-")) {
      // The dash stands for this name.
      line.with("target", NoteRequests.parameter(path, "name").orElse(null));
    }
  }

  /** Called when Shiro has accepted a user's credentials. */
  public void loggedIn(String user) {
    writeLogin(Outcome.OK);
    login = ofShiro("login", user);
    loggedInOrOut = true;
    if (!passed) {
      describe(path, user);
    }
  }

  /**
   * @param user the name that was given; null if there is none
   */
  public void loginRefused(String user, String reason) {
    log.write(ofShiro("login", user).with("reason", reason), Outcome.REFUSED);
    if (!passed) {
      // Shiro's answer is the same refusal.
      line = null;
    }
  }

  /** Called for a request with a valid API token, before it passes Shiro. */
  public void tokenAccepted(String user, String tokenId) {
    log.write(ofShiro("token.use", user).with("token", tokenId), Outcome.OK);
    describe(path, user);
  }

  /** Writes the only line of the request. */
  public void tokenRefused() {
    log.write(ofShiro("token.use", null), Outcome.REFUSED);
    line = null;
  }

  /** Called before the answer to the request that has created this API token. */
  public void tokenCreated(String tokenId) {
    line.with("token", tokenId);
  }

  /**
   * Writes the line of one note of a folder that the request restores.
   *
   * @param certain false if the note may not be back
   */
  public void noteRestored(String noteId, boolean certain) {
    AuditLine note = withClient(log.begin("note.restore", caller).with("request", request));
    log.write(note.with("note", noteId), certain ? Outcome.OK : Outcome.UNKNOWN);
  }

  public void loggedOut(String user) {
    writeLogin(Outcome.OK);
    log.write(ofShiro("logout", user), Outcome.OK);
    loggedInOrOut = true;
  }

  private AuditLine ofShiro(String action, String user) {
    return withClient(log.begin(action, user).with("request", request));
  }

  private AuditLine withClient(AuditLine begun) {
    client.forEach(begun::with);
    return begun;
  }

  private void writeLogin(Outcome outcome) {
    if (login != null) {
      log.write(login, outcome);
      login = null;
    }
  }

  /**
   * Called when the request has passed Shiro.
   *
   * @param restPath the path as the REST API reads it, with the query
   */
  public void passed(String restPath, String user, byte[] body) {
    writeLogin(Outcome.OK);
    passed = true;
    describe(restPath, user);
    if (rule.hasFields()) {
      rule.addFields(line, new String(body, StandardCharsets.UTF_8), "");
    }
    log.locate(line);
    if (NoteRequests.parts(path)[0].equals("login")) {
      // Zeppelin answers a failed login and a successful logout like a refusal.
      line = null;
    }
  }

  /**
   * Called on the owner of the call's note, which has checked the user's right.
   *
   * @param canRun tests the id of a note, and the id of a paragraph or null for all
   */
  public void admitted(BiPredicate<String, String> canRun) {
    if (waitsForRun()) {
      boolean starts = canRun.test((String) line.get("note"), (String) line.get("paragraph"));
      write(starts ? Outcome.ACCEPTED : Outcome.FAILED);
    }
  }

  private boolean waitsForRun() {
    return rule.runs() && NoteRequests.change(method, path) == Change.RESULTS;
  }

  /**
   * Called with the HTTP status of the answer. Further calls have no effect.
   *
   * @param unavailable true if the answer says that the cluster was not available
   */
  public void answered(int status, boolean unavailable) {
    writeLogin(status < 500 ? Outcome.OK : Outcome.FAILED);
    Optional<Outcome> outcome = passed ? ofRestApi(status, unavailable) : ofShiro(status);
    if (line != null && outcome.isPresent()) {
      line.with("status", status);
      write(outcome.get());
    }
    line = null;
  }

  private Optional<Outcome> ofRestApi(int status, boolean unavailable) {
    Outcome outcome = status < 400 ? rule.success() : Outcome.FAILED;
    if (status == 401 || status == 403 || status == 409 || (status == 404 && hidesNote())) {
      outcome = Outcome.REFUSED;
    } else if (unavailable && !method.equals("GET")) {
      outcome = Outcome.UNKNOWN;
    } else if (waitsForRun()) {
      return Optional.empty();
    } else if (status == 500 && rule.action().equals("note.run")) {
      // Zeppelin gives this answer also for a run that the cluster may yet commit.
      outcome = Outcome.UNKNOWN;
    }
    return Optional.of(outcome).filter(rule::logs);
  }

  /** These routes answer a user who may not read a note as if the note did not exist. */
  private boolean hidesNote() {
    return line != null
        && line.get("note") != null
        && request.matches("(GET|POST) cluster/(runs|history)/[^/]+");
  }

  /** Shiro's filters refuse with an error or a redirect. They also redirect after a login. */
  private Optional<Outcome> ofShiro(int status) {
    if (status < 300 || (status < 400 && loggedInOrOut)) {
      return Optional.empty();
    }
    return Optional.of(status < 500 ? Outcome.REFUSED : Outcome.FAILED);
  }

  private void write(Outcome outcome) {
    log.write(line, outcome);
    line = null;
  }
}
