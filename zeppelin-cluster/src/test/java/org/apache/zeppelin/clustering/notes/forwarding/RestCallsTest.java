// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.junit.After;
import org.junit.Test;

public class RestCallsTest {

  private volatile int bodyBytes = 1;
  private final CountDownLatch done = new CountDownLatch(1);
  private final ExecutorService threads =
      new ThreadPoolExecutor(0, 8, 1, TimeUnit.SECONDS, new SynchronousQueue<>()) {
        @Override
        protected void afterExecute(Runnable work, Throwable error) {
          done.countDown();
        }
      };
  private final AtomicLong nanos = new AtomicLong();
  private final CountDownLatch goOn = new CountDownLatch(1);
  private final RestCalls calls =
      new RestCalls("self", this::handle, threads, new BoundedWait(1, 1), nanos::get);

  @After
  public void end() {
    threads.shutdownNow();
  }

  private RestAnswer handle(RestCall call) {
    if (call.getPath().equals("slow")) {
      Await.open(goOn);
    }
    return new RestAnswer(200, ByteBuffer.allocate(bodyBytes));
  }

  private String beginSlow() throws Exception {
    RestAnswer answer = calls.begin(new RestCall().setPath("slow"), () -> {});
    assertTrue(answer.isSetPending());
    return answer.getPending();
  }

  private RestAnswer ended(String pending) throws Exception {
    RestAnswer answer = calls.later(pending);
    while (answer.isSetPending()) {
      answer = calls.later(pending);
    }
    return answer;
  }

  /** The connection may break before the caller has read the answer. */
  @Test
  public void aShortAnswerCanBeFetchedAgain() throws Exception {
    String pending = beginSlow();
    assertTrue(calls.later(pending).isSetPending());
    goOn.countDown();
    assertEquals(200, ended(pending).getStatus());
    assertEquals(200, calls.later(pending).getStatus());
  }

  @Test
  public void aLongAnswerIsDroppedWhenItIsFetched() throws Exception {
    bodyBytes = 1_000_000;
    String pending = beginSlow();
    goOn.countDown();
    assertEquals(200, ended(pending).getStatus());
    assertThrows(RefusedException.class, () -> calls.later(pending));
  }

  /** The caller's server may be lost, and the answer can be a large note. */
  @Test
  public void anAbandonedAnswerIsDropped() throws Exception {
    String pending = beginSlow();
    goOn.countDown();
    assertTrue(done.await(60, TimeUnit.SECONDS));
    nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
    calls.forgetAbandoned();
    assertThrows(RefusedException.class, () -> calls.later(pending));
  }
}
