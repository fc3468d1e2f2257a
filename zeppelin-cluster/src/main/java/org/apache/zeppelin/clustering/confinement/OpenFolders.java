// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The folders that one process reaches, with all that is below them. Everything else is closed. No
 * method lists a folder, so their size does not matter. Open the writable folders first. Not
 * thread-safe.
 */
public final class OpenFolders {

  private static final List<String> WRITABLE_SYSTEM = List.of("/dev", "/proc", "/tmp", "/var/tmp");

  /**
   * Java finds the limits of its control group in /sys. Of /run, only the services for names and
   * tickets are open, because a read-only socket accepts connections too.
   */
  private static final List<String> SYSTEM =
      List.of(
          "/usr",
          "/bin",
          "/sbin",
          "/lib",
          "/lib32",
          "/lib64",
          "/etc",
          "/sys",
          "/var/cache/fontconfig",
          "/var/lib/ca-certificates",
          "/var/lib/sss/mc",
          "/var/lib/sss/pipes",
          "/var/lib/sss/pubconf",
          "/var/run/nscd",
          "/var/run/.heim_org.h5l.kcm-socket",
          "/run/systemd/resolve",
          "/run/systemd/userdb");

  private final ServerPaths server;
  private final NavigableMap<Path, Access> rules = new TreeMap<>();
  private final NavigableMap<Path, Path> links = new TreeMap<>();
  private final Set<Path> detours = new TreeSet<>();

  /** Why a folder inside one of the system is closed. */
  private final NavigableMap<Path, String> covered = new TreeMap<>();

  /**
   * Opens the system. A folder in it that has files of the server stays closed.
   *
   * @throws IOException if such a file has no folder of its own
   */
  public OpenFolders(ServerPaths server) throws IOException {
    this.server = server;
    WRITABLE_SYSTEM.forEach(name -> grant(Path.of(name), Access.WRITABLE));
    SYSTEM.forEach(name -> grant(Path.of(name), Access.READ_ONLY));
    for (Map.Entry<Path, Access> folder : new TreeMap<>(rules).entrySet()) {
      for (ServerPaths.Entry entry : server.in(folder.getKey(), folder.getValue())) {
        cover(folder.getKey(), entry);
      }
    }
    // DHCP replaces this file, which is often a link into /run.
    RealPath resolver = RealPath.of(Path.of("/etc/resolv.conf"));
    Path folder = resolver.path().getParent();
    links.putAll(resolver.links());
    grant(folder.getNameCount() > 1 ? folder : resolver.path(), Access.READ_ONLY);
  }

  /** Whether every process would reach a path without links, if the server had no files there. */
  public static boolean isOfSystem(Path real) {
    return Stream.concat(WRITABLE_SYSTEM.stream(), SYSTEM.stream()).anyMatch(real::startsWith);
  }

  private void cover(Path system, ServerPaths.Entry entry) throws IOException {
    if (!entry.folder.startsWith(system) || entry.folder.equals(system)) {
      throw new IOException(
          "Paragraphs need " + system + ", but it has " + entry + ". Move that to another place");
    }
    Access present = access(entry.folder);
    // Paragraphs could create a missing folder where they can write.
    if (present == Access.WRITABLE || (present == Access.READ_ONLY && Files.exists(entry.folder))) {
      rules.put(entry.folder, Access.CLOSED);
      covered.put(entry.folder, system + " has " + entry);
    }
  }

  /**
   * Opens a folder that an administrator has named.
   *
   * @throws IOException if it cannot be opened; the subject of the message is the folder
   */
  public void open(Path named, Access access) throws IOException {
    RealPath folder = RealPath.of(named);
    Optional<String> conflict = server.conflict(folder.path(), access);
    if (conflict.isPresent()) {
      throw new IOException(conflict.get());
    }
    if (access(folder.path()).compareTo(access) > 0) {
      throw new IOException("is inside a writable folder, so it cannot be read-only");
    }
    if (access(folder.path()) != access && isRedirectable(folder)) {
      throw new IOException("has a link that paragraphs could change. Name " + folder.path());
    }
    add(folder, access);
  }

  /** Lets the process read a file or folder that a setting names, if that is safe. */
  public void offer(RealPath program) {
    if (server.conflict(program.path(), Access.READ_ONLY).isEmpty() && !isRedirectable(program)) {
      add(program, Access.READ_ONLY);
    }
  }

  /** Opens, without a check, a path that the server has chosen. */
  public void grant(Path own, Access access) {
    add(RealPath.of(own), access);
  }

  /** True if paragraphs can make the path lead to any place, which must not be opened for that. */
  public boolean isRedirectable(RealPath path) {
    return path.links().keySet().stream()
        .anyMatch(link -> access(link.getParent()) == Access.WRITABLE);
  }

  private void add(RealPath folder, Access access) {
    links.putAll(folder.links());
    detours.addAll(folder.detours());
    if (access(folder.path()).compareTo(access) < 0) {
      rules.put(folder.path(), access);
    }
  }

  /**
   * @param real a path without links
   */
  public Access access(Path real) {
    for (Path each = real; each != null; each = each.getParent()) {
      if (rules.containsKey(each)) {
        return rules.get(each);
      }
    }
    return Access.CLOSED;
  }

  /** Whether a path is open, or begins with a link to an open folder. Touches no file. */
  public boolean reaches(Path path) {
    return access(path) != Access.CLOSED
        || links.keySet().stream().anyMatch(link -> path.startsWith(link));
  }

  /** Each folder comes before those inside it. */
  NavigableMap<Path, Access> rules() {
    return Collections.unmodifiableNavigableMap(rules);
  }

  /** The links that lead to open folders, with their texts. */
  NavigableMap<Path, Path> links() {
    return Collections.unmodifiableNavigableMap(links);
  }

  /** See {@link RealPath#detours}. */
  Set<Path> detours() {
    return Collections.unmodifiableSet(detours);
  }

  /** Present if a folder inside an open one must be closed, such as "/etc has /etc/keys, ...". */
  public Optional<String> exception() {
    return covered.values().stream().findFirst();
  }
}
