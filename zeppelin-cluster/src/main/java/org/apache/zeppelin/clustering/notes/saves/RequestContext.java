// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One message or REST call of a user. Saves what it has changed, whether Zeppelin saves that, saves
 * too early or does not save at all. Only the thread of the request may call.
 */
public final class RequestContext {
  private static final Logger LOGGER = LoggerFactory.getLogger(RequestContext.class);

  /** What Zeppelin does with the note after its own save. */
  public enum AfterSave {
    /** The end of the request compares the note with the saved state. */
    UNKNOWN,
    NOTHING,
    /** It runs a paragraph, which changes the note again. */
    RUNS
  }

  /** The start of a paragraph. Zeppelin passes nothing from its request to its save and its job. */
  public interface Start {
    /** Called before each save, to add the job to the note. */
    void record(LoadedNote note);

    /** Called once, when Zeppelin has read the result, if the request waits for one. */
    void answered();
  }

  private final RequestContexts all;
  private final PageTurn turn;

  /** The state of each note at the start of its last save; null if it is not compared. */
  private final Map<String, Object> saved = new HashMap<>();

  /** Notes whose last save has not succeeded. */
  private final Set<String> failed = new HashSet<>();

  /** True while Zeppelin handles the request. Saves before, as for a claim, are not its own. */
  private boolean handling;

  /** True until the first save of a request that {@link #addsNote adds a note}. */
  private boolean adding;

  /** New notes whose first save was postponed, until this request has saved them. */
  private final Set<String> drafts = new HashSet<>();

  /** The note whose right is checked; null before that. */
  private String checked;

  /** True once a check has found no such note. */
  private boolean missing;

  private boolean namesVersion;

  /** Null if the request names no note. */
  private Requester requester;

  /** Withdraws the change that the storage expects from this request. */
  private Optional<Runnable> announced = Optional.empty();

  /** See {@link RequestContexts.Server#edits}. */
  private Optional<Runnable> edit = Optional.empty();

  private Optional<Start> start = Optional.empty();
  private Optional<String> callId = Optional.empty();
  private AfterSave afterSave = AfterSave.UNKNOWN;
  private Optional<RefusalException> refusal = Optional.empty();

  RequestContext(RequestContexts all) {
    this.all = all;
    this.turn = new PageTurn(all);
  }

  public PageTurn turn() {
    return turn;
  }

  /**
   * Call this before the user's right to the note of the request is checked.
   *
   * @param reads true if the right to read is enough; see {@link RequestContexts#awaitReads}
   */
  public void checks(String noteId, boolean reads) {
    checked = noteId;
    if (reads) {
      all.reads.begin(this, noteId);
    }
  }

  /**
   * Call this if a check finds no such note.
   *
   * @return true if it is the note of this request, which {@link #lacks} it from now on
   */
  public boolean misses(String noteId) {
    missing |= noteId.equals(checked);
    return lacks(noteId);
  }

  /**
   * True if the request must not get the note, even if that has appeared meanwhile: no right to it
   * was checked. Zeppelin only reports that it is missing.
   */
  public boolean lacks(String noteId) {
    return missing && checked.equals(noteId);
  }

  /** Call this before Zeppelin handles a request that names no note, but may add one. */
  public void mayAddNote() {
    handling = true;
  }

  /** As {@link #mayAddNote}, for a request that creates or imports a note. */
  public void addsNote() {
    mayAddNote();
    adding = true;
  }

  /**
   * Call this before each save. Zeppelin can save a new note before it adds the paragraphs. That
   * save waits for the next one, or for the end of the request.
   *
   * @return true if the note must not be written now
   */
  public boolean postponesSave(String noteId, boolean hasParagraphs) {
    boolean postponed = adding && handling && !hasParagraphs;
    adding = false;
    if (postponed) {
      drafts.add(noteId);
      saved.put(noteId, null);
    }
    return postponed;
  }

  /**
   * Call this before Zeppelin handles a request about a note: on its owner, after the user's right
   * was checked.
   *
   * @throws IOException if the request must not be handled, with a message for the user
   */
  public void admit(Requester admitted) throws IOException {
    all.notes.retryLoad(admitted.noteId());
    // The version before a loss must have the last typed keys.
    boolean destroys =
        admitted.cause().isPresent()
            && (admitted.cause().get() != VersionCause.EDIT
                || all.server.endangersUnsaved(admitted.noteId(), admitted.author()));
    if (destroys || admitted.change() == Change.REVISION || admitted.change() == Change.RESTORE) {
      all.saver.flush(admitted.noteId());
    }
    if (admitted.change() == Change.RESTORE && !all.notes.idle(admitted.noteId())) {
      throw RefusalException.restoreDuringRun();
    }
    if (admitted.cause().isPresent()) {
      endEdit();
      edit = Optional.ofNullable(all.server.edits(admitted));
    }
    requester = admitted;
    announced =
        admitted
            .cause()
            .map(cause -> all.server.announce(admitted.noteId(), cause, admitted.author()));
    handling = true;
  }

  /** Call this if the request reads, sets or clones a revision or version. */
  public void usesVersion() {
    namesVersion = true;
  }

  public boolean namesVersion() {
    return namesVersion;
  }

  public void starts(Start requested) {
    start = Optional.of(requested);
  }

  public Optional<Start> start() {
    return start;
  }

  /** Names a REST call that waits for what it starts. */
  public void callId(String id) {
    callId = Optional.of(id);
  }

