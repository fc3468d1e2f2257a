// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.NoteClaimer;
import org.apache.zeppelin.clustering.notes.NoteMoves;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a note to the server of its only page, which then forwards nothing. That server asks the
 * owner on the thread of the page's next message, so the page changes nothing meanwhile. As in
 * {@link BackupSaves}, the request is a REST call with a path that Zeppelin does not have.
 *
 * <p>No note moves before {@link #start}. Any thread may call.
 *
 * <p>The owner saves and releases the note as in a drain, and passes on the open rounds of the
 * page. A note stays while a request, a run, an unsaved change or a message for the page is under
 * way. It also stays if {@code zeppelin.note.file.exclude.fields} is set, because only the owner
 * has these fields. If a server fails during the move, or another request claims the note first,
 * the move becomes an ordinary change of the owner.
 */
final class PageMoves {
  static final String PATH = "cluster-note-move";

  private static final Logger LOGGER = LoggerFactory.getLogger(PageMoves.class);
  private static final int RELEASED = 200;
  private static final int KEPT = 409;

  private final Servers servers;
  private final Peers peers;
  private final NoteMoves moves;
  private final NoteClaimer claimer;
  private final NoteUses uses;
  private final Reopener reopener;
  private final RemoteBrowsers remoteBrowsers;
  private final Config settings;
  private final String release;
  private final LongSupplier nanoTicker;
  private final SolePages sole = new SolePages();
  private volatile MoveHost host;
  private volatile boolean leaving;

  PageMoves(
      Servers servers,
      Peers peers,
      NoteMoves moves,
      NoteClaimer claimer,
      NoteUses uses,
      Reopener reopener,
      RemoteBrowsers remoteBrowsers,
      Config settings,
      String release,
      LongSupplier nanoTicker) {
    this.servers = servers;
    this.peers = peers;
    this.moves = moves;
    this.claimer = claimer;
    this.uses = uses;
    this.reopener = reopener;
    this.remoteBrowsers = remoteBrowsers;
    this.settings = settings;
    this.release = release;
    this.nanoTicker = nanoTicker;
  }

  void start(MoveHost newHost) {
    host = newHost;
  }

  /** This server asks for no more notes, because it stops. */
  void leave() {
    leaving = true;
  }

  private boolean takesNotes() {
    return !leaving && host.takesNotes();
  }

  /** See {@link SolePages#used}. */
  void used(String noteId, BrowserRef page) {
    sole.used(noteId, page, nowMillis());
  }

  /** See {@link SolePages#reset}. */
  void reset(String noteId) {
    sole.reset(noteId);
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong());
  }

  private long aloneMillis() {
    return host == null ? 0 : host.aloneMillis();
  }

  /**
   * Call this before a message is forwarded. Afterwards, this server may own the note, and the
   * browser shows it from here. Blocks only when an attempt is due.
   */
  void beforeMessage(LocalBrowser browser, View view, BrowserCall call) {
    if (aloneMillis() == 0 || call.opensNote()) {
      return;
    }
    Optional<String> shown = view.noteId();
    if (shown.isPresent() && (call.aboutViewed() || shown.equals(call.noteId()))) {
      view.present()
          .filter(visit -> visit.isMoveDue(nowMillis(), aloneMillis()) && takesNotes())
          .ifPresent(
              visit -> reopener.whilePaused(shown.get(), () -> fetch(shown.get(), browser, visit)));
    }
  }

  /** After a failure, {@link Reopener} treats a release like any other change of the owner. */
  private void fetch(String noteId, LocalBrowser browser, Visit visit) {
    String page = visit.number() + " " + servers.id() + " " + visit.session();
    RestCall call = new RestCall(noteId, "anonymous", "POST", PATH, body(page), release);
    try {
      RestAnswer answer =
          peers.call(visit.server(), settings.get(Fixed.NOTE_CALL_MS), client -> client.rest(call));
      if (answer.getStatus() == RELEASED
          && !take(noteId, browser, visit, new String(answer.getBody(), UTF_8))) {
        reopener.missed(noteId, browser, visit.view());
      }
    } catch (TException | IOException | RuntimeException e) {
      LOGGER.info("Note not moved to its page note={} reason={}", noteId, e.toString());
    }
  }

  private boolean take(String noteId, LocalBrowser browser, Visit visit, String rounds)
      throws IOException {
    // The page would miss what another request changes before the subscription.
    if (!uses.closeUnused(noteId)) {
      return false;
    }
    try {
      if (servers.session().equals(Optional.of(visit.session()))
          && takesNotes()
          && claimer.claimReleased(noteId)) {
        host.continueRounds(noteId, rounds);
        browser.lookAt(noteId);
        visit.view().looksHere();
        LOGGER.info("Note moved to its page note={} from={}", noteId, visit.server());
        return true;
      }
      return false;
    } finally {
      uses.open(noteId);
    }
  }

  /** Handles the request on the owner. */
  RestAnswer answer(RestCall call) {
    String noteId = call.getNoteId();
    long begin = nowMillis();
    AtomicReference<String> rounds = new AtomicReference<>();
    try {
      String[] parts = new String(call.getBody(), UTF_8).split(" ", 3);
      BrowserRef page = new BrowserRef(parts[1], parts[2], Long.parseLong(parts[0]));
      NoteMoves.Condition invisible =
          () -> {
            if (nowMillis() - begin > settings.get(Fixed.HANDLING_MS)) {
              // The caller could stop waiting before the release is committed.
              sole.tooSlow(noteId);
            }
            if (!isInvisible(noteId, page)) {
              return false;
            }
            rounds.set(host.rounds(noteId));
            return true;
          };
      if (moves.giveAwayIf(noteId, invisible)) {
        return new RestAnswer(RELEASED, body(rounds.get()));
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Note not released for its page note={}", noteId, e);
    }
    return new RestAnswer(KEPT, body(""));
  }

  private boolean isInvisible(String noteId, BrowserRef page) throws IOException {
    return sole.mayTake(noteId, page, nowMillis(), aloneMillis())
        && peers.online(page.getSession())
        && host.isPortable(noteId)
        && remoteBrowsers.isUpToDate(page, noteId);
  }

  private static ByteBuffer body(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }
}
