// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.junit.After;
import org.junit.Test;

/** Tests which listeners receive a log entry. */
public class AppliedStateTest {

  private final AppliedState applied = new AppliedState(Runnable::run);

  @After
  public void close() {
    applied.close();
  }

  private void publish(long index, StateChange... changes) {
    applied.publish(MetadataState.empty().at(index), List.of(changes));
  }

  private static Entry entry(String key) {
    return new Entry(key, Commands.note("a"), 1, 1, 0);
  }

  @Test(timeout = 60_000)
  public void savesReachOnlyListenersThatFollowEveryIndex() throws Exception {
    BlockingQueue<Long> changed = new LinkedBlockingQueue<>();
    BlockingQueue<Long> completed = new LinkedBlockingQueue<>();
    applied.watch(
        new MetadataListener() {
          @Override
          public void changed(long at, String key, Optional<Entry> before, Optional<Entry> after) {
            changed.add(at);
          }
        });
    applied.watch(
        new MetadataListener() {
          @Override
          public void completed(long index) {
            completed.add(index);
          }
        });
    Entry pointer = entry(Keys.content("n"));
    Entry path = entry(Keys.path("n"));

    publish(1, StateChange.proposed(1, 0), StateChange.entry(1, null, pointer));
    publish(2, StateChange.proposed(2, 0), StateChange.entry(2, pointer, pointer));
    publish(3, StateChange.entry(3, pointer, pointer), StateChange.entry(3, path, path));
    publish(4, StateChange.proposed(4, 0), StateChange.entry(4, pointer, null));

    for (long index : new long[] {1, 3, 3, 4}) {
      assertEquals(index, (long) changed.take());
    }
    for (long index = 1; index <= 4; index++) {
      assertEquals(index, (long) completed.take());
    }
  }
}
