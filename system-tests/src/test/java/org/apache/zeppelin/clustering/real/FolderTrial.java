// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Changes folders of notes through random servers while {@link NoteEditors} edit the notes. After
 * each change, every server must list each note once at the expected path, and return no removed
 * note. A backup at the end must have one file for each note. The number of changes is {@code
 * -Dcluster.folder.rounds}. Their order depends on {@code -Dcluster.folder.seed}.
 */
final class FolderTrial {

  private static final String TRASH = "/~Trash";
  private static final int ROUNDS = Integer.getInteger("cluster.folder.rounds", 40);
  private static final long SEED = Long.getLong("cluster.folder.seed", 1);
  private static final int FOLDERS = 3;
  private static final int NOTES_PER_FOLDER = 2;
  private static final long LIMIT_SECONDS = 60;
  private static final long POLL_MILLIS = 25;
  private static final int PROGRESS_ROUNDS = 20;
  private static final List<String> SPELLINGS = List.of("%s", "/%s", "%s/", "//%s");

  private enum Change {
    RENAME,
    MOVE_INTO_ANOTHER,
    RENAME_ONTO_ANOTHER,
    TRASH,
    RESTORE,
    RESTORE_ALL,
    EMPTY_TRASH,
    REMOVE,
    CLONE_NOTE,
    RENAME_NOTE,
    REMOVE_NOTE
  }

  private final RealCluster owner;
  private final List<RealCluster> strangers;
  private final int servers;
  private final NoteEditors editors;
  private final Random random;
  private final List<Browser> browsers = new ArrayList<>();
  private final Map<Change, Integer> done = new TreeMap<>();

  /** Expected path of each note, by note id. */
  private final Map<String, String> expected = new TreeMap<>();

  /** The expected paths before the last change. */
  private final Map<String, String> checked = new TreeMap<>();

  private int names;

  /**
   * @param owner client of the user who owns all notes
   * @param strangers clients of users without rights on them
   */
  FolderTrial(RealCluster owner, List<RealCluster> strangers, int servers)
      throws IOException, InterruptedException {
    this.owner = owner;
    this.strangers = strangers;
    this.servers = servers;
    this.random = new Random(SEED);
    this.editors = new NoteEditors(owner, servers, SEED);
    for (int server = 1; server <= servers; server++) {
      browsers.add(Browser.connect(owner, server));
    }
  }

  /** Makes a random change in each round. Fails at the first one with a wrong result. */
  void run() throws Exception {
    long begin = System.nanoTime();
    try {
      for (int round = 1; round <= ROUNDS; round++) {
        populate();
        Change change;
        do {
          change = Change.values()[random.nextInt(Change.values().length)];
        } while (!apply(change));
        done.merge(change, 1, Integer::sum);
        check("round " + round + ", " + change);
        if (round % PROGRESS_ROUNDS == 0) {
          System.out.printf("round %d after %.1f s%n", round, (System.nanoTime() - begin) / 1e9);
        }
      }
      editors.stop();
      check("after the last edit");
      checkFiles("after the last edit");
      for (String spelling : SPELLINGS) {
        trySpelling(spelling);
      }
      checkFiles("after the spellings");
      System.out.printf("%d rounds, seed %d: %s, %s%n", ROUNDS, SEED, done, editors);
    } finally {
      editors.stop();
      browsers.forEach(Browser::close);
    }
  }

  /** Renames, trashes, restores and removes folders with this spelling of their paths. */
  private void trySpelling(String spelling) throws Exception {
    spell(spelling, "FOLDER_RENAME", anyFolder(), newName());
    String folder = anyFolder();
    spell(spelling, "MOVE_FOLDER_TO_TRASH", folder, TRASH + folder);
    folder = anyFolder();
    say("MOVE_FOLDER_TO_TRASH", folder.substring(1), null);
    move(folder, TRASH + folder);
    check("before a folder is restored");
    spell(spelling, "RESTORE_FOLDER", TRASH + folder, folder);
    spell(spelling, "REMOVE_FOLDER", anyFolder(), null);
  }

  private String anyFolder() throws Exception {
    populate();
    check("before a change with another spelling");
    return any(folders());
  }

  /**
   * Requires the usual result, or an error and no change.
   *
   * @param to null if the folder is removed
   */
  private void spell(String spelling, String operation, String from, String to) throws Exception {
    String id = String.format(spelling, from.substring(1));
    String step = operation + " of " + id;
    Map<String, String> before = Map.copyOf(expected);
    Browser browser = any(browsers);
    int errors = errors(browser);
    say(browser, operation, id, to == null ? null : String.format(spelling, to.substring(1)));
    if (to == null) {
      remove(from);
    } else {
      move(from, to);
    }
    await(
        step + ": " + expected + " or an error",
        () -> owner.notePaths(1),
        listed -> listed.equals(expected) || errors(browser) > errors);
    if (errors(browser) > errors) {
      System.out.println(step + " was refused");
      expected.clear();
      expected.putAll(before);
    }
    check(step);
  }

  private static int errors(Browser browser) {
    return browser.heard("ERROR_INFO").size() + browser.heard("AUTH_INFO").size();
  }

  private void populate() throws IOException, InterruptedException {
    while (folders().size() < FOLDERS) {
      String folder = newName();
      for (int i = 0; i < NOTES_PER_FOLDER; i++) {
        String path = folder + newName();
        int server = server();
        String note = owner.note(server, path.substring(1));
        expected.put(note, path);
        checked.put(note, path);
        editors.add(note, owner.paragraph(server, note, NoteEditors.text(0)));
      }
    }
  }

