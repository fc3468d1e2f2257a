// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import com.google.common.collect.MapMaker;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.DelayedSaves;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.zeppelin.pages.Mark.Outcome;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/**
 * Accompanies a {@linkplain Mark marked} message while a server handles it, and sends its receipts.
 *
 * <p>One thread handles a message. It calls {@link #begin}, on the owner of the note {@link
 * #admit}, and finally one of the methods that end the turn. Without a turn, all methods do
 * nothing.
 */
@TouchesZeppelin("execute each change of a page once")
public final class PageTurns {
  /** The key of {@link PageLedger#text} in the map {@code info} of a note. */
  static final String RECEIPTS = "clusterReceipts";

  /** A request that hangs, as in an interpreter, delays the other pages of its note so long. */
  private static final long TURN_MILLIS = 1_000;

  /** These take no time before their save, and a repetition would double text or paragraphs. */
  private static final Pattern EDITS =
      Pattern.compile("(PATCH|COMMIT|RUN|INSERT|COPY)_PARAGRAPH|RUN_ALL_PARAGRAPHS");

  private final Notes notes;
  private final NoteOwners owners;
  private final DelayedSaves saves;
  private final BooleanSupplier hasSession;
  private final Consumer<String> outdated;
  private final ThreadLocal<Turn> turns = new ThreadLocal<>();

  /** By identity: a note that is read again has no rounds. */
  private final Map<Note, Desk> desks = new MapMaker().weakKeys().makeMap();

  /** The notes that this server owns. */
  @FunctionalInterface
  public interface Notes {
    /** Returns empty if the note is damaged or was removed. */
    Optional<Note> inMemory(String noteId) throws IOException;
  }

  private static final class Desk {
    private final PageLedger ledger;

    /** Pages take turns, so that all of them receive the changes in the order of execution. */
    private final ReentrantLock lock = new ReentrantLock(true);

    /** Shared from the start of a change until its number is in the note; exclusive for a save. */
    private final ReentrantReadWriteLock content = new ReentrantReadWriteLock();

    private Desk(Note note) {
      ledger = new PageLedger(String.valueOf(note.getInfo().get(RECEIPTS)));
    }
  }

  private static final class Turn {
    private final Mark mark;
    private final String operation;
    private final Consumer<String> out;
    private boolean objected;
    private Seen seen = Seen.ANYTHING;

    // Null until the message is admitted to a note.
    private Note note;
    private Desk desk;
    private String page;
    private Paragraph paragraph;

    private boolean locked;
    private boolean changes;
    private int saves;
    private boolean saved;
    private long previous;

    private Turn(Mark mark, String operation, Consumer<String> out) {
      this.mark = mark;
      this.operation = operation;
      this.out = out;
    }

    private void record(long number) {
      synchronized (desk.ledger) {
        desk.ledger.record(page, number);
        note.getInfo().put(RECEIPTS, desk.ledger.text());
      }
    }

    private void allowSaves() {
      if (desk != null && desk.content.getReadHoldCount() > 0) {
        desk.content.readLock().unlock();
      }
    }

    private boolean isPatch() {
      return operation.equals("PATCH_PARAGRAPH");
    }

    /** After an outage, all pages send at once. For a patch, the digest of its text is enough. */
    private boolean missesChanges() {
      return (seen.hasDigests() && paragraph != null)
          ? seen.misses(paragraph.getTitle(), paragraph.settings.getParams())
          : seen.isLate() && !isPatch() && desk.ledger.isOvertaken(page);
    }

    private void tell(Outcome outcome, Map<String, ?> details) {
      out.accept(mark.receipt(outcome, details));
    }

    /** The text of the paragraph for a receipt, if it does not have this digest. */
    private Map<String, String> textUnless(Optional<String> digest) {
      String text = paragraph == null ? null : Objects.toString(paragraph.getText(), "");
      return text == null || digest.isEmpty() || digest.get().equals(TextDigest.of(text))
          ? Map.of()
          : Map.of("text", text);
    }
  }

  /**
   * @param outdated gets the id of a note whose pages may have missed a change
   */
  public PageTurns(
      Notes notes,
      NoteOwners owners,
      DelayedSaves saves,
      BooleanSupplier hasSession,
      Consumer<String> outdated) {
    this.outdated = outdated;
    this.notes = notes;
    this.owners = owners;
    this.saves = saves;
    this.hasSession = hasSession;
  }

  /**
   * @param out sends a message to the page
   * @return false if the turn has ended, and the message must not be handled
   */
  public boolean begin(Optional<Mark> mark, String operation, Consumer<String> out) {
    discard();
    mark.ifPresent(present -> turns.set(new Turn(present, operation, out)));
    return hasSession.getAsBoolean()
        || !end(Outcome.AGAIN, "The server has no connection to the cluster");
  }

  /** The open rounds of a note, for a next owner that gets all its changes. */
  public String rounds(String noteId) throws IOException {
    return notes.inMemory(noteId).map(desks::get).map(desk -> desk.ledger.rounds()).orElse("");
  }

  /** Lets pages continue the {@link #rounds} of the former owner, without opening the note. */
  public void continueRounds(String noteId, String rounds) throws IOException {
    if (!rounds.isEmpty()) {
      notes
          .inMemory(noteId)
          .ifPresent(note -> desks.computeIfAbsent(note, Desk::new).ledger.continueRounds(rounds));
    }
  }

  /** Call this before {@link #admit} with the field that {@link Seen} reads. */
  public void hasSeen(String field) {
    Optional.ofNullable(turns.get()).ifPresent(turn -> turn.seen = new Seen(field));
  }

  public boolean isMarked() {
    return turns.get() != null;
  }

  /**
   * Call this on the owner, after the user's right was checked.
   *
   * @param noteId null if the connection has no note
   * @param viewed whether the message means the note that its connection has opened
   * @return false if the turn has ended, and the message must not be handled
   */
  public boolean admit(String noteId, String user, Optional<String> paragraphId, boolean viewed)
      throws IOException {
    Turn turn = turns.get();
    if (turn == null || (turn.mark.kind == Mark.Kind.OTHER && (!viewed || turn.mark.round == 0))) {
      return true;
    }
    Mark mark = turn.mark;
    turn.note = noteId == null ? null : notes.inMemory(noteId).orElse(null);
    if (turn.note == null) {
      // Zeppelin answers an opening with the reason.
      return mark.kind == Mark.Kind.OPEN || again();
    }
    turn.desk = desks.computeIfAbsent(turn.note, Desk::new);
    // Readers see the saved numbers, and must not be able to speak for another page.
    turn.page =
        Hashing.sha256()
            .hashString(mark.page + " " + user, StandardCharsets.UTF_8)
            .toString()
            .substring(0, 12);
    if (mark.kind == Mark.Kind.OTHER) {
      return turn.desk.ledger.isOpen(turn.page, mark.round) || again();
    }
    turn.locked = acquire(turn.desk.lock);
    turn.paragraph = paragraphId.map(turn.note::getParagraph).orElse(null);
    return mark.kind == Mark.Kind.OPEN ? open(turn) : change(turn);
  }

  private boolean open(Turn turn) throws IOException {
    if (!turn.desk.ledger.open(turn.page, turn.mark.round)) {
      return again();
    }
    long last = turn.desk.ledger.last(turn.page);
    if (turn.desk.ledger.hasChanged(turn.page)) {
      // The page forgets the changes up to this number.
      save(turn.note);
    }
    turn.tell(Outcome.OPENING, Map.of("saved", last, "pages", turn.desk.ledger.text()));
    return true;
  }

  private boolean change(Turn turn) throws IOException {
    turn.changes = turn.desk.ledger.begin(turn.page, turn.mark.round, turn.mark.number);
    if (!turn.changes || turn.missesChanges()) {
      return again();
    }
    if (turn.seen.isLate() || !turn.isPatch()) {
      turn.desk.ledger.overtake(turn.page);
    }
    turn.previous = turn.desk.ledger.last(turn.page);
    Map<String, String> other = turn.textUnless(turn.mark.before);
    if (!other.isEmpty()) {
      turn.tell(Outcome.STALE, other);
      discard();
      return false;
    }
    if (turn.mark.mayHaveRun) {
      refused(
          "The connection broke during an upgrade, so it may have run all the same. Check its effects");
      return false;
    }
    if (EDITS.matcher(turn.operation).matches()) {
      turn.desk.content.readLock().lock();
    }
    return true;
  }

  private void save(Note note) throws IOException {
    saves.flush(note.getId());
    if (isLost(note)) {
      throw new IOException("The note is moving to another server");
    }
  }

  private boolean isLost(Note note) {
    return note.isRemoved() || !owners.owns(note.getId());
  }

  /** Ends the turn of a message that the page must check and send again. Returns false. */
  public boolean again() {
    end(Outcome.AGAIN, "");
    return false;
  }

  /**
   * Call this before each save of a note, on any thread.
   *
   * @return must be run if the save has succeeded, or is left to {@link DelayedSaves}
   */
  public Runnable saveBegins(Note note) {
    Turn turn = turns.get();
    if (turn == null || !turn.changes || turn.desk != desks.get(note)) {
      return () -> {};
    }
    // Zeppelin saves a copy twice, first without its text.
    boolean complete = ++turn.saves == (turn.operation.equals("COPY_PARAGRAPH") ? 2 : 1);
    if (complete) {
      turn.record(turn.mark.number);
    }
    turn.allowSaves();
    return () -> turn.saved |= complete;
  }

  /**
   * Call this before a note is converted to JSON, on any thread. The text then has exactly the
   * changes whose numbers it has.
   *
   * @return must be run afterwards
   */
  public Runnable serializes(Note note) {
    Desk desk = desks.get(note);
    return desk != null && acquire(desk.content.writeLock())
        ? desk.content.writeLock()::unlock
        : () -> {};
  }

  private static boolean acquire(Lock lock) {
    try {
      return lock.tryLock(TURN_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Call this with each message that Zeppelin creates. */
  public void answered(String operation) {
    Turn turn = turns.get();
    if (turn != null && (operation.equals("ERROR_INFO") || operation.equals("AUTH_INFO"))) {
      turn.objected = true;
    }
  }

  /**
   * Call this when Zeppelin has handled the message, before its changes are saved.
   *
   * @return reports a save that fails later; empty without a turn
   */
  public Optional<Consumer<String>> executed() {
    Turn turn = turns.get();
    if (turn == null || !turn.changes) {
      return Optional.empty();
    }
    if (turn.operation.startsWith("RUN_") && turn.saves > 0 && !turn.saved) {
      // Zeppelin has saved the failure of the first save as the result.
      failed("The note cannot be saved");
    } else if (turn.objected && !turn.saved) {
      // The save at the end of the request must not record a change that Zeppelin has refused.
      turn.changes = false;
      turn.desk.ledger.end(turn.page);
    } else {
      turn.record(turn.mark.number);
    }
    turn.allowSaves();
    return Optional.of(sentence -> turn.tell(Outcome.FAILED, Map.of("reason", sentence)));
  }

  /** Ends the turn of a message that Zeppelin has handled. */
  public void end() {
    Turn turn = turns.get();
    if (turn == null) {
      return;
    }
    if (turn.objected && !turn.changes) {
      refused("");
      return;
    }
    turn.tell(Outcome.DONE, turn.textUnless(turn.mark.after));
    if (turn.changes) {
      saves.whenSaved(
          turn.note.getId(),
          kept -> turn.tell(kept && !isLost(turn.note) ? Outcome.SAVED : Outcome.FAILED, Map.of()));
      if (turn.previous < turn.mark.round) {
        // The first change of a round has all text that was typed during the interruption.
        saves.hurry(turn.note.getId());
      }
    }
    discard();
  }

  /**
   * Ends the turn of a message that was refused. A server without a majority denies everything, so
   * its refusal is not final.
   */
  public void refused(String reason) {
    Turn turn = turns.get();
    boolean certain =
        hasSession.getAsBoolean() && (turn == null || turn.note == null || !isLost(turn.note));
    end(certain ? Outcome.REFUSED : Outcome.FAILED, reason);
  }

  /**
   * Ends the turn of a message that could not be forwarded, executed or saved.
   *
   * @return false without a turn; the caller must then tell the user
   */
  public boolean failed(String reason) {
    Turn turn = turns.get();
    if (turn == null || !turn.changes) {
      return end(Outcome.FAILED, reason);
    }
    // A run begins only when its save has succeeded or is postponed.
    boolean notRun = turn.operation.startsWith("RUN_") && !turn.saved;
    if (notRun) {
      turn.record(turn.previous);
    }
    // The change stays in memory, but Zeppelin has sent it to no page. The next round saves it.
    saves.changed(turn.note.getId());
    // A save that has failed may have been committed, with its job.
    end(Outcome.FAILED, reason);
    outdated.accept(turn.note.getId());
    return true;
  }

  private boolean end(Outcome outcome, String reason) {
    Turn turn = turns.get();
    if (turn != null) {
      turn.tell(outcome, Map.of("reason", reason));
      discard();
    }
    return turn != null;
  }

  /** Ends the turn without a receipt, as after the message was forwarded. */
  public void discard() {
    Turn turn = turns.get();
    turns.remove();
    if (turn == null) {
      return;
    }
    turn.allowSaves();
    if (turn.changes) {
      turn.desk.ledger.end(turn.page);
    }
    if (turn.locked) {
      turn.desk.lock.unlock();
    }
  }
}
