// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PublishCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.junit.Test;

/** A server that has saved a schedule can be lost before the other servers receive it. */
public class SchedulePublisherTest {

  private final CompletableFuture<Result> commit = new CompletableFuture<>();
  private final List<Command> written = new ArrayList<>();
  private final LocalCron own = mock(LocalCron.class);
  private final LocalCron other = mock(LocalCron.class);
  private final SchedulePublisher schedules = publisher("host1:6000", own);

  private SchedulePublisher publisher(String server, LocalCron local) {
    return new SchedulePublisher(
        server,
        local,
        (key, commands) -> {
          written.addAll(commands);
          return commit;
        },
        1);
  }

  @Test
  public void aScheduleIsPublishedWhenItIsCommitted() throws IOException {
    commit.complete(new Result());
    schedules.publish("note", "0 0 5 * * ?");
    schedules.publish("former", null);

    for (Command command : written) {
      PublishCommand published = command.getPublish();
      schedules.onPublished(published.getTopic(), published.getPayload());
      publisher("host2:6000", other).onPublished(published.getTopic(), published.getPayload());
    }
    verify(other).schedule("note", "0 0 5 * * ?");
    verify(other).schedule("former", null);
    verifyNoMoreInteractions(own, other);
  }

  @Test
  public void theUserGetsAnErrorWhileAScheduleIsNotCommitted() {
    assertThrows(IOException.class, () -> schedules.publish("note", "0 0 5 * * ?"));
  }
}
