// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.real.StoredNotes;

/** Creates notes in folders, and moves the folders while users edit the notes. */
final class Folders extends Workload {

  private static final int MOVE_SECONDS = 10;
  private static final int LIST_SECONDS = 20;

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<EditedFolder> folders = new CopyOnWriteArrayList<>();

  Folders(TestServers servers, Api api, Findings findings) {
    super(servers, api, findings);
  }

  EditedFolder make(String name) {
    EditedFolder folder = new EditedFolder(name);
    folders.add(folder);
    return folder;
  }

  /**
   * Creates a note while the folder is not moved. Returns null if it is unknown whether the note
   * was created.
   */
  EditedNote note(EditedFolder folder, int server, String name) throws InterruptedException {
    synchronized (folder) {
      String path = folder.path() + "/" + name;
      String id = api.note(server, path);
      if (id == null) {
        return null;
      }
      EditedNote note = new EditedNote(id, path);
      folder.add(note);
      return note;
    }
  }

  /** Moves one folder again and again, and finally out of the trash. */
  void move(Fault fault, int server) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(fault.forMillis);
    EditedFolder folder = folders.get((int) (fault.choice % folders.size()));
    Random random = new Random(fault.choice);
    synchronized (folder) {
      if (folder.notes().isEmpty()) {
        findings.say("no folder was moved, because there are no notes in " + folder.path());
        return;
      }
      try (Browser browser = Browser.listen(http, api, server, null)) {
        while (System.nanoTime() < end || folder.inTrash()) {
          if (!move(folder, folder.next(random), browser, server)) {
            return;
          }
        }
      }
    }
  }

  /** Returns false if the move was not acknowledged. */
  private boolean move(EditedFolder folder, String to, Browser browser, int server)
      throws InterruptedException {
    String from = folder.path();
    folder.mayMove(to);
    findings.count("moves of folders");
    say(browser, from, to);
    if (Health.await(MOVE_SECONDS, () -> listed(folder, to, server))) {
      findings.count("moves of folders acknowledged");
      folder.moved(to);
      return true;
    }
    findings.say("folder " + from + " may have been moved to " + to);
    folder.lost();
    return false;
  }

  private static void say(Browser browser, String from, String to) {
    if (to.startsWith(EditedFolder.TRASH)) {
      browser.say("MOVE_FOLDER_TO_TRASH", Map.of("id", from));
    } else if (from.startsWith(EditedFolder.TRASH)) {
      browser.say("RESTORE_FOLDER", Map.of("id", from));
    } else {
      browser.say("FOLDER_RENAME", Map.of("id", "/" + from, "name", "/" + to));
    }
  }

  /** Returns true if a server other than {@code server} lists all notes at the new path. */
  private boolean listed(EditedFolder folder, String to, int server) throws InterruptedException {
    for (int other : servers.all()) {
      if (other != server && !servers.away().contains(other)) {
        Map<String, String> paths = paths(other);
        if (folder.notes().stream()
            .allMatch(n -> paths.getOrDefault(n.id(), "").startsWith(to + "/"))) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Checks that each note has one file, and that all servers list it at that path. To be called
   * after the faults, when all servers are online.
   */
  void check(List<EditedNote> notes) throws IOException, InterruptedException {

    // The copies of the notes are checked after the end of the servers.
    Map<String, List<String>> listed = new HashMap<>();
    paths(1).forEach((id, path) -> listed.put(id, List.of("/" + path)));
    checkPaths(notes, listed);

    checkLists(notes);
  }

  /** Checks that each note has one file. */
  void checkFiles(List<EditedNote> notes, Path notebook) throws IOException {
    checkPaths(notes, new StoredNotes(notebook).paths());
  }

  private void checkPaths(List<EditedNote> notes, Map<String, List<String>> stored) {
    for (EditedNote note : notes) {
      List<String> found = new ArrayList<>();
      stored.getOrDefault(note.id(), List.of()).forEach(path -> found.add(path.substring(1)));
      String misplaced = note.misplaced(found);
      if (misplaced.isEmpty()) {
        note.moved(found.get(0));
      } else {
        findings.violation("each note has one file, at its last path", misplaced);
      }
    }
  }

  private void checkLists(List<EditedNote> notes) throws InterruptedException {
    for (int server : servers.all()) {
      List<String> wrong = new ArrayList<>();
      Health.await(
          LIST_SECONDS,
          () -> {
            wrong.clear();
            Map<String, String> listed = paths(server);
            notes.stream()
                .filter(note -> !note.path().equals(listed.get(note.id())))
                .forEach(note -> wrong.add(note.path() + " at " + listed.get(note.id())));
            return wrong.isEmpty();
          });
      if (!wrong.isEmpty()) {
        findings.violation(
            "all servers list a note at its path", "server " + server + " lists " + wrong);
      }
    }
  }

  /** Returns the path of each note by its id, as the server lists them; empty if the call fails. */
  Map<String, String> paths(int server) throws InterruptedException {
    Map<String, String> paths = new HashMap<>();
    List<JsonObject> notes = api.list(server, "/notebook");
    if (notes != null) {
      notes.forEach(
          note ->
              paths.put(note.get("id").getAsString(), note.get("path").getAsString().substring(1)));
    }
    return paths;
  }
}
