// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.outside.Moment;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.Standings;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One comparison of a note with its files. It reads both sides, and takes the steps of the {@link
 * CopyRule}. It uses one state of the metadata, so a later change needs another comparison.
 */
final class NoteSync {

  /** Follows the name of a note that has the other text of a conflict. */
  static final String KEPT = " (changed in the storage)";

  private static final Logger LOG = LoggerFactory.getLogger(NoteSync.class);
  private static final int MAX_STEPS = 12;
  private static final int KEPT_NAME_CHARS = 50;
  private static final int KEPT_ID_CHARS = 12;

  private final Sides sides;
  private final MetadataView view;
  private final String noteId;
  private final long lateIndex;
  private final Optional<String> path;
  private final Optional<Row<ContentEntry>> content;

  /** Where files of the note can be, with those that were read and exist. */
  private final Map<String, Optional<CopyRule.File>> files = new LinkedHashMap<>();

  /** The hashes of those files, by place. */
  private final Map<String, Optional<String>> examined = new HashMap<>();

  /** The texts of the files of other programs, by place. */
  private final Map<String, String> outside = new HashMap<>();

  private Optional<CopyRule.Wanted> wanted = Optional.empty();
  private Optional<CopyRecord> record;
  private Optional<String> left = Optional.empty();
  private long recordVersion;
  private byte[] text = new byte[0];
  private boolean written;
  private boolean touched;
  private boolean hasMajority = true;
  private boolean isWriter;

  /** What all comparisons of a server use. */
  static final class Sides {
    final Metadata metadata;
    final RemoteFiles storage;
    final CopiedNotes notes;
    final Listing listing;

    Sides(Metadata metadata, RemoteFiles storage, CopiedNotes notes, Listing listing) {
      this.metadata = metadata;
      this.storage = storage;
      this.notes = notes;
      this.listing = listing;
    }
  }

  /** Says whether a step may be taken now. */
  @FunctionalInterface
  interface Permit {
    boolean isValid() throws IOException;
  }

  /**
   * @param view must be older than all reads of the storage
   * @param lateIndex see {@link CopyTerm#lateIndex}. The records have that of previous writers
   */
  NoteSync(Sides sides, MetadataView view, String noteId, long lateIndex) {
    this.lateIndex = Math.max(lateIndex, CopyRecords.lateIndex(view, noteId));
    this.sides = sides;
    this.view = view;
    this.noteId = noteId;
    this.path = path(view, noteId);
    this.content = view.row(Schema.CONTENTS, noteId);
    this.record = CopyRecords.of(view, noteId);
    this.recordVersion = view.version(Schema.COPIED, noteId);
  }

  static Optional<String> path(MetadataView view, String noteId) {
    return view.value(Schema.PATHS, noteId).map(PathEntry::getPath);
  }

  /** True if this comparison has asked the storage for a change, with whatever result. */
  boolean hasTouched() {
    return touched;
  }

  /** True if the note exists and has had a file, but no place that was read has one. */
  boolean hasVanished() {
    return wanted.isPresent()
        && record.filter(last -> !last.file.equals(CopyRecord.NO_TEXT)).isPresent()
        && existing().isEmpty();
  }

  /** The places that it has read. */
  Set<String> places() {
    return files.keySet();
  }

  /** The place of a file that it has left alone, because only another program has changed it. */
  Optional<String> left() {
    return left;
  }

  /**
   * Brings the storage in order. Writes the note at most once.
   *
   * @param places further ones at which a file may be
   * @param permit is asked before each change of the storage
   * @param keeps is asked before the text of a conflict is added as a note
   * @param commits false if there may be no majority
   * @return false if the state was out of date
   */
  boolean write(Collection<String> places, Permit permit, Permit keeps, boolean commits)
      throws IOException {
    hasMajority = commits;
    isWriter = commits;
    if (!read(places)) {
      return true;
    }
    for (int step = 0; step < MAX_STEPS; step++) {
      CopyRule.Move move = decide();
      switch (move.action) {
        case WAIT:
          return false;
        case WRITE:
        case REMOVE:
          if (!change(move, permit, commits)) {
            return false;
          }
          break;
        case KEEP:
        case ACCEPT:
          if ((move.action == CopyRule.Action.KEEP && !keeps.isValid()) || !accept(move, commits)) {
            return false;
          }
          break;
        default:
          left = move.action == CopyRule.Action.LEAVE ? Optional.of(move.file.place) : left;
          existing().stream()
              .filter(file -> move.file == null || !file.place.equals(move.file.place))
              .forEach(file -> sides.listing.leftOut(noteId, file.place));
          return !commits || commit(settled(move), remembersRemoval());
      }
    }
    throw new IOException("the storage does not remove a former file of the note");
  }