  public Optional<String> callId() {
    return callId;
  }

  void endAnnouncement() {
    announced.ifPresent(withdraw -> all.saver.whenSaved(requester.noteId(), any -> withdraw.run()));
  }

  /** Schedules the postponed saves of a request that has failed, and so did not complete. */
  void endDrafts() {
    for (String noteId : drafts) {
      all.saver.changed(noteId);
    }
  }

  void endEdit() {
    Optional<Runnable> open = edit;
    edit = Optional.empty();
    open.ifPresent(Runnable::run);
  }

  void endStart() {
    start.ifPresent(Start::answered);
    start = Optional.empty();
  }

  /** Spares the request a comparison, which converts the note twice. */
  public void afterSave(AfterSave known) {
    afterSave = known;
  }

  /** Lets {@link #complete} fail. Zeppelin answers before, so that a page keeps its note open. */
  public void refuse(RefusalException reason) {
    refusal = Optional.of(reason);
  }

  /** Empty unless Zeppelin handles a request about a note. */
  public Optional<Requester> requester() {
    return handling ? Optional.ofNullable(requester) : Optional.empty();
  }

  /**
   * Call this before each save of a note.
   *
   * @return must be run if the save has succeeded
   */
  public Runnable saveBegins(LoadedNote note) {
    if (isAbout(Change.RUN) || isAbout(Change.RESULTS)) {
      // The request only waits from now on, while others edit.
      endEdit();
    }
    // Before the receipt, which lets other threads save the note.
    start.ifPresent(requested -> requested.record(note));
    Runnable recorded = turn.saveBegins(note);
    // Zeppelin saves the failure of a start as its result, which does not confirm the start.
    boolean staysFailed = failed.contains(note.id()) && isAbout(Change.RUN);
    if (handling) {
      saved.put(note.id(), afterSave == AfterSave.UNKNOWN ? note.state() : null);
      failed.add(note.id());
    }
    return () -> {
      if (!staysFailed) {
        failed.remove(note.id());
      }
      drafts.remove(note.id());
      recorded.run();
    };
  }

  private boolean isAbout(Change change) {
    return requester().filter(named -> named.change() == change).isPresent();
  }

  /** Reports a save that has failed, perhaps before it began. */
  public void saveFailed(String noteId) {
    failed.add(noteId);
  }

  /** True if Zeppelin has tried to save a note during this request, and has failed. */
  public boolean hasFailed() {
    return !failed.isEmpty();
  }

  /**
   * Call this when Zeppelin has handled the request. Saves its changes as {@link Change} describes.
   *
   * @param client gets a sentence if a save fails after this method has returned, unless the
   *     request gets receipts
   * @throws IOException if a note was not saved or the request was refused, with a message for the
   *     user
   */
  public void complete(Consumer<String> client) throws IOException {
    endEdit();
    endStart();
    Consumer<String> author = turn.executed().orElse(client);
    if (!handling) {
      return;
    }
    // A request that adds a note does not name it.
    Map<String, Change> changes = new HashMap<>();
    saved.keySet().forEach(noteId -> changes.put(noteId, Change.NEW_NOTE));
    requester().ifPresent(named -> changes.put(named.noteId(), named.change()));
    handling = false;
    for (Map.Entry<String, Change> entry : changes.entrySet()) {
      saveRest(entry.getKey(), entry.getValue(), author);
    }
    if (!drafts.isEmpty()) {
      throw new IOException(
          "The new note was not saved: this server lost its connection to the cluster, or the note"
              + " was removed. Try again");
    }
    if (refusal.isPresent()) {
      throw refusal.get();
    }
  }

  private void saveRest(String noteId, Change change, Consumer<String> author) throws IOException {
    if (change == Change.NOTHING) {
      all.server.wasRead(noteId);
    }
    if (change == Change.RUN) {
      requireSaved(noteId);
    }
    try {
      if (!isUnsaved(noteId, change)) {
        return;
      }
      if (change == Change.TYPING || change == Change.RUN) {
        all.saver.changedBy(noteId, author);
      } else {
        LOGGER.debug("Saving note after a request note={} change={}", noteId, change);
        all.notes.save(noteId);
      }
    } catch (IOException | RuntimeException e) {
      // Another user may have removed the note.
      if (all.notes.listed(noteId)) {
        all.saver.changed(noteId);
        throw new IOException(NoteSaver.sentence(e), e);
      }
    }
  }

  /** Zeppelin confirms a start or a cancel although its save has failed. */
  private void requireSaved(String noteId) throws IOException {
    if (failed.contains(noteId)) {
      all.saver.changed(noteId);
      throw new IOException(
          "The note cannot be saved, so the start or cancel may have no effect. Check the status of"
              + " the paragraph before you try again");
    }
  }

  private boolean isUnsaved(String noteId, Change change) throws IOException {
    boolean runs = change == Change.RUN || change == Change.RESULTS;
    if (!all.notes.listed(noteId) || (runs && !all.owners.keeps(noteId))) {
      // The next owner continues a run, and saves its results.
      return false;
    }
    if (!saved.containsKey(noteId)) {
      return change == Change.NOTE || change == Change.TYPING || change == Change.RESULTS;
    }
    return failed.contains(noteId)
        || afterSave == AfterSave.RUNS
        || (afterSave == AfterSave.UNKNOWN
            && all.server
                .loaded(noteId)
                .filter(note -> note.state().equals(saved.get(noteId)))
                .isEmpty());
  }
}
