// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes REST calls that other servers forward. Some calls wait for a paragraph to finish, so the
 * caller can fetch the answer later.
 */
final class RestCalls {

  private static final Logger LOGGER = LoggerFactory.getLogger(RestCalls.class);
  private static final byte[] NOTHING = new byte[0];

  /** Longer answers are dropped when they are fetched. */
  private static final int MAX_KEPT_BYTES = 4 * 1024;

  /** Answers are dropped after this time. A caller that still waits asks again much earlier. */
  private static final long ABANDONED_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final String self;
  private final Function<RestCall, RestAnswer> handler;
  private final ExecutorService executor;
  private final BoundedWait wait;
  private final LongSupplier nanoTicker;
  private final Map<String, Pending> pending = new ConcurrentHashMap<>();
  private final ThreadLocal<Runnable> ends = new ThreadLocal<>();

  /**
   * @param handler executes a call as if this server had received it from the client
   * @param wait limits how long one request for an answer waits
   * @param nanoTicker monotonic clock in nanoseconds
   */
  RestCalls(
      String self,
      Function<RestCall, RestAnswer> handler,
      ExecutorService executor,
      BoundedWait wait,
      LongSupplier nanoTicker) {
    this.self = self;
    this.handler = handler;
    this.executor = executor;
    this.wait = wait;
    this.nanoTicker = nanoTicker;
  }

  /** A call, and the time at which its caller last asked for the answer. */
  private static final class Pending {
    private final Future<RestAnswer> answer;
    private volatile long askedNanos;

    private Pending(Future<RestAnswer> answer, long askedNanos) {
      this.answer = answer;
      this.askedNanos = askedNanos;
    }
  }

  /**
   * Starts the call, and waits for a limited time for the answer.
   *
   * @param end called when the call has been executed, or will not be
   */
  RestAnswer begin(RestCall call, Runnable end) throws RefusedException, UnavailableException {
    String id = UUID.randomUUID().toString();
    Future<RestAnswer> answer;
    try {
      answer = executor.submit(() -> handled(call, end));
    } catch (RuntimeException | Error e) {
      // The JVM could not create a thread.
      end.run();
      throw e;
    }
    pending.put(id, new Pending(answer, nanoTicker.getAsLong()));
    boolean ended = true;
    try {
      RestAnswer first = later(id);
      ended = !first.isSetPending();
      return first;
    } finally {
      if (ended) {
        // The caller does not know the id, and cannot ask again.
        pending.remove(id);
      }
    }
  }

  /**
   * Drops answers that no server fetches any more, because they can be large. Call this
   * periodically.
   */
  void forgetAbandoned() {
    long now = nanoTicker.getAsLong();
    pending
        .values()
        .removeIf(call -> call.answer.isDone() && now - call.askedNanos > ABANDONED_NANOS);
  }

  private RestAnswer handled(RestCall call, Runnable end) {
    ends.set(end);
    try {
      return handler.apply(call);
    } finally {
      endUse();
    }
  }

  /** Ends the use of the note by the call that the calling thread executes, if there is one. */
  void endUse() {
    Runnable end = ends.get();
    ends.remove();
    if (end != null) {
      end.run();
    }
  }

  /**
   * Returns the answer, or one that says that there is none yet. A short answer stays for a minute:
   * the caller asks again if the connection breaks before the answer arrives.
   *
   * @param asked id of a call, or of a part of its {@link LongAnswer}
   */
  RestAnswer later(String asked) throws RefusedException, UnavailableException {
    String[] names = asked.split("/", 2);
    String id = names[0];
    Pending call = pending.get(id);
    if (call == null) {
      throw new RefusedException(self + " has no record of this call");
    }
    call.askedNanos = nanoTicker.getAsLong();
    try {
      if (!wait.ended(call.answer)) {
        return new RestAnswer(0, ByteBuffer.wrap(NOTHING)).setPending(id);
      }
      RestAnswer answer = call.answer.get();
      if (answer instanceof LongAnswer) {
        LongAnswer parts = (LongAnswer) answer;
        return names.length == 1 ? parts.offer(id) : part(id, parts, names[1]);
      }
      if (answer.getBody().length > MAX_KEPT_BYTES) {
        pending.remove(id);
      }
      return answer;
    } catch (ExecutionException e) {
      LOGGER.warn("REST call of another server failed", e.getCause());
      throw new RefusedException(self + " could not execute the request: " + e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(self + " is stopping");
    }
  }

  private RestAnswer part(String id, LongAnswer answer, String name) throws RefusedException {
    if (answer.endsWith(name)) {
      pending.remove(id);
    }
    try {
      return answer.part(name);
    } catch (IOException | OutOfMemoryError e) {
      throw new RefusedException(self + " could not send the answer: " + e);
    }
  }
}