  /** A late write can still arrive, or a file of the removed note is back. */
  private List<Command> remembersRemoval() {
    boolean removed =
        wanted.isEmpty()
            && (record.isPresent()
                || (!view.has(Schema.COPY_REMOVED, noteId)
                    && outside.values().stream()
                        .map(Stamp::noteOf)
                        .anyMatch(Optional.of(noteId)::equals)));
    return removed ? List.of(Schema.COPY_REMOVED.put(noteId, lateIndex)) : List.of();
  }

  /**
   * Gives the cluster what only another program has changed. Any server may do this.
   *
   * @return false if the file has a change that was not taken
   */
  boolean reload() throws IOException {
    if (!read(List.of())) {
      return true;
    }
    CopyRule.Move move = decide();
    if (move.action == CopyRule.Action.KEEP && move.file.damaged) {
      throw new DamagedFileException(move.file.place);
    }
    if (move.action != CopyRule.Action.LEAVE) {
      return move.action != CopyRule.Action.KEEP;
    }
    CopyRule.File file = move.file;
    if (file.origin == CopyRule.Origin.OTHER_LINEAGE && view.has(Schema.REMOVED_NOTES, noteId)) {
      // Under its own id, the text would get the permissions of the removed note.
      keep(file);
      return commit(Optional.of(accepted(file)), List.of());
    }
    boolean sameText = record.filter(last -> last.file.equals(file.digest)).isPresent();
    String digest = sameText ? record.get().text : take(file);
    if (digest.equals(CopyRecord.NO_TEXT)) {
      return false;
    }
    boolean moved = wanted.filter(note -> !note.place.equals(file.place)).isPresent();
    Command found = EntryCommands.found(noteId, view.version(Schema.PATHS, noteId), file.place);
    CopyRecord next = new CopyRecord(file.place, file.digest, digest, CopyRecord.DOUBTED);
    LOG.info("Change in the storage taken note={}", noteId);
    while (!commit(Optional.of(next), moved ? List.of(found) : List.of())) {
      // The revision of the previous text is a new version, which the writer can have recorded.
      Optional<Row<CopyRecord>> present = Blocking.await(sides.metadata.row(Schema.COPIED, noteId));
      if (!present.map(Row::value).map(NoteSync::ofFile).equals(record.map(NoteSync::ofFile))) {
        return !moved;
      }
      recordVersion = Row.versionOf(present);
    }
    return true;
  }

  private static List<String> ofFile(CopyRecord last) {
    return List.of(last.place, last.file);
  }

  /** Returns the digest of the note's new text, or NO_TEXT if the note is in use. */
  private String take(CopyRule.File file) throws IOException {
    String note =
        asNote(file.place, outside.getOrDefault(file.place, ""))
            .orElseThrow(() -> new DamagedFileException(file.place));
    if (wanted.isEmpty()) {
      boolean hadPermissions =
          Stamp.noteOf(outside.get(file.place)).filter(id -> !isPublic(id)).isPresent()
              || RemovedNotes.mayHaveBeenPrivate(view, noteId);
      sides.notes.add(noteId, file.place, note, hadPermissions);
    } else if (!sides.notes.replace(noteId, note, wanted.get().digest)) {
      return CopyRecord.NO_TEXT;
    }
    return Stamp.digest(note);
  }

  /** Only the file of such a note may be copied to another id, and be a public note there. */
  private boolean isPublic(String original) {
    return path(view, original).isPresent()
        && view.value(Schema.PERMISSIONS, original)
            .filter(permission -> permission.getReaders().isEmpty())
            .isPresent();
  }

  /** Returns false for a new note before its first save, and for one with the id of the mark. */
  private boolean read(Collection<String> places) throws IOException {
    if (noteId.equals(CopyMark.NOTE_ID)) {
      return false;
    }
    if (path.isPresent() && content.isPresent()) {
      Streamed stored = sides.notes.text(noteId, content.get().value());
      text = HeapRoom.OWN.load(stored.length(), stored::whole);
      wanted =
          Optional.of(new CopyRule.Wanted(sides.storage.place(path.get()), Stamp.digest(text)));
    } else if (view.notes().path(noteId).isPresent()) {
      return false;
    } else if (NoteRows.permission(view, noteId).isPresent()) {
      // The import has left the note behind. A removal would have deleted its permissions.
      record = Optional.empty();
    }
    Set<String> all = new LinkedHashSet<>();
    record.ifPresent(last -> all.add(last.place));
    wanted.ifPresent(note -> all.add(note.place));
    for (String place : all) {
      readFile(place);
    }
    boolean vanished = record.isPresent() && wanted.isPresent() && existing().isEmpty();
    if (vanished) {
      sides.listing.refreshWithout(noteId, record.get().place);
    }
    all.addAll(sides.listing.places(noteId, existing().isEmpty()));
    all.addAll(places);
    all.removeAll(files.keySet());
    for (String place : all) {
      readFile(place);
    }
    return true;
  }

