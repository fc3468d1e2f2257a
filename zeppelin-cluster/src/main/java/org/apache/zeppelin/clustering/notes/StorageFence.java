// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a shared folder reject files from a server whose session has ended, even if that server has
 * not detected it. Each session has a directory in the storage. A server writes a file there first,
 * and then renames it to its final path. The next owner deletes the directories of ended sessions,
 * so the file system itself fails every later rename, however long the former owner was suspended.
 *
 * <p>Any thread may call.
 */
public final class StorageFence {

  /** Zeppelin skips directories whose names begin with a dot. */
  public static final String DIRECTORY = ".zeppelin-cluster";

  private static final Logger LOGGER = LoggerFactory.getLogger(StorageFence.class);
  private static final int WRITES = 3;
  private static final int MAX_ATTEMPTS = 500;
  private static final long PAUSE_MILLIS = 10;

  private final Metadata metadata;
  private final Set<Path> storages = ConcurrentHashMap.newKeySet();
  private final AtomicLong files = new AtomicLong();

  /** Sessions whose directories were created. Each directory is created only once. */
  private final Set<String> admitted = new HashSet<>();

  /** Empty if all storages reject the files of ended sessions themselves. */
  private volatile Optional<Predicate<String>> confirmation = Optional.empty();

  /** Null if the storage whose listing counts is no directory. Guarded by this. */
  private Path first;

  private BiPredicate<String, String> hasFile;

  public StorageFence(Metadata metadata) {
    this.metadata = metadata;
  }

  /** Adds a folder of notes. Call this before this server's first session. */
  public void add(Path storage) {
    storages.add(storage);
  }

  /**
   * Admits no session while the folder whose listing counts is not mounted.
   *
   * @param exists whether the note with that id has its file at that path
   */
  public synchronized void requireMounted(Path storage, BiPredicate<String, String> exists) {
    first = storage;
    hasFile = exists;
  }

  /**
   * Call this before this server's first session if a storage, such as S3, cannot reject files.
   *
   * @param isOpen asks a majority whether a session is open; throws {@link MetadataException} if
   *     there is no answer
   */
  public void confirmWith(Predicate<String> isOpen) {
    confirmation = Optional.of(isOpen);
  }

  /** True if a storage cannot reject files, so that each write needs {@link #isConfirmed}. */
  boolean needsConfirmation() {
    return confirmation.isPresent();
  }

  /** Returns whether the session may write to storages that cannot reject its files. Blocks. */
  boolean isConfirmed(String session) throws IOException {
    try {
      return confirmation.map(isOpen -> isOpen.test(session)).orElse(true);
    } catch (MetadataException e) {
      throw new IOException("Nothing was written to the storage of notes: " + e.getMessage(), e);
    }
  }

  /**
   * Allows this server to write under its session. Call this before each commit that gives the
   * session a right to write. The commit succeeds only while the session is open, so the directory
   * is never created after the session has ended.
   */
  synchronized void admit(String session) throws IOException {
    // A second attempt could create the directory after the session has ended.
    if (!admitted.contains(session)) {
      if (admitted.isEmpty() && seemsUnmounted()) {
        throw new IOException(
            "The directory of notes lacks most notes of the cluster. Mount it. To go on without"
                + " these notes, create the folder "
                + DIRECTORY
                + " in it");
      }
      for (Path storage : storages) {
        if (!admitted.isEmpty() && !Files.isDirectory(storage.resolve(DIRECTORY))) {
          throw new IOException(
              "The directory of notes has lost its "
                  + DIRECTORY
                  + ". Mount it again, or restart this server");
        }
        Files.createDirectories(directory(storage, session));
      }
      admitted.add(session);
    }
  }

  /** The mount point need not be empty: Zeppelin ships with notes. */
  private boolean seemsUnmounted() {
    if (first == null || Files.isDirectory(first.resolve(DIRECTORY))) {
      return false;
    }
    Map<String, String> notes = metadata.local().notes().in("/");
    long found =
        notes.entrySet().stream().filter(n -> hasFile.test(n.getKey(), n.getValue())).count();
    return 2 * found < notes.size();
  }

  /**
   * Rejects files from all sessions that have ended. When this method returns, everything that
   * these sessions have written is in place.
   *
   * @throws MetadataException if this server cannot determine which sessions have ended
   */
  void revokeEnded() throws IOException {
    for (Path storage : storages) {
      Set<String> ended = sessions(storage);
      ended.removeAll(open());
      if (!ended.isEmpty()) {
        // This server may not have applied the start of a session yet.
        metadata.latest();
        ended.removeAll(open());
      }
      for (String session : ended) {
        delete(directory(storage, session));
        LOGGER.info("Write access of session revoked session={} storage={}", session, storage);
      }
    }
  }

