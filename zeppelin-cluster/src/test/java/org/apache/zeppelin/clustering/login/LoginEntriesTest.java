// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;

public class LoginEntriesTest {

  private static final long WAIT_MILLIS = TimeUnit.HOURS.toMillis(1);

  private final Metadata metadata = mock(Metadata.class);
  private final LoginEntries<LoginEntry> entries =
      new LoginEntries<>(
          Schema.LOGINS,
          row -> row,
          metadata,
          mock(RetryingWriter.class),
          Config.DEFAULTS,
          System::nanoTime);

  /** Otherwise the pages of some hundred users occupy all threads of the web server. */
  @Test(timeout = 60_000)
  public void onlySomeRequestsWaitLongForAMajority() throws Exception {
    when(metadata.row(any(), any())).thenReturn(new CompletableFuture<>());
    List<Thread> patient = new ArrayList<>();
    for (int i = 0; i < LoginEntries.PATIENT; i++) {
      Runnable read = new FutureTask<>(() -> entries.read("a", WAIT_MILLIS));
      patient.add(DaemonThreads.start("patient", read));
    }
    Await.until(
        "all of them wait",
        () -> patient.stream().allMatch(t -> t.getState() == Thread.State.TIMED_WAITING));
    assertThrows(MetadataUnavailableException.class, () -> entries.read("b", WAIT_MILLIS));
    patient.forEach(Thread::interrupt);
  }
}
