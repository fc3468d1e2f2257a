// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Finds the schedules in the files of a backup. A note need not fit into the heap. */
public final class NoteCrons {

  private NoteCrons() {}

  /** Returns the path and the expression of each schedule outside the trash, sorted. */
  public static List<String> in(Path backup) throws IOException {
    Map<String, String> recorded = BackupRestore.recordedPaths(backup);
    List<String> schedules = new ArrayList<>();
    NoteFiles.notes(backup.resolve(NoteBackup.NOTES).toAbsolutePath().normalize())
        .forEach(
            (name, file) -> {
              String path = recorded.getOrDefault(NoteFiles.noteId(name), NoteFiles.path(name));
              String cron = path.startsWith("/~Trash/") ? "" : cron(file);
              if (!cron.isBlank()) {
                schedules.add(path + ": " + cron);
              }
            });
    Collections.sort(schedules);
    return schedules;
  }

  private static String cron(Path file) {
    try (JsonReader json =
        new JsonReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
      json.setLenient(true);
      return enter(json, "config") && enter(json, "cron") && json.peek() == JsonToken.STRING
          ? json.nextString()
          : "";
    } catch (IOException e) {
      // Zeppelin cannot run a damaged note either.
      return "";
    }
  }

  /** Moves to the value of a field, if the next value is an object that has it. */
  private static boolean enter(JsonReader json, String field) throws IOException {
    if (json.peek() != JsonToken.BEGIN_OBJECT) {
      return false;
    }
    json.beginObject();
    while (json.hasNext()) {
      if (json.nextName().equals(field)) {
        return true;
      }
      json.skipValue();
    }
    return false;
  }
}