  /** Returns the top-level folders outside the trash. */
  private List<String> folders() {
    return tops(path -> !path.startsWith(TRASH + "/") && path.indexOf('/', 1) > 0, 0);
  }

  /** Returns the top-level folders in the trash. */
  private List<String> trashed() {
    return tops(
        path -> path.startsWith(TRASH + "/") && path.indexOf('/', TRASH.length() + 1) > 0,
        TRASH.length());
  }

  private List<String> tops(Predicate<String> which, int from) {
    return new ArrayList<>(
        expected.values().stream()
            .filter(which)
            .map(path -> path.substring(0, path.indexOf('/', from + 1)))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  private String newName() {
    return "/f" + ++names;
  }

  private int server() {
    return 1 + random.nextInt(servers);
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Returns false if there is nothing to change in this way. */
  private boolean apply(Change change) throws IOException, InterruptedException {
    String folder = any(folders());
    String other = any(folders());
    String note = any(List.copyOf(expected.keySet()));
    switch (change) {
      case RENAME:
        return rename(folder, newName());
      case MOVE_INTO_ANOTHER:
        return !folder.equals(other) && rename(folder, other + newName());
      case RENAME_ONTO_ANOTHER:
        return !folder.equals(other) && rename(folder, other);
      case TRASH:
        say("MOVE_FOLDER_TO_TRASH", folder.substring(1), null);
        return move(folder, TRASH + folder);
      case RESTORE:
        if (trashed().isEmpty()) {
          return false;
        }
        String thrown = any(trashed());
        say("RESTORE_FOLDER", thrown.substring(1), null);
        return move(thrown, thrown.substring(TRASH.length()));
      case RESTORE_ALL:
        say("RESTORE_ALL", null, null);
        return move(TRASH, "");
      case EMPTY_TRASH:
        say("EMPTY_TRASH", null, null);
        return remove(TRASH);
      case REMOVE:
        say("REMOVE_FOLDER", folder.substring(1), null);
        return remove(folder);
      case CLONE_NOTE:
        String copy = folder + newName();
        Map<String, String> body = Map.of("name", copy, "notePath", copy);
        String clone = owner.post(server(), "/notebook/" + note, body).getAsString();
        expected.put(clone, copy);
        editors.add(clone, owner.paragraphIds(server(), clone).get(0));
        return true;
      case RENAME_NOTE:
        String path = folder + newName();
        owner.put(server(), "/notebook/" + note + "/rename", Map.of("name", path));
        expected.put(note, path);
        return true;
      case REMOVE_NOTE:
      default:
        owner.delete(server(), "/notebook/" + note);
        return remove(expected.get(note));
    }
  }

  private boolean rename(String from, String to) {
    say("FOLDER_RENAME", from, to);
    return move(from, to);
  }

  private void say(String operation, String id, String name) {
    say(any(browsers), operation, id, name);
  }

  private static void say(Browser browser, String operation, String id, String name) {
    JsonObject data = new JsonObject();
    data.addProperty("id", id);
    data.addProperty("name", name);
    browser.say(operation, data);
  }

  private boolean move(String from, String to) {
    expected.replaceAll(
        (note, path) -> path.startsWith(from + "/") ? to + path.substring(from.length()) : path);
    return true;
  }

  private boolean remove(String place) {
    expected.entrySet().removeIf(note -> (note.getValue() + "/").startsWith(place + "/"));
    editors.keep(expected.keySet());
    return true;
  }

  private void check(String step) throws Exception {
    for (int server = 1; server <= servers; server++) {
      int asked = server;
      await(step + ": list of server " + server, () -> owner.notePaths(asked), expected::equals);
      for (RealCluster stranger : strangers) {
        assertEquals(
            step + ": notes in the list of a stranger", Map.of(), stranger.notePaths(server));
      }
    }
    for (String note : checked.keySet()) {
      if (!expected.containsKey(note)) {
        checkRemoved(step, note);
      } else if (!expected.get(note).equals(checked.get(note))) {
        checkText(step, note);
      }
    }
    checked.clear();
    checked.putAll(expected);
  }

  private void checkRemoved(String step, String note) throws IOException, InterruptedException {
    for (int server = 1; server <= servers; server++) {
      assertNotEquals(
          step + ": status of the removed note " + note + " on server " + server,
          200,
          owner.call(server, "GET", "/notebook/" + note, null).statusCode());
    }
  }

  private void checkText(String step, String note) throws IOException, InterruptedException {
    int acknowledged = editors.acknowledged().getOrDefault(note, 0);
    int server = 1 + Math.floorMod(step.hashCode(), servers);
    String text = owner.call(server, "GET", "/notebook/" + note, null).body();
    assertTrue(
        step + ": server " + server + " lacks edit " + acknowledged + ": " + text,
        NoteEditors.editIn(text) >= acknowledged);
  }

  private void checkFiles(String step) throws IOException, InterruptedException {
    Map<String, Integer> acknowledged = editors.acknowledged();
    await(
        step + ": the expected files",
        () -> new StoredNotes(owner.storedNotes(1)).differences(expected, acknowledged),
        List::isEmpty);
  }

  private <T> void await(String what, ZeppelinClient.Question<T> question, Predicate<T> fits)
      throws IOException, InterruptedException {
    owner.await(what, LIMIT_SECONDS, POLL_MILLIS, question, fits);
  }
}