  private void readFile(String place) throws IOException {
    Optional<String> read = HeapRoom.OWN.load(text.length, () -> sides.storage.read(noteId, place));
    examined.put(place, read.map(Stamp::hash));
    files.put(place, read.isPresent() ? Optional.of(examine(place, read.get())) : Optional.empty());
  }

  private CopyRule.File examine(String place, String read) throws IOException {
    // Somebody has put back the file of a removed note, unless this write can be late.
    boolean forgotten = wanted.isEmpty() && record.isEmpty();
    CopyRule.File file = stamped(place, read);
    boolean putBack =
        forgotten
            && file.origin == CopyRule.Origin.OURS
            && Stamp.moment(read).orElseThrow().index() > lateIndex;
    if ((!file.origin.isForeign() && !putBack)
        || record.filter(last -> last.file.equals(file.digest)).isPresent()) {
      return file;
    }
    if (RemovedNotes.isLeftFromChange(view, noteId)) {
      return new CopyRule.File(place, file.digest, CopyRule.Origin.OURS);
    }
    outside.put(place, read);
    Optional<String> note = wanted.isPresent() ? asNote(place, read) : Optional.empty();
    return new CopyRule.File(
        place,
        file.digest,
        putBack ? CopyRule.Origin.OUTSIDE : file.origin,
        note.map(Stamp::digest).orElse(file.digest),
        wanted.isPresent() && note.isEmpty());
  }

  private CopyRule.File stamped(String place, String read) {
    CopyRule.File file = Stamp.examine(cluster(), view, noteId, place, read);
    return isOfOtherLineage(file, read)
        ? new CopyRule.File(place, file.digest, CopyRule.Origin.OTHER_LINEAGE)
        : file;
  }

  /** Finds what the stamp alone does not show. */
  private boolean isOfOtherLineage(CopyRule.File file, String read) {
    switch (file.origin) {
      case NEWER:
        // The cluster has not reached this moment even after the read.
        return hasMajority
            && !Stamp.moment(read).orElseThrow().seenFrom(sides.metadata.latest()).isOurs();
      case OURS:
        return isUnexplained(file, read);
      case OUTSIDE:
        return isOfPreviousCluster(read);
      default:
        return false;
    }
  }

  /**
   * Each write of this lineage is older than the record of its note, or is in doubt. If it has
   * another text than the note, it is also older than the last save. A snapshot with memory
   * continues its life, so only this tells it from the lineage that it has lost.
   */
  private boolean isUnexplained(CopyRule.File file, String read) {
    long index = Stamp.moment(read).orElseThrow().index();
    boolean afterSave = content.filter(saved -> index > saved.version()).isPresent();
    return record.filter(last -> !last.text.equals(file.digest)).isPresent()
        && wanted.filter(note -> note.digest.equals(file.digest)).isEmpty()
        && (afterSave || (isWriter && index > Math.max(recordVersion, lateIndex)));
  }

  /**
   * After a restore, a recovery or a take-over, this includes edited files, and those of release
   * 0.4.0.
   */
  private boolean isOfPreviousCluster(String read) {
    boolean restored = RemoteCopy.hasBegun(view) && !RemoteCopy.isImported(view);
    return (restored || !RecoveryMark.suffix(view).isEmpty() || CopyRecords.isVoid(view, noteId))
        && Stamp.moment(read).filter(moment -> !moment.seenFrom(view).isOurs()).isPresent();
  }

  private Optional<String> asNote(String place, String file) throws IOException {
    return sides.notes.asNote(noteId, place, file);
  }

  private String cluster() {
    return view.value(Schema.IDENTITY).orElse("");
  }

  private List<CopyRule.File> existing() {
    return files.values().stream().flatMap(Optional::stream).collect(Collectors.toList());
  }

  private CopyRule.Move decide() {
    return CopyRule.next(wanted, record, existing());
  }

