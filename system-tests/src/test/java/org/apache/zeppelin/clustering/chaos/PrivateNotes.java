// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Notes that only ann may use, one created by each server. Ann edits and runs them in browsers at
 * all servers, and checks that no other user has changed them.
 */
final class PrivateNotes {

  private static final String PROMISE = "users without rights cannot change private notes";
  private static final long PAUSE_MILLIS = 400;
  private static final int RUN_SECONDS = 10;
  private static final int WRITE_SECONDS = 15;

  /** Average number of rounds before ann opens the note at another server. */
  private static final int STAY = 15;

  private final TestServers servers;
  private final Api ann;
  private final Findings findings;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<PrivateNote> notes = new CopyOnWriteArrayList<>();

  PrivateNotes(TestServers servers, Api ann, Findings findings) {
    this.servers = servers;
    this.ann = ann;
    this.findings = findings;
  }

  void start(Work work, long seed) {
    for (int server : servers.all()) {
      Desk desk = new Desk(server, new Random(seed * 83 + server));
      work.repeat("secrets-" + server, PAUSE_MILLIS, desk::step);
    }
  }

  /** Returns the notes that are private already. */
  List<PrivateNote> notes() {
    return notes;
  }

  private final class Desk {
    private final int home;
    private final Random random;
    private PrivateNote note;
    private Browser browser;
    private int made;
    private int count;

    Desk(int home, Random random) {
      this.home = home;
      this.random = random;
    }

    void step() throws InterruptedException {
      int server = 1 + random.nextInt(servers.count());
      if (note == null) {
        note = make(home, "vault-" + home + "-" + ++made);
        if (note != null) {
          notes.add(note);
        }
      } else if (browser == null || browser.broken() || random.nextInt(STAY) == 0) {
        leave();
        look(note, server);
        browser = Browser.open(http, ann, server, note.id);
      } else {
        work(note.secret(++count));
      }
    }

    private void leave() {
      if (browser != null) {
        browser.close();
        browser = null;
      }
    }

    /** Writes the secret into the title, the text and the output of a paragraph. */
    private void work(String secret) throws InterruptedException {
      Map<String, Object> data =
          Browser.paragraph(
              note.paragraphs.get(0),
              secret,
              "%sample\necho " + secret + "\nsleep 100\necho " + secret);
      data.put("noteId", note.id);
      browser.clear();
      browser.say("COMMIT_PARAGRAPH", data);
      browser.say("RUN_PARAGRAPH", data);
      findings.count("secrets written");
      if (browser.await(RUN_SECONDS, m -> shows(m, secret))) {
        findings.count("secrets printed");
      } else {
        leave();
      }
    }
  }

  private static boolean shows(JsonObject message, String secret) {
    if (!Browser.op(message).equals("PARAGRAPH")) {
      return false;
    }
    JsonObject paragraph = message.getAsJsonObject("data").getAsJsonObject("paragraph");
    return paragraph.has("results") && paragraph.get("results").toString().contains(secret);
  }

  /**
   * Creates a private note. Returns null if a call fails. The first secret is written when the note
   * is private.
   */
  private PrivateNote make(int server, String folder) throws InterruptedException {
    String id = ann.note(server, folder + "/plain");
    if (id == null) {
      return null;
    }
    List<String> paragraphs = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      Api.Answer added = ann.paragraph(server, id, "%sample echo nothing");
      if (!added.ok() || added.body() == null) {
        return null;
      }
      paragraphs.add(added.body().getAsString());
    }
    List<String> owner = List.of(ann.user());
    Api.Answer permitted =
        put(
            server,
            id,
            "permissions",
            Map.of("owners", owner, "readers", owner, "writers", owner, "runners", owner));
    PrivateNote note = new PrivateNote(server, id, folder, paragraphs);
    boolean named =
        permitted.ok()
            && put(server, id, "rename", Map.of("name", folder + "/" + note.secret(0))).ok();
    return named ? note : null;
  }

  private Api.Answer put(int server, String note, String what, Object body)
      throws InterruptedException {
    return ann.call(server, "PUT", "/notebook/" + note + "/" + what, body, WRITE_SECONDS);
  }

  /** Reports changes by other users. Returns false if the server does not return the note. */
  private boolean look(PrivateNote note, int server) throws InterruptedException {
    Api.Answer answer = ann.get(server, "/notebook/" + note.id);
    if (!answer.ok() || answer.body() == null) {
      return false;
    }
    findings.count("checks of private notes");
    for (String change : note.changes(answer.body().getAsJsonObject())) {
      findings.violation(PROMISE, "note " + note.id + " on server " + server + " " + change);
    }
    return true;
  }

  /** Checks all notes. To be called after the faults, when all servers are online. */
  void check() throws InterruptedException {
    for (PrivateNote note : notes) {
      for (int server : servers.all()) {
        if (!look(note, server)) {
          findings.violation(PROMISE, "server " + server + " has no note " + note.id);
        }
      }
    }
  }
}
