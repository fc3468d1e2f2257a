// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.junit.Test;

/** A server that has saved a schedule can be lost before the other servers receive it. */
public class SchedulePublisherTest {

  private final CompletableFuture<Result> commit = new CompletableFuture<>();
  private final SchedulePublisher schedules =
      new SchedulePublisher("host1:6000", mock(LocalCron.class), (key, commands) -> commit, 1);

  @Test
  public void aScheduleIsPublishedWhenItIsCommitted() throws IOException {
    commit.complete(new Result());
    schedules.publish("note", "0 0 5 * * ?");
  }

  @Test
  public void theUserGetsAnErrorWhileAScheduleIsNotCommitted() {
    assertThrows(IOException.class, () -> schedules.publish("note", "0 0 5 * * ?"));
  }
}
