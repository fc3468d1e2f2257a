// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.retry;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.state.RequestIds;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.After;
import org.junit.Test;

public class RetryQueueTest {

  /** An attempt to commit, whose result the test determines. */
  private static final class Attempt {
    final RequestId id;
    final String key;
    final CompletableFuture<Result> answer = new CompletableFuture<>();

    Attempt(RequestId id, List<Command> commands) {
      this.id = id;
      key = commands.get(0).getPut().getKey();
    }

    void succeed() {
      answer.complete(new Result(ResultCode.OK, 1));
    }

    void lose() {
      answer.completeExceptionally(
          new MetadataUnavailableException(
              "no majority: server b does not answer", List.of(), null));
    }
  }

  private final List<Attempt> attempts = new ArrayList<>();
  private RetryQueue queue = queue(3, 1_000);

  private RetryQueue queue(int maxEntries, long maxBytes) {
    Config settings =
        TestConfig.server("a:1")
            .with(Settings.RETRY_MAX_ENTRIES, maxEntries)
            .with(Settings.RETRY_MAX_BYTES, maxBytes);
    return new RetryQueue(settings, this::commit);
  }

  private synchronized CompletableFuture<Result> commit(RequestId id, List<Command> commands) {
    attempts.add(new Attempt(id, commands));
    return attempts.get(attempts.size() - 1).answer;
  }

  private synchronized int tried() {
    return attempts.size();
  }

  private Attempt attempt(int number) throws Exception {
    Await.until("attempt " + number, () -> tried() >= number);
    synchronized (this) {
      return attempts.get(number - 1);
    }
  }

  private CompletableFuture<Result> submit(String key) {
    return queue.submit(key, List.of(put(key, "x")));
  }

  private static void assertFails(String part, CompletableFuture<Result> future) {
    ExecutionException failure =
        assertThrows(ExecutionException.class, () -> future.get(60, SECONDS));
    assertEquals(MetadataException.class, failure.getCause().getClass());
    assertTrue(failure.getMessage(), failure.getMessage().contains(part));
  }

  /** The refusal of a write that never fits describes the queue. */
  private String refusal() {
    return submit("note/" + "x".repeat(1_000)).handle((result, e) -> e.getMessage()).getNow("");
  }

  private void assertWaiting(String amount) {
    assertTrue(refusal(), refusal().contains("(" + amount));
  }

  @After
  public void close() {
    queue.close();
  }

  @Test
  public void writesAreCommittedOneAtATimeInOrder() throws Exception {
    CompletableFuture<Result> a = submit("note/a");
    CompletableFuture<Result> b = submit("note/b");
    attempt(1);
    assertEquals("the second waits for the first", 1, tried());
    attempt(1).succeed();
    attempt(2).succeed();
    assertEquals(ResultCode.OK, a.get(60, SECONDS).getCode());
    assertEquals(ResultCode.OK, b.get(60, SECONDS).getCode());
    assertEquals("note/a", attempt(1).key);
    assertEquals("note/b", attempt(2).key);
    assertWaiting("0 writes, 0 bytes");
  }

  @Test
  public void aWriteWithoutAMajorityIsRetriedWithTheSameRequestId() throws Exception {
    CompletableFuture<Result> a = submit("note/a");
    CompletableFuture<Result> b = submit("note/b");
    attempt(1).lose();
    attempt(2).lose();
    attempt(3).succeed();
    attempt(4).succeed();
    a.get(60, SECONDS);
    b.get(60, SECONDS);
    assertEquals("note/a", attempt(3).key);
    assertEquals(attempt(1).id, attempt(2).id);
    assertEquals(attempt(1).id, attempt(3).id);
    assertTrue(attempt(4).id.getSequence() > attempt(1).id.getSequence());
    assertTrue(attempt(4).id.getAnsweredBelow() > attempt(1).id.getSequence());
  }

