// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

public class LoginEntriesTest {

  private static final long WAIT_MILLIS = TimeUnit.HOURS.toMillis(1);

  private final AtomicLong nanos = new AtomicLong();
  private final CompletableFuture<Optional<Row<Object>>> answer = new CompletableFuture<>();
  private final List<Thread> patient = new ArrayList<>();
  private final Metadata metadata = mock(Metadata.class);
  private final LoginEntries<LoginEntry> entries =
      new LoginEntries<>(
          Schema.LOGINS,
          row -> row,
          metadata,
          mock(RetryingWriter.class),
          Config.DEFAULTS,
          nanos::get);

  @Before
  public void letTheMostRequestsWait() throws Exception {
    when(metadata.row(any(), any())).thenReturn(answer);
    for (int i = 0; i < LoginEntries.PATIENT; i++) {
      Runnable read = new FutureTask<>(() -> entries.read("a", WAIT_MILLIS));
      patient.add(DaemonThreads.start("patient", read));
    }
    Await.until(
        "all of them wait",
        () -> patient.stream().allMatch(t -> t.getState() == Thread.State.TIMED_WAITING));
  }

  @After
  public void endThem() {
    patient.forEach(Thread::interrupt);
  }

  /** Otherwise the pages of some hundred users occupy all threads of the web server. */
  @Test(timeout = 60_000)
  public void onlySomeRequestsWaitLongForAMajorityThatHasBeenSilent() {
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS));
    assertThrows(MetadataUnavailableException.class, () -> entries.read("b", WAIT_MILLIS));
  }

  @Test(timeout = 60_000)
  public void aCrowdGetsTheAnswerOfASlowMajority() {
    MetadataException late = new MetadataException("the answer");
    CompletableFuture.delayedExecutor(600, TimeUnit.MILLISECONDS)
        .execute(() -> answer.completeExceptionally(late));
    assertSame(late, assertThrows(MetadataException.class, () -> entries.read("b", WAIT_MILLIS)));
  }
}
