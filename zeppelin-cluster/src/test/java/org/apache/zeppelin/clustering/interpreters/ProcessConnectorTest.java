// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.rpc.Tunnel;
import org.apache.zeppelin.clustering.rpc.TunnelClients;
import org.apache.zeppelin.clustering.rpc.TunnelRefusedException;
import org.apache.zeppelin.clustering.rpc.TunnelRefusedException.Reason;
import org.apache.zeppelin.clustering.rpc.TunnelRequest;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/**
 * The addresses 127.0.0.1, 127.0.0.2 and 127.0.0.3 represent three machines with one server each.
 * The process runs on the first, and the server under test on the second.
 */
public class ProcessConnectorTest {

  private static final String GROUP = "sample-shared_process";
  private static final String HERE = "127.0.0.2";
  private static final String THERE = "127.0.0.1";
  private static final long EPOCH = 17;
  private static final long PATIENCE_MILLIS = 60_000;

  private final TunnelClients tunnels = mock(TunnelClients.class);
  private final MetadataView metadata = mock(MetadataView.class);
  private ServerSocket process;

  @Before
  public void start() throws IOException {
    process = new ServerSocket(0, 5, InetAddress.getByName(THERE));
    processOf(THERE);
    members(1, 2, 3);
  }

  @After
  public void stop() throws IOException {
    process.close();
  }

  private static String id(int server) {
    return "127.0.0." + server + ":6000";
  }

  private void processOf(String manager) {
    ProcessEntry entry =
        Sample.process(GROUP, "ann", ProcessState.RUNNING, manager + ":6000")
            .setHost(THERE)
            .setPort(process.getLocalPort());
    when(metadata.row(Schema.PROCESSES, GROUP))
        .thenReturn(Optional.of(SampleRows.process(entry, EPOCH)));
  }

  private void members(Integer... servers) {
    List<Row<ServerEntry>> entries =
        Stream.of(servers).map(this::member).collect(Collectors.toList());
    when(metadata.rows(Schema.SERVERS)).thenReturn(entries);
  }

  private Row<ServerEntry> member(int server) {
    ServerEntry entry =
        new ServerEntry(
            id(server), "127.0.0." + server, 7000, 8080, 1, ServerState.ONLINE, List.of(), "1");
    return SampleRows.row(Schema.SERVERS, id(server), entry, 1, 1);
  }

  private ProcessConnector connector(ProcessTls tls) {
    return new ProcessConnector(
        id(2), new Machine(HERE), () -> metadata, tls, tunnels, PATIENCE_MILLIS, System::nanoTime);
  }

  private ProcessConnection connect(ProcessTls tls) throws IOException {
    return connector(tls).connect(GROUP, THERE, process.getLocalPort(), () -> true);
  }

  private Tunnel tunnel(int server) {
    Tunnel tunnel = mock(Tunnel.class);
    when(tunnel.carrier()).thenReturn(id(server));
    return tunnel;
  }

  private Tunnel open(String host) throws IOException {
    return tunnels.open(anyString(), eq(host), anyInt(), any());
  }

  @Test
  public void onlyProcessesOnOtherMachinesNeedATunnel() {
    assertTrue(connector(ProcessTls.PREFER).handles(THERE));
    assertTrue(connector(ProcessTls.REQUIRE).handles("localhost"));
    assertFalse(connector(ProcessTls.PREFER).handles(HERE));
    assertFalse(connector(ProcessTls.OFF).handles(THERE));
  }

  @Test
  public void tunnelUsesAServerOnTheMachineOfTheProcess() throws Exception {
    processOf("127.0.0.3");
    Tunnel tunnel = tunnel(1);
    when(open(THERE)).thenReturn(tunnel);
    assertEquals(Optional.of(id(1)), connect(ProcessTls.PREFER).carrier());
  }

  @Test
  public void withoutAServerThereTheCallIsUnencryptedOrFails() throws Exception {
    processOf("127.0.0.3");
    members(2, 3);
    when(open("127.0.0.3")).thenThrow(new TunnelRefusedException(Reason.ELSEWHERE, "not here"));
    try (ProcessConnection connection = connect(ProcessTls.PREFER)) {
      assertEquals(Optional.empty(), connection.carrier());
    }
    ProcessConnector strict = connector(ProcessTls.REQUIRE);
    int port = process.getLocalPort();
    IOException refused =
        assertThrows(IOException.class, () -> strict.connect(GROUP, THERE, port, () -> false));
    assertTrue(refused.getMessage(), refused.getMessage().contains("cluster.interpreter.tls"));
  }

  @Test
  public void ifTlsIsRequiredConnectWaitsForAServerOnThatMachine() throws Exception {
    Tunnel tunnel = tunnel(1);
    members(2, 3);
    when(open(THERE)).thenReturn(tunnel);
    ProcessConnector strict = connector(ProcessTls.REQUIRE);
    BooleanSupplier wanted =
        () -> {
          members(1, 2, 3);
          return true;
        };
    ProcessConnection connection = strict.connect(GROUP, THERE, process.getLocalPort(), wanted);
    assertEquals(Optional.of(id(1)), connection.carrier());
  }

  @Test
  public void serverThatDoesNotAnswerIsRetriedUntilItsSessionEnds() throws Exception {
    int[] asked = {0};
    when(open(THERE))
        .thenAnswer(
            call -> {
              if (++asked[0] == 3) {
                members(2, 3);
              }
              throw new IOException("refused");
            });
    try (ProcessConnection connection = connect(ProcessTls.PREFER)) {
      assertEquals(Optional.empty(), connection.carrier());
    }
    assertEquals(3, asked[0]);
  }

  @Test
  public void connectFailsAtOnceIfTheProcessAcceptsNoConnection() throws Exception {
    when(open(THERE)).thenThrow(new TunnelRefusedException(Reason.SILENT, "it is gone"));
    assertThrows(TunnelRefusedException.class, () -> connect(ProcessTls.PREFER));
    verify(tunnels, times(1)).open(anyString(), anyString(), anyInt(), any());
  }

  @Test
  public void connectFailsIfTheProcessHasEnded() {
    when(metadata.row(Schema.PROCESSES, GROUP)).thenReturn(Optional.empty());
    assertThrows(IOException.class, () -> connect(ProcessTls.PREFER));
  }

  @Test
  public void tunnelsLeadOnlyToKnownProcessesOnThisMachine() throws Exception {
    ProcessConnector there =
        new ProcessConnector(
            id(1), new Machine(THERE), () -> metadata, ProcessTls.OFF, tunnels, 1, () -> 0);
    assertEquals(
        new InetSocketAddress(THERE, process.getLocalPort()),
        there.addressOf(new TunnelRequest(id(2), GROUP, EPOCH)));
    assertEquals(Reason.UNKNOWN, refusal(there, new TunnelRequest(id(2), GROUP, EPOCH - 1)));
    when(metadata.row(Schema.PROCESSES, "other")).thenReturn(Optional.empty());
    assertEquals(Reason.UNKNOWN, refusal(there, new TunnelRequest(id(2), "other", EPOCH)));
    assertEquals(
        Reason.ELSEWHERE,
        refusal(connector(ProcessTls.PREFER), new TunnelRequest(id(3), GROUP, EPOCH)));
  }

  private static Reason refusal(ProcessConnector connector, TunnelRequest request) {
    return assertThrows(TunnelRefusedException.class, () -> connector.addressOf(request)).reason();
  }
}
