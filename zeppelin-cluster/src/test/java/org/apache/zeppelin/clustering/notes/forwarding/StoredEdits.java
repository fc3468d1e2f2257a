// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The storage that all servers share. Each note is a file with one edit per line. */
final class StoredEdits {

  private final Path folder;

  StoredEdits(Path folder) {
    this.folder = folder;
  }

  Path folder() {
    return folder;
  }

  Path file(String noteId) {
    return folder.resolve(noteId);
  }

  static byte[] content(List<String> edits) {
    return String.join("\n", edits).getBytes(StandardCharsets.UTF_8);
  }

  boolean has(String noteId) {
    return Files.exists(file(noteId));
  }

  List<String> get(String noteId) {
    try {
      return Files.readAllLines(file(noteId));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the note without the storage fence, like a program outside the cluster. */
  void put(String noteId, List<String> edits) {
    try {
      Files.write(file(noteId), content(edits));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void remove(String noteId) throws IOException {
    Files.delete(file(noteId));
  }
}
