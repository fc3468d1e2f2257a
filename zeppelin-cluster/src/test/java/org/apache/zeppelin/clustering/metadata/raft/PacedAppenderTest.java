// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.junit.Before;
import org.junit.Test;

/** The leader's appender for a follower that has the log up to index 7, and is sent index 8. */
public class PacedAppenderTest {

  private static final String FOLLOWER = "localhost:6000";
  private static final long HEARTBEAT_MILLIS = 250;

  private final RaftServer.Division leader = mock(RaftServer.Division.class, RETURNS_DEEP_STUBS);
  private final FollowerInfo follower = mock(FollowerInfo.class);
  private boolean pending = true;
  private boolean answersDuringTheDecision;
  private int heartbeats;
  private PacedAppender appender;

  @Before
  public void create() {
    when(leader.getRaftServer().getProperties()).thenReturn(new RaftProperties());
    when(leader.getRaftServer().getServerRpc()).thenReturn(mock(GrpcServicesImpl.class));
    when(follower.getId()).thenReturn(RaftOptions.peerId(FOLLOWER));
    when(follower.getMatchIndex()).thenReturn(7L);
    when(follower.getNextIndex()).thenReturn(9L);
    when(leader.getRaftLog().getNextIndex()).thenReturn(9L);
    appender =
        new PacedAppender(leader, mock(LeaderState.class), follower) {
          @Override
          public boolean hasPendingDataRequests() {
            return pending;
          }

          @Override
          public long getHeartbeatWaitTimeMs() {
            pending &= !answersDuringTheDecision;
            return HEARTBEAT_MILLIS;
          }

          @Override
          public boolean shouldSendAppendEntries() {
            return hasAppendEntries();
          }

          @Override
          public boolean isRunning() {
            return true;
          }

          @Override
          public void triggerHeartbeat() {
            heartbeats++;
          }
        };
  }

  @Test
  public void anEntryWaitsForTheAnswerToTheFormerOne() throws IOException {
    when(leader.getRaftLog().getNextIndex()).thenReturn(10L);
    assertFalse(appender.hasAppendEntries());
    assertNull(appender.newAppendEntriesRequest(1, false));

    pending = false;
    assertTrue(appender.hasAppendEntries());
  }

  @Test
  public void anEntryThatWaitsNeedsNoSignal() {
    assertEquals(HEARTBEAT_MILLIS, appender.getWaitTimeMs());

    when(leader.getRaftLog().getNextIndex()).thenReturn(10L);
    assertEquals(PacedAppender.LOOK_MILLIS, appender.getWaitTimeMs());
    answersDuringTheDecision = true;
    assertEquals(PacedAppender.LOOK_MILLIS, appender.getWaitTimeMs());
  }

  @Test
  public void aCommitIsToldAfterTheAnswerToLaterEntries() {
    Appenders appenders = new Appenders();
    appenders.add(appender);
    assertFalse(appenders.tellIfItHas(FOLLOWER, 7));

    pending = false;
    assertFalse(appenders.tellIfItHas(FOLLOWER, 8));
    assertEquals(0, heartbeats);
    assertTrue(appenders.tellIfItHas(FOLLOWER, 7));
    assertEquals(1, heartbeats);
  }
}