  private boolean change(CopyRule.Move move, Permit permit, boolean commits) throws IOException {
    boolean writes = move.action == CopyRule.Action.WRITE;
    String place = writes ? wanted.orElseThrow().place : move.file.place;
    if (writes && written) {
      throw new IOException("the storage has not kept the file that was written");
    }
    if (writes && record.isEmpty()) {
      // Zeppelin makes a file without permissions public.
      sides.notes.savePermissions(false);
      // Without a record, the file would stay if this server crashes and the note is removed.
      record =
          Optional.of(
              new CopyRecord(place, CopyRecord.NO_TEXT, CopyRecord.NO_TEXT, CopyRecord.DOUBTED));
      if (commits && !commit(record, List.of())) {
        return false;
      }
    } else if (writes && commits && isRecordedAt(place)) {
      // The next writer expects late writes only of the notes that differ from their records.
      record = record.map(last -> last.at(CopyRecord.DOUBTED));
      if (!commit(record, List.of())) {
        return false;
      }
    }
    if (!HeapRoom.OWN.load(text.length, () -> replace(place, writes, permit))) {
      readFile(place);
      return permit.isValid();
    }
    if (!writes) {
      readFile(place);
    }
    if (wanted.isPresent()) {
      // Also after a removal: MongoDB's plugin removes by the id alone.
      readFile(wanted.get().place);
    }
    return true;
  }

  private boolean isRecordedAt(String place) {
    return record
        .filter(last -> last.place.equals(place) && CopyRecords.isOf(last, content.orElseThrow()))
        .isPresent();
  }

  /**
   * Writes or removes a file, unless it has changed since it was examined. No plugin has a
   * conditional write, so nothing slow may come between this read and the change.
   */
  private boolean replace(String place, boolean writes, Permit permit) throws IOException {
    long renewal = Standings.renewal(view, Place.COPY);
    String stamped =
        writes ? Stamp.stamped(cluster(), Moment.of(view), renewal, noteId, place, text) : "";
    if (!sides.storage.read(noteId, place).map(Stamp::hash).equals(examined.get(place))
        || !permit.isValid()) {
      return false;
    }
    touched = true;
    if (writes) {
      written = true;
      sides.storage.write(noteId, place, stamped);
    } else {
      sides.storage.remove(noteId, place);
      if (wanted.isEmpty() && record.isEmpty()) {
        LOG.info("File of a removed note deleted note={} path={}", noteId, Words.printable(place));
      }
    }
    return true;
  }

  private boolean accept(CopyRule.Move move, boolean commits) throws IOException {
    CopyRule.File file = move.file;
    if (move.action == CopyRule.Action.KEEP) {
      if (!commits) {
        throw new IOException("another program has changed its file too");
      }
      keep(file);
    }
    record = Optional.of(accepted(file));
    return !commits || commit(record, List.of());
  }

  private static CopyRecord accepted(CopyRule.File file) {
    return new CopyRecord(file.place, file.digest, CopyRecord.NO_TEXT, CopyRecord.DOUBTED);
  }

  /** The id follows from the text, so that a repetition adds no further note. */
  private void keep(CopyRule.File file) throws IOException {
    if (wanted.isPresent()
        && !file.damaged
        && sides.notes.hasText(noteId, outside.get(file.place))) {
      return;
    }
    String id =
        Stamp.hash(noteId + file.digest).substring(0, KEPT_ID_CHARS).toUpperCase(Locale.ROOT);
    String original = path.orElse(file.place);
    int name = original.lastIndexOf('/') + 1;
    // The longest name that a storage accepts must not grow.
    int chars = Math.min(KEPT_NAME_CHARS, original.codePointCount(name, original.length()));
    String kept = original.substring(0, original.offsetByCodePoints(name, chars)) + KEPT;
    // The other lineage can have made the note private.
    boolean locked = file.origin == CopyRule.Origin.OTHER_LINEAGE;
    sides.notes.keep(id, kept, outside.get(file.place), noteId, locked);
    LOG.warn("Note changed here and in the storage, both texts kept note={} other={}", noteId, id);
  }

  private Optional<CopyRecord> settled(CopyRule.Move move) {
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    Row<ContentEntry> saved = content.orElseThrow();
    long version =
        record
            .filter(last -> CopyRecords.isOf(last, saved))
            .map(last -> last.version)
            .orElse(saved.version());
    return move.action == CopyRule.Action.LEAVE
        ? record.map(last -> last.at(version))
        : Optional.of(
            new CopyRecord(move.file.place, move.file.digest, wanted.get().digest, version));
  }

  /** Returns false if another server has changed the record. */
  private boolean commit(Optional<CopyRecord> given, List<Command> with) {
    Optional<CopyRecord> next = given.map(present -> present.withLateIndex(lateIndex));
    if (with.isEmpty()
        && recordVersion == view.version(Schema.COPIED, noteId)
        && next.equals(view.value(Schema.COPIED, noteId))
        && !CopyRecords.isVoid(view, noteId)) {
      return true;
    }
    List<Command> commands = new ArrayList<>(with);
    commands.add(
        next.map(present -> Schema.COPIED.set(noteId, recordVersion, present))
            .orElseGet(() -> Schema.COPIED.remove(noteId, recordVersion)));
    Result result = Blocking.await(sides.metadata.commit(commands));
    recordVersion = result.getIndex();
    return result.getCode() == ResultCode.OK;
  }
}
