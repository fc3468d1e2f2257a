// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;

/**
 * Sends the requests of this server's users to the owners of their notes. If this server is the
 * owner, it keeps the note while Zeppelin handles the request. Any thread may call.
 */
public final class UserRequests {

  private final LocalNotes notes;
  private final NoteUses uses;
  private final Views views;
  private final BrowserForwarder browsers;
  private final RestForwarder rest;
  private final Consumer<String> ended;

  /**
   * @param ended gets the id of a note when a request no longer uses it
   */
  UserRequests(
      LocalNotes notes,
      NoteUses uses,
      Views views,
      BrowserForwarder browsers,
      RestForwarder rest,
      Consumer<String> ended) {
    this.ended = ended;
    this.notes = notes;
    this.uses = uses;
    this.views = views;
    this.browsers = browsers;
    this.rest = rest;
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
    return browsers.forward(browser, call);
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
    return rest.metrics();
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
