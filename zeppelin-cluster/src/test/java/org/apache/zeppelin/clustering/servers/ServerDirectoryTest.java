// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.fixtures.Statuses;
import org.apache.zeppelin.clustering.metadata.LeaderReply;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.junit.Before;
import org.junit.Test;

public class ServerDirectoryTest {

  private final Metadata metadata = mock(Metadata.class);
  private ServerLease.State session = ServerLease.State.OPEN;
  private final ServerDirectory directory =
      new ServerDirectory(metadata, () -> session, () -> OptionalLong.of(7_000_000_000L));

  @Before
  public void cluster() {
    when(metadata.status()).thenReturn(Statuses.leaderless(List.of("a:1")));
    when(metadata.local()).thenReturn(MetadataState.empty());
    ServerLoad load = new ServerLoad("a:1", 1, new Load(1, 2, 3, 4), List.of());
    byte[] loads = LeaderMessages.write(new ClusterLoads("a:1", List.of(load)));
    when(metadata.askLeaderAndRead(eq(LeaderMessages.LOADS), any()))
        .thenReturn(
            CompletableFuture.completedFuture(new LeaderReply(loads, MetadataState.empty())))
        .thenReturn(CompletableFuture.failedFuture(new MetadataException("no leader")));
  }

  @Test
  public void withoutALeaderTheLastLoadsAreKnown() {
    ClusterStatus present = directory.status();
    assertTrue(present.majority());
    assertTrue(present.servers().get(0).leader());
    assertEquals(Optional.of(Duration.ZERO), present.age());

    ClusterStatus last = directory.status();
    assertFalse(last.majority());
    assertFalse(last.servers().get(0).leader());
    assertEquals(Optional.of(Duration.ofSeconds(7)), last.age());
    assertEquals(present.loads(), last.loads());
  }

  @Test
  public void aLapsedSessionNeedsNoWait() {
    session = ServerLease.State.LAPSED;
    assertFalse(directory.status().majority());
    verify(metadata, times(0)).askLeaderAndRead(any(), any());
  }

  @Test
  public void lateErrorsOfTheMetadataReachTheCaller() {
    MetadataUnavailableException why =
        new MetadataUnavailableException(
            "no majority: server b does not answer", List.of("b"), null);
    CompletableFuture<?> late = new CompletableFuture<>();
    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
        .execute(() -> late.completeExceptionally(why));
    doReturn(late).when(metadata).askLeaderAndRead(anyString(), any());
    doReturn(late).when(metadata).askLeader(anyString(), any());
    assertEquals(why, assertThrows(MetadataUnavailableException.class, directory::view));
    assertEquals(why, assertThrows(MetadataUnavailableException.class, directory::loads));
  }
}