  private Set<String> open() {
    return metadata.local().sessions().stream().map(Session::getId).collect(Collectors.toSet());
  }

  private static Path directory(Path storage, String session) {
    return storage.resolve(DIRECTORY).resolve(session);
  }

  private static Set<String> sessions(Path storage) throws IOException {
    return entries(storage.resolve(DIRECTORY)).stream()
        .filter(Files::isDirectory)
        .map(directory -> directory.getFileName().toString())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns an empty list if there is no such directory. */
  private static List<Path> entries(Path directory) throws IOException {
    List<Path> entries = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory)) {
      found.forEach(entries::add);
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return entries;
  }

  /** Returns when the directory is deleted. Until then, its session can create more files in it. */
  private static void delete(Path directory) throws IOException {
    for (int attempt = 1; ; attempt++) {
      for (Path file : entries(directory)) {
        Files.deleteIfExists(file);
      }
      try {
        Files.deleteIfExists(directory);
        return;
      } catch (DirectoryNotEmptyException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
        Pause.of(
            PAUSE_MILLIS,
            "The request was interrupted before the former owner lost its write access. Try again");
      }
    }
  }

  /**
   * Creates or replaces a file atomically.
   *
   * @param file a file below the storage
   * @return false if the session has ended and nothing was changed
   */
  boolean write(String session, Path storage, Path file, byte[] content) throws IOException {
    NoSuchFileException missing = null;
    for (int attempt = 0; attempt < WRITES; attempt++) {
      try {
        tryToWrite(session, storage, file, content);
        return true;
      } catch (NoSuchFileException e) {
        if (!mayWrite(session, storage)) {
          return false;
        }
        // Another server may be deleting the session's directory or the folder of the file.
        missing = e;
      }
    }
    throw missing;
  }

  private void tryToWrite(String session, Path storage, Path file, byte[] content)
      throws IOException {
    Path draft = draft(storage, session);
    try {
      Files.write(draft, content);
      Files.createDirectories(file.getParent());
      move(session, storage, draft, file);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private Path draft(Path storage, String session) {
    return directory(storage, session).resolve(files.incrementAndGet() + ".tmp");
  }

  private void move(String session, Path storage, Path draft, Path file) throws IOException {
    try {
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      // The folder of the file is on another file system.
      Path beside = file.resolveSibling(draft.getFileName());
      Files.copy(draft, beside, StandardCopyOption.REPLACE_EXISTING);
      if (!mayWrite(session, storage)) {
        Files.delete(beside);
        throw new NoSuchFileException(draft.toString());
      }
      Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /**
   * Checks that all storages are there and accept files of the session.
   *
   * @throws IOException otherwise, with a message for the user
   */
  public void require(String session) throws IOException {
    admit(session);
    boolean accepted = true;
    for (Path storage : storages) {
      accepted = accepted && mayWrite(session, storage);
    }
    if (!accepted || !isConfirmed(session)) {
      throw new IOException("this server lost its connection to the cluster or to the storage");
    }
  }

  /**
   * Renames or deletes a file, and deletes the folders that become empty. The file is named through
   * the directory of the session, so this fails when that is gone.
   *
   * @param from a file below the storage
   * @param to empty to delete the file
   */
  public void move(String session, Path storage, Path from, Optional<Path> to) throws IOException {
    Path fenced = directory(storage, session).resolve("../..").resolve(storage.relativize(from));
    for (int attempt = 1; ; attempt++) {
      try {
        if (to.isEmpty()) {
          Files.delete(fenced);
        } else {
          Files.createDirectories(to.get().getParent());
          rename(session, storage, fenced, to.get());
        }
        break;
      } catch (NoSuchFileException e) {
        // Another server may have deleted the empty folder.
        if (attempt == WRITES) {
          throw e;
        }
      }
    }
    try {
      for (Path folder = from.getParent(); !folder.equals(storage); folder = folder.getParent()) {
        if (Files.isSymbolicLink(folder)) {
          break;
        }
        Files.delete(folder);
      }
    } catch (IOException e) {
      LOGGER.trace("Folder is not empty file={}", from, e);
    }
  }

  private void rename(String session, Path storage, Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      tryToWrite(session, storage, to, Files.readAllBytes(from));
      Files.delete(from);
    }
  }

  /** Checks in the storage whether the session may still write. */
  private boolean mayWrite(String session, Path storage) throws IOException {
    try {
      // Clients of a network file system answer queries from a cache, but create files on the
      // server.
      Files.delete(Files.createFile(draft(storage, session)));
      return true;
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
