// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.rpc.wire.BrowserAnswer;
import org.apache.zeppelin.clustering.rpc.wire.BrowserMessage;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Servers;

/**
 * Sends the requests of this server's users to the owners of their notes. If this server is the
 * owner, it keeps the note while Zeppelin handles the request. Any thread may call.
 */
public final class UserRequests {

  private final Servers servers;
  private final OwnerCalls owners;
  private final LocalNotes notes;
  private final NoteUses uses;
  private final Views views;
  private final RestForwarder rest;
  private final PageMoves moves;
  private final String release;
  private final Consumer<String> ended;

  /**
   * @param ended gets the id of a note when a request no longer uses it
   */
  UserRequests(
      Servers servers,
      OwnerCalls owners,
      LocalNotes notes,
      NoteUses uses,
      Views views,
      RestForwarder rest,
      PageMoves moves,
      String release,
      Consumer<String> ended) {
    this.servers = servers;
    this.owners = owners;
    this.notes = notes;
    this.uses = uses;
    this.views = views;
    this.rest = rest;
    this.moves = moves;
    this.release = release;
    this.ended = ended;
  }

  /**
   * Forwards a browser's message to the owner of its note.
   *
   * @return false if this server's Zeppelin must handle the message on the calling thread, and call
   *     {@link #handled} afterwards
   * @throws IOException if the message was not handled, with a message for the user
   */
  public boolean forward(LocalBrowser browser, BrowserCall call) throws IOException {
    uses.exitAll();
    Optional<View> known = views.known(browser);
    Optional<String> lookedAt = known.flatMap(View::noteId);
    Optional<String> wanted = call.aboutViewed() ? lookedAt.or(call::noteId) : call.noteId();
    if (wanted.isEmpty()) {
      return false;
    }
    String noteId = wanted.get();
    known.ifPresent(view -> moves.beforeMessage(browser, view, call));
    AtomicReference<BrowserRef> visit = new AtomicReference<>();
    Optional<OwnerCalls.Answer<BrowserAnswer>> answer;
    try {
      answer =
          owners.call(
              noteId,
              call.opensNote(),
              (server, client) -> {
                // Created for each attempt, because the session may have changed.
                visit.set(visit(browser, server, call.opensNote() ? noteId : null));
                return client.browserMessage(message(visit.get(), noteId, call));
              });
    } catch (IOException | RuntimeException e) {
      if (call.opensNote()) {
        views.known(browser).ifPresent(view -> view.failed(noteId));
      }
      throw e;
    }
    if (answer.isEmpty()) {
      if (call.aboutViewed() && lookedAt.isPresent()) {
        // In this order, Reopener finds the browser at any time.
        try {
          browser.lookAt(noteId);
        } finally {
          known.get().looksHere();
        }
      }
      return false;
    }
    views
        .numbered(visit.get().getNumber())
        .ifPresent(present -> answered(present, noteId, call, answer.get().value));
    return true;
  }

  /**
   * @throws UnavailableException if this server has no session now; nothing was sent then, and the
   *     call is repeated
   */
  private BrowserRef visit(LocalBrowser browser, String server, String opened)
      throws UnavailableException {
    String session =
        servers
            .session()
            .orElseThrow(() -> new UnavailableException("this server has no session now"));
    Visit visit = views.of(browser).visit(server, session, opened);
    return new BrowserRef(servers.id(), session, visit.number());
  }

  private BrowserMessage message(BrowserRef browser, String noteId, BrowserCall call) {
    return new BrowserMessage(
        browser, noteId, call.user(), call.aboutViewed(), call.text(), release);
  }

  private static void answered(Visit visit, String noteId, BrowserCall call, BrowserAnswer answer) {
    // While the owner is still reading the note, the browser already counts as showing it.
    String viewed = call.opensNote() && !answer.isFinished() ? noteId : answer.getViewed();
    if (call.opensNote() && !noteId.equals(viewed)) {
      visit.view().refused(noteId, visit);
    } else if (viewed != null) {
      visit.view().looksAt(viewed, visit);
    }
  }

  /**
   * Call this before Zeppelin shows the browser a note of this server. After that, late messages
   * about notes of other servers do not reach the browser. If the note does not exist, the browser
   * keeps the note that it shows.
   */
  public void opensHere(LocalBrowser browser, String noteId) {
    if (notes.listed(noteId)) {
      views.known(browser).ifPresent(View::looksHere);
    }
  }

  /**
   * Call this after Zeppelin has handled a browser's message on this server.
   *
   * @param left returns true if the browser no longer shows a note of another server; called only
   *     if needed
   */
  public void handledHere(LocalBrowser browser, BooleanSupplier left) {
    views
        .known(browser)
        .filter(view -> view.noteId().isPresent() && left.getAsBoolean())
        .ifPresent(View::looksHere);
  }

  /**
   * Call this when the user was denied access to a note that this server owns. The browser no
   * longer counts as showing it.
   */
  public void denied(LocalBrowser browser, String noteId) {
    views.known(browser).ifPresent(view -> view.leaves(noteId));
  }

  /** Call this when the browser has disconnected. */
  public void left(LocalBrowser browser) {
    views.remove(browser);
  }

  /** Requests that this server has forwarded to the owners of notes. */
  public OperationMetrics forwarded() {
    return owners.metrics();
  }

  /**
   * Forwards a REST call to the owner of its note, and waits for the answer.
   *
   * @return empty if this server's Zeppelin must handle the call on the calling thread, and call
   *     {@link #handled} afterwards
   * @throws IOException if the call was not handled, with a message for the user
   */
  public Optional<RestAnswer> forward(RestCall call) throws IOException {
    uses.exitAll();
    return rest.forward(call);
  }

  /** Keeps a note that the calling thread adds on this server, until it calls {@link #handled}. */
  public void adds(String noteId) {
    uses.enterAsThread(noteId);
  }

  /** Call this when the calling thread has completed a user's request, or has failed to. */
  public void handled() {
    uses.exitAll().forEach(ended);
  }
}
