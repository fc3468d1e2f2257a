// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;

/**
 * Gives Zeppelin's directory of notes the files of the plain copy, so that a site's own backup job
 * reads the present notes. It deletes or overwrites only the files that it has written. Any other
 * file stays until {@link Reviewer} releases it, and then moves to {@link #ASIDE}. Thread-safe.
 *
 * <p>The file {@link #LIST} names the writing server, because servers can share the directory, and
 * the directory's inode, because people copy it. Its other lines have the time and the note id of
 * each written file.
 */
public final class NotebookUpdates {

  public static final String ASIDE = ".before-cluster";

  private static final String LIST = ".updated-files";

  private final Path directory;
  private final String serverId;
  private final Predicate<String> isMember;
  private final long freeMinBytes;
  private final DurableFiles disk = new DurableFiles();

  // The times of files, by their names relative to the directory.
  private final Map<Path, Long> written = new HashMap<>();
  private final Map<Path, Long> released = new HashMap<>();

  private long writtenBytes;
  private boolean reviewed;

  /** Looks at the files of others. */
  interface Reviewer {
    /** Gets their times by name, and returns those that nobody needs in their place. */
    Set<Path> release(Map<Path, Long> foreign) throws IOException;
  }

  /**
   * @param isMember whether a server is still in the cluster
   * @param freeMinBytes free disk space that is reserved for other data
   */
  public NotebookUpdates(
      Path directory, String serverId, Predicate<String> isMember, long freeMinBytes) {
    this.directory = directory;
    this.serverId = serverId;
    this.isMember = isMember;
    this.freeMinBytes = freeMinBytes;
  }

  /** Lists the directory, unless another server updates it. Returns the number of its notes. */
  synchronized int review(Reviewer reviewer) throws IOException {
    reviewed = false;
    List<String> list = list();
    if (isOfAnotherServer(list)) {
      return 0;
    }
    Set<String> lines = new HashSet<>(list);
    Map<Path, Long> foreign = new HashMap<>();
    written.clear();
    for (Path name : new NotebookDirectory(directory).all()) {
      if (Files.isRegularFile(directory.resolve(name))) {
        long millis = millis(name);
        (lines.contains(line(name, millis)) ? written : foreign).put(name, millis);
      }
    }
    writtenBytes = written.keySet().stream().mapToLong(this::size).sum();
    released.clear();
    reviewer.release(foreign).forEach(name -> released.put(name, foreign.get(name)));
    reviewed = true;
    return written.size() + foreign.size();
  }

