// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.MirrorState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.PlaceGuard;
import org.apache.zeppelin.clustering.outside.Rehearsal;
import org.apache.zeppelin.clustering.words.Words;
import org.eclipse.jgit.lib.ObjectId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes the notes to a Git remote, with the files of a backup and a commit for each revision.
 *
 * <p>{@link Schema#MIRROR} names the one server that pushes, and has its last result. Another
 * server takes over when that session has ended, or after a failure. A server that has failed tries
 * again when all others have, or when none has for an interval. The remote's history says which
 * revisions it has. After its first round, a server reads only the notes whose pointers have
 * changed. It pushes nothing unless the {@link PlaceGuard} allows it.
 *
 * <p>One thread calls {@link #run}; any thread may read.
 */
public final class GitMirror {

  private static final Logger LOG = LoggerFactory.getLogger(GitMirror.class);

  private static final int AUTHORS_REMOVED_TOGETHER = 1_000;
  private static final int FAILURE_CHARS = 500;

  /** Ends a round's search for refused files, because a remote can refuse all of them. */
  private static final int MAX_REFUSALS = 20;

  private final Metadata metadata;
  private final NoteSource source;
  private final MirrorBranch branch;
  private final PlaceGuard guard;
  private final LongSupplier wallMillis;

  /** Of the present round. */
  private Optional<String> ownSession = Optional.empty();

  /** The remote has the notes of this view; null if it can lack any. */
  private MetadataView pushed;

  /** The texts that this server has read, with the versions of their pointers, by note id. */
  private final Map<String, Map.Entry<Long, ObjectId>> texts = new HashMap<>();

  /** The lists of revisions that the remote has completely, by note id. */
  private final Map<String, SegmentPointer> lists = new HashMap<>();

  /** Why the last round of this server has failed; empty if it has not. */
  private String ownFailure = "";

  /** The number of failures after that round; 0 if a round has succeeded since. */
  private long failedAt;

  /** The version of the entry one interval ago. */
  private long seenVersion;

  /** A revision that the remote lacks. */
  private static final class Revision {
    private final String noteId;
    private final StoredRevision name;
    private final ObjectId text;
    private final long position;

    private Revision(String noteId, StoredRevision name, ObjectId text, long position) {
      this.noteId = noteId;
      this.name = name;
      this.text = text;
      this.position = position;
    }
  }

  public GitMirror(
      Metadata metadata,
      Config settings,
      NoteSource source,
      MirrorBranch branch,
      LongSupplier wallMillis) {
    this.metadata = metadata;
    this.source = source;
    this.branch = branch;
    this.guard =
        new PlaceGuard(
            metadata, () -> ownSession, settings, Place.MIRROR, new Marks(), System::nanoTime);
    this.wallMillis = wallMillis;
  }

  /** Returns the command for a recovery: the new cluster has pushed nothing. */
  public static Command forget() {
    return Schema.MIRROR.remove();
  }

  /** Returns the command that records the author. Commit it together with the revision. */
  public static Command author(String revisionId, String user) {
    return Schema.REVISION_AUTHORS.put(revisionId, user);
  }

  /** The same on all servers. */
  public MirrorState state() {
    return metadata.local().value(Schema.MIRROR).orElse(MirrorState.NONE);
  }

  /** The remote has everything that was saved longer ago. Empty before the first good round. */
  public Optional<Duration> delay() {
    long millis = state().goodMillis;
    return millis == 0
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(Math.max(0, wallMillis.getAsLong() - millis)));
  }

  /**
   * Pushes what has changed, unless another server is in charge.
   *
   * @param session of this server
   */
  public void run(String session) {
    ownSession = Optional.of(session);
    try {
      branch.freeSpace();
    } catch (IOException e) {
      LOG.warn("Clone of the Git mirror not deleted reason={}", e.toString());
    }
    MetadataView view = metadata.local();
    // The notes that are not imported yet would be removed from the branch.
    if (view.row(Schema.NOTE_STORE).filter(entry -> new ImportOrder(entry).isComplete()).isEmpty()
        || Rehearsal.isOn(view)) {
      return;
    }
    Optional<Row<MirrorState>> entry = view.row(Schema.MIRROR);
    MirrorState last = entry.map(Row::value).orElse(MirrorState.NONE);
    boolean unchanged = Row.versionOf(entry) == seenVersion;
    seenVersion = Row.versionOf(entry);
    if (last.failures == 0) {
      failedAt = 0;
      ownFailure = "";
    }
    try {
      if (!last.session.equals(session)) {
        MirrorState claim =
            new MirrorState(session, last.server, last.goodMillis, last.failures, last.failure);
        if (view.session(last.session).isPresent()
            || !(unchanged || othersHaveTried(view, last))
            || !commit(session, entry, claim, List.of())) {
          return;
        }
        if (last.failures == 0) {
          LOG.info("This server pushes to the Git mirror session={}", session);
        }
      }
      long beginMillis = wallMillis.getAsLong();
      Round round = new Round();
      String failure = round.run();
      if (failure.isEmpty() ? last.failures > 0 : !failure.equals(ownFailure)) {
        LOG.warn("Git mirror {}", failure.isEmpty() ? "works again" : "failed reason=" + failure);
      }
      String self = metadata.serverId();
      MirrorState next =
          failure.isEmpty()
              ? new MirrorState(session, self, round.keptOut ? last.goodMillis : beginMillis, 0, "")
              : new MirrorState("", self, last.goodMillis, last.failures + 1, failure);
      ownFailure = failure;
      failedAt = next.failures;
      entry = Blocking.await(metadata.row(Schema.MIRROR));
      if (entry.map(Row::value).orElse(MirrorState.NONE).session.equals(session)) {
        commit(session, entry, next, round.pushedAuthors);
      }
    } catch (MetadataException e) {
      LOG.debug("State of the Git mirror not committed", e);
    }
  }

  /** Otherwise, two servers that fail could keep the task from a third. */
  private boolean othersHaveTried(MetadataView view, MirrorState last) {
    return failedAt == 0 || last.failures - failedAt >= view.rows(Schema.SERVERS).size() - 1;
  }

  private boolean commit(
      String session, Optional<Row<MirrorState>> present, MirrorState state, List<Command> with) {
    List<Command> commands = new ArrayList<>();
    commands.add(EntryCommands.requireSession(session));
    commands.add(Schema.MIRROR.set(Row.versionOf(present), state));
    commands.addAll(with);
    return Blocking.await(metadata.commit(commands)).getCode() == ResultCode.OK;
  }

  private final class Marks implements PlaceGuard.Store {
    @Override
    public Optional<String> readMark() {
      return branch.mark();
    }

    @Override
    public void writeMark(String mark) throws IOException {
      branch.pushMark(mark);
    }

    @Override
    public PlaceGuard.Notes notes() {
      if (!branch.isMirror()) {
        return PlaceGuard.Notes.NONE;
      }
      // Releases before 0.4.0 have left no mark. A backup does not have this entry.
      return state().goodMillis > 0 ? PlaceGuard.Notes.OURS : PlaceGuard.Notes.OTHERS;
    }
  }

  /** Commits what the remote lacks, and pushes it. */
  private final class Round {
    private final List<Command> pushedAuthors = new ArrayList<>();
    private final List<Revision> revisions = new ArrayList<>();
    private final Map<String, SegmentPointer> readLists = new HashMap<>();

    /** The files of the changed notes, by note id. */
    private final Map<String, String> files = new TreeMap<>();

    /** The present texts, by file. */
    private final Map<String, ObjectId> newest = new HashMap<>();

    private int refusals;

    /** Another cluster owns the branch. No other server would do better, so this is no failure. */
    private boolean keptOut;

    /** Returns why the remote lacks something; empty if it does not. */
    private String run() {
      String failure;
      try {
        failure = push();
      } catch (IOException | RuntimeException | LinkageError | OutOfMemoryError e) {
        failure = e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString();
      }
      failure = Words.printable(branch.explain(failure));
      return failure.substring(0, Math.min(failure.length(), FAILURE_CHARS));
    }

    private String push() throws IOException {
      // Before the notes are read: a paused server must not put old texts on a newer commit.
      if (branch.fetch()) {
        lists.clear();
        pushed = null;
      }
      MetadataView before = pushed;
      // A round that fails can have pushed a part of its changes.
      pushed = null;
      keptOut = !guard.mayWrite();
      if (keptOut) {
        return "";
      }
      branch.markCommits(guard::presentMark);
      MetadataView view = source.latest();
      Set<String> moved = view.changedSince(before, Schema.PATHS);
      if (before == null || !moved.isEmpty()) {
        newest.put(NoteFiles.PATHS, followPaths(view));
      }
      for (String noteId : Sets.union(moved, view.changedSince(before, Schema.CONTENTS))) {
        view.value(Schema.PATHS, noteId)
            .map(PathEntry::getPath)
            .ifPresent(path -> files.put(noteId, FileNames.PORTABLE.of(noteId, path, false)));
      }

      String failure = "";
      for (String noteId : files.keySet()) {
        try {
          read(noteId).ifPresent(text -> newest.put(files.get(noteId), text));
        } catch (IOException e) {
          // The other notes are pushed, and this one keeps its file.
          failure = "Note " + noteId + " cannot be read: " + e.getMessage();
        }
      }
      revisions.sort(Comparator.comparingLong(revision -> revision.position));
      try {
        commitRevisions(revisions);
        branch.commit(newest, "Update notes");
        branch.push();
      } catch (MirrorBranch.RefusedException e) {
        failure = pushInParts(view).orElse(failure);
      }

      lists.putAll(readLists);
      if (failure.isEmpty()) {
        pushed = view;
        view.versions(Schema.REVISION_AUTHORS).keySet().stream()
            .limit(AUTHORS_REMOVED_TOGETHER)
            .forEach(revisionId -> pushedAuthors.add(Schema.REVISION_AUTHORS.remove(revisionId)));
      }
      return failure;
    }

    private void commitRevisions(List<Revision> part) throws IOException {
      for (Revision each : part) {

        branch.commit(
            Map.of(files.get(each.noteId), each.text),
            each.noteId,
            each.name,
            metadata.local().value(Schema.REVISION_AUTHORS, each.name.getId()));
      }
    }

    /** Finds the refused changes by bisection, and pushes the others. Returns a failure. */
    private Optional<String> pushInParts(MetadataView view) throws IOException {
      followPaths(view);
      branch.push();
      pushRevisions(revisions);
      Map<String, ObjectId> present = branch.files();
      List<String> changed = new ArrayList<>(newest.keySet());
      changed.removeIf(file -> newest.get(file).equals(present.get(file)));
      // Otherwise, the same refused files could end the search in each round.
      Collections.shuffle(changed);
      return pushFiles(changed);
    }

    private void pushRevisions(List<Revision> part) throws IOException {
      try {
        commitRevisions(part);
        branch.push();
      } catch (MirrorBranch.RefusedException e) {
        if (part.size() > 1) {
          pushRevisions(part.subList(0, part.size() / 2));
          pushRevisions(part.subList(part.size() / 2, part.size()));
          return;
        }
        Revision refused = part.get(0);
        branch.skip(refused.noteId, refused.name.getId());
        // If the remote refuses this too, the revision is not the cause, and the round fails.
        branch.push();
        LOG.warn(
            "Refused revision not pushed note={} revision={} reason={}",
            refused.noteId,
            refused.name.getId(),
            Words.printable(branch.explain(e.getMessage())));
      }
    }

    private Optional<String> pushFiles(List<String> part) throws IOException {
      try {
        branch.commit(Maps.toMap(part, newest::get), "Update notes");
        branch.push();
        return Optional.empty();
      } catch (MirrorBranch.RefusedException e) {
        refusals++;
        if (part.size() == 1) {
          return Optional.of("The file " + part.get(0) + " is not updated. " + e.getMessage());
        }
        if (refusals >= MAX_REFUSALS) {
          return Optional.of(e.getMessage());
        }
        Optional<String> first = pushFiles(part.subList(0, part.size() / 2));
        Optional<String> second = pushFiles(part.subList(part.size() / 2, part.size()));
        return first.or(() -> second);
      }
    }

    /** Moves and removes files. Returns the file with the paths of those with substitute names. */
    private ObjectId followPaths(MetadataView view) throws IOException {
      Map<String, String> paths = NotePaths.paths(view);
      texts.keySet().retainAll(paths.keySet());
      lists.keySet().retainAll(paths.keySet());
      Map<String, String> files = new HashMap<>();
      paths.forEach(
          (noteId, path) -> files.put(noteId, FileNames.PORTABLE.of(noteId, path, false)));
      branch.commit(moves(files), "Move and remove notes");
      paths.keySet().removeIf(noteId -> !files.get(noteId).contains("~"));
      return branch.store(NoteFiles.json(new TreeMap<>(paths)));
    }

    /** A commit without other changes lets Git follow the files. */
    private Map<String, ObjectId> moves(Map<String, String> files) {
      Map<String, ObjectId> present = branch.files();
      Map<String, ObjectId> changes = new HashMap<>();
      present.forEach(
          (file, text) -> {
            String wanted = NoteFiles.isNote(file) ? files.get(NoteFiles.noteId(file)) : file;
            if (!file.equals(wanted)) {
              changes.put(file, ObjectId.zeroId());
              if (wanted != null && !present.containsKey(wanted)) {
                changes.put(wanted, text);
              }
            }
          });
      return changes;
    }

    /** Collects the new revisions of a note, and returns its text; empty if it was removed. */
    private Optional<ObjectId> read(String noteId) throws IOException {
      // The newest pointer, because the segments of older ones are deleted.
      Optional<Row<ContentEntry>> entry = metadata.local().row(Schema.CONTENTS, noteId);
      if (entry.isEmpty()) {
        return Optional.empty();
      }
      ContentEntry pointer = entry.get().value();
      long version = entry.get().version();
      Map.Entry<Long, ObjectId> text = texts.get(noteId);
      if (text == null || text.getKey() != version || !branch.isStored(text.getValue())) {
        text = Map.entry(version, store(noteId, pointer));
        texts.put(noteId, text);
      }
      if (pointer.isSetRevisions() && !pointer.getRevisions().equals(lists.get(noteId))) {
        readRevisions(noteId, pointer.getRevisions());
      }
      return Optional.of(text.getValue());
    }

    private void readRevisions(String noteId, SegmentPointer list) throws IOException {
      long position = 0;
      for (StoredRevision each : Pointers.revisions(source.read(noteId, list))) {
        // The revisions of a note keep their order if the clocks of its owners differ.
        position = Math.max(position, each.getTimeMillis());
        try {
          if (!branch.has(noteId, each.getId())) {
            revisions.add(
                new Revision(
                    noteId, each, store(noteId, new ContentEntry(each.getNote())), position));
          }
        } catch (IOException e) {
          if (!source.isLost(e)) {
            throw e;
          }
          LOG.warn("Lost revision not pushed note={} revision={}", noteId, each.getId());
        }
      }
      readLists.put(noteId, list);
    }

    private ObjectId store(String noteId, ContentEntry pointer) throws IOException {
      return branch.store(NoteFiles.exported(source, noteId, pointer));
    }
  }
}
