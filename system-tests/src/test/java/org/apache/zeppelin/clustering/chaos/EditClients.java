// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zeppelin.clustering.real.StoredNotes;

/**
 * Users who edit notes in a browser and add paragraphs. Each user edits their own paragraph.
 *
 * <p>An edit is acknowledged when the PARAGRAPH message with its text returns to the browser that
 * sent it, because Zeppelin saves the note before it sends this message. A new paragraph is
 * acknowledged when REST returns its id. An edit without an acknowledgement can appear at any time,
 * or never.
 */
final class EditClients extends Workload {

  private static final int ACKNOWLEDGE_SECONDS = 3;
  private static final int RUN_SECONDS = 15;
  private static final long PAUSE_MILLIS = 300;
  private static final long WRITER_PAUSE_MILLIS = 2_000;

  /** Average number of edits before a user continues with another note. */
  private static final int STAY = 40;

  private final Folders folders;
  private final ExistingNotes existing;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<EditedNote> notes = new CopyOnWriteArrayList<>();

  EditClients(
      TestServers servers, Api api, Folders folders, ExistingNotes existing, Findings findings) {
    super(servers, api, findings);
    this.folders = folders;
    this.existing = existing;
  }

  void start(Work work, long seed) {

    findings.say(
        "stored notes are checked only at the end: servers copy them a minute after a change");

    for (int note = 1; note <= servers.count(); note++) {
      EditedFolder folder = folders.make("edited-" + seed + "-" + note);
      NoteSource source = new NewNotes(folders, folder, note, notes::add);
      // Two users share the first note.
      for (int user = 0; user < (note == 1 ? 2 : 1); user++) {
        User each =
            new User(source, "u" + note + "." + user, new Random(seed * 77 + note * 7 + user));
        work.repeat("edits-" + note, PAUSE_MILLIS, each::step);
      }
      Runner runner = new Runner(source, "r" + note, new Random(seed * 79 + note));
      work.repeat("edited-runs-" + note, PAUSE_MILLIS, runner::step);
    }
    // Without a colleague and without runs, this note follows its user from server to server.
    NoteSource moving = new NewNotes(folders, folders.make("edited-" + seed + "-0"), 1, notes::add);
    work.repeat("edits-0", PAUSE_MILLIS, new User(moving, "u0.0", new Random(seed * 77))::step);
  }

  /** Adds users who edit notes that existed before the first start of the servers. */
  void startWriters(Work work, int users, long seed) {
    for (int user = 1; user <= users; user++) {
      Random random = new Random(seed * 83 + user);
      EditedNote[] current = {existing.choose(random)};
      NoteSource source =
          () -> {
            if (random.nextInt(STAY) == 0) {
              current[0] = existing.choose(random);
            }
            return current[0];
          };
      work.repeat(
          "writes-" + user, WRITER_PAUSE_MILLIS, new User(source, "w" + user, random)::step);
    }
  }

  private final class User {
    private final NoteSource source;
    private final String name;
    private final Random random;
    private EditedNote note;
    private String paragraph;
    private Browser browser;
    private int count;

    User(NoteSource source, String name, Random random) {
      this.source = source;
      this.name = name;
      this.random = random;
    }

    void step() throws InterruptedException {
      int server = 1 + random.nextInt(servers.count());
      EditedNote wanted = source.note();
      if (wanted == null) {
        return;
      }
      if (wanted != note) {
        note = wanted;
        paragraph = null;
        leave();
      }
      if (paragraph == null || random.nextInt(6) == 0) {
        add(server);
      } else if (browser == null || browser.broken() || random.nextInt(40) == 0) {
        leave();
        browser = Browser.open(http, api, server, note.id());
      } else {
        edit();
      }
    }

    private void leave() {
      if (browser != null) {
        browser.close();
        browser = null;
      }
    }

    private void add(int server) throws InterruptedException {
      String text = "%sample echo " + name + " adds " + ++count;
      Api.Answer answer = api.paragraph(server, note.id(), text);
      findings.count("edits");
      if (answer.ok() && answer.body() != null) {
        String id = answer.body().getAsString();
        note.added(id, text);
        paragraph = paragraph == null ? id : paragraph;
        findings.count("edits acknowledged");
      }
    }

