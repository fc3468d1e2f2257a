// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.content.Author;
import org.apache.zeppelin.clustering.content.PendingChanges;
import org.apache.zeppelin.clustering.content.PendingChanges.Announcement;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Retention;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.NoRoomException;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.heap.TooLargeException;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.VersionKind;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.segments.TextReader;
import org.apache.zeppelin.clustering.storage.Destruction.Guarded;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps, reads and deletes the automatic versions of notes. A version is a previous pointer with
 * its patch, so it copies no content. It is in the same commit as the text that replaces it.
 *
 * <p>Any thread may call. A parameter {@code claim} is the log index of this server's claim on the
 * note. The messages of errors are clauses.
 */
public final class NoteVersions {
  /** In place of an id, lets a {@link #purge} delete only what is on no server. */
  public static final String LOST = "lost";

  private static final Logger LOG = LoggerFactory.getLogger(NoteVersions.class);

  private final Metadata metadata;
  private final NoteTexts texts;
  private final NoteCommitter committer;
  private final NoteMonitors writes;
  private final NoteMonitors purges = new NoteMonitors();
  private final Retention retention;
  private final LongSupplier clusterMillis;
  private final BooleanSupplier timeIsAgreed;
  private final LongSupplier nanoTicker;
  private final Map<String, PendingChanges> pending = new ConcurrentHashMap<>();
  private volatile Consumer<String> listener = noteId -> {};
  private volatile Predicate<String> unwatched = noteId -> false;

  /**
   * @param clusterMillis the time on which the servers have agreed
   * @param timeIsAgreed false while that is only the clock of this machine
   */
  NoteVersions(
      Metadata metadata,
      NoteTexts texts,
      NoteCommitter committer,
      NoteMonitors writes,
      Retention retention,
      LongSupplier clusterMillis,
      BooleanSupplier timeIsAgreed,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.texts = texts;
    this.committer = committer;
    this.writes = writes;
    this.retention = retention;
    this.clusterMillis = clusterMillis;
    this.timeIsAgreed = timeIsAgreed;
    this.nanoTicker = nanoTicker;
  }

  /**
   * The listener gets the id of a note whose versions this server has changed. It must not block.
   */
  public void onChange(Consumer<String> changed) {
    listener = changed;
  }

  /** The test says whether no page shows a note. It must not block. */
  public void followPages(Predicate<String> test) {
    unwatched = test;
  }

  /**
   * Call this on the owner before a user's change reaches the note in memory. Does not block.
   *
   * @return withdraws the change; run it when the change is saved, or will not be
   */
  public Runnable announce(String noteId, VersionCause cause, Author author) {
    if (!retention.keepsChanges()) {
      return () -> {};
    }
    PendingChanges changes = pendingOf(noteId);
    Announcement change = new Announcement(cause, author);
    changes.add(change);
    return () -> changes.withdraw(change);
  }

  /**
   * The same for a change that no page makes, such as an import.
   *
   * @param user empty if unknown
   */
  public Runnable announce(String noteId, VersionCause cause, String user) {
    return announce(noteId, cause, new Author(user, Author.Means.SCRIPT));
  }

  /** True if the note must be saved before this author's change, so that a version lacks no key. */
  public boolean endangersUnsaved(String noteId, Author author) {
    PendingChanges changes = pending.get(noteId);
    return changes != null && changes.endangersUnsaved(author);
  }

  private PendingChanges pendingOf(String noteId) {
    return pending.computeIfAbsent(noteId, id -> new PendingChanges());
  }

  /** Frees the memory for the notes that this server does not own any more. */
  void retain(Predicate<String> owned) {
    pending.keySet().removeIf(owned.negate());
  }

