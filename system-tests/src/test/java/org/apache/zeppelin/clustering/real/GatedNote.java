// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A note of ten paragraphs in Scala, PySpark and Python whose pace a test controls with files. Its
 * output does not depend on that pace.
 *
 * <p>Each paragraph appends its number to a file, and uses variables of earlier ones. All but the
 * first print numbered lines, and have the three {@link Gate}s.
 */
final class GatedNote {
  static final int PARAGRAPHS = 10;
  static final int LINES = 150;

  /** What a paragraph does when the gate is open. */
  enum Gate {
    /** Prints ten lines a second. */
    PRINT,
    /** Prints the remaining lines without pauses. */
    HURRY,
    /** Computes its result after the last line, and ends. */
    END
  }

  final String id;
  private final Path dir;
  private final List<String> paragraphIds = new ArrayList<>();

  /**
   * @param dir an empty directory
   */
  GatedNote(RealCluster user, int server, Path dir) throws IOException, InterruptedException {
    this.dir = dir;
    Files.createFile(dir.resolve("ran"));
    id = user.note(server, dir.getFileName().toString());
    String[] parts =
        resource("gated-note.txt")
            .replace("PYTHON_STEPS", resource("gated-steps.py"))
            .replace("FOLDER", dir.toString())
            .replace("LINES", String.valueOf(LINES))
            .split("\n\n(?=%)", -1);
    for (int number = 1; number <= PARAGRAPHS; number++) {
      paragraphIds.add(user.paragraph(server, id, parts[number]));
    }
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = GatedNote.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** The first paragraph has the number 1. */
  String paragraphId(int number) {
    return paragraphIds.get(number - 1);
  }

  void open(Gate gate, int number) throws IOException {
    Files.writeString(dir.resolve(gate + "-" + number), "");
  }

  void openAll() throws IOException {
    for (int number = 1; number <= PARAGRAPHS; number++) {
      for (Gate gate : Gate.values()) {
        open(gate, number);
      }
    }
  }

  /** The numbers of the paragraphs that have begun, in their order. */
  List<String> ran() throws IOException {
    return Files.readAllLines(dir.resolve("ran"));
  }
}
