// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the scheduled notes that run as one user, although other users can change their code
 * without a confirmation. The list is a file, because the command {@code doctor} has no login and
 * needs no running server.
 */
public final class ExposedSchedules implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(ExposedSchedules.class);
  private static final String FILE = "exposed-schedules.txt";

  private final Users stored;
  private final Set<String> changed = ConcurrentHashMap.newKeySet();

  /** The user of each schedule, by note id. */
  private final Map<String, String> users = new HashMap<>();

  /** The paths of the notes that are left to the retries, by id. */
  private final Map<String, String> unread = new HashMap<>();

  private final Task retries;
  private volatile Map<String, String> known = Map.of();

  /** Null before the first update. */
  private List<String> written;

  /** Reads the user of a schedule from the storage. */
  @FunctionalInterface
  public interface Users {
    String read(String noteId, String path) throws IOException;
  }

  public ExposedSchedules(Reconciler reconciler, Users stored) {
    this.retries = reconciler.task("schedule-user", this::retry);
    this.stored = stored;
  }

  /**
   * Returns one sentence for each note, without its period.
   *
   * @param directory the value of zeppelin.cluster.dir
   */
  public static List<String> read(Path directory) throws IOException {
    try {
      return Files.readAllLines(directory.resolve(FILE));
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** Lets the next update read the user of the schedule again. Any thread may call. */
  public void changed(String noteId) {
    changed.add(noteId);
  }

  /**
   * Returns the user of each schedule whose note can be read. Any thread may call; blocks.
   *
   * @param paths of the scheduled notes, by id
   */
  public synchronized Map<String, String> users(Map<String, String> paths) {
    users.keySet().retainAll(paths.keySet());
    unread.keySet().retainAll(paths.keySet());
    for (String noteId : List.copyOf(changed)) {
      changed.remove(noteId);
      users.remove(noteId);
      unread.remove(noteId);
    }
    paths.forEach((noteId, path) -> users.computeIfAbsent(noteId, id -> user(id, path)));
    known = Map.copyOf(users);
    return known;
  }

  /** The last result of {@link #users}. Does not block. */
  public Map<String, String> knownUsers() {
    return known;
  }

  /**
   * Writes the list if it has changed. Only one thread may call.
   *
   * @param paths of the scheduled notes, by id
   */
  public void update(Path directory, Map<String, String> paths, MetadataView view)
      throws IOException {
    Map<String, String> present = users(paths);
    List<String> lines = new ArrayList<>();
    for (String noteId : new TreeSet<>(paths.keySet())) {
      String path = paths.get(noteId);
      String user = present.get(noteId);
      if (user != null) {
        String start = "The scheduled note " + path + " (" + noteId + ") runs as " + user;
        view.row(Schema.PERMISSIONS, noteId)
            .map(entry -> others(entry.value(), user))
            .filter(others -> !others.isEmpty())
            .map(others -> Words.printable(start + ", but " + others + " can change its text"))
            .ifPresent(lines::add);
      }
    }
    if (lines.equals(written)) {
      return;
    }
    if (lines.isEmpty()) {
      Files.deleteIfExists(directory.resolve(FILE));
    } else {
      byte[] text = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
      new DurableFiles().replace(directory.resolve(FILE), text);
    }
    written = lines;
  }

  /** Returns null if the note cannot be read. */
  private String user(String noteId, String path) {
    try {
      return unread.replace(noteId, path) == null ? stored.read(noteId, path) : null;
    } catch (IOException | RuntimeException | Error e) {
      unread.put(noteId, path);
      retries.wake(noteId);
      LOGGER.debug("User of a schedule not read note={}", noteId, e);
      return null;
    }
  }

  private synchronized boolean retry(String noteId) throws IOException {
    if (unread.containsKey(noteId)) {
      String user = stored.read(noteId, unread.get(noteId));
      users.compute(noteId, (id, none) -> user);
      unread.remove(noteId);
    }
    return true;
  }

  @Override
  public void close() {
    retries.close();
  }

  private static String others(PermissionEntry permission, String user) {
    if (permission.getOwners().isEmpty()) {
      // Each of them can become its owner.
      return "all of its readers";
    }
    Set<String> names = new TreeSet<>(permission.getOwners());
    names.addAll(permission.getWriters());
    names.remove(user);
    return String.join(", ", names);
  }
}
