// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.doNothing;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import java.io.IOException;
import org.junit.Test;

/** When a failed Raft server is replaced, and when its JVM gives up. */
public class RaftRestartsTest {
  private final RaftRestarts.Raft raft = mock(RaftRestarts.Raft.class);
  private final RaftRestarts restarts = new RaftRestarts(raft);

  private void run(int times) {
    for (int i = 0; i < times; i++) {
      restarts.run();
    }
  }

  @Test
  public void aDiskThatIsFullAgainAndAgainNeverEndsTheJvm() throws IOException {
    for (int round = 1; round <= 3 * RaftRestarts.MOST_FAILURES; round++) {
      doThrow(new IOException("full")).when(raft).prepare();
      restarts.failed(new IOException("full"));
      assertTrue(restarts.isDown());
      run(20);
      assertTrue(restarts.isDown());
      doNothing().when(raft).prepare();
      run(1);
      assertFalse(restarts.isDown());
      verify(raft, times(round)).start();
    }
    verify(raft, never()).giveUp(any());
  }

  @Test
  public void failedStartsOnAWorkingDiskEndTheJvm() {
    doThrow(new IllegalStateException("damaged")).when(raft).start();
    restarts.failed(new IOException("first"));
    run(100);
    verify(raft).giveUp(contains("damaged"));
    assertTrue(restarts.isDown());
  }

  @Test
  public void aServerThatEndsAfterEachStartEndsTheJvm() throws IOException {
    doThrow(new IllegalStateException("ended")).when(raft).check();
    run(100);
    verify(raft).giveUp(contains("ended"));
  }

  @Test
  public void rareFailuresDoNotAddUp() {
    for (int round = 0; round < 3 * RaftRestarts.MOST_FAILURES; round++) {
      restarts.failed(new IllegalStateException("rare"));
      run(2 + RaftRestarts.STABLE_CHECKS);
      assertFalse(restarts.isDown());
    }
  }

  @Test
  public void noServerStartsBesideOneThatStaysOpen() {
    doThrow(new IllegalStateException("open")).when(raft).stop();
    restarts.failed(new IOException("full"));
    run(10);
    verify(raft).giveUp(contains("open"));
    verify(raft, never()).start();
  }
}
