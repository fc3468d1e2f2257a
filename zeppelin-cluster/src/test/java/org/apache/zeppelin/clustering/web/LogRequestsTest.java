// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.LogPart;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TApplicationException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.junit.Before;
import org.junit.Test;

public class LogRequestsTest {

  private static final String GROUP = "sh-ann";
  private static final Optional<String> END = Optional.empty();

  private final Metadata metadata = mock(Metadata.class);
  private final Peers peers = mock(Peers.class);
  private final ClusterService.Iface here = mock(ClusterService.Iface.class);
  private final LogRequests logs = new LogRequests("a:1", metadata, peers, here, 1_000);

  /** Server b manages a process that server a has started on its host. */
  @Before
  public void aProcessHasMoved() {
    MetadataView view = mock(MetadataView.class);
    when(metadata.local()).thenReturn(view);
    when(view.list(Keys.SERVER_PREFIX)).thenReturn(List.of(server("a:1"), server("b:1")));
    ProcessEntry process =
        new ProcessEntry().setInterpreterGroupId(GROUP).setManager("b:1").setHost("a.invalid");
    when(metadata.get(any())).thenReturn(CompletableFuture.completedFuture(Optional.empty()));
    when(metadata.get(Keys.process(GROUP)))
        .thenReturn(
            CompletableFuture.completedFuture(
                Optional.of(new Entry(Keys.process(GROUP), EntryValue.process(process), 1, 1, 0))));
  }

  private static Entry server(String id) {
    ServerEntry server = new ServerEntry().setId(id).setHost(id.charAt(0) + ".invalid");
    return new Entry(Keys.server(id), EntryValue.server(server), 1, 1, 0);
  }

  private void answer(TException failure) throws TException {
    when(peers.callIdempotent(eq("b:1"), anyLong(), any())).thenThrow(failure);
  }

  @Test
  public void theLogIsReadWhereTheProcessWasStarted() throws TException {
    answer(new RefusedException("The log is on host a"));
    when(here.readLog(GROUP, 17)).thenReturn(new LogPart("text", 21, 30));
    Outcome outcome = logs.ofProcess(GROUP, Optional.of("17"));
    assertEquals("{\"text\":\"text\",\"next\":21,\"end\":30}", new Gson().toJson(outcome.body));
  }

  @Test
  public void theManagerExplainsWhyThereIsNoLog() throws TException {
    answer(new RefusedException("The process runs in a container"));
    when(here.readLog(GROUP, -1)).thenThrow(new RefusedException("It is not here"));
    Outcome outcome = logs.ofProcess(GROUP, END);
    assertEquals(404, outcome.status);
    assertEquals("The process runs in a container", outcome.message);
    assertEquals(404, logs.ofProcess("none", END).status);
  }

  @Test
  public void anOlderReleaseIsNamed() throws TException {
    answer(new TApplicationException(TApplicationException.UNKNOWN_METHOD, "?"));
    Outcome outcome = logs.ofServer("b:1", END);
    assertEquals(503, outcome.status);
    assertTrue(outcome.message, outcome.message.contains("server b:1 has an older release"));
  }

  @Test
  public void anInvalidOffsetIsRefused() {
    for (String from : List.of("", "-1", "x", "9".repeat(19))) {
      assertThrows(IllegalArgumentException.class, () -> logs.ofServer("a:1", Optional.of(from)));
    }
  }
}
