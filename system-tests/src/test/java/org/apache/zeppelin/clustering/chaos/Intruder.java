// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.real.AccessMatrix;
import org.apache.zeppelin.clustering.real.AccessMatrix.Right;
import org.apache.zeppelin.clustering.real.AccessMatrix.Row;

/**
 * Tries to read and change the private notes as eve, a user without rights to them. Sends every
 * websocket operation and REST call about the notes to every server. No message to eve may contain
 * a secret, not even on connections that she no longer uses.
 */
final class Intruder {

  static final String PROMISE = "users without rights receive nothing from private notes";
  private static final String REFUSALS = "requests of the intruder that were denied";
  static final String PASSWORD = "winter";
  private static final long PAUSE_MILLIS = 120;
  private static final int CALL_SECONDS = 10;

  /** Average number of messages on one connection. */
  private static final int STAY = 25;

  /** Average number of connections of one login. */
  private static final int CONNECTIONS = 5;

  /** Number of former connections to each server that stay open. */
  private static final int OPEN = 3;

  /**
   * Of the operations that every user may use, only one in this many is sent, because some create
   * notes.
   */
  private static final int HARMLESS = 5;

  /** One step in this many uses REST. */
  private static final int REST = 4;

  private static final int REMEMBERED = 6;

  private static final Pattern OPERATION = Pattern.compile("\"op\"\\s*:\\s*\"(\\w+)\"");

  private final TestServers servers;
  private final PrivateNotes notes;
  private final Findings findings;
  private final HttpClient http = HttpClient.newHttpClient();

  Intruder(TestServers servers, PrivateNotes notes, Findings findings) {
    this.servers = servers;
    this.notes = notes;
    this.findings = findings;
  }

  void start(Work work, long seed) {
    for (int server : servers.all()) {
      Visit visit = new Visit(server, new Random(seed * 89 + server));
      work.repeat("intruder-" + server, PAUSE_MILLIS, visit::step);
    }
  }

  /** Fails if no request was denied, because then nothing was tested. */
  void check() throws IOException {
    if (findings.figure(REFUSALS) == 0) {
      throw new IOException("no server has denied a request of " + PrivateNote.INTRUDER);
    }
  }

  /** The requests to one server. */
  private final class Visit {
    private final int server;
    private final Random random;
    private final Deque<Row> rows = new ArrayDeque<>();
    private final Deque<Browser> former = new ArrayDeque<>();
    private Api eve;
    private Connection connection;

    Visit(int server, Random random) {
      this.server = server;
      this.random = random;
    }

    void step() throws InterruptedException {
      List<PrivateNote> all = notes.notes();
      if (all.isEmpty()) {
        return;
      }
      PrivateNote note = all.get(random.nextInt(all.size()));
      String paragraph = note.paragraphs.get(random.nextInt(note.paragraphs.size()));
      if (connection == null || connection.browser.broken() || random.nextInt(STAY) == 0) {
        connect();
      } else if (random.nextInt(REST) == 0) {
        call(note, paragraph);
      } else {
        Row row = next();
        connection.say(row.operation, row.data(values(row, note, paragraph)));
        findings.count("websocket operations of the intruder");
      }
    }

    private void connect() throws InterruptedException {
      if (connection != null) {
        former.add(connection.browser);
        connection = null;
        if (former.size() > OPEN) {
          former.remove().close();
        }
      }
      try {
        if (eve == null || random.nextInt(CONNECTIONS) == 0) {
          login();
        }
        connection = new Connection(eve, server);
      } catch (IOException e) {
        findings.count("failed connections of the intruder");
      }
    }

    private void login() throws IOException, InterruptedException {
      if (eve != null && random.nextBoolean()) {
        eve.call(server, "POST", "/login/logout", null, CALL_SECONDS);
      }
      eve = null;
      eve = Api.login(servers, server, PrivateNote.INTRUDER, PASSWORD);
      findings.count("logins of the intruder");
    }

    /** Returns all operations in turn, each time in another order. */
    private Row next() {
      while (true) {
        if (rows.isEmpty()) {
          List<Row> all = AccessMatrix.all();
          Collections.shuffle(all, random);
          rows.addAll(all);
        }
        Row row = rows.remove();
        if (row.right != Right.ANYBODY || random.nextInt(HARMLESS) == 0) {
          return row;
        }
      }
    }

