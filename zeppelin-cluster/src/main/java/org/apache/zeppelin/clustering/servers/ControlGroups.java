// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the Linux control groups (cgroup v1 or v2) whose limits apply to this process. Containers
 * and systemd set limits on the group of the process, or on a group above it.
 */
final class ControlGroups {

  /** The kernel writes spaces and backslashes in the list of mounts as octal numbers. */
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  /** Root within the hierarchy, mount point, type and options of a line in the list of mounts. */
  private static final Pattern MOUNT =
      Pattern.compile("(?:\\S+ ){3}(/\\S*) /(\\S*) .* - (cgroup2?) \\S* (\\S+)");

  private static final Pattern SPACES = Pattern.compile(" +");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  private ControlGroups() {}

  /**
   * Returns the directories of this process's group and of the visible groups above it, in this
   * order, by their paths in the hierarchy. Empty on other operating systems.
   *
   * @param root the directory that contains {@code proc} and {@code sys}
   * @param controller such as {@code memory}
   */
  static Map<Path, Path> of(Path root, String controller) {
    Map<Path, Path> groups = new LinkedHashMap<>();
    // A machine can have both versions. A controller of v1 is then missing in v2.
    Optional<Path> first = own(root, controller);
    Optional<Path> own = first.or(() -> own(root, ""));
    for (String line : lines(root.resolve("proc/self/mountinfo"))) {
      Matcher mount = MOUNT.matcher(line);
      if (own.isPresent()
          && mount.matches()
          && (first.isPresent()
              ? List.of(mount.group(4).split(",")).contains(controller)
              : mount.group(3).equals("cgroup2"))) {
        Path top = Path.of(unescape(mount.group(1)));
        Path directory = root.resolve(unescape(mount.group(2)));
        for (Path at = own.get(); at != null && at.startsWith(top); at = at.getParent()) {
          groups.putIfAbsent(at, directory.resolve(top.relativize(at)));
        }
      }
    }
    return groups;
  }

  /**
   * @param controller empty for v2
   */
  private static Optional<Path> own(Path root, String controller) {
    return lines(root.resolve("proc/self/cgroup")).stream()
        .map(line -> line.split(":", 3))
        .filter(parts -> parts.length == 3 && List.of(parts[1].split(",")).contains(controller))
        // Other characters are no valid path in some locales.
        .filter(parts -> StandardCharsets.US_ASCII.newEncoder().canEncode(parts[2]))
        .map(parts -> Path.of(parts[2]))
        .findFirst();
  }

  private static String unescape(String text) {
    return ESCAPE
        .matcher(text.replaceAll("\\P{ASCII}", "?"))
        .replaceAll(
            code ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
  }

  /** Returns the number at this position in the first line; empty for {@code max}. */
  static Optional<Long> number(Path file, int position) {
    return lines(file).stream().findFirst().flatMap(line -> word(line, position));
  }

  /** Returns the number after the name that begins a line. */
  static Optional<Long> number(Path file, String name) {
    String start = name + " ";
    return lines(file).stream()
        .filter(line -> line.startsWith(start))
        .findFirst()
        .flatMap(line -> word(line, 1));
  }

  /** Empty also for the values that mean "no limit" in v1: -1, and a number of 19 digits. */
  private static Optional<Long> word(String line, int position) {
    String[] words = SPACES.split(line, -1);
    return position < words.length && NUMBER.matcher(words[position]).matches()
        ? Optional.of(Long.parseLong(words[position]))
        : Optional.empty();
  }

  private static List<String> lines(Path file) {
    try {
      // Each heartbeat asks for the files of both versions, and an exception is expensive.
      return file.toFile().exists()
          ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
          : List.of();
    } catch (IOException absent) {
      // Another operating system or the other version: the caller has another source.
      return List.of();
    }
  }
}
