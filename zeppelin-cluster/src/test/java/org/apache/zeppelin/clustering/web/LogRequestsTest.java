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
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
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

  private final AppliedLog log = new AppliedLog();
  private final Peers peers = mock(Peers.class);
  private final ClusterService.Iface here = mock(ClusterService.Iface.class);
  private final LogRequests logs = new LogRequests("a:1", log.metadata(), peers, here, 1_000);

  /** Server b manages a process that server a has started on its host. */
  @Before
  public void aProcessHasMoved() {
    for (String name : List.of("a", "b")) {
      ServerEntry server =
          new ServerEntry(
              name + ":1", name + ".invalid", 2, 3, 0, ServerState.ONLINE, List.of(), "test");
      log.put(Keys.server(server.getId()), EntryValue.server(server));
    }
    ProcessEntry process = Sample.process(GROUP, "ann", ProcessState.RUNNING, "b:1");
    log.put(Keys.process(GROUP), EntryValue.process(process.setHost("a.invalid")));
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