  /**
   * Does nothing before the first review.
   *
   * @param copy the directory of the plain copy, which must not change meanwhile
   * @param files the times of its files, by their relative names
   * @param exists whether the cluster has the note with this id; the copy can still lack it
   * @throws IOException for the first note that has failed; the others were tried
   */
  public synchronized void follow(Path copy, Map<Path, Long> files, Predicate<String> exists)
      throws IOException {
    if (!reviewed) {
      return;
    }
    Map<Path, Long> due = new HashMap<>(files);
    due.entrySet().removeIf(file -> file.getValue().equals(written.get(file.getKey())));
    due.keySet().removeIf(name -> !isReplaceable(name));
    List<Path> outdated = new ArrayList<>(Sets.union(written.keySet(), released.keySet()));
    outdated.removeIf(files::containsKey);
    if (!outdated.isEmpty()) {
      Set<String> copied =
          files.keySet().stream().map(NotebookUpdates::id).collect(Collectors.toSet());
      outdated.removeIf(name -> exists.test(id(name)) && !copied.contains(id(name)));
    }
    if ((due.isEmpty() && outdated.isEmpty()) || !announce(due)) {
      return;
    }
    List<IOException> failures = new ArrayList<>();
    // The removals first, so that a purge reaches these files also on a full disk.
    for (Path name : Iterables.concat(outdated, due.keySet())) {
      try {
        requireInside(name);
        if (due.containsKey(name)) {
          write(copy.resolve(name), name, due.get(name));
        } else {
          remove(name);
        }
      } catch (IOException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
  }

  private void requireInside(Path name) throws IOException {
    for (Path folder = name.getParent(); folder != null; folder = folder.getParent()) {
      if (Files.isSymbolicLink(directory.resolve(folder))) {
        throw new IOException(
            directory.resolve(folder) + " is a link, behind which no note is updated. Remove it");
      }
    }
  }

  /** Lists the files before they are written. Returns false if another server has begun. */
  private boolean announce(Map<Path, Long> due) throws IOException {
    List<String> former = list();
    if (isOfAnotherServer(former)) {
      return false;
    }
    if (former.isEmpty()
        && Files.getOwner(directory).getName().equals(System.getProperty("user.name"))) {
      // It gets private notes, and paragraphs can run as other accounts.
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }
    List<String> lines = new ArrayList<>(List.of(serverId + inode()));
    written.forEach((name, millis) -> lines.add(line(name, millis)));
    due.forEach((name, millis) -> lines.add(line(name, millis)));
    disk.replace(
        directory.resolve(LIST), String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    return true;
  }

  private void write(Path source, Path name, long millis) throws IOException {
    // The files take at most half of the room, which the cluster's own data may need.
    long grown = Files.size(source) - (written.containsKey(name) ? size(name) : 0);
    if (grown > 0
        && directory.toFile().getUsableSpace() - grown - freeMinBytes < writtenBytes + grown) {
      throw new IOException("the disk with " + directory + " has too little room");
    }
    Path unfinished = directory.resolve(DurableFiles.UNFINISHED + serverId.replaceAll("\\W", "_"));
    try {
      Files.copy(source, unfinished, StandardCopyOption.REPLACE_EXISTING);
      // Otherwise the directory decides, which an administrator can open for the group of a job.
      if (Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_EXECUTE)) {
        PrivateFiles.make(unfinished);
      }
      Files.setLastModifiedTime(unfinished, FileTime.fromMillis(millis));
      disk.flushFile(unfinished);
      if (released.containsKey(name)) {
        remove(name);
      }
      if (isReplaceable(name)) {
        Files.createDirectories(directory.resolve(name).getParent());
        disk.move(unfinished, directory.resolve(name));
        written.put(name, millis);
        writtenBytes += grown;
      }
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  private void remove(Path name) throws IOException {
    Path file = directory.resolve(name);
    if (isReplaceable(name) && Files.exists(file)) {
      if (written.containsKey(name)) {
        writtenBytes -= size(name);
        Files.delete(file);
      } else {
        Path kept = directory.resolve(ASIDE).resolve(name);
        for (int number = 2; Files.exists(kept); number++) {
          kept = directory.resolve(ASIDE + "-" + number).resolve(name);
        }
        disk.flushPath(Files.createDirectories(kept.getParent()));
        disk.move(file, kept);
      }
    }
    written.remove(name);
    released.remove(name);
    // The name of a folder is part of a removed note's path. Only an empty one can be deleted.
    for (Path folder = name.getParent(); folder != null; folder = folder.getParent()) {
      directory.resolve(folder).toFile().delete();
    }
  }

  /** False for a file that somebody else has put here, also since the last review. */
  private boolean isReplaceable(Path name) {
    try {
      Long known = written.getOrDefault(name, released.get(name));
      String present = line(name, millis(name));
      return known != null && present.equals(line(name, known));
    } catch (IOException e) {
      return e instanceof NoSuchFileException;
    }
  }

  private List<String> list() throws IOException {
    Path file = directory.resolve(LIST);
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  private boolean isOfAnotherServer(List<String> list) throws IOException {
    if (list.isEmpty() || !list.get(0).endsWith(inode())) {
      return false;
    }
    String writer = list.get(0).replaceFirst(" .*", "");
    return !writer.equals(serverId) && isMember.test(writer);
  }

  private String inode() throws IOException {
    return " " + Files.getAttribute(directory, "unix:ino");
  }

  private long size(Path name) {
    return directory.resolve(name).toFile().length();
  }

  private long millis(Path name) throws IOException {
    return Files.getLastModifiedTime(directory.resolve(name)).toMillis();
  }

  /** In seconds, because some file systems store no more. */
  private static String line(Path name, long millis) {
    return millis / 1_000 + " " + id(name);
  }

  /** The id in the cluster of the note in a file that {@link NotebookDirectory} lists. */
  static String id(Path name) {
    return NotebookDirectory.storedId(
        name.getFileName().toString().replaceFirst("(?s)^.*_(.*)\\.zpln$", "$1"));
  }
}
