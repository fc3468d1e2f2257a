// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.rpc.RpcUnreachableException;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards REST calls about a note to the owner of the note. */
final class RestForwarder {

  private static final Logger LOGGER = LoggerFactory.getLogger(RestForwarder.class);
  private static final long FIRST_PAUSE_MILLIS = 10;
  private static final long MAX_PAUSE_MILLIS = 1_000;

  /** In a row. Without a majority, this server would never learn that the owner is lost. */
  private static final int MAX_FAILURES = 20;

  private final OwnerCalls owners;
  private final Peers peers;
  private final Config settings;
  private final String release;

  RestForwarder(OwnerCalls owners, Peers peers, Config settings, String release) {
    this.owners = owners;
    this.peers = peers;
    this.settings = settings;
    this.release = release;
  }

  /**
   * Returns the owner's answer, and waits for it until the owner is lost. A read then goes to the
   * next owner. Empty if this server's Zeppelin must handle the call.
   *
   * @param call the call; this method sets its release
   * @throws IOException if the call was not handled, with a message for the user
   */
  Optional<RestAnswer> forward(RestCall call) throws IOException {
    call.setRelease(release);
    boolean reads = reads(call);
    if (reads) {
      owners.awaitCurrent(call.getNoteId());
    }
    Optional<OwnerCalls.Answer<RestAnswer>> first =
        owners.call(call.getNoteId(), reads, (server, client) -> client.rest(call));
    if (first.isEmpty()) {
      return Optional.empty();
    }
    String owner = first.get().server;
    RestAnswer answer = first.get().value;
    long pauseMillis = FIRST_PAUSE_MILLIS;
    while (answer.isSetPending()) {
      if (LongAnswer.isOffer(answer)) {
        return Optional.of(LongAnswer.accept(answer, id -> ask(owner, id)));
      }
      pause(pauseMillis);
      pauseMillis = Math.min(MAX_PAUSE_MILLIS, 2 * pauseMillis);
      try {
        answer = ask(owner, answer.getPending());
      } catch (IOException e) {
        if (!reads || peers.isListed(owner)) {
          throw e;
        }
        return forward(call);
      }
    }
    return Optional.of(answer);
  }

  static boolean reads(RestCall call) {
    return "GET".equals(call.getMethod()) || "notebook/getByPath".equals(call.getPath());
  }

  /** Asks for an answer or a part of it, until the owner responds or is lost. */
  private RestAnswer ask(String owner, String id) throws IOException {
    for (int failures = 1; ; failures++) {
      try {
        return peers.callIdempotent(
            owner, settings.get(Fixed.NOTE_CALL_MS), client -> client.restAnswer(id));
      } catch (RpcUnreachableException e) {
        if (!peers.isListed(owner) || failures == MAX_FAILURES) {
          throw lost(owner, e);
        }
        LOGGER.debug("Owner does not answer, asking again server={}", owner, e);
      } catch (TException e) {
        throw lost(owner, e);
      }
      pause(MAX_PAUSE_MILLIS);
    }
  }

  private static IOException lost(String owner, TException e) {
    return new IOException(
        "Server "
            + owner
            + ", which has the note open, did not answer. The request may have been executed."
            + " Check the note before you try again. Reason: "
            + e.getMessage(),
        e);
  }

  /**
   * Waits before the next request for the answer. An owner with many waiting callers answers at
   * once, and would be polled continuously.
   */
  private static void pause(long millis) throws IOException {
    Pause.of(
        millis,
        "This server is stopping. The server that has the note open still executes the request");
  }
}
