// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.zeppelin.events.LocalSockets.End;
import org.apache.zeppelin.clustering.zeppelin.events.LocalSockets.Holding;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.junit.Before;
import org.junit.Test;

/**
 * The address 127.0.0.1 represents this host, and 10.0.0.2 and 10.0.0.3 other hosts. Inode 7 is the
 * caller's socket.
 */
public class CallerIdentityTest {

  private static final long INODE = 7;
  private static final long USER = 1000;

  private final LocalSockets sockets = mock(LocalSockets.class);
  private final Launches launches = new Launches();
  private final List<Row<ProcessEntry>> processes = new ArrayList<>();
  private final Map<String, Set<Long>> reporting = new HashMap<>();
  private final Set<Long> launchedHere = new HashSet<>();
  private final CallerIdentity identity =
      new CallerIdentity(
          sockets,
          launches,
          () -> processes,
          new CallerIdentity.Surroundings() {
            @Override
            public boolean isThisHost(InetAddress address) {
              return address.isLoopbackAddress();
            }

            @Override
            public Set<Long> reporting(String group) {
              return reporting.getOrDefault(group, Set.of());
            }

            @Override
            public boolean launchedHere(long pid, boolean impersonates) {
              return launchedHere.contains(pid) || impersonates;
            }
          });

  @Before
  public void oneConnection() {
    when(sockets.visible()).thenReturn(true);
    when(sockets.otherEnd(any())).thenReturn(Optional.of(new End(INODE, USER)));
    when(sockets.holds(anyLong(), anyLong())).thenReturn(Holding.NO);
    when(sockets.userOf(anyLong())).thenReturn(Optional.of(USER));
  }

  private void holds(long pid, Holding holding) {
    when(sockets.holds(pid, INODE)).thenReturn(holding);
  }

  private void process(String group, String host, long pid) {
    ProcessEntry process = new ProcessEntry();
    process.setInterpreterGroupId(group);
    process.setHost(host);
    process.setPid(pid);
    processes.add(SampleRows.process(process, processes.size()));
  }

  /** A group whose process starts on this host. */
  private static ManagedInterpreterGroup group(String id) {
    ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
    when(group.getId()).thenReturn(id);
    return group;
  }

  /** A group whose process starts on another host. */
  private static ManagedInterpreterGroup container(String id) {
    ManagedInterpreterGroup group = group(id);
    when(group.getRemoteInterpreterProcess()).thenReturn(mock(RemoteInterpreterProcess.class));
    return group;
  }

  private EventCaller from(String address) throws Exception {
    Socket socket = mock(Socket.class);
    when(socket.getInetAddress()).thenReturn(InetAddress.getByName(address));
    return identity.of(socket);
  }

  @Test
  public void localProcessIsIdentifiedByItsSocket() throws Exception {
    process("a", "127.0.0.1", 10);
    process("b", "127.0.0.1", 11);
    process("existing", "127.0.0.1", 0);
    holds(10, Holding.YES);
    EventCaller caller = from("127.0.0.1");
    assertEquals(Set.of("a"), caller.groups());
    assertTrue(caller.certain());
  }

  @Test
  public void otherLocalProcessesAreNotIdentified() throws Exception {
    process("a", "127.0.0.1", 10);
    process("elsewhere", "10.0.0.2", 10);
    holds(12, Holding.YES);
    assertEquals(Set.of(), from("127.0.0.1").groups());
  }

  @Test
  public void localProcessWithHiddenFilesIsIdentifiedByItsUser() throws Exception {
    process("a", "127.0.0.1", 10);
    process("b", "127.0.0.1", 11);
    holds(10, Holding.HIDDEN);
    holds(11, Holding.HIDDEN);
    when(sockets.userOf(11)).thenReturn(Optional.of(USER + 1));
    EventCaller caller = from("127.0.0.1");
    assertEquals(Set.of("a"), caller.groups());
    assertFalse(caller.certain());
  }

  @Test
  public void remoteProcessIsIdentifiedByItsHost() throws Exception {
    process("a", "10.0.0.2", 10);
    process("b", "10.0.0.2", 0);
    process("c", "10.0.0.3", 10);
    process("d", "127.0.0.1", 10);
    assertEquals(Set.of("a", "b"), from("10.0.0.2").groups());
  }

  @Test
  public void processWithATranslatedAddressIsIdentifiedByItsRegistration() throws Exception {
    process("pod", "10.1.1.1", 0);
    assertEquals(Set.of(), from("10.0.0.2").groups());
    InetAddress translated = InetAddress.getByName("10.0.0.2");
    launches.registered("pod", translated);
    assertEquals("no launch is in progress", Set.of(), from("10.0.0.2").groups());
    Launches.Launch launch = launches.begin(container("pod"), Set.of(), false);
    launches.registered("pod", translated);
    launches.end(launch);
    assertEquals(Set.of("pod"), from("10.0.0.2").groups());
    assertEquals(Set.of(), from("10.0.0.3").groups());
  }

  @Test
  public void localProcessIsIdentifiedByItsHostIfSocketsAreNotVisible() throws Exception {
    when(sockets.visible()).thenReturn(false);
    process("a", "127.0.0.1", 10);
    process("c", "10.0.0.3", 10);
    assertEquals(Set.of("a"), from("127.0.0.1").groups());
  }

  @Test
  public void callerOfAClosedConnectionIsNotIdentified() throws Exception {
    process("existing", "127.0.0.1", 0);
    assertEquals(Set.of("existing"), from("127.0.0.1").groups());
    when(sockets.otherEnd(any())).thenReturn(Optional.empty());
    assertEquals(Set.of(), from("127.0.0.1").groups());
  }

  @Test
  public void launchedProcessMustBeStartedByThisServer() throws Exception {
    Launches.Launch launch = launches.begin(group("new"), Set.of(9L), false);
    reporting.put("new", Set.of(9L, 10L));
    holds(10, Holding.YES);
    // The command line names the group, but an interpreter process started the process.
    assertEquals(Set.of(), from("127.0.0.1").groups());
    assertEquals(Optional.empty(), launch.pid());
    launchedHere.add(10L);
    assertEquals(Set.of("new"), from("127.0.0.1").groups());
    assertEquals(Optional.of(10L), launch.pid());
    assertEquals("the caller is on another host", Set.of(), from("10.0.0.2").groups());
    launches.end(launch);
    assertEquals(Set.of(), from("127.0.0.1").groups());
  }

  @Test
  public void olderProcessOfTheGroupIsNotTheLaunchedOne() throws Exception {
    launches.begin(group("new"), Set.of(9L), false);
    reporting.put("new", Set.of(9L));
    launchedHere.add(9L);
    holds(9, Holding.YES);
    assertEquals(Set.of(), from("127.0.0.1").groups());
  }

  @Test
  public void containerCanRegisterFromAnyHost() throws Exception {
    launches.begin(container("pod"), Set.of(), false);
    process("a", "127.0.0.1", 10);
    assertEquals(Set.of("pod"), from("10.0.0.2").groups());
    holds(10, Holding.YES);
    assertEquals(Set.of("a"), from("127.0.0.1").groups());
  }
}
