// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves what a user's request has changed, whether Zeppelin saves it, saves too early or does not
 * save at all. If Zeppelin has saved a note during the request, the note is saved again only if it
 * has changed since.
 *
 * <p>One thread handles a request. It calls {@code begin}, and finally {@link #complete} or {@link
 * #discard}. On other threads, all methods do nothing.
 */
public final class RequestSaves {

  private static final Logger LOGGER = LoggerFactory.getLogger(RequestSaves.class);

  private final NoteOwners owners;
  private final LocalNotes notes;
  private final DelayedSaves delayed;
  private final States states;
  private final Consumer<String> onRead;
  private final ThreadLocal<Request> requests = new ThreadLocal<>();

  /** Describes the notes in memory. */
  @FunctionalInterface
  public interface States {
    /** Two results are equal only if the note has the same content. */
    Object of(String noteId) throws IOException;
  }

  private static final class Request {
    private final Map<String, Change> changes = new HashMap<>();

    /** The state of each note at the start of its last save; null if it is not compared. */
    private final Map<String, Object> saved = new HashMap<>();

    /** Notes whose last save has not succeeded. */
    private final Set<String> failed = new HashSet<>();

    /** Null if the request names no note. */
    private Requester requester;

    /** The paragraph that the request runs; null if there is none. */
    private String paragraphId;

    private boolean endsWithSave;
    private boolean postponed;
  }

  /**
   * @param onRead gets the id of a note at the end of a request that has read or reloaded it
   */
  public RequestSaves(
      NoteOwners owners,
      LocalNotes notes,
      DelayedSaves delayed,
      States states,
      Consumer<String> onRead) {
    this.owners = owners;
    this.notes = notes;
    this.delayed = delayed;
    this.states = states;
    this.onRead = onRead;
  }

  /** Begins a request that names no note, but may add one. */
  public void begin() {
    requests.set(new Request());
  }

  /**
   * Begins a request about a note. Call this on its owner, after the user's right was checked.
   *
   * @throws IOException if the request must not be handled, with a message for the user
   */
  public void begin(String noteId, Change change, String user, Supplier<Set<String>> roles)
      throws IOException {
    // A reader must see nothing that a crash can still lose.
    if (change == Change.REVISION || (change == Change.NOTHING && delayed.hasPostponed(noteId))) {
      delayed.flush(noteId);
    }
    begin();
    requests.get().changes.put(noteId, change);
    requests.get().requester = new Requester(noteId, change, user, roles);
  }

  /** Declares that Zeppelin changes nothing after its save. Call this after {@code begin}. */
  public void endsWithSave() {
    requests.get().endsWithSave = true;
  }

  /**
   * Declares that Zeppelin saves the note and then runs the paragraph, which changes the note
   * again. Call this after {@code begin}, unless the answer to the request confirms only that first
   * save.
   */
  public void runsParagraph(String paragraphId) {
    requests.get().paragraphId = paragraphId;
  }

  /** Declares that the result of {@link #runsParagraph} is saved, and was the last change. */
  public void resultSaved() {
    Request request = requests.get();
    if (request != null) {
      request.paragraphId = null;
      request.endsWithSave = true;
    }
  }

  /** The paragraph of {@link #runsParagraph}, until the first save of its note begins. */
  public Optional<String> paragraphToRun(String noteId) {
    return Optional.ofNullable(requests.get())
        .filter(
            request -> request.changes.containsKey(noteId) && !request.saved.containsKey(noteId))
        .map(request -> request.paragraphId);
  }

  /** Empty unless the calling thread handles a request about a note. */
  public Optional<Requester> requester() {
    return Optional.ofNullable(requests.get()).map(request -> request.requester);
  }

  /** Call this before each save of a note. */
  public void saveBegins(String noteId, Supplier<Object> state) {
    Request request = requests.get();
    if (request != null) {
      boolean compares = !request.endsWithSave && request.paragraphId == null;
      request.saved.put(noteId, compares ? state.get() : null);
      request.failed.add(noteId);
    }
  }

  /** Call this after each save that has succeeded. */
  public void saveSucceeded(String noteId) {
    Request request = requests.get();
    if (request != null) {
      request.failed.remove(noteId);
    }
  }

  /** Call this if a save is left to {@link PostponedSaves}. */
  public void savePostponed() {
    Request request = requests.get();
    if (request != null) {
      request.postponed = true;
    }
  }

  /** True if Zeppelin has tried to save a note during this request, and has failed. */
  public boolean hasFailed() {
    Request request = requests.get();
    return request != null && !request.failed.isEmpty();
  }

  /** True if the calling thread handles a user's request to start or cancel a run in the note. */
  public boolean controlsRun(String noteId) {
    Request request = requests.get();
    return request != null && request.changes.get(noteId) == Change.RUN;
  }

  /** Ends the request without a save. */
  public void discard() {
    requests.remove();
  }

  /**
   * Ends the request, and saves its changes as {@link Change} describes.
   *
   * @param author gets a sentence if a save fails after this method has returned
   * @throws IOException if a note was not saved, with a message for the user
   */
  public void complete(Consumer<String> author) throws IOException {
    Request request = requests.get();
    requests.remove();
    if (request == null) {
      return;
    }
    // A request that adds a note does not name it.
    request.saved.keySet().forEach(noteId -> request.changes.putIfAbsent(noteId, Change.NEW_NOTE));
    for (Map.Entry<String, Change> entry : request.changes.entrySet()) {
      String noteId = entry.getKey();
      Change change = entry.getValue();
      if (change == Change.NOTHING) {
        onRead.accept(noteId);
      }
      try {
        if (!isUnsaved(request, noteId, change)) {
          continue;
        }
        if (change == Change.TYPING || change == Change.RUN) {
          delayed.changed(noteId, author);
        } else {
          LOGGER.debug("Saving note after a request note={} change={}", noteId, change);
          delayed.save(noteId);
        }
      } catch (IOException | RuntimeException e) {
        // Another user may have removed the note.
        if (notes.listed(noteId)) {
          delayed.changed(noteId, again -> {});
          throw new IOException(DelayedSaves.sentence(e), e);
        }
      }
    }
  }

  private boolean isUnsaved(Request request, String noteId, Change change) throws IOException {
    // After a postponed save, the next owner may have nothing of the run, so the answer must fail.
    boolean runs = change == Change.RUN || (change == Change.RESULTS && !request.postponed);
    if (!notes.listed(noteId) || (runs && !owners.keeps(noteId))) {
      // The next owner continues a run, and saves its results.
      return false;
    }
    if (request.saved.containsKey(noteId)) {
      return request.failed.contains(noteId)
          || request.paragraphId != null
          || (!request.endsWithSave && !request.saved.get(noteId).equals(states.of(noteId)));
    }
    return change == Change.NOTE || change == Change.TYPING || change == Change.RESULTS;
  }
}
