// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Retention;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.AllChunks;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.storage.transfer.DiskExport;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;
import org.apache.zeppelin.clustering.threads.Action;
import org.mockito.invocation.InvocationOnMock;

/**
 * One note in the real storage and state machine, with one replica and a clock that the test sets.
 */
final class VersionedNote implements AutoCloseable {
  static final String ID = "2AAAAAAAA";

  final InMemoryMetadata metadata;
  final NoteDisk disk;
  NoteTexts texts;
  NoteVersions versions;
  NoteRevisions revisions;
  NoteCreation creation;
  RecycleBin bin;
  boolean clocksAgree = true;

  /** The segments that were stored while a save of the note would have waited. */
  int segmentsBlockingSaves;

  private final Path directory;
  private final SegmentTransfer transfer;
  private final SegmentReplication replication;
  private final SegmentRepair repair;
  private final NoteMonitors writes = new NoteMonitors();
  private Action<IOException> meanwhile;
  private Config settings = Config.DEFAULTS;
  private long nowMillis;

  VersionedNote(Path directory, int format) throws IOException {
    this.directory = directory;
    metadata = new InMemoryMetadata(format);
    metadata.apply(Schema.NOTE_STORE.put(new StoreEntry("id", List.of(InMemoryMetadata.SERVER))));
    disk = new NoteDisk(directory, 0, () -> 0);
    disk.open(metadata);
    transfer =
        new SegmentTransfer(InMemoryMetadata.SERVER, disk, new Peers(metadata, null), 60_000);
    SegmentReplication real =
        new SegmentReplication(InMemoryMetadata.SERVER, disk, transfer, id -> {}, System::nanoTime);
    replication =
        mock(
            SegmentReplication.class,
            withSettings().stubOnly().defaultAnswer(call -> observe(real, call)));
    repair = new SegmentRepair(disk, transfer);
    failOver();
  }

  private Object observe(SegmentReplication real, InvocationOnMock call) throws Throwable {
    delegatesTo(real).answer(call);
    if (Thread.holdsLock(writes.of(ID))) {
      segmentsBlockingSaves++;
    } else if (meanwhile != null) {
      Action<IOException> action = meanwhile;
      meanwhile = null;
      action.run();
      meanwhile = action;
    }
    return null;
  }

  /**
   * Holds the purge after each segment during which the note can be saved, and runs the action.
   *
   * @param id empty for all
   */
  boolean purge(Optional<String> id, Action<IOException> action) throws IOException {
    meanwhile = action;
    try {
      return versions.purge(ID, claim(), id);
    } finally {
      meanwhile = null;
    }
  }

  /** Ann owns the note. */
  static NewNote ofAnn(String path) {
    return new NewNote(
        ID, path, new PermissionEntry(List.of("ann"), List.of(), List.of(), List.of()));
  }

  /** As Ann's request does it, with a draft. */
  void create(String path, String text) throws IOException {
    create(ofAnn(path), text);
  }

  void create(NewNote note, String text) throws IOException {
    long claim = claim();
    metadata.apply(
        new TreeCommand(TreeStep.DRAFT, ID)
            .setPath(note.path())
            .setSession(InMemoryMetadata.SESSION));
    creation.addDraft(note);
    creation.saveDraft(ID, claim, text.getBytes(UTF_8));
  }

  /** Another owner continues, with nothing in its memory. */
  void failOver() {
    metadata.apply(Schema.NOTE_CLAIMS.remove(ID));
    NoteTextCache recent = new NoteTextCache(1 << 24);
    NoteCommitter committer = new NoteCommitter(metadata, replication, recent);
    texts = new NoteTexts(metadata, disk, transfer, committer, recent);
    revisions = new NoteRevisions(metadata, transfer, texts, committer, () -> nowMillis);
    versions =
        new NoteVersions(
            metadata,
            texts,
            committer,
            writes,
            new Retention(settings),
            () -> nowMillis,
            () -> clocksAgree,
            () -> nowMillis * 1_000_000);
    creation = new NoteCreation(metadata, texts, committer, versions);
    bin =
        new RecycleBin(
            metadata, texts, committer, creation, settings.get(Settings.HISTORY_REMOVED_MS));
  }

  void restartWith(Config other) {
    settings = other;
    failOver();
  }