  /**
   * As {@link NoteTexts#save}, with a version of the previous text if one is due. The caller
   * excludes other saves.
   */
  void save(String noteId, long claim, byte[] text, boolean mayPatch) throws IOException {
    PendingChanges changes = pendingOf(noteId);
    List<Announcement> announced = changes.all();
    Optional<Announcement> due = changes.due(announced, claim, nanoTicker.getAsLong());
    AtomicBoolean kept = new AtomicBoolean();
    AtomicBoolean added = new AtomicBoolean();
    texts.save(
        noteId,
        claim,
        text,
        mayPatch,
        (last, staging) -> {
          if (last.text() == StoredText.NONE) {
            // The previous text is damaged, or too large for the heap. A version needs no heap.
            kept.set(true);
            added.set(
                due.filter(change -> !change.isEdit()).isPresent()
                    && new WholeTexts(metadata, texts.reader(noteId))
                        .isWhole(new ContentEntry(last.pointer().getNote())));
            return added.get()
                ? tryToAdd(noteId, last.pointer(), due.orElseThrow().version(), staging)
                : last.pointer();
          }
          byte[] previous = last.bytes();
          Optional<StoredRevision> version =
              due.filter(change -> !change.isEdit())
                  .map(Announcement::version)
                  .or(() -> beforeDestruction(noteId, claim, announced, previous, text))
                  .or(() -> due.map(Announcement::version))
                  .filter(any -> !Arrays.equals(previous, text));
          kept.set(version.isPresent());
          added.set(kept.get());
          return kept.get()
              ? tryToAdd(noteId, last.pointer(), version.get(), staging)
              : last.pointer();
        });
    // Otherwise this save has come between an announcement and its change.
    if (due.isEmpty() || kept.get()) {
      changes.saved(announced, kept.get(), claim, nanoTicker.getAsLong());
    }
    if (added.get()) {
      listener.accept(noteId);
    }
  }

  private Optional<StoredRevision> beforeDestruction(
      String noteId, long claim, List<Announcement> announced, byte[] previous, byte[] text) {
    if (!retention.keepsChanges()) {
      return Optional.empty();
    }
    PendingChanges changes = pendingOf(noteId);
    Optional<Announcement> overOthers = changes.overOthers();
    BooleanSupplier resultsCount = () -> overOthers.isPresent() || losesResultsUnseen(noteId);
    Set<Guarded> guarded = EnumSet.noneOf(Guarded.class);
    if (overOthers.isPresent()) {
      guarded.add(Guarded.TEXTS);
    }
    if (changes.mayHaveResultsByHand(claim) && resultsCount.getAsBoolean()) {
      guarded.add(Guarded.RESULTS);
    }
    String user =
        overOthers
            .or(() -> Optional.ofNullable(Iterables.getLast(announced, null)))
            .map(Announcement::user)
            .orElse("");
    return Destruction.of(
            previous, text, guarded, resultsCount, lost -> areKept(noteId, () -> lost))
        .map(cause -> cause.describe(user));
  }

  /** A run of a whole note that nobody attends has its own versions. */
  private boolean losesResultsUnseen(String noteId) {
    return unwatched.test(noteId)
        && metadata
            .local()
            .value(Schema.RUNS, noteId)
            .filter(present -> keepsResultsOf(present.run))
            .isEmpty();
  }

  /** Call this after the first save of an open note. Its creator's next edit needs no version. */
  void created(String noteId, long claim, Optional<String> creator) {
    // As a script, so that a program which creates a note and then fills it causes no version.
    creator.ifPresent(user -> announce(noteId, VersionCause.EDIT, user));
    PendingChanges changes = pendingOf(noteId);
    changes.saved(changes.all(), true, claim, nanoTicker.getAsLong());
  }

  /**
   * Returns a pointer with the history and the last text of a removed note, without what is lost:
   * that can be why the note was removed. Null if nothing is left.
   */
  ContentEntry ofRemoved(String noteId, ContentEntry removed, Staging staging) throws IOException {
    TextReader reader = texts.reader(noteId);
    StoredRevision name = VersionCause.REMOVE.describe("");
    WholeTexts stored = new WholeTexts(metadata, reader);
    if (stored.isWhole(removed)) {
      return tryToAdd(noteId, removed, name, staging);
    }
    LOG.warn("Removed note comes back without the parts that are on no server note={}", noteId);
    List<StoredRevision> whole = stored.history(removed);
    TextChain chain = new TextChain(staging);
    if (stored.isWhole(new ContentEntry(removed.getNote()))) {
      return tryToAdd(noteId, chain.copy(reader, whole, removed), name, staging);
    }
    return whole.isEmpty()
        ? null
        : chain.copy(reader, whole, Pointers.of(Iterables.getLast(whole)));
  }

