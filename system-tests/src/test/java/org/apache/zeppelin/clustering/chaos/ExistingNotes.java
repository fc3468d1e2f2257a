// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.real.LargeNote;

/**
 * Notes that exist before the first start of the servers. Servers that keep notes on their own
 * disks import them. Thread-safe.
 */
final class ExistingNotes {

  private static final String FOLDER = "read";
  private static final int LARGE_PARAGRAPHS = 300;

  /** Users of large notes are few, but each of their edits costs most. */
  private static final int OFTEN_LARGE = 4;

  private final int count;
  private final int large;
  private final Map<Integer, EditedNote> edited = new ConcurrentHashMap<>();

  /**
   * @param count number of notes; at least 1
   * @param large how many of them have 30 MB
   */
  ExistingNotes(int count, int large) {
    this.count = count;
    this.large = large;
  }

  int count() {
    return count;
  }

  static String id(int note) {
    return String.format("2R%07d", note);
  }

  /** Returns the text of the note's first paragraph, which nobody edits. */
  static String text(int note) {
    return "%md text of note " + note + ".";
  }

  private static String path(int note) {
    return FOLDER + "/note-" + note;
  }

  void write(Path notebook) throws IOException {
    Files.createDirectories(notebook.resolve(FOLDER));
    Random random = new Random(1);
    for (int note = 0; note < count; note++) {
      List<Object> paragraphs = new ArrayList<>();
      paragraphs.add(paragraph(note, 0, text(note)));
      for (int more = 1; note < large && more <= LARGE_PARAGRAPHS; more++) {
        String text = "%md " + LargeNote.text(random, LargeNote.CHARS / LARGE_PARAGRAPHS);
        paragraphs.add(paragraph(note, more, text));
      }
      Map<String, Object> content =
          Map.of(
              "id", id(note),
              "name", "note-" + note,
              "paragraphs", paragraphs,
              "config", Map.of(),
              "info", Map.of());
      Files.writeString(
          notebook.resolve(path(note) + "_" + id(note) + ".zpln"), new Gson().toJson(content));
    }
  }

  /** Makes the notes public. Without Zeppelin's file of permissions, they would be locked. */
  void writePermissions(Path conf) throws IOException {
    Map<String, Object> entries = new HashMap<>();
    for (int note = 0; note < count; note++) {
      entries.put(id(note), Map.of());
    }
    Files.writeString(
        Files.createDirectories(conf).resolve("notebook-authorization.json"),
        new Gson().toJson(Map.of("authInfo", entries)));
  }

  private static Map<String, Object> paragraph(int note, int number, String text) {
    return Map.of("id", "paragraph_" + note + "_" + number, "text", text, "status", "READY");
  }

  /** Chooses a note for a user who wants to edit. It is the same object for all users. */
  EditedNote choose(Random random) {
    int note = random.nextInt(large > 0 && random.nextInt(OFTEN_LARGE) == 0 ? large : count);
    return edited.computeIfAbsent(note, n -> new EditedNote(id(n), path(n)));
  }

  /** Returns the notes that users have chosen. */
  List<EditedNote> edited() {
    return List.copyOf(edited.values());
  }
}
