// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.segments.TextReader;

/**
 * The one way into the cluster for a note. It stages the texts, which nothing can read yet, and
 * then commits one log entry with the path, the permissions, the text and the history. After a
 * failure or a crash, only segments are left, and the servers delete these when the claim has
 * ended.
 *
 * <p>Any thread may call; a note has one write at a time. A parameter {@code claim} is the log
 * index of this server's claim on the note's id. The messages of errors are clauses.
 */
final class NoteCreation {

  /** The texts are staged again if the replicas have changed. */
  private static final int ATTEMPTS = 3;

  private final Metadata metadata;
  private final NoteTexts texts;
  private final NoteCommitter committer;
  private final NoteVersions history;

  /** The notes that Zeppelin has in memory on this server before their first save, by id. */
  private final Map<String, Draft> drafts = new ConcurrentHashMap<>();

  private static final class Draft {
    private final NewNote note;

    /** That of its row. A later draft with this id can have other permissions. */
    private final long epoch;

    private Draft(NewNote note, long epoch) {
      this.note = note;
      this.epoch = epoch;
    }

    private boolean isIn(MetadataView view) {
      return view.row(Schema.DRAFTS, note.id()).filter(row -> row.epoch() == epoch).isPresent();
    }
  }

  NoteCreation(Metadata metadata, NoteTexts texts, NoteCommitter committer, NoteVersions history) {
    this.metadata = metadata;
    this.texts = texts;
    this.committer = committer;
    this.history = history;
  }

  /** Keeps the note until its first save. This server must have applied its draft. */
  void addDraft(NewNote note) throws IOException {
    drafts.values().removeIf(draft -> !draft.isIn(metadata.local()));
    Row<PathEntry> row =
        metadata
            .local()
            .row(Schema.DRAFTS, note.id())
            .orElseThrow(() -> new IOException("The new note was removed"));
    drafts.put(note.id(), new Draft(note, row.epoch()));
  }

  /** Empty as soon as this server has applied the creation of the note, or the end of its draft. */
  Optional<NewNote> draft(String noteId) {
    return Optional.ofNullable(drafts.get(noteId))
        .filter(draft -> draft.isIn(metadata.local()))
        .map(draft -> draft.note);
  }

  /** Creates the note if it is a draft. Returns false if the text needs an ordinary save. */
  boolean saveDraft(String noteId, long claim, byte[] text) throws IOException {
    Optional<NewNote> note = draft(noteId);
    boolean created = note.isPresent() && create(note.get(), claim, Streamed.of(text));
    if (created) {
      history.created(noteId, claim, note.get().creator());
    }
    drafts.remove(noteId);
    return created;
  }

  /**
   * Returns when this server has applied the new note.
   *
   * @throws IOException if it is not certain that the note was created
   */
  void add(NewNote note, long claim, Streamed text) throws IOException {
    if (!create(note, claim, text)) {
      throw new IOException("another request has added the note");
    }
    // Nobody has opened the note, so its text must not displace others.
    texts.forget(note.id());
  }

  /** Returns false if the note exists, also through an earlier attempt without an answer. */
  private boolean create(NewNote note, long claim, Streamed text) throws IOException {
    try {
      MetadataView view = metadata.local();
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        if (view.has(Schema.PATHS, note.id())) {
          return false;
        }
        if (view.has(Schema.CONTENTS, note.id())) {
          throw new IOException(
              "a crash of an earlier release has left a part of the note. Upgrade zeppelin-cluster on all servers, and try again");
        }
        MetadataView before = view;
        if (HeapRoom.OWN.withoutWaiting(() -> stageAndCommit(before, note, claim, text))) {
          Blocking.await(metadata.applied(committer.lastIndex()));
          return true;
        }
        view = metadata.latest();
      }
    } catch (MetadataException | IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
    throw new IOException("another request has just changed it. Try again");
  }