  @Test
  public void aLaterWriteReplacesAWaitingOneWithTheSameKey() throws Exception {
    submit("note/head");
    attempt(1);
    CompletableFuture<Result> earlier = submit("note/a");
    submit("note/b");
    CompletableFuture<Result> later = submit("note/a");
    assertWaiting("3 writes");
    for (int i = 1; i <= 3; i++) {
      attempt(i).succeed();
    }
    later.get(60, SECONDS);
    assertEquals(later.get(), earlier.get(60, SECONDS));
    assertEquals("note/b", attempt(2).key);
    assertEquals("note/a", attempt(3).key);
    assertEquals(3, tried());
  }

  @Test
  public void aWriteInProgressIsNotReplaced() throws Exception {
    CompletableFuture<Result> first = submit("note/a");
    attempt(1);
    CompletableFuture<Result> second = submit("note/a");
    assertWaiting("2 writes");
    attempt(1).succeed();
    attempt(2).succeed();
    first.get(60, SECONDS);
    second.get(60, SECONDS);
  }

  @Test
  public void aReplacedWriteIsNotAppliedAfterItsSuccessor() throws Exception {
    submit("note/a");
    attempt(1).lose();
    Await.until(
        "the error is recorded", () -> refusal().endsWith("no majority: server b does not answer"));
    // The first write is either replaced before its retry, or already retried.
    submit("note/a");
    attempt(2).succeed();
    if (!attempt(2).id.equals(attempt(1).id)) {
      assertTrue(attempt(2).id.getAnsweredBelow() > attempt(1).id.getSequence());
    }
  }

  @Test
  public void anUnansweredRequestLimitsTheNumberOfLaterIds() {
    RequestIds ids = new RequestIds("c");
    RequestId stuck = ids.take().orElseThrow();
    Optional<RequestId> last = Optional.of(stuck);
    for (int i = 0; i < RequestIds.MAX_UNDER_WAY; i++) {
      last = ids.take();
      last.ifPresent(ids::done);
    }
    assertFalse("an unanswered request blocks further ids", last.isPresent());
    ids.done(stuck);
    assertTrue(ids.take().isPresent());
  }

  @Test
  public void aFullQueueRejectsNewWritesAndKeepsTheOthers() throws Exception {
    submit("note/a");
    submit("note/b");
    submit("note/c");
    assertFails("full", submit("note/d"));
    assertWaiting("3 writes");
    assertFalse("a write that replaces another needs no space", submit("note/c").isDone());
    attempt(1).succeed();
    attempt(2);
    assertWaiting("2 writes");
  }

  @Test
  public void theTotalSizeIsLimited() {
    queue.close();
    queue = queue(1000, 200);
    submit("note/a");
    assertFails("full", submit("note/" + "b".repeat(200)));
    assertWaiting("1 writes");
  }

  @Test
  public void aPermanentErrorFailsTheWriteWithoutARetry() throws Exception {
    CompletableFuture<Result> a = submit("note/a");
    CompletableFuture<Result> b = submit("note/b");
    attempt(1).answer.completeExceptionally(new MetadataException("malformed"));
    attempt(2).succeed();
    assertFails("malformed", a);
    b.get(60, SECONDS);
  }

  @Test
  public void theLastErrorIsKeptUntilAWriteIsCommitted() throws Exception {
    submit("note/a");
    assertFalse(refusal().contains("no majority"));
    attempt(1).lose();
    Await.until(
        "the error is recorded", () -> refusal().endsWith("no majority: server b does not answer"));
    attempt(2).succeed();
    Await.until("the queue is empty", () -> refusal().contains("(0 writes"));
    assertFalse(refusal().contains("no majority"));
  }

  @Test
  public void closingFailsWaitingWrites() throws Exception {
    CompletableFuture<Result> a = submit("note/a");
    CompletableFuture<Result> b = submit("note/b");
    attempt(1);
    queue.close();
    assertFails("closed", a);
    assertFails("closed", b);
    assertFails("closed", submit("note/c"));
    attempt(1).succeed();
    assertEquals(1, tried());
  }
}
