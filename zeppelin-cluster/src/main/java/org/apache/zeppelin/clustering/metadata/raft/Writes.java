// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.CommandCheck;
import org.apache.zeppelin.clustering.metadata.state.RequestGroup;
import org.apache.zeppelin.clustering.metadata.state.RequestIds;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Requests;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.Results;
import org.apache.zeppelin.clustering.threads.SafeCall;

/**
 * Commits the writes of this server. A write that is sent several times is applied only once.
 * Thread safe.
 */
final class Writes {

  /** A message costs the servers much more than a further write in it. */
  private static final int UNDER_WAY = 1;

  /** Many writes of usual length, and no more than the smallest limit for a single write. */
  private static final int MESSAGE_BYTES = 64 * 1024;

  /**
   * A commit on busy servers. After this time a write does not wait for other messages, which may
   * be lost.
   */
  private static final long WAIT_MILLIS = 100;

  private final Config settings;
  private final LeaderRouter router;
  private final ScheduledExecutorService clock;
  private final RequestIds requestIds = new RequestIds(UUID.randomUUID().toString());
  private final WriteBatcher outbox;
  private boolean timer;
  private boolean closed;

  Writes(Config settings, LeaderRouter router, ScheduledExecutorService clock) {
    this(settings, router, clock, UNDER_WAY);
  }

  /**
   * @param underWay messages in flight before further writes wait
   */
  Writes(Config settings, LeaderRouter router, ScheduledExecutorService clock, int underWay) {
    this.outbox = new WriteBatcher(underWay, RequestGroup.MAX_REQUESTS, MESSAGE_BYTES);
    this.settings = settings;
    this.router = router;
    this.clock = clock;
  }

  /** Commits with a new request id. */
  CompletableFuture<Result> commit(List<Command> commands) {
    Optional<RequestId> id = requestIds.take();
    if (id.isEmpty()) {
      return CompletableFuture.failedFuture(
          new MetadataException(
              "Too many metadata requests of this server are in progress, try again"));
    }
    return SafeCall.start(
            () ->
                checked(
                    new Request(id.get(), commands),
                    (request, bytes) ->
                        RequestGroup.keys(request)
                            .map(keys -> together(request, keys, bytes))
                            .orElseGet(() -> alone(request))))
        .whenComplete((result, failure) -> requestIds.done(id.get()));
  }

  /** Commits with a request id of the caller. */
  CompletableFuture<Result> commit(RequestId id, List<Command> commands) {
    return checked(new Request(id, commands), (request, bytes) -> alone(request));
  }

  private CompletableFuture<Result> checked(
      Request request, BiFunction<Request, Integer, CompletableFuture<Result>> way) {
    int bytes;
    try {
      bytes = length(request);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(
          new MetadataException("The metadata request cannot be committed: " + e.getMessage(), e));
    }
    return way.apply(request, bytes);
  }

  private int length(Request request) {
    Optional<String> fault = CommandCheck.faultOf(request);
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
    int bytes = Codec.encode(request).length;
    if (bytes > settings.get(Settings.MESSAGE_MAX_BYTES)) {
      throw new IllegalArgumentException(
          bytes + " bytes exceed the limit of " + settings.get(Settings.MESSAGE_MAX_BYTES));
    }
    return bytes;
  }

  private CompletableFuture<Result> alone(Request request) {
    return send(List.of(request)).thenApply(results -> results.get(0));
  }

  private CompletableFuture<List<Result>> send(List<Request> requests) {
    return router.send(
        RaftClientRequest.writeRequestType(),
        Codec.encode(new Requests(requests).setFormat(settings.get(Format.ACCEPTED))),
        reply -> results(reply, requests.size()));
  }

  private static List<Result> results(byte[] reply, int expected) {
    List<Result> results = Codec.decode(reply, new Results()).getResults();
    if (results.size() != expected) {
      throw new IllegalArgumentException(results.size() + " results for " + expected + " requests");
    }
    return results;
  }

  private CompletableFuture<Result> together(Request request, Set<String> keys, int bytes) {
    WriteBatcher.Write write = new WriteBatcher.Write(request, keys, bytes);
    synchronized (outbox) {
      if (closed) {
        return CompletableFuture.failedFuture(new MetadataException("The metadata is closed"));
      }
      outbox.add(write);
    }
    sendWaiting(false);
    return write.future;
  }

  private void sendWaiting(boolean overdue) {
    for (List<WriteBatcher.Write> message = next(overdue);
        !message.isEmpty();
        message = next(overdue)) {
      List<WriteBatcher.Write> sent = message;
      CompletableFuture<List<Result>> answer =
          SafeCall.start(
              () -> send(sent.stream().map(write -> write.request).collect(Collectors.toList())));
      boolean atOnce = answer.isDone();
      answer.whenComplete(
          (results, failure) -> {
            returned(sent, results, failure);
            if (!atOnce) {
              sendWaiting(false);
            }
          });
    }
  }

  private List<WriteBatcher.Write> next(boolean overdue) {
    synchronized (outbox) {
      List<WriteBatcher.Write> message = outbox.next(overdue);
      if (!overdue && !outbox.isEmpty() && !timer) {
        timer = true;
        try {
          clock.schedule(this::timeIsUp, WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
          // The clock was stopped by close(), which also fails the waiting writes.
          timer = false;
        }
      }
      return message;
    }
  }

  private void timeIsUp() {
    synchronized (outbox) {
      timer = false;
    }
    sendWaiting(true);
  }

  private void returned(List<WriteBatcher.Write> sent, List<Result> results, Throwable failure) {
    for (int i = 0; i < sent.size(); i++) {
      CompletableFuture<Result> future = sent.get(i).future;
      if (failure == null) {
        future.complete(results.get(i));
      } else {
        future.completeExceptionally(failure);
      }
    }
    // After the results, so that writes which callers make in response are combined.
    synchronized (outbox) {
      outbox.returned();
    }
  }

  /** Fails all writes that wait, and sends no more. */
  void close() {
    List<WriteBatcher.Write> left;
    synchronized (outbox) {
      closed = true;
      left = outbox.drain();
    }
    left.forEach(
        write ->
            write.future.completeExceptionally(new MetadataException("The metadata is closed")));
  }
}