  /** A patch needs no disk space, so the save must go on if only the version fails. */
  private ContentEntry tryToAdd(
      String noteId, ContentEntry pointer, StoredRevision name, Staging staging) {
    for (boolean again = false; ; again = true) {
      try {
        return revised(noteId, pointer, Optional.of(name.setId(NoteRevisions.newId())), staging);
      } catch (IOException e) {
        if (again) {
          LOG.warn("Note saved without a version note={} reason={}", noteId, e.getMessage());
          return pointer;
        }
        // Fails the save if the cause is a missing majority.
        metadata.latest();
      }
    }
  }

  /**
   * Keeps the version of a run that has ended.
   *
   * @param ofRun turns the saved text into that of the version; returns its argument if they are
   *     the same
   * @return the id of the version; empty if such runs keep none
   */
  public Optional<String> keepAfter(Run run, long claim, UnaryOperator<byte[]> ofRun)
      throws IOException {
    if (!keepsResultsOf(run)) {
      return Optional.empty();
    }
    String outcome =
        run.outcome() == Run.Outcome.SUCCEEDED
            ? ""
            : run.outcome().name().toLowerCase(Locale.ROOT) + " ";
    StoredRevision version =
        new StoredRevision()
            .setId(run.id())
            .setUser(run.user())
            .setKind(run.outcome() == Run.Outcome.FAILED ? VersionKind.FAILED_RUN : VersionKind.RUN)
            .setMessage("After a " + outcome + describe(run))
            // The version has the code of the run's start.
            .setReaders(run.readers());
    String noteId = run.noteId();
    synchronized (writes.of(noteId)) {
      Optional<byte[]> text = ownText(run, ofRun);
      update(
          noteId,
          claim,
          (last, staging) -> {
            StoredRevision added = version;
            if (text.isPresent()) {
              TextChain chain = new TextChain(staging);
              added = Pointers.withText(version, chain.addTo(last.text(), text.get()).refs());
            }
            return revised(noteId, last.pointer(), Optional.of(added), staging);
          });
    }
    return Optional.of(run.id());
  }

  /** Empty if the saved text is the version of the run. */
  private Optional<byte[]> ownText(Run run, UnaryOperator<byte[]> ofRun) throws IOException {
    HeapRoom.Load<Optional<byte[]>> load =
        () -> {
          byte[] saved = texts.read(run.noteId());
          return Optional.of(ofRun.apply(saved)).filter(text -> !Arrays.equals(text, saved));
        };
    try {
      return HeapRoom.OWN.withoutWaiting(() -> HeapRoom.OWN.load(texts.length(run.noteId()), load));
    } catch (TooLargeException | NoRoomException | OutOfMemoryError e) {
      if (run.outcome() == Run.Outcome.SUCCEEDED && run.parameters().isEmpty()) {
        // The saved note has the inputs and results of such a run, unless a user has changed it.
        return Optional.empty();
      }
      throw new IOException("the heap has no room for a copy of the note", e);
    }
  }

  /** Empty if the note has this text, or can get no version of it. Needs no majority. */
  Optional<UnsavedText> unsaved(String noteId, byte[] text) {
    MetadataView view = metadata.local();
    String self = metadata.serverId();
    UnsavedText unsaved = UnsavedText.of(view, self, noteId, text);
    if (!view.has(Schema.CONTENTS, noteId) || isSaved(noteId, unsaved)) {
      return Optional.empty();
    }
    // A state without the claim can have a purge that this text does not reflect.
    boolean owned =
        view.value(Schema.NOTE_CLAIMS, noteId).filter(it -> it.getOwner().equals(self)).isPresent();
    if (!owned || !retention.keepsChanges()) {
      LOG.warn(
          "Unsaved changes lost note={} reason={}",
          noteId,
          owned ? "the settings allow no versions" : "this server no longer owns the note");
      return Optional.empty();
    }
    return Optional.of(unsaved);
  }

  private boolean isSaved(String noteId, UnsavedText unsaved) {
    return unsaved.isIn(() -> texts.last(noteId, false).bytes());
  }

  /** Adds the text as a version, unless the note has it or was purged since. Can be repeated. */
  public void addUnsaved(String noteId, long claim, UnsavedText unsaved) throws IOException {
    boolean added =
        update(
            noteId,
            claim,
            (last, staging) -> {
              MetadataView view = metadata.latest();
              if (unsaved.isDeleted(view, noteId) || isSaved(noteId, unsaved)) {
                return last.pointer();
              }
              // Shares no chunks, because lost segments can be why the save has failed.
              TextChain chain = new TextChain(staging);
              List<SegmentRef> segments = chain.addTo(StoredText.NONE, unsaved.text()).refs();
              StoredRevision version = Pointers.withText(unsaved.describe(view, noteId), segments);
              return revised(noteId, last.pointer(), Optional.of(version), staging);
            });
    LOG.info("Unsaved changes of a stopped server received note={} newVersion={}", noteId, added);
  }

