// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Test;

public class ProcessFinderTest {

  private static final String GROUP = "sample-shared_process";

  private final AppliedLog log = new AppliedLog();
  private final Servers servers =
      when(mock(Servers.class).operations()).thenReturn(new Operations(() -> 0)).getMock();
  private final Peers peers = mock(Peers.class);
  private final KeyChanges changes = mock(KeyChanges.class);
  private final AtomicLong nanos = new AtomicLong();
  private final ProcessFinder finder =
      new ProcessFinder(
          log.metadata(),
          servers,
          peers,
          null,
          null,
          null,
          changes,
          null,
          TestConfig.PROCESSES,
          () -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(1)));

  @Test
  public void theWaitForTheEndOfAProcessCanBeCancelled() throws Exception {
    ProcessEntry process = Sample.process(GROUP, "ann", ProcessState.STOPPING, "other");
    log.put(Keys.process(GROUP), EntryValue.process(process.setManagerSession("manager")));
    when(peers.sessionOpen("manager")).thenReturn(true);
    when(servers.session()).thenReturn(Optional.of("session"));
    when(changes.next(any())).thenReturn(CompletableFuture.completedFuture(null));
    Iterator<Boolean> cancelled = List.of(false, false, true).iterator();
    assertEquals(Optional.empty(), finder.existing(GROUP, cancelled::next));
  }
}
