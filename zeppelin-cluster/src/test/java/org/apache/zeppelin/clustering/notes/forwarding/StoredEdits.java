// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The saved notes. Each note is a file with one edit per line. */
final class StoredEdits {

  private final Path folder;

  StoredEdits(Path folder) {
    this.folder = folder;
  }

  private Path file(String noteId) {
    return folder.resolve(noteId);
  }

  boolean has(String noteId) {
    return Files.exists(file(noteId));
  }

  synchronized List<String> get(String noteId) {
    try {
      return Files.readAllLines(file(noteId));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  synchronized void put(String noteId, List<String> edits) {
    try {
      Files.write(file(noteId), String.join("\n", edits).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void remove(String noteId) throws IOException {
    Files.delete(file(noteId));
  }
}
