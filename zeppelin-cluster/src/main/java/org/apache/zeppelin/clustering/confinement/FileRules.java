// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The access of one process to the files of this machine, as they are at its start. A rule applies
 * to all below its path, except where there is a deeper one. Without a rule, a path is writable.
 *
 * <p>No mechanism can bind a rule to the name of a file: the file could be replaced, or not exist
 * yet. So the directory of such a file is <b>frozen</b>. Its other entries stay as they are, but
 * the process can add or remove none. Hide paths before you add other rules. Not thread-safe.
 */
public final class FileRules {

  private final NavigableMap<Path, Access> rules = new TreeMap<>();

  /** Frozen directories in which the process must not see entries that appear later. */
  private final Set<Path> masked = new HashSet<>();

  /** The process can neither read nor change this file or directory, which need not exist. */
  public void hide(Path path) {
    Path real = real(path);
    if (!Files.isDirectory(real)) {
      Path directory = existingParent(real);
      if (access(real) != Access.HIDDEN) {
        freeze(directory, entry -> false);
        add(directory, Access.READ_ONLY);
      }
      // Also in a hidden directory, because a later rule can show a part of that.
      masked.add(directory);
    }
    add(real, Access.HIDDEN);
  }

  /** The process can read this file or directory, also in a hidden one, but not change it. */
  public void protect(Path path) {
    Path real = real(path);
    if (!Files.exists(real) || (!Files.isDirectory(real) && access(real) != Access.HIDDEN)) {
      Path directory = existingParent(real);
      // Only root can create a file in the root directory, and root is not confined by files.
      if (directory.getParent() != null && Files.isWritable(directory)) {
        freeze(directory, entry -> false);
      }
    }
    if (Files.exists(real)) {
      add(real, Access.READ_ONLY);
    }
  }

  /** The process can write in this directory, also below a hidden one. */
  public void allow(Path directory) {
    add(real(directory), Access.WRITABLE);
  }

  /**
   * Freezes a directory that the server shares with its users, unless a rule already restricts it.
   *
   * @param ofServer accepts the entries that the process must not change either
   */
  public void freeze(Path directory, Predicate<Path> ofServer) {
    Path real = real(directory);
    if (!Files.isDirectory(real)) {
      return;
    }
    boolean open = access(real) == Access.WRITABLE;
    if (open) {
      add(real, Access.READ_ONLY);
    }
    for (Path entry : entries(real)) {
      if (Files.isSymbolicLink(entry)) {
        continue;
      }
      if (!ofServer.test(entry)) {
        if (open) {
          add(entry, Access.WRITABLE);
        }
      } else if (access(entry) == Access.WRITABLE) {
        add(entry, Access.READ_ONLY);
      }
    }
  }

  public boolean hides(Path path) {
    return access(real(path)) == Access.HIDDEN;
  }

  /**
   * @param real a path without links
   */
  Access access(Path real) {
    for (Path each = real; each != null; each = each.getParent()) {
      if (rules.containsKey(each)) {
        return rules.get(each);
      }
    }
    return Access.WRITABLE;
  }

  /** Each directory comes before the paths in it. */
  NavigableMap<Path, Access> all() {
    return Collections.unmodifiableNavigableMap(rules);
  }

  boolean isMasked(Path directory) {
    return masked.contains(directory) && access(directory) != Access.HIDDEN;
  }

  List<Path> maskedDirectories() {
    return masked.stream().filter(this::isMasked).collect(Collectors.toList());
  }

  /** The rules for paths in this directory, at any depth. */
  Map<Path, Access> below(Path directory) {
    String prefix = directory.getParent() == null ? "/" : directory + "/";
    return rules.tailMap(directory, false).entrySet().stream()
        .filter(rule -> rule.getKey().toString().startsWith(prefix))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Of two rules for one path, the stricter one applies. */
  private void add(Path real, Access access) {
    rules.merge(real, access, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /**
   * Empty if the directory cannot be listed. Leaves out names with a space at their end: Zeppelin
   * trims the arguments of a command, so they would name another file.
   */
  public static List<Path> entries(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> entry.toString().equals(entry.toString().trim()))
          .sorted()
          .collect(Collectors.toList());
    } catch (IOException e) {
      return List.of();
    }
  }

  /** The absolute path without links, as far as it exists. */
  public static Path real(Path path) {
    Path absolute = path.toAbsolutePath();
    try {
      return absolute.toRealPath();
    } catch (IOException e) {
      return real(absolute.getParent()).resolve(absolute.getFileName()).normalize();
    }
  }

  private static Path existingParent(Path real) {
    Path parent = real.getParent();
    return Files.isDirectory(parent) ? parent : existingParent(parent);
  }
}