  /** Keeps the saved note if the run would replace results that no recent version has. */
  public void keepBefore(Run run, long claim) throws IOException {
    String noteId = run.noteId();
    if (!keepsResultsOf(run)
        || !retention.keepsChanges()
        || areKept(noteId, () -> marks(texts.length(noteId), () -> texts.read(noteId)))) {
      return;
    }
    // As a version of a run, it would soon be thinned out.
    StoredRevision version =
        new StoredRevision()
            .setId(NoteRevisions.newId())
            .setUser(run.user())
            .setKind(VersionKind.LOSS)
            .setMessage("Before a " + describe(run));
    add(run.noteId(), claim, version);
  }

  private boolean keepsResultsOf(Run run) {
    return run.isUnattended() && retention.keepsRuns();
  }

  private static String describe(Run run) {
    return (run.trigger() == Run.Trigger.SCHEDULE ? "scheduled run as " : "run by ") + run.user();
  }

  /**
   * True if each of these results is certainly in the newest revision, or in the newest version of
   * some kind. The version of a run has only the results of that run.
   */
  private boolean areKept(String noteId, HeapRoom.Load<Set<List<String>>> wanted) {
    try {
      Set<List<String>> results = new HashSet<>(wanted.run());
      ContentEntry pointer = texts.pointer(noteId, false).pointer();
      if (results.isEmpty() || pointer == null) {
        return true;
      }
      TextReader reader = texts.reader(noteId);
      Set<VersionKind> seen = new HashSet<>();
      for (StoredRevision each : Lists.reverse(Pointers.readLists(reader, pointer))) {
        if (!results.isEmpty() && seen.add(each.getKind())) {
          Streamed text = Pointers.read(reader, each);
          results.removeAll(marks(text.length(), text::whole));
        }
      }
      return results.isEmpty();
    } catch (IOException | OutOfMemoryError e) {
      LOG.debug("Results not compared with the newest versions note={}", noteId, e);
      return false;
    }
  }

  private static Set<List<String>> marks(long bytes, HeapRoom.Load<byte[]> text)
      throws IOException {
    return HeapRoom.OWN.withoutWaiting(
        () -> HeapRoom.OWN.load(bytes, () -> ResultMarks.of(text.run())));
  }

  private void add(String noteId, long claim, StoredRevision version) throws IOException {
    update(
        noteId,
        claim,
        (last, staging) -> revised(noteId, last.pointer(), Optional.of(version), staging));
  }

  /** Deletes the versions that are beyond a limit. */
  void thin(String noteId, long claim) throws IOException {
    update(
        noteId,
        claim,
        (last, staging) -> revised(noteId, last.pointer(), Optional.empty(), staging));
  }

  private boolean update(String noteId, long claim, NoteTexts.ListUpdate update)
      throws IOException {
    synchronized (writes.of(noteId)) {
      boolean changed = texts.update(noteId, claim, update);
      if (changed) {
        listener.accept(noteId);
      }
      return changed;
    }
  }

  /**
   * Stores a list of the versions that stay, and returns a pointer with it.
   *
   * @param name of a new version, which gets the text of the pointer unless it names one; ignored
   *     if the list has its id
   */
  private ContentEntry revised(
      String noteId, ContentEntry pointer, Optional<StoredRevision> name, Staging staging)
      throws IOException {
    boolean ages = timeIsAgreed.getAsBoolean();
    long now = clusterMillis.getAsLong();
    StoredText list = storedList(noteId, pointer);
    List<StoredRevision> versions = new ArrayList<>(Pointers.revisions(list.bytes()));
    List<SegmentRef> present = texts.reader(noteId).segments(Pointers.target(pointer.getNote()));
    if (name.isPresent()
        && versions.stream().noneMatch(each -> each.getId().equals(name.get().getId()))) {
      StoredRevision added =
          name.get().isSetNote()
              ? name.get().deepCopy()
              : Pointers.withText(name.get(), present).setPatch(pointer.bufferForPatch());
      List<String> earlier = added.isSetReaders() ? added.getReaders() : List.of();
      Optional<List<String>> readers =
          readers(noteId, Strings.nullToEmpty(added.getUser()))
              .flatMap(names -> VersionReaders.common(names, earlier));
      versions.add(added.setReaders(readers.orElse(null)).setTimeMillis(now));
    }
    // At the time 0, no version is old.
    List<StoredRevision> kept = retention.kept(versions, present, ages ? now : 0);
    TextChain chain = new TextChain(staging);
    return pointer
        .deepCopy()
        .setHistory(
            kept.isEmpty() ? null : Retention.pointer(chain.addList(list, kept), kept, present));
  }