  private boolean stageAndCommit(MetadataView view, NewNote note, long claim, Streamed text)
      throws IOException {
    Staging staging = new Staging(committer, note.id(), claim);
    Optional<RemovedEntry> removed = view.value(Schema.REMOVED_NOTES, note.id());
    ContentEntry former =
        removed.isPresent()
            ? history.ofRemoved(note.id(), removed.get().getContent(), staging)
            : null;
    CommittedNote staged = stage(new TextChain(staging), note, former, text);
    List<Command> with = staging.conditions();
    with.addAll(commands(view, note));
    return NoteCommitter.isSaved(committer.patch(note.id(), claim, staged, with));
  }

  /**
   * @param former has the history of a removed note; null if there is none
   */
  private CommittedNote stage(TextChain chain, NewNote note, ContentEntry former, Streamed text)
      throws IOException {
    TextReader reader = texts.reader(note.id());
    List<StoredRevision> revisions = new ArrayList<>();
    if (former != null && former.isSetRevisions()) {
      revisions.addAll(
          Pointers.revisions(reader.inParts(Pointers.target(former.getRevisions())).whole()));
    }
    int inherited = revisions.size();
    Set<String> known = revisions.stream().map(StoredRevision::getId).collect(Collectors.toSet());
    note.revisions()
        .readInto(
            (name, revised) -> {
              if (!known.contains(name.getId())) {
                append(revisions, Pointers.withText(name, chain.add(revised)));
              }
            });
    boolean hasVersions = former != null && former.isSetHistory();
    List<StoredRevision> versions = hasVersions ? List.of() : note.versions().versions(note.id());
    ContentEntry pointer = chain.copy(note.versions().reader(note.id()), versions, text);
    if (note.nameOfText().isPresent()) {
      append(
          revisions,
          Pointers.withText(
              note.nameOfText().get(), reader.segments(Pointers.target(pointer.getNote()))));
    }
    if (revisions.size() > inherited) {
      pointer.setRevisions(Pointers.to(chain.addList(StoredText.NONE, revisions)));
    } else if (inherited > 0) {
      pointer.setRevisions(former.getRevisions().deepCopy());
    }
    if (hasVersions) {
      pointer.setHistory(former.getHistory().deepCopy());
    }
    return new CommittedNote(0, pointer, chain.textOf(pointer));
  }

  /** As for a user's revision, one that changes nothing is left out. */
  private static void append(List<StoredRevision> revisions, StoredRevision next) {
    if (revisions.isEmpty() || !Iterables.getLast(revisions).getNote().equals(next.getNote())) {
      revisions.add(next);
    }
  }

  /**
   * As {@link #add}, for many small notes with one call to each replica and one log entry.
   *
   * @param notes with their texts; not empty. None has a history, or the id of a removed note
   */
  void addAll(Map<NewNote, byte[]> notes, long claim) throws IOException {
    MetadataView view = metadata.local();
    Map<String, byte[]> byId = new LinkedHashMap<>();
    List<Command> with = new ArrayList<>();
    notes.forEach(
        (note, text) -> {
          byId.put(note.id(), text);
          with.addAll(commands(view, note));
        });
    committer.saveNew(claim, byId, with);
  }

  /** Returns all commands but the one for the pointer, which requires that the note has none. */
  private List<Command> commands(MetadataView view, NewNote note) {
    String noteId = note.id();
    List<Command> commands = new ArrayList<>(note.rows());
    if (draft(noteId).filter(note::equals).isPresent()) {
      // The pointer requires the claim, and the draft ends only together with that.
      commands.add(EntryCommands.stored(noteId));
    } else {
      commands.add(Schema.DRAFTS.require(noteId, 0));
      commands.add(EntryCommands.found(noteId, 0, note.path()));
    }
    Optional<Row<RemovedEntry>> removed = view.row(Schema.REMOVED_NOTES, noteId);
    removed.ifPresent(row -> commands.add(Schema.REMOVED_NOTES.remove(noteId, row.version())));
    // With other permissions, other users would get the history of the removed note.
    commands.add(
        Schema.PERMISSIONS.put(
            noteId, removed.map(row -> row.value().getPermission()).orElse(note.permission())));
    return commands;
  }
}