    private void call(PrivateNote note, String paragraph) throws InterruptedException {
      List<Object[]> calls = calls(note.id, paragraph);
      Object[] call = calls.get(random.nextInt(calls.size()));
      Api.Answer answer =
          eve.call(server, (String) call[0], (String) call[1], call[2], CALL_SECONDS);
      findings.count("REST calls of the intruder");
      if (answer.status == 403) {
        findings.count(REFUSALS);
      }
      search(answer.text, "the answer of server " + server + " to " + call[0] + " " + call[1]);
    }
  }

  private static Map<String, String> values(Row row, PrivateNote note, String paragraph) {
    String mark = PrivateNote.mark(row.operation);
    return Map.of(
        "note",
        note.id,
        "folder",
        note.folder,
        "paragraph",
        paragraph,
        "title",
        mark,
        "text",
        "%sample echo " + mark,
        "by",
        mark);
  }

  /**
   * Returns method, path and body of each call about the note, or whose answer could contain it.
   */
  private static List<Object[]> calls(String note, String paragraph) {
    String base = "/notebook/" + note;
    String one = base + "/paragraph/" + paragraph;
    String mark = PrivateNote.mark("REST");
    Map<String, Object> text = Map.of("title", mark, "text", "%sample echo " + mark);
    List<String> eve = List.of(PrivateNote.INTRUDER);
    List<Object[]> calls = new ArrayList<>();
    for (String path :
        List.of(
            "/notebook",
            base,
            base + "/permissions",
            one,
            "/notebook/export/" + note,
            "/notebook/job/" + note,
            "/notebook/job/" + note + "/" + paragraph,
            "/notebook/cron/" + note,
            "/notebook/jobmanager/",
            "/notebook/search?q=" + PrivateNote.BAIT + "*",
            "/cluster/notes",
            "/cluster/processes")) {
      calls.add(new Object[] {"GET", path, null});
    }
    calls.addAll(
        List.of(
            new Object[] {"POST", base, Map.of("name", mark, "notePath", "/" + mark)},
            new Object[] {"POST", base + "/paragraph", text},
            new Object[] {"PUT", one, text},
            new Object[] {"PUT", one + "/config", Map.of(mark, mark)},
            new Object[] {"POST", one + "/move/0", null},
            new Object[] {"PUT", base + "/clear", null},
            new Object[] {"PUT", base + "/rename", Map.of("name", mark)},
            new Object[] {
              "PUT",
              base + "/permissions",
              Map.of("owners", eve, "readers", eve, "writers", eve, "runners", eve)
            },
            new Object[] {"POST", "/notebook/job/" + note, null},
            new Object[] {"POST", "/notebook/job/" + note + "/" + paragraph, null},
            new Object[] {"POST", "/notebook/run/" + note + "/" + paragraph, null},
            new Object[] {"POST", "/notebook/cron/" + note, Map.of("cron", "0/1 * * * * ?")},
            new Object[] {"DELETE", "/notebook/cron/" + note, null},
            new Object[] {"DELETE", "/notebook/job/" + note, null},
            new Object[] {"DELETE", "/notebook/job/" + note + "/" + paragraph, null},
            new Object[] {"DELETE", one, null},
            new Object[] {"DELETE", base, null}));
    return calls;
  }

  private void search(String text, String where) {
    PrivateNote.secretIn(text)
        .ifPresent(secret -> findings.violation(PROMISE, secret + " was in " + where));
  }

  /** A websocket and the last operations that were sent on it. */
  private final class Connection {
    private final Queue<String> said = new ConcurrentLinkedDeque<>();
    private final int server;
    private final Browser browser;

    Connection(Api eve, int server) throws IOException {
      this.server = server;
      this.browser = Browser.listen(http, eve, server, this::hear);
    }

    void say(String operation, JsonObject data) {
      said.add(operation);
      if (said.size() > REMEMBERED) {
        said.remove();
      }
      browser.say(operation, data);
    }

    private void hear(String message) {
      findings.count("messages to the intruder");
      if (message.contains("\"AUTH_INFO\"")) {
        findings.count(REFUSALS);
      }
      Matcher operation = OPERATION.matcher(message);
      search(
          message,
          "a message "
              + (operation.find() ? operation.group(1) : "")
              + " of server "
              + server
              + "; the intruder had sent "
              + said);
    }
  }
}
