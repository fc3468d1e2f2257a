// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.rpc.wire.BrowserAnswer;
import org.apache.zeppelin.clustering.rpc.wire.BrowserMessage;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Servers;

/** Forwards messages of this server's browsers to the owner of the note. */
final class BrowserForwarder {

  private final Servers servers;
  private final OwnerCalls owners;
  private final Views views;
  private final String release;

  BrowserForwarder(Servers servers, OwnerCalls owners, Views views, String release) {
    this.servers = servers;
    this.owners = owners;
    this.views = views;
    this.release = release;
  }

  /**
   * Forwards the message to the owner of its note.
   *
   * @return false if this server's Zeppelin must handle the message
   * @throws IOException if the message was not handled, with a message for the user
   */
  boolean forward(LocalBrowser browser, BrowserCall call) throws IOException {
    Optional<View> known = views.known(browser);
    Optional<String> lookedAt = known.flatMap(View::noteId);
    Optional<String> wanted = call.aboutViewed() ? lookedAt.or(call::noteId) : call.noteId();
    if (wanted.isEmpty()) {
      return false;
    }
    String noteId = wanted.get();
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
        known.get().looksHere();
        browser.lookAt(noteId);
      }
      return false;
    }
    views
        .numbered(visit.get().getNumber())
        .ifPresent(present -> answered(present, noteId, call, answer.get().value()));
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
}