  long claim() {
    if (!metadata.local().has(Schema.NOTE_CLAIMS, ID)) {
      metadata.apply(
          Schema.NOTE_CLAIMS.put(
              ID,
              new NoteEntry(InMemoryMetadata.SERVER, InMemoryMetadata.SESSION),
              InMemoryMetadata.SESSION));
    }
    return metadata.local().version(Schema.NOTE_CLAIMS, ID);
  }

  void pass(Duration time) {
    nowMillis += time.toMillis();
  }

  /** Ann's request. */
  void change(VersionCause cause, String text) throws IOException {
    Runnable withdraw = versions.announce(ID, cause, "ann");
    try {
      save(text);
    } finally {
      withdraw.run();
    }
  }

  /** A save without a request. */
  void save(String text) throws IOException {
    versions.save(ID, claim(), text.getBytes(UTF_8), true);
  }

  /** Returns the id of the version. */
  Optional<String> run(Run.Trigger trigger, Run.Outcome outcome, String results)
      throws IOException {
    save(results);
    return versions.keepAfter(
        Run.builder(Run.newId(), ID).user("bob").trigger(trigger).outcome(outcome).build(),
        claim(),
        text -> text);
  }

  Optional<String> name(String message) throws IOException {
    return revisions
        .add(ID, claim(), revisions.name(message), List.of())
        .map(StoredRevision::getId);
  }

  /** Folds a patch that is longer than this, as {@link PatchFolding} does. */
  void fold(int bytes) throws IOException {
    CommittedNote last = texts.last(ID, true);
    if (last.hasPatch() && last.pointer().bufferForPatch().remaining() > bytes) {
      texts.fold(ID, claim(), last);
    }
  }

  void remove() {
    metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, ID));
  }

  Optional<Row<RemovedEntry>> removed() {
    return metadata.local().row(Schema.REMOVED_NOTES, ID);
  }

  void restore() throws IOException {
    bin.restore(removed().orElseThrow(), claim());
  }

  /** One round of the leader. Returns whether there was work. */
  boolean expire() throws IOException {
    HistoryExpiry expiry =
        new HistoryExpiry(
            metadata,
            versions,
            bin,
            settings,
            (noteId, write) -> {
              write.run(claim());
              return true;
            });
    Set<String> due = expiry.due(nowMillis, true);
    for (String noteId : due) {
      expiry.settle(noteId);
    }
    return !due.isEmpty();
  }

  /** Deletes the garbage, and returns the size of the rest. */
  long collect() throws IOException {
    repair.recheck(ID);
    repair.run(metadata.local());
    return disk.store().bytes(ID);
  }

  int lostNotes() throws IOException {
    collect();
    collect();
    return repair.state().getLostNotes();
  }

  ContentEntry pointer() {
    return Pointers.kept(metadata.local(), ID).orElseThrow();
  }

  /** From the disk, also of a removed note. */
  String text() throws IOException {
    return new String(Pointers.read(texts.reader(ID), pointer()).whole(), UTF_8);
  }

  /** The texts of all revisions and versions by id, the newest last. */
  Map<String, String> history() throws IOException {
    Map<String, String> all = new LinkedHashMap<>();
    for (StoredRevision each : Pointers.readLists(texts.reader(ID), pointer())) {
      all.put(each.getId(), new String(Pointers.read(texts.reader(ID), each).whole(), UTF_8));
    }
    return all;
  }

  /** The messages with their texts, as users get them. */
  List<String> shown() throws IOException {
    List<String> all = new ArrayList<>();
    for (StoredRevision each : versions.list(ID)) {
      all.add(
          each.getMessage() + ": " + new String(versions.read(ID, each.getId()).whole(), UTF_8));
    }
    return all;
  }

  /** All that the files and the pointer contain. */
  String raw() throws IOException {
    return AllChunks.of(disk.store(), ID)
        + Pointers.kept(metadata.local(), ID)
            .map(pointer -> new String(Codec.encode(pointer), StandardCharsets.ISO_8859_1))
            .orElse("");
  }

  DiskExport export() {
    return new DiskExport(metadata.local(), directory, Optional.empty(), FileNames.PORTABLE);
  }

  /** Letters that compress little. */
  static String letters(Random random, int count) {
    byte[] bytes = new byte[count * 3 / 4];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  @Override
  public void close() {
    replication.close();
  }
}
