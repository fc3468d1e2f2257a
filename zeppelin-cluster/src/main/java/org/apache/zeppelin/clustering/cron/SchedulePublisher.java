// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PublishCommand;
import org.apache.zeppelin.clustering.notes.wire.ScheduleChange;

/** Publishes changed schedules to the other servers, and applies their changes. Thread safe. */
final class SchedulePublisher {

  private static final String TOPIC = "schedule";

  private final String self;
  private final LocalCron local;
  private final RetryingWriter retryingWriter;
  private final long waitMillis;

  /**
   * @param waitMillis longest time that {@link #publish} takes
   */
  SchedulePublisher(String self, LocalCron local, RetryingWriter retryingWriter, long waitMillis) {
    this.self = self;
    this.local = local;
    this.retryingWriter = retryingWriter;
    this.waitMillis = waitMillis;
  }

  /**
   * Publishes the schedule, and waits until it cannot be lost with this server.
   *
   * @param cron null if the note has no schedule any more
   * @throws IOException if that takes too long, with a message for the user
   */
  void publish(String noteId, String cron) throws IOException {
    ScheduleChange change = new ScheduleChange(self, noteId).setCron(cron);
    Command publish =
        Command.publish(new PublishCommand().setTopic(TOPIC).setPayload(Codec.encode(change)));
    try {
      // After a timeout, the change is still published as soon as a majority is reachable.
      retryingWriter
          .commit(TOPIC + "/" + noteId, List.of(publish))
          .get(waitMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw notPublished(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw notPublished(e);
    }
  }

  private static IOException notPublished(Exception reason) {
    return new IOException(
        "The schedule was saved, but the other servers have not received it. Set it again when a"
            + " majority of servers is reachable",
        reason);
  }

  /** Returns the change; empty for another topic. */
  Optional<ScheduleChange> onPublished(String topic, byte[] payload) {
    if (!topic.equals(TOPIC)) {
      return Optional.empty();
    }
    ScheduleChange change = Codec.decode(payload, new ScheduleChange());
    if (!change.getServer().equals(self)) {
      local.schedule(change.getNoteId(), change.getCron());
    }
    return Optional.of(change);
  }
}
