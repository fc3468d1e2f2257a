// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Helps tests with notes that the servers keep on their own disks. */
final class NoteBackups {

  private NoteBackups() {}

  /** Returns whether the server has imported its notes, from the list of servers. */
  static boolean isImported(JsonObject server) {
    JsonObject notes = server.getAsJsonObject("notes");
    return notes != null
        && notes.has("notesToImport")
        && notes.get("notesToImport").getAsInt() == 0;
  }

  static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).collect(Collectors.toList())) {
        Files.delete(file);
      }
    }
  }
}
