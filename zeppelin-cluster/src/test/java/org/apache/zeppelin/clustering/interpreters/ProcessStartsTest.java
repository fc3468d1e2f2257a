// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.rpc.wire.LaunchFailedException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.junit.Before;
import org.junit.Test;

/** Server a asks server b first, and then starts the process itself. */
public class ProcessStartsTest {

  private long minutes;
  private final Operations operations = new Operations(() -> TimeUnit.MINUTES.toNanos(minutes));
  private final Metadata metadata = mock(Metadata.class);
  private final Servers servers = mock(Servers.class);
  private final Peers peers = mock(Peers.class);
  private final ProcessLauncher launcher = mock(ProcessLauncher.class);
  private final ServerChoice choice = mock(ServerChoice.class);
  private final LocalInterpreters local = mock(LocalInterpreters.class);
  private final ProcessStarts starts =
      new ProcessStarts(
          metadata,
          servers,
          peers,
          launcher,
          mock(PendingConf.class),
          choice,
          Config.DEFAULTS,
          "test",
          local,
          mock(RetryingWriter.class));

  @Before
  public void twoServers() throws Exception {
    when(servers.id()).thenReturn("a");
    when(servers.operations()).thenReturn(operations);
    when(metadata.commit(any())).thenReturn(completedFuture(new Result().setCode(ResultCode.OK)));
    when(metadata.row(eq(Schema.PROCESSES), any())).thenReturn(completedFuture(Optional.empty()));
    when(local.upToDate(any(), anyLong())).thenReturn(true);
    doReturn(mock(RunningProcess.class)).when(launcher).start(any(), anyLong());
    when(peers.entry("b")).thenReturn(new ServerEntry());
    doThrow(new LaunchFailedException().setMessage("no Java"))
        .when(peers)
        .call(any(), anyLong(), any());
    when(choice.next(any(), any(), any(), any()))
        .thenAnswer(call -> Optional.of(call.<Set<String>>getArgument(1).isEmpty() ? "b" : "a"));
  }

  private List<FailingOperation> start(String setting) throws IOException {
    minutes++;
    starts.claim(
        new GroupRequest("group", setting, setting, "ann", "note", Map.of(), Set.of()),
        "session",
        reason -> {});
    operations.begin(Operations.Kind.START, setting).succeeded();
    return operations.failing();
  }

  @Test
  public void aServerThatCannotStartAnInterpreterIsNamedUntilItStartsThatOne() throws IOException {
    assertEquals(List.of(), start("sh"));
    assertEquals(
        List.of(new FailingOperation("placement", "b", 2, 60_000, "interpreter sh: no Java")),
        start("sh"));

    // From here on, the starts on b reach the launcher that works.
    when(servers.id()).thenReturn("b");
    assertEquals(1, start("md").size());
    assertEquals(List.of(), start("sh"));
  }
}
