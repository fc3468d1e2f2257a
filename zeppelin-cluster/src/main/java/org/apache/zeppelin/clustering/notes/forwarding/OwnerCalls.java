// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.rpc.RpcUnreachableException;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.NotOwnerException;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the present owner of a note. A request that was certainly not received is sent
 * again, to a new owner if there is one. A request that may have been received is sent again only
 * if it can be repeated safely.
 */
final class OwnerCalls {

  private static final Logger LOGGER = LoggerFactory.getLogger(OwnerCalls.class);
  private static final long PAUSE_MILLIS = 50;
  private static final long MARGIN_MILLIS = 500;

  private final NoteOwners owners;
  private final NoteUses uses;
  private final Peers peers;
  private final Config settings;
  private final LongSupplier nanoTicker;
  private final OperationMetrics metrics;
  private final Operations operations;

  OwnerCalls(
      NoteOwners owners,
      NoteUses uses,
      Peers peers,
      Config settings,
      Operations operations,
      LongSupplier nanoTicker) {
    this.operations = operations;
    this.owners = owners;
    this.uses = uses;
    this.peers = peers;
    this.settings = settings;
    this.nanoTicker = nanoTicker;
    this.metrics = new OperationMetrics(nanoTicker);
  }

  /** A request to the owner. */
  @FunctionalInterface
  interface Call<R> {
    /**
     * @param server id of the owner, which can be a different one in each attempt
     */
    R call(String server, ClusterService.Iface client) throws TException;
  }

  /** The answer, and the server that sent it. */
  static final class Answer<R> {
    final String server;
    final R value;

    Answer(String server, R value) {
      this.server = server;
      this.value = value;
    }
  }

  /**
   * Returns the owner's answer. Empty if this server must handle the request: the calling thread
   * has then begun a use of the note, and must end it.
   *
   * @param repeatable true if the request may be executed twice; it is then sent to the next owner
   *     even if the previous one may have received it before it was lost
   * @throws IOException if the request failed or could not be completed in time, with a message for
   *     the user
   */
  <R> Optional<Answer<R>> call(String noteId, boolean repeatable, Call<R> call) throws IOException {
    long begin = metrics.begin();
    Deque<Operations.Attempt> attempts = new ArrayDeque<>();
    try {
      Optional<Answer<R>> answer = callUntil(begin, noteId, repeatable, call, attempts);
      if (answer.isPresent()) {
        metrics.succeeded(begin);
        attempts.getLast().succeeded();
      }
      return answer;
    } catch (IOException | RuntimeException e) {
      if (!(e.getCause() instanceof RefusedException)) {
        metrics.failed();
        Optional.ofNullable(attempts.peekLast()).ifPresent(last -> last.failed(e));
      }
      throw e;
    }
  }

  /** Call this before a read, which no commit would keep from a note that this server has lost. */
  void awaitCurrent(String noteId) throws IOException {
    long end = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(waitMillis(false));
    while (owners.isOutdated(noteId)) {
      giveUp(end, owners.self(), null);
    }
  }

  /** Durations include the search for the owner and all attempts. A refusal is not a failure. */
  OperationMetrics metrics() {
    return metrics;
  }

  /**
   * @param attempts gets one element for each owner that is called
   */
  private <R> Optional<Answer<R>> callUntil(
      long begin,
      String noteId,
      boolean repeatable,
      Call<R> call,
      Deque<Operations.Attempt> attempts)
      throws IOException {
    long end = begin + TimeUnit.MILLISECONDS.toNanos(waitMillis(repeatable));
    boolean certain = false;
    String called = "";
    while (true) {
      if (!uses.enterAsThread(noteId)) {
        giveUp(end, owners.self(), null);
        continue;
      }
      Optional<String> owner = findInUse(noteId, certain);
      if (owner.isEmpty()) {
        return Optional.empty();
      }
      String server = owner.get();
      if (!server.equals(called)) {
        called = server;
        attempts.add(operations.begin(Operations.Kind.FORWARD, server));
      }
      long left = TimeUnit.NANOSECONDS.toMillis(end - nanoTicker.getAsLong());
      try {
        return Optional.of(
            new Answer<>(
                server,
                peers.call(
                    server,
                    Math.max(minMillis(), Math.min(left, settings.get(Fixed.NOTE_CALL_MS))),
                    client -> call.call(server, client))));
      } catch (RefusedException e) {
        throw new IOException(e.getMessage(), e);
      } catch (NotOwnerException | UnavailableException e) {
        giveUp(end, server, e);
      } catch (RpcUnreachableException e) {
        if (e.mayHaveBeenReceived() && !repeatable) {
          throw new IOException(
              "Server "
                  + server
                  + ", which has the note open, does not answer. The request may have been"
                  + " executed. Check the note before you try again",
              e);
        }
        giveUp(end, server, e);
      } catch (TException e) {
        throw new IOException(
            "Server " + server + ", which has the note open, failed: " + e.getMessage(), e);
      }
      certain = true;
    }
  }

  /**
   * A read outlasts the session of a silent owner, also after an election, and one more call to it.
   * Without a majority, the search for the owner fails earlier.
   */
  private long waitMillis(boolean repeatable) {
    long succession = settings.get(Settings.SESSION_TIMEOUT_MS) + settings.get(Fixed.NOTE_CALL_MS);
    return settings.get(Fixed.USER_WAIT_MS) + (repeatable ? succession : 0);
  }

  /**
   * The owner may answer only after its handling time. A shorter timeout would report a request as
   * lost that is being handled.
   */
  private long minMillis() {
    return settings.get(Fixed.HANDLING_MS) + MARGIN_MILLIS;
  }

  /** See {@link OpenNotes#beginCall}. */
  Optional<String> keep(String noteId) throws IOException {
    long end = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(waitMillis(false));
    while (!uses.enterAsThread(noteId)) {
      // A server that stops never opens the note again.
      Optional<String> owner = owners.otherOwner(noteId, true);
      if (owner.isPresent()) {
        return owner;
      }
      giveUp(end, owners.self(), null);
    }
    return findInUse(noteId, true);
  }

  /** Finds the owner, and ends the use of the note unless this server owns it. */
  private Optional<String> findInUse(String noteId, boolean certain) throws IOException {
    boolean here = false;
    try {
      Optional<String> owner = owners.otherOwner(noteId, certain);
      here = owner.isEmpty();
      return owner;
    } finally {
      if (!here) {
        uses.exitAll();
      }
    }
  }

  private void giveUp(long end, String server, TException reason) throws IOException {
    LOGGER.debug("Request not accepted, looking up the note's owner server={}", server, reason);
    if (end - nanoTicker.getAsLong() <= 0) {
      throw new IOException(
          "The request was not executed: server "
              + server
              + ", which has the note open, cannot be reached. Try again in a moment",
          reason);
    }
    Pause.of(PAUSE_MILLIS, "The request was not executed: this server is stopping");
  }
}
