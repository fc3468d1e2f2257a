// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The place to which a path leads, and the links on the way. The path need not exist. */
public final class RealPath {

  /** The limit of Linux. */
  private static final int MAX_LINKS = 40;

  private final Map<Path, Path> links = new LinkedHashMap<>();
  private final Set<Path> detours = new HashSet<>();
  private final Path path;
  private int followed;

  private RealPath(Path named) {
    this.path = walk(Path.of("/"), named.toAbsolutePath());
  }

  /** Blocks while a file system on the way hangs. */
  public static RealPath of(Path named) {
    return new RealPath(named);
  }

  /** Absolute, and without links. */
  public Path path() {
    return path;
  }

  /** The text of each link, by its own real path. */
  Map<Path, Path> links() {
    return Collections.unmodifiableMap(links);
  }

  /** The folders that the path or one of its links leaves again with "..". */
  Set<Path> detours() {
    return Collections.unmodifiableSet(detours);
  }

  private Path walk(Path folder, Path names) {
    Path present = names.isAbsolute() ? names.getRoot() : folder;
    for (Path name : names) {
      if (name.endsWith("..")) {
        detours.add(present);
      }
      Path next = present.resolve(name).normalize();
      present = Files.isSymbolicLink(next) && followed++ < MAX_LINKS ? follow(next) : next;
    }
    return present;
  }

  private Path follow(Path link) {
    try {
      Path target = Files.readSymbolicLink(link);
      links.put(link, target);
      return walk(link.getParent(), target);
    } catch (IOException removed) {
      return link;
    }
  }
}
