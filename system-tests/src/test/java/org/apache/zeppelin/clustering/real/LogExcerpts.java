// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Selects lines of the servers' logs for the message of a failed test. The logs are deleted with
 * the servers, and often only the message is left of a build on another machine.
 */
final class LogExcerpts {

  private static final int LINES = 15;
  private static final int LINE_LENGTH = 240;
  private static final Pattern NOTABLE =
      Pattern.compile(
          "\\b(WARN|ERROR)\\b|Session opened|is the leader|Note claimed|Interpreter group removed"
              + "|Setting applied|Job ended");

  private LogExcerpts() {}

  /**
   * Returns the last notable lines of each server.
   *
   * @param dir as in {@code dev/cluster.sh --dir}
   */
  static String of(Path dir) {
    StringBuilder excerpts = new StringBuilder();
    for (int server = 1; Files.isDirectory(dir.resolve("n" + server)); server++) {
      excerpts.append("\nLog of server ").append(server).append(':');
      try {
        lastNotable(dir.resolve("n" + server + "/logs/zeppelin.log"))
            .forEach(line -> excerpts.append("\n  ").append(line));
      } catch (IOException e) {
        excerpts.append(' ').append(e);
      }
    }
    return excerpts.toString();
  }

  private static List<String> lastNotable(Path log) throws IOException {
    List<String> lines =
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
            .lines()
            .map(line -> line.substring(0, Math.min(LINE_LENGTH, line.length())))
            .filter(NOTABLE.asPredicate())
            .collect(Collectors.toList());
    return lines.subList(Math.max(0, lines.size() - LINES), lines.size());
  }
}
