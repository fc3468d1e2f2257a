// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.collect.MapMaker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.PublishedLines;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.release.NoteSize;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/**
 * Keeps results and imports from making a note that some server could not load. It refuses no save,
 * so typed text is never lost. Thread-safe.
 */
@TouchesZeppelin("be the storage of notes")
public final class NoteLimit {

  /** A result of this size is always stored: its refusal would take about as much room. */
  private static final int SMALL_BYTES = 1_024;

  private final Metadata metadata;
  private final long setBytes;
  private final long ownBytes;

  /** For each note, the results that it does not have yet. All keys count by identity. */
  private final Map<Note, Map<InterpreterResult, NoteSize>> reserved =
      new MapMaker().weakKeys().makeMap();

  /** The result that the latest start of a paragraph has cleared. Keys count by identity. */
  private final Map<Paragraph, NoteSize> cleared = new MapMaker().weakKeys().makeMap();

  /**
   * @param setBytes the setting; 0 if only the heaps count
   * @param ownBytes what the heap of this server allows
   */
  public NoteLimit(Metadata metadata, long setBytes, long ownBytes) {
    this.metadata = metadata;
    this.setBytes = setBytes;
    this.ownBytes = ownBytes;
  }

  /** Tells the other servers what this heap allows. After a failure, the next call tries again. */
  public void publish() {
    PublishedLines.NOTE_LIMIT.publish(metadata, "", List.of(Long.toString(ownBytes)));
  }

  /** A sentence if the setting asks for more than the heap of this server allows. */
  public Optional<String> problem() {
    return setBytes <= ownBytes
        ? Optional.empty()
        : Optional.of(
            Settings.NOTE_MAX_BYTES.key()
                + " is "
                + Words.size(setBytes)
                + ", but the heap allows only notes of "
                + Words.size(ownBytes)
                + ". Raise -Xmx in ZEPPELIN_MEM.");
  }

  long bytes() {
    return setBytes == 0 ? bytesOfHeaps() : Math.min(setBytes, bytesOfHeaps());
  }

  /** Members that are offline count too: they can come back, and take over. */
  public long bytesOfHeaps() {
    return metadata.status().servers().stream()
        .flatMap(server -> PublishedLines.NOTE_LIMIT.of(metadata.local(), server).stream())
        .mapToLong(Long::parseLong)
        .reduce(ownBytes, Math::min);
  }

  /**
   * Call this before a start clears the result of a paragraph. Its room is kept until the end of
   * the job, so a result that is no larger is stored even above the limit.
   */
  public void keepRoom(Paragraph paragraph) {
    if (!isUnfinished(paragraph)) {
      NoteSize previous = NoteSize.of(paragraph.getReturn());
      cleared.compute(paragraph, (any, older) -> previous.bytes() > SMALL_BYTES ? previous : null);
    }
  }

  private static boolean isUnfinished(Paragraph paragraph) {
    return paragraph.getStatus().isPending() || paragraph.getStatus().isRunning();
  }

  /** The room that is kept for a paragraph, beyond the output that it has so far. */
  private NoteSize kept(Paragraph paragraph) {
    NoteSize previous = cleared.get(paragraph);
    if (previous == null || !isUnfinished(paragraph)) {
      return NoteSize.ZERO;
    }
    NoteSize present = NoteSize.of(paragraph.getReturn());
    return previous.bytes() > present.bytes() ? previous.minus(present) : NoteSize.ZERO;
  }

  /** The room that is kept for all paragraphs of a note. */
  @SuppressWarnings("ReferenceEquality") // A new claim loads another object.
  private NoteSize kept(Note note) {
    return cleared.keySet().stream()
        .filter(paragraph -> paragraph.getNote() == note)
        .map(this::kept)
        .reduce(NoteSize.ZERO, NoteSize::plus);
  }

  /**
   * Reserves room for a result that replaces the one of a paragraph, until {@link #release}.
   *
   * @return the text of the error that the paragraph must get instead; empty if there is room
   */
  public Optional<String> reserve(Paragraph paragraph, InterpreterResult result) {
    NoteSize size = NoteSize.of(result);
    if (size.bytes() <= SMALL_BYTES) {
      return Optional.empty();
    }
    Note note = paragraph.getNote();
    // In personalised mode, the copy of the user gets the result too.
    Paragraph copy =
        note.isPersonalizedMode() ? paragraph.getUserParagraphMap().get(paragraph.getUser()) : null;
    NoteSize added = copy == null ? size : size.plus(size).minus(NoteSize.of(copy.getReturn()));
    Map<InterpreterResult, NoteSize> others =
        reserved.computeIfAbsent(note, any -> new MapMaker().weakKeys().makeMap());
    synchronized (others) {
      NoteSize before =
          others.values().stream().reduce(NoteSize.of(note).plus(kept(note)), NoteSize::plus);
      NoteSize whole =
          before.minus(kept(paragraph)).minus(NoteSize.of(paragraph.getReturn())).plus(added);
      if (whole.bytes() > Math.max(bytes(), before.bytes())) {
        return Optional.of(
            "The result is not stored: with it, the note "
                + excess(whole)
                + " The code has run"
                + (result.code() == InterpreterResult.Code.ERROR ? " and failed" : "")
                + ". Show less, or clear the output of other paragraphs.");
      }
      others.put(result, added);
    }
    return Optional.empty();
  }

  /**
   * Call this when the paragraph has the result, or will not get it.
   *
   * @param result null for none
   */
  public void release(Note note, InterpreterResult result) {
    if (result != null && reserved.containsKey(note)) {
      reserved.get(note).remove(result);
    }
  }

  /** True if the output that a running paragraph has so far must not become its result. */
  public boolean lacksRoom(Paragraph paragraph, List<InterpreterResultMessage> output) {
    InterpreterResult result = new InterpreterResult(InterpreterResult.Code.SUCCESS, output);
    boolean refused = reserve(paragraph, result).isPresent();
    release(paragraph.getNote(), result);
    return refused;
  }

  /**
   * Returns a sentence if a note from a file is too large.
   *
   * @param replacedBytes the size of the note that it replaces, which it may keep; 0 for none
   */
  public Optional<String> refusalOfImport(Note note, long replacedBytes) {
    return Optional.of(NoteSize.of(note))
        .filter(size -> size.bytes() > bytes() && size.storedBytes() > replacedBytes)
        .map(size -> "The note " + excess(size) + " Remove results from the file");
  }

  private String excess(NoteSize size) {
    return "would have "
        + Words.size(size.bytes())
        + ". The limit is "
        + Words.size(bytes())
        + " ("
        + (bytes() == setBytes
            ? Settings.NOTE_MAX_BYTES.key()
            : "from the smallest heap of a server")
        + ").";
  }
}
