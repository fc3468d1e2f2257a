// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Before;
import org.junit.Test;

/**
 * The process of group {@code old} has a lost manager and port 4000. Group {@code next} has a newer
 * process on the same machine.
 */
public class ProcessRetirementTest {

  private final Metadata metadata = mock(Metadata.class);
  private final MetadataView view = mock(MetadataView.class);
  private final Servers servers = mock(Servers.class);
  private final LocalInterpreters local = mock(LocalInterpreters.class);
  private final ManagedProcesses managed = new ManagedProcesses("me");
  private final ProcessSuccession succession =
      new ProcessSuccession(
          metadata,
          servers,
          local,
          managed,
          mock(ProcessManager.class),
          new EntryChanges(metadata, managed),
          Runnable::run,
          new ProcessMetrics(System::nanoTime));
  private final Entry old = entry("old", 5, 4000);

  /** The entry after this server has taken it over to end the process. */
  private final Entry stopping = old.deepCopy().setVersion(9);

  private static Entry entry(String group, long epoch, int port) {
    ProcessEntry process = new ProcessEntry();
    process.setInterpreterGroupId(group).setState(ProcessState.RUNNING).setManager("lost");
    process.setManagerSession("session").setHost("host").setPort(port);
    return new Entry("process/" + group, EntryValue.process(process), epoch, epoch, 0);
  }

  @Before
  public void cluster() {
    when(servers.id()).thenReturn("me");
    when(servers.requireSession()).thenReturn("mine");
    when(metadata.local()).thenReturn(view);
    when(metadata.get(any())).thenReturn(CompletableFuture.completedFuture(Optional.of(stopping)));
    when(metadata.commit(any()))
        .thenReturn(CompletableFuture.completedFuture(new Result(ResultCode.OK, 9)));
  }

  @Test
  public void processOfALostManagerIsEnded() throws Exception {
    when(view.list("process/")).thenReturn(List.of(old, entry("next", 8, 4001)));
    succession.retire(old);
    verify(local).retire(any());
  }

  @Test
  public void newerProcessOnTheSamePortIsNotEnded() throws Exception {
    when(view.list("process/")).thenReturn(List.of(old, entry("next", 8, 4000)));
    succession.retire(old);
    verify(local, never()).retire(any());
  }

  /** The port may belong to a new process whose address is not committed yet. */
  @Test
  public void processThatAnotherServerHasEndedIsNotEndedAgain() throws Exception {
    when(view.list("process/")).thenReturn(List.of());
    when(metadata.get(any())).thenReturn(CompletableFuture.completedFuture(Optional.empty()));
    succession.retire(old);
    verify(local, never()).retire(any());
  }
}