    private void edit() throws InterruptedException {
      String text = "%sample echo " + name + " says " + ++count;
      Map<String, Object> data = Browser.paragraph(paragraph, "", text);
      data.put("noteId", note.id());
      browser.clear();
      note.said(paragraph, text);
      findings.count("edits");
      browser.say("COMMIT_PARAGRAPH", data);
      if (browser.await(ACKNOWLEDGE_SECONDS, m -> shows(m, text))) {
        note.acknowledged(paragraph, text);
        findings.count("edits acknowledged");
      } else {
        leave();
      }
    }

    private boolean shows(JsonObject message, String text) {
      if (!Browser.op(message).equals("PARAGRAPH")) {
        return false;
      }
      JsonElement said = message.getAsJsonObject("data").getAsJsonObject("paragraph").get("text");
      return said != null && said.getAsString().equals(text);
    }
  }

  /**
   * Runs a paragraph in the note again and again. At the end of each run the owner saves the whole
   * note. A server that was paused may try this although it has lost the ownership.
   */
  private final class Runner {
    private final NoteSource source;
    private final String name;
    private final Random random;
    private EditedNote note;
    private String paragraph;

    Runner(NoteSource source, String name, Random random) {
      this.source = source;
      this.name = name;
      this.random = random;
    }

    void step() throws InterruptedException {
      int server = 1 + random.nextInt(servers.count());
      EditedNote wanted = source.note();
      if (wanted == null) {
        return;
      }
      if (wanted != note || paragraph == null) {
        String text = "%sample\necho " + name + "\nsleep " + (500 + random.nextInt(3_000));
        Api.Answer answer = api.paragraph(server, wanted.id(), text);
        if (answer.ok() && answer.body() != null) {
          note = wanted;
          paragraph = answer.body().getAsString();
          note.added(paragraph, text);
        }
        return;
      }
      // The response arrives when the run has ended.
      Api.Answer answer =
          api.call(
              server, "POST", "/notebook/run/" + note.id() + "/" + paragraph, null, RUN_SECONDS);
      findings.count(answer.ok() ? "runs in edited notes" : "runs in edited notes that failed");
    }
  }

  /** Compares the notes on every server with the acknowledged edits. */
  void check() throws IOException, InterruptedException {
    notes.addAll(existing.edited());
    folders.check(notes);
    for (EditedNote note : notes) {
      for (int server : servers.all()) {
        Map<String, String> texts = texts(server, note.id());
        if (texts == null) {
          findings.violation("all notes exist", "server " + server + " has no note " + note.id());
          continue;
        }
        findings.count("notes compared");
        for (String fault : note.faults(texts, note.acknowledged())) {
          findings.violation(
              "acknowledged edits are kept",
              "note " + note.id() + " on server " + server + ": " + fault);
        }
      }
    }
  }

  /**
   * Checks the copies that servers with their own storage have made of all notes. To be called
   * after all servers were stopped by SIGTERM.
   */
  void checkCopies() throws IOException, InterruptedException {
    Path first = servers.takeNotebookCopy(1);
    folders.checkFiles(notes, first);
    new NoteFiles(first, findings).look(notes);
    for (int server = 2; server <= servers.count(); server++) {
      Path other = servers.takeNotebookCopy(server);
      List<String> different = new StoredNotes(first).differences(new StoredNotes(other));
      if (!different.isEmpty()) {
        findings.violation(
            "stopped servers have the same copies of notes",
            first + " and " + other + " differ in " + different);
      }
    }
    findings.count("copies of notes compared", new StoredNotes(first).paths().size());
  }

  /** Returns the text of each paragraph by its id; null if the call fails. */
  private Map<String, String> texts(int server, String note) throws InterruptedException {
    Api.Answer answer = api.get(server, "/notebook/" + note);
    if (!answer.ok() || answer.body() == null) {
      findings.say("note " + note + " from server " + server + ": status " + answer.status);
      return null;
    }
    return NoteFiles.texts(answer.body().getAsJsonObject());
  }
}
