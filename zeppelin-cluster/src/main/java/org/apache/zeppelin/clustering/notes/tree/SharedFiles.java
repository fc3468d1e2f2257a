// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.threads.Pause;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the files of a shared storage follow the tree. A move or removal leaves the entry {@code
 * file/<noteId>} with the places where the file may be. The owner of the note moves or deletes the
 * file, and then deletes the entry. After a crash, the next owner finishes that.
 *
 * <p>A note without an owner is claimed for this: at once by the server that has changed the tree,
 * otherwise by any server that sees no progress. A move that an unfenced storage refuses is undone,
 * because such a storage can save a note only at its path. Any thread may call.
 */
public final class SharedFiles implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(SharedFiles.class);

  /** Notes that are claimed together. A user who opens one of them waits for all. */
  private static final int MOVED_TOGETHER = 50;

  private static final int MAX_SKIPPED_CHECKS = 240;

  /** After a listing, one check passes without one for each so many files. */
  private static final int LISTED_PER_CHECK = 500;

  /** A user waits for the files of a move until none has followed for this time. */
  private static final long STALLED_MILLIS = 30_000;

  private static final long POLL_MILLIS = 10;

  private final Metadata metadata;
  private final TreeFollower follower;
  private final OpenNotes openNotes;
  private final FileStore store;
  private final Executor executor;
  private final LoadingCache<String, Object> locks =
      CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(Object::new));
  private final AtomicBoolean woken = new AtomicBoolean();

  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  /** Removed notes whose file this server has deleted, and which still have permissions. */
  private final Set<String> deleted = ConcurrentHashMap.newKeySet();

  /** Guarded by this. */
  private Map<String, Long> seen = Map.of();

  private long checks;
  private long nextListing;
  private long nextRetry;
  private int retryPause;

  /** Reads or writes the file of a note. */
  @FunctionalInterface
  public interface Use<T> {
    /**
     * @param path where the file is; empty if the note is not in the tree
     */
    T at(Optional<String> path) throws IOException;
  }

  /**
   * @param executor moves the files after a change
   */
  public SharedFiles(
      Metadata metadata,
      TreeFollower follower,
      OpenNotes openNotes,
      FileStore store,
      Executor executor) {
    this.metadata = metadata;
    this.follower = follower;
    this.openNotes = openNotes;
    this.store = store;
    this.executor = executor;
  }

  /**
   * Moves the file of a note to its path, and keeps it there during the action. This server must
   * have claimed the note.
   *
   * @throws IOException with a message for the user
   */
  public <T> T use(String noteId, Use<T> action) throws IOException {
    synchronized (locks.getUnchecked(noteId)) {
      MetadataView view = metadata.local();
      if (!follower.hasTree(view)) {
        return action.at(follower.path(noteId));
      }
      while (view.has(Schema.FILES, noteId)) {
        try {
          move(List.of(noteId));
        } catch (IOException e) {
          // A file that cannot be moved must not stop the saves of its note.
          Optional<String> place =
              store.areFenced()
                  ? formerPlace(pending(view, noteId).orElseThrow())
                  : Optional.empty();
          if (place.isEmpty()) {
            throw e;
          }
          report(e);
          return action.at(place);
        }
        view = metadata.local();
      }
      follower.follow();
      return action.at(view.notes().path(noteId));
    }
  }

  /** Call this after a note was written. Keeps a new note in the tree. */
  public void written(String noteId) throws IOException {
    MetadataView view = metadata.local();
    if (follower.hasTree(view) && view.notes().path(noteId).isEmpty()) {
      // A draft also ends with its session.
      throw new IOException("Note " + noteId + " was not saved: it is not in the list of notes");
    }
    if (view.notes().draftSession(noteId).isPresent()) {
      openNotes
          .writer()
          .write(
              noteId,
              (session, claim) ->
                  commitEach(List.of(List.of(EntryCommands.stored(noteId), owned(noteId, claim)))));
    }
  }

  /** Returns the path at which the file of a note can be read; empty if the tree has none. */
  public Optional<String> find(String noteId) throws IOException {
    MetadataView view = metadata.local();
    if (!follower.hasTree(view)) {
      return follower.path(noteId);
    }
    Optional<String> path = view.notes().path(noteId);
    Optional<FileStore.Move> behind = path.flatMap(present -> pending(view, noteId));
    if (behind.isEmpty()) {
      if (path.isPresent() && store.isRemote() && hasNoWriter(noteId)) {
        store.finishSave(noteId, path.get());
      }
      return path;
    }
    if (openNotes.owners().owns(noteId)) {
      try {
        // The history of a note begins at its present path.
        return use(noteId, moved -> moved);
      } catch (IOException e) {
        report(e);
      }
    }
    return formerPlace(behind.get()).or(() -> path);
  }

  /** Also true while this server reads a note that it has just claimed. */
  private boolean hasNoWriter(String noteId) {
    return !openNotes.owners().owns(noteId)
        && metadata
            .local()
            .row(Schema.NOTE_CLAIMS, noteId)
            .map(entry -> entry.value().getOwner())
            .map(metadata.serverId()::equals)
            .orElse(true);
  }

  /** Empty if the file is at no former place, or if the note was removed. */
  private Optional<String> formerPlace(FileStore.Move move) throws IOException {
    for (String place : move.from()) {
      if (move.to().isPresent() && store.exists(move.noteId(), place)) {
        return Optional.of(place);
      }
    }
    return Optional.empty();
  }

  /** The storages behind this object. */
  public FileStore store() {
    return store;
  }

  private static Optional<FileStore.Move> pending(MetadataView view, String noteId) {
    return view.row(Schema.FILES, noteId)
        .map(entry -> entry.value().getPlaces())
        .map(places -> new FileStore.Move(noteId, places, view.notes().path(noteId)));
  }

  /**
   * Moves the files of notes that this server has claimed. An entry stays if its note was moved
   * again meanwhile.
   *
   * @throws IOException if a file was not moved; the others were
   */
  private void move(Collection<String> noteIds) throws IOException {
    List<FileStore.Move> moved = new ArrayList<>();
    List<List<Command>> done = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    IOException failure = null;
    for (String noteId : noteIds) {
      try {
        openNotes
            .writer()
            .write(
                noteId,
                (session, claim) -> {
                  // A view from before the claim can name a move that another owner has completed.
                  MetadataView view = metadata.local();
                  Optional<FileStore.Move> move = pending(view, noteId);
                  if (move.isEmpty()) {
                    return;
                  }
                  try {
                    if (store.move(session, move.get()) && move.get().to().isEmpty()) {
                      gone.add(noteId);
                    }
                    moved.add(move.get());
                    done.add(followed(view, noteId, claim));
                  } catch (IOException | RuntimeException e) {
                    if (!undo(view, move.get(), claim, e)) {
                      throw e;
                    }
                  }
                });
      } catch (IOException | RuntimeException e) {
        failure =
            new IOException(
                "The file of note " + noteId + " cannot be moved or deleted: " + e.getMessage(), e);
      }
    }
    store.record(moved);
    deleted.addAll(gone);
    commitEach(done);
    if (failure != null) {
      throw failure;
    }
  }

  /**
   * Gives a note the path of its file again. A copy at the new path stays: the deletion of the
   * original may only be late.
   *
   * @return false if the move has to be repeated instead
   */
  private boolean undo(MetadataView view, FileStore.Move move, long claim, Exception failure)
      throws IOException {
    Optional<String> place = store.areFenced() ? Optional.empty() : formerPlace(move);
    if (place.filter(path -> NoteTree.normal(path).equals(path)).isEmpty()
        || metadata.local().notes().noteAt(place.get()).isPresent()) {
      return false;
    }
    String noteId = move.noteId();
    LOGGER.warn("Move refused by the storage, undoing it note={}", noteId, failure);
    List<Command> commands = new ArrayList<>(followed(view, noteId, claim));
    commands.add(EntryCommands.found(noteId, view.version(Schema.PATHS, noteId), place.get()));
    commitEach(List.of(commands));
    return true;
  }

  private static List<Command> followed(MetadataView view, String noteId, long claim) {
    return List.of(
        Schema.FILES.remove(noteId, view.version(Schema.FILES, noteId)), owned(noteId, claim));
  }

  /**
   * Deletes the permissions of removed notes that have no file left. Zeppelin can leave a second
   * file with the same id in any folder. A reload adds it, and it must not be public then.
   */
  private void forgetDeleted() throws IOException {
    Set<String> noteIds = Set.copyOf(deleted);
    nextListing = checks + MAX_SKIPPED_CHECKS;
    Set<String> listed = store.ids();
    List<List<Command>> requests = new ArrayList<>();
    for (String noteId : Sets.difference(noteIds, listed)) {
      List<Command> commands = new ArrayList<>();
      commands.add(Schema.PATHS.requireAbsent(noteId));
      commands.add(Schema.PERMISSIONS.remove(noteId));
      if (metadata.local().supports(Schema.REMOVALS)) {
        commands.add(Schema.REMOVALS.remove(noteId));
      }
      requests.add(commands);
    }
    for (List<List<Command>> part : Lists.partition(requests, MOVED_TOGETHER)) {
      commitEach(part);
    }
    deleted.removeAll(noteIds);
    nextListing = checks + listed.size() / LISTED_PER_CHECK;
  }

  /** The requests can share a log entry. A conflict of a first command is no failure. */
  private void commitEach(Collection<List<Command>> requests) throws IOException {
    try {
      for (CompletableFuture<Result> answer :
          requests.stream().map(metadata::commit).collect(Collectors.toList())) {
        Result result = Blocking.await(answer);
        follower.follow(result.getIndex());
        if (result.getCode() != ResultCode.OK
            && (result.getCode() != ResultCode.CONFLICT || result.getFailedCommand() > 0)) {
          throw new IOException("This server no longer owns the note. Reload the page");
        }
      }
    } catch (MetadataException e) {
      throw new IOException("The note cannot be changed now: " + e.getMessage(), e);
    }
  }

  private static Command owned(String noteId, long claim) {
    return Schema.NOTE_CLAIMS.require(noteId, claim);
  }

  /**
   * Commits a user's move. If the storage can undo it, waits for the files.
   *
   * @param noteIds the notes that may move
   * @throws IOException with a message for the user
   */
  public void follow(Collection<String> noteIds, OwnerAction move) throws IOException {
    MetadataView before = metadata.local();
    move.run();
    if (store.areFenced()) {
      return;
    }
    folderChanged();
    awaitFiles(new HashSet<>(noteIds));
    MetadataView after = metadata.local();
    long undone =
        noteIds.stream()
            .filter(id -> after.version(Schema.PATHS, id) != before.version(Schema.PATHS, id))
            .filter(id -> after.notes().path(id).equals(before.notes().path(id)))
            .count();
    if (undone > 0) {
      follower.follow();
      throw new IOException(
          "The storage has refused to move "
              + Words.count(undone, "note")
              + (undone == 1 ? ", which keeps its path" : ", which keep their paths")
              + ". Ask an administrator: the log has the cause after \"Move refused\"");
    }
  }

  private void awaitFiles(Set<String> behind) throws IOException {
    for (long stalled = 0; ; stalled += POLL_MILLIS) {
      MetadataView view = metadata.local();
      if (behind.removeIf(noteId -> view.version(Schema.FILES, noteId) == 0)) {
        stalled = 0;
      }
      if (behind.isEmpty()) {
        return;
      }
      if (stalled >= STALLED_MILLIS) {
        throw new IOException(
            "The storage has not moved "
                + Words.count(behind.size(), "note")
                + " yet. The cluster tries again, and undoes the move if the storage refuses it");
      }
      Pause.of(POLL_MILLIS, "The move was interrupted. Check the list of notes");
    }
  }

  /** Call this after this server has changed a folder. Does not block. */
  public void folderChanged() {
    executor.execute(() -> moveAll(true));
  }

  /** Finishes the moves that no server has worked on since the last call. Retries less and less. */
  public synchronized void check() {
    checks++;
    Map<String, Long> behind = metadata.local().versions(Schema.FILES);
    if (behind.isEmpty()) {
      reported.clear();
    }
    if (behind.isEmpty() || !behind.equals(seen)) {
      retryPause = 1;
      nextRetry = checks + 1;
    } else if (checks >= nextRetry) {
      moveAll(true);
      nextRetry = checks + retryPause;
      retryPause = Math.min(2 * retryPause, MAX_SKIPPED_CHECKS);
    }
    seen = behind;
    if (!deleted.isEmpty() && checks >= nextListing) {
      attempt(this::forgetDeleted);
    }
  }

  private synchronized void moveAll(boolean alsoUnowned) {
    MetadataView view = metadata.local();
    if (!follower.hasTree(view)) {
      return;
    }
    List<String> unowned = new ArrayList<>();
    for (String noteId : view.versions(Schema.FILES).keySet()) {
      if (openNotes.owners().owns(noteId)) {
        attempt(() -> use(noteId, path -> path));
      } else if (alsoUnowned) {
        unowned.add(noteId);
      }
    }
    for (List<String> part : Lists.partition(unowned, MOVED_TOGETHER)) {
      attempt(() -> openNotes.claimer().whileUnused(part, this::move));
    }
  }

  private void attempt(OwnerAction action) {
    try {
      action.run();
    } catch (IOException | RuntimeException e) {
      report(e);
    }
  }

  private void report(Exception failure) {
    if (reported.add(failure.toString())) {
      LOGGER.warn("Files of notes have not followed the tree yet, retrying", failure);
    }
  }

  @Override
  public void changed(RowChange change) {
    if (change.after(Schema.FILES).isPresent() && !woken.getAndSet(true)) {
      executor.execute(
          () -> {
            woken.set(false);
            moveAll(false);
          });
    }
  }
}