  /** By the present permissions of the note, or those at its removal. */
  private Optional<List<String>> readers(String noteId, String user) {
    MetadataView view = metadata.local();
    return view.value(Schema.PERMISSIONS, noteId)
        .or(() -> view.value(Schema.REMOVED_NOTES, noteId).map(RemovedEntry::getPermission))
        .map(permissions -> VersionReaders.of(permissions, user));
  }

  /** Applies a change of {@link VersionReaders} to all versions of the note. */
  public void changeReaders(String noteId, long claim, Consumer<StoredRevision> change)
      throws IOException {
    update(
        noteId,
        claim,
        (last, staging) -> {
          StoredText list = storedList(noteId, last.pointer());
          List<StoredRevision> versions = Pointers.revisions(list.bytes());
          versions.forEach(change);
          if (versions.equals(Pointers.revisions(list.bytes()))) {
            return last.pointer();
          }
          SegmentRef changed = new TextChain(staging).addList(list, versions);
          ContentEntry pointer = last.pointer().deepCopy();
          pointer.getHistory().setVersions(Pointers.to(changed));
          return pointer;
        });
  }

  /** A list that no disk has counts as empty, or the note would never get a version again. */
  private StoredText storedList(String noteId, ContentEntry pointer) throws IOException {
    try {
      return pointer.isSetHistory()
          ? texts.read(noteId, Pointers.target(pointer.getHistory().getVersions()))
          : StoredText.NONE;
    } catch (NoCopyException e) {
      if (!e.isLoss(metadata.local())) {
        throw e;
      }
      LOG.warn("Automatic versions are on no server note={}", noteId);
      return StoredText.NONE;
    }
  }

  /** The revisions and the automatic versions of a note, the newest last. */
  public List<StoredRevision> list(String noteId) throws IOException {
    Optional<ContentEntry> pointer = latest(noteId);
    while (true) {
      try {
        return pointer.isEmpty()
            ? List.of()
            : Pointers.readLists(texts.reader(noteId), pointer.get());
      } catch (IOException e) {
        // The servers delete a list that was replaced.
        Optional<ContentEntry> next = latest(noteId);
        if (next.map(Pointers::lists).equals(pointer.map(Pointers::lists))) {
          throw e;
        }
        pointer = next;
      }
    }
  }

  private Optional<ContentEntry> latest(String noteId) throws IOException {
    try {
      return Blocking.await(metadata.row(Schema.CONTENTS, noteId)).map(Row::value);
    } catch (MetadataException e) {
      throw new IOException("The revisions cannot be read now: " + e.getMessage(), e);
    }
  }

  /** The text of a revision or version in UTF-8. */
  Streamed read(String noteId, String id) throws IOException {
    for (StoredRevision each : list(noteId)) {
      if (each.getId().equals(id)) {
        return Pointers.read(texts.reader(noteId), each);
      }
    }
    throw new IOException(
        "Note "
            + noteId
            + " has no revision "
            + id
            + ". It may have expired, or an owner may have deleted it");
  }

  /**
   * Deletes a revision or version, and those that are lost, as {@link HistoryPurge} describes. The
   * note can be saved meanwhile. Fails if the claim ends first.
   *
   * @param id empty for all revisions and versions
   * @return false if the note has none with this id
   */
  public boolean purge(String noteId, long claim, Optional<String> id) throws IOException {
    synchronized (purges.of(noteId)) {
      boolean found =
          new HistoryPurge(metadata, texts, committer, writes.of(noteId), noteId, claim, id).run();
      if (found) {
        listener.accept(noteId);
      }
      return found;
    }
  }
}
