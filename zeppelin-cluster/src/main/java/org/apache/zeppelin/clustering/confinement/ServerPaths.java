// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a server keeps private or executes. Decides which folders can be opened for paragraphs, and
 * touches no file for that. Thread-safe once all paths are added.
 */
public final class ServerPaths {

  /** The reason why a path belongs to the server. */
  public enum Kind {
    /** No open folder may contain it, or be inside it. */
    PRIVATE("which the server keeps private"),
    /** No writable folder may contain it, or be inside it. */
    EXECUTED("from which the server runs programs"),
    /** Private, except for the programs in it. Zeppelin's scripts search all of it for code. */
    INSTALLATION("which is Zeppelin's own folder"),
    /** Private, except for its folders. A login runs programs from bin and the hidden ones. */
    ACCOUNT("which is the home of the server's account"),
    /** No writable folder may contain it. */
    WORKING_DIRECTORY("where the server was started, and loads classes from");

    private final String clause;

    Kind(String clause) {
      this.clause = clause;
    }
  }

  /** One path of the server. */
  static final class Entry {
    final Path path;

    /** The path itself, or the folder of a file. A rule for a file ends when it is replaced. */
    final Path folder;

    private final Kind kind;

    private Entry(Kind kind, Path path, Path folder) {
      this.kind = kind;
      this.path = path;
      this.folder = folder;
    }

    private boolean forbids(Access access) {
      return access == Access.WRITABLE || (kind != Kind.EXECUTED && kind != Kind.WORKING_DIRECTORY);
    }

    private boolean forbidsInside(Path inner, Access access) {
      if (kind == Kind.PRIVATE || access != Access.WRITABLE) {
        return kind == Kind.PRIVATE;
      }
      return kind == Kind.ACCOUNT
          ? path.relativize(inner).getName(0).toString().matches("bin|\\..*")
          : kind != Kind.WORKING_DIRECTORY;
    }

    @Override
    public String toString() {
      return path + ", " + kind.clause;
    }
  }

  private final List<Entry> entries = new ArrayList<>();

  public void addFolder(Kind kind, RealPath folder) {
    addFolder(kind, folder.path());
    addLinks(folder);
  }

  /** Takes the path as it is, for a folder whose file system may hang. */
  public void addFolder(Kind kind, Path folder) {
    Path absolute = folder.toAbsolutePath().normalize();
    entries.add(new Entry(kind, absolute, absolute));
  }

  public void addFile(Kind kind, RealPath file) {
    addName(kind, file.path());
    addLinks(file);
  }

  /** A paragraph that replaces a link on the way chooses what the server reads. */
  private void addLinks(RealPath path) {
    path.links().keySet().forEach(link -> addName(Kind.EXECUTED, link));
  }

  private void addName(Kind kind, Path name) {
    entries.add(new Entry(kind, name, name.resolveSibling("").toAbsolutePath()));
  }

  /**
   * Says why a folder cannot be opened, such as "contains /opt/zeppelin, which is ...".
   *
   * @param real a path without links
   */
  public Optional<String> conflict(Path real, Access access) {
    return contained(real, access)
        .or(
            () ->
                entries.stream()
                    .filter(entry -> real.startsWith(entry.path) && !real.equals(entry.path))
                    .filter(entry -> entry.forbidsInside(real, access))
                    .map(entry -> "is inside " + entry)
                    .findFirst());
  }

  /** As {@link #conflict}, for a folder that the server has created among its own ones. */
  public Optional<String> contained(Path real, Access access) {
    return in(real, access).stream()
        .map(entry -> (entry.path.equals(real) ? "is " : "contains ") + entry)
        .findFirst();
  }

  /** The entries at or below the path that forbid this access, each before those inside it. */
  List<Entry> in(Path real, Access access) {
    return entries.stream()
        .filter(entry -> entry.path.startsWith(real) && entry.forbids(access))
        .sorted(Comparator.comparing(entry -> entry.folder))
        .collect(Collectors.toList());
  }
}
