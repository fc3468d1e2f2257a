// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TMemoryBuffer;
import org.apache.thrift.transport.TMemoryInputTransport;
import org.apache.zeppelin.clustering.audit.RecordedAudit;
import org.apache.zeppelin.clustering.interpreters.EventRelay;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.ProcessDirectory;
import org.apache.zeppelin.clustering.interpreters.ProcessRuns;
import org.apache.zeppelin.clustering.interpreters.RunRegistry;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.apache.zeppelin.clustering.zeppelin.interpreters.AngularVariables;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.LiveOutput;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessUsers;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SharedValues;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.RemoteInterpreterEventServer;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateAllEvent;
import org.apache.zeppelin.interpreter.thrift.RegisterInfo;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService;
import org.apache.zeppelin.interpreter.thrift.RunParagraphsEvent;
import org.junit.Before;
import org.junit.Test;
import org.mockito.ArgumentCaptor;

/** Process {@code md} sends output for paragraph {@code p}, which server {@code other} runs. */
public class EventGatewayTest {

  private static final String METHOD = "updateAllOutput";
  private static final Object[] OUTPUT = {new OutputUpdateAllEvent("note", "p", List.of())};
  private static final RegisterInfo POD = new RegisterInfo("10.0.0.7", 4000, "pod");

  private final InterpreterCluster cluster = mock(InterpreterCluster.class);
  private final ProcessDirectory processes = mock(ProcessDirectory.class);
  private final RunRegistry registry = mock(RunRegistry.class);
  private final EventRelay relay = mock(EventRelay.class);
  private final RemoteInterpreterEventServer server = mock(RemoteInterpreterEventServer.class);
  private final EventConnections connections = mock(EventConnections.class);
  private final ProcessRuns runs = mock(ProcessRuns.class);
  private final ProcessUsers users = mock(ProcessUsers.class);
  private final SharedValues values = mock(SharedValues.class);
  private final AngularVariables variables = mock(AngularVariables.class);
  private final EventGateway.Owners owners = mock(EventGateway.Owners.class);
  private final Launches launches = new Launches();
  private final InterpreterSettingManager settings = mock(InterpreterSettingManager.class);
  private final RecordedAudit audit = new RecordedAudit();
  private final EventGateway gateway =
      new EventGateway(
          cluster,
          server,
          new EventGuard(
              connections,
              launches,
              settings,
              List::of,
              runs,
              (user, note) -> false,
              user -> Optional.empty(),
              users,
              System::nanoTime),
          values,
          variables,
          mock(LiveOutput.class),
          owners,
          audit.log());

  @Before
  public void noteOfAnotherServer() throws Exception {
    when(cluster.processes()).thenReturn(processes);
    when(cluster.runs()).thenReturn(registry);
    when(registry.ofProcesses()).thenReturn(runs);
    when(cluster.events()).thenReturn(relay);
    when(registry.otherServerOf("note", "p")).thenReturn(Optional.of("other"));
    byte[] answer = answerTo(request());
    when(relay.deliver(any(), any())).thenReturn(answer);
    calls(EventCaller.certainly("md"));
    audit.turn(false);
  }

  private void calls(EventCaller caller) throws Exception {
    when(connections.caller(anyBoolean(), any())).thenReturn(caller);
    when(connections.address()).thenReturn(InetAddress.getLoopbackAddress());
  }

  private static byte[] request() throws TException {
    TMemoryBuffer request = new TMemoryBuffer(100);
    new RemoteInterpreterEventService.Client(new TBinaryProtocol(request))
        .send_updateAllOutput((OutputUpdateAllEvent) OUTPUT[0]);
    return Arrays.copyOf(request.getArray(), request.length());
  }

  private static byte[] answerTo(byte[] request) throws TException {
    TMemoryBuffer answer = new TMemoryBuffer(100);
    new RemoteInterpreterEventService.Processor<>(mock(RemoteInterpreterEventService.Iface.class))
        .process(
            new TBinaryProtocol(new TMemoryInputTransport(request)), new TBinaryProtocol(answer));
    return Arrays.copyOf(answer.getArray(), answer.length());
  }

  private static EventCall call(Set<String> unchecked, String user) {
    return argThat(
        call ->
            call.isSetInterpreterGroupId()
                && unchecked.equals(call.isSetUnchecked() ? call.getUnchecked() : Set.of())
                && Objects.equals(user, call.getUser()));
  }

  private void verifyDelivered(Set<String> unchecked) throws Exception {
    verify(relay).deliver(eq("other"), call(unchecked, null));
  }

  @Test
  public void allowedCallIsForwardedAsChecked() throws Exception {
    when(runs.ran("md", "note", "p")).thenReturn(true);
    assertNotNull(gateway.forward(METHOD, OUTPUT));
    verifyDelivered(Set.of());
  }

  @Test
  public void callForAnUnknownRunIsForwardedAsUnchecked() throws Exception {
    assertNotNull(gateway.forward(METHOD, OUTPUT));
    verifyDelivered(Set.of("md"));
  }

  @Test
  public void callOfAnUnknownProcessIsNotForwarded() throws Exception {
    calls(EventCaller.STRANGER);
    assertThrows(InterpreterRPCException.class, () -> gateway.forward(METHOD, OUTPUT));
    verify(relay, never()).deliver(any(), any());
  }

  /**
   * Handles a call of process {@code md} that another server has forwarded, and returns the result
   * of the gateway.
   */
  private Object[] received(Set<String> unchecked) throws Exception {
    EventCall call = new EventCall("md", "other", 1, ByteBuffer.wrap(request()));
    if (!unchecked.isEmpty()) {
      call.setUnchecked(unchecked);
    }
    Object[][] result = new Object[1][];
    // The hook in Zeppelin's event server makes this call.
    doAnswer(
            invocation -> {
              result[0] = gateway.forward(METHOD, invocation.getArguments());
              return null;
            })
        .when(server)
        .updateAllOutput(any());
    gateway.receive(call);
    verify(relay, never()).deliver(any(), any());
    return result[0];
  }

  @Test
  public void checkedCallIsLeftToZeppelin() throws Exception {
    assertNull(received(Set.of()));
    verify(runs, never()).ran(any(), any(), any());
  }

  @Test
  public void uncheckedCallIsCheckedHere() throws Exception {
    received(Set.of("md"));
    verify(runs).ran("md", "note", "p");
  }

  @Test
  public void valuesAreReadOnlyFromProcessesThatTheUserMayUse() throws Exception {
    when(runs.usersOf("md")).thenReturn(Set.of("ann"));
    when(users.mayUse("ann", "sh")).thenReturn(true);
    List<String> asked = new ArrayList<>();
    when(values.all(eq("md"), any(), any()))
        .thenAnswer(
            call -> {
              Predicate<String> groups = call.getArgument(1);
              Stream.of("sh", "bobs").filter(groups).forEach(asked::add);
              return List.of("value");
            });
    assertArrayEquals(
        new Object[] {List.of("value")}, gateway.forward("getAllResources", new Object[] {"md"}));
    assertEquals(List.of("sh"), asked);
    assertThrows(
        InterpreterRPCException.class,
        () -> gateway.forward("getResource", new Object[] {"{\"resourcePoolId\":\"bobs\"}"}));
    verify(values, never()).get(any());
  }

  @Test
  public void variableOfAllNotesIsSentToAllServersOnce() throws Exception {
    Object[] variable = {"md", "{\"name\":\"x\",\"object\":1}"};
    assertNull(gateway.forward("addAngularObject", variable));
    verify(relay).deliverToAll(eq("md"), any());

    Object[] ofNote = {"md", "{\"name\":\"x\",\"noteId\":\"n\",\"object\":1}"};
    when(runs.ran("md", "n", "")).thenReturn(true);
    when(owners.other("n", false)).thenReturn(Optional.empty());
    assertNull(gateway.forward("addAngularObject", ofNote));
    verify(relay).deliverToAll(any(), any());
  }

  @Test
  public void updateOfAnUnknownVariableAddsIt() throws Exception {
    Object[] variable = {"md", "{\"name\":\"x\",\"object\":1}"};
    when(variables.prepare("updateAngularObject", variable)).thenReturn(true);
    assertEquals(1, gateway.forward("updateAngularObject", variable).length);
    verify(server).addAngularObject("md", (String) variable[1]);
  }

  @Test
  public void noteIsRunByItsOwner() throws Exception {
    RunParagraphsEvent run = new RunParagraphsEvent("closed", List.of(), List.of(), "p");
    when(runs.ran("md", "closed", "p")).thenReturn(true);
    when(owners.other("closed", false)).thenReturn(Optional.empty());
    gateway.forward("runParagraphs", of(run));
    verify(server).runParagraphs(run);
    verify(owners).other("closed", false);

    when(owners.other("closed", false)).thenReturn(Optional.of("owner"));
    gateway.forward("runParagraphs", of(run));
    // The first one checks that the owner answers.
    verify(relay, times(2)).deliver(eq("owner"), call(Set.of(), null));

    when(runs.userOf("md", "p")).thenReturn(Optional.of("ann"));
    gateway.forward("runParagraphs", of(run));
    verify(relay).deliver(eq("owner"), call(Set.of(), "ann"));
  }

  @Test
  public void aNoteIsKeptWhileItsRunIsStarted() throws Exception {
    RunParagraphsEvent run = new RunParagraphsEvent("N", List.of(), List.of(), "p");
    when(runs.ran("md", "N", "p")).thenReturn(true);
    List<String> steps = new ArrayList<>();
    when(owners.keep("N"))
        .then(
            call -> {
              steps.add("keep");
              return Optional.empty();
            });
    doAnswer(call -> steps.add("release")).when(owners).endKeeping();
    doAnswer(
            call -> {
              assertNull(gateway.forward("runParagraphs", call.getArguments()));
              steps.add("start");
              throw new InterpreterRPCException("refused");
            })
        .when(server)
        .runParagraphs(run);

    assertThrows(InterpreterRPCException.class, () -> gateway.forward("runParagraphs", of(run)));
    assertEquals(List.of("keep", "start", "release"), steps);

    steps.clear();
    TMemoryBuffer request = new TMemoryBuffer(100);
    new RemoteInterpreterEventService.Client(new TBinaryProtocol(request)).send_runParagraphs(run);
    byte[] message = Arrays.copyOf(request.getArray(), request.length());
    gateway.receive(new EventCall("md", "other", 1, ByteBuffer.wrap(message)));
    assertEquals("from another server", List.of("keep", "start", "release"), steps);
  }

  @Test
  public void aProcessRepeatsARunOnlyIfItsOwnerWasGoneBefore() throws Exception {
    Object[] run = of(new RunParagraphsEvent("N", List.of("q"), List.of(), "p"));
    when(owners.other("N", false)).thenReturn(Optional.of("owner"));
    byte[] answer = answerTo(request());
    IOException lost = new IOException("no answer");
    when(relay.deliver(any(), any())).thenThrow(lost).thenReturn(answer).thenThrow(lost);
    for (Class<?> error : List.of(TException.class, InterpreterRPCException.class)) {
      assertEquals(
          error,
          assertThrows(TException.class, () -> gateway.forward("runParagraphs", run)).getClass());
    }
  }

  @Test
  public void theServerThatChecksARunWritesItsLineInTheAuditLog() throws Exception {
    audit.turn(true);
    RunParagraphsEvent run = new RunParagraphsEvent("N", List.of("q"), List.of(), "p");
    when(runs.userOf("md", "p")).thenReturn(Optional.of("ann"));
    when(owners.other(eq("N"), anyBoolean())).thenReturn(Optional.empty());
    assertThrows(InterpreterRPCException.class, () -> gateway.forward("runParagraphs", of(run)));
    verify(server, never()).runParagraphs(run);

    when(runs.ran("md", "N", "p")).thenReturn(true);
    assertNotNull(gateway.forward("runParagraphs", of(run)));
    verify(server).runParagraphs(run);

    when(owners.other("N", false)).thenReturn(Optional.of("owner"));
    when(relay.deliver(any(), any())).thenThrow(new IOException("no answer"));
    assertThrows(TException.class, () -> gateway.forward("runParagraphs", of(run)));

    // The owner checks this call.
    when(runs.ran("md", "N", "p")).thenReturn(false);
    assertThrows(TException.class, () -> gateway.forward("runParagraphs", of(run)));
    assertEquals(
        List.of(
            "ann paragraph.run refused z.run N [q] p md /a",
            "ann paragraph.run accepted z.run N [q] p md /a",
            "ann paragraph.run unknown z.run N [q] p md /a"),
        audit.take());
  }

  private BooleanSupplier watch(String noteId) {
    int before = gateway.lostStarts().count(noteId, "p");
    return () -> gateway.lostStarts().count(noteId, "p") > before;
  }

  @Test
  public void theServerOfTheCallingJobLearnsOfARefusedRun() throws Exception {
    when(runs.notesOf("md", "p")).thenReturn(List.of("here", "note"));
    BooleanSupplier here = watch("here");
    BooleanSupplier there = watch("note");
    Object[] run = of(new RunParagraphsEvent("private", List.of(), List.of(), "p"));

    assertThrows(InterpreterRPCException.class, () -> gateway.forward("runParagraphs", run));

    assertTrue(here.getAsBoolean());
    assertFalse(there.getAsBoolean());
    ArgumentCaptor<EventCall> sent = ArgumentCaptor.forClass(EventCall.class);
    verify(relay).deliver(eq("other"), sent.capture());
    doAnswer(call -> gateway.forward("checkpointOutput", call.getArguments()))
        .when(server)
        .checkpointOutput(any(), any());
    gateway.receive(sent.getValue());
    assertTrue(there.getAsBoolean());
  }

  @Test
  public void aFailedSaveOrAWrongIdIsALostStart() throws Exception {
    when(runs.notesOf("md", "p")).thenReturn(List.of("N"));
    when(runs.ran("md", "N", "p")).thenReturn(true);
    Object[] run = of(new RunParagraphsEvent("N", List.of("q"), List.of(), "p"));
    gateway.forward("runParagraphs", run);
    for (String error : List.of("java.io.IOException: Not existed paragraphId: q", "not saved")) {
      BooleanSupplier lost = watch("N");
      assertFalse(lost.getAsBoolean());
      doThrow(new InterpreterRPCException(error)).when(server).runParagraphs(any());
      assertThrows(InterpreterRPCException.class, () -> gateway.forward("runParagraphs", run));
      assertTrue(lost.getAsBoolean());
    }
  }

  @Test
  public void aJobLearnsOfTheLossOfItsManager() throws Exception {
    RunningProcess used = new RunningProcess("md", 1, "manager", "first", "host", 1, null);
    BooleanSupplier lost = gateway.lostStarts().watchManager(used);
    ProcessEntry process = new ProcessEntry().setManagerSession("first");
    when(processes.running("md")).thenReturn(Optional.of(process));
    when(processes.otherManagerOf("md")).thenReturn(Optional.of("manager"));
    assertFalse("the entry of a new process has arrived", lost.getAsBoolean());

    process.setManagerSession("second");
    assertTrue("another manager", lost.getAsBoolean());
    BooleanSupplier next = gateway.lostStarts().watchManager(used);
    assertFalse("the next job", next.getAsBoolean());

    when(relay.deliver(eq("manager"), any())).thenThrow(new IOException("it has left"));
    assertTrue("before the takeover", next.getAsBoolean());
  }

  private static Object[] of(Object argument) {
    return new Object[] {argument};
  }

  @Test
  public void registrationIsForwardedToTheServerThatWaitsForIt() throws Exception {
    calls(EventCaller.STRANGER);
    assertThrows(InterpreterRPCException.class, this::register);
    verify(relay, never()).deliver(any(), any());
    when(processes.othersWhileStarting("pod")).thenReturn(List.of("idle", "other"));
    byte[] taken = answerTo(registration());
    when(relay.deliver(eq("idle"), any())).thenThrow(new IOException("not here"));
    when(relay.deliver(eq("other"), any())).thenReturn(taken);
    assertNotNull(register());
    verifyDelivered(Set.of("pod"));
    calls(EventCaller.certainly("md"));
    assertThrows(InterpreterRPCException.class, this::register);
  }

  private Object[] register() throws Exception {
    return gateway.forward("registerInterpreterProcess", of(POD));
  }

  private static byte[] registration() throws TException {
    TMemoryBuffer request = new TMemoryBuffer(100);
    new RemoteInterpreterEventService.Client(new TBinaryProtocol(request))
        .send_registerInterpreterProcess(POD);
    return Arrays.copyOf(request.getArray(), request.length());
  }

  /**
   * Handles a registration that another server has forwarded, with the hook in Zeppelin's event
   * server.
   */
  private void receiveRegistration() throws Exception {
    doAnswer(invocation -> gateway.forward("registerInterpreterProcess", invocation.getArguments()))
        .when(server)
        .registerInterpreterProcess(any());
    TMemoryBuffer request = new TMemoryBuffer(100);
    TMemoryInputTransport answer = new TMemoryInputTransport();
    RemoteInterpreterEventService.Client client =
        new RemoteInterpreterEventService.Client(
            new TBinaryProtocol(answer), new TBinaryProtocol(request));
    client.send_registerInterpreterProcess(POD);
    byte[] message = Arrays.copyOf(request.getArray(), request.length());
    EventCall call = new EventCall("pod", "other", 1, ByteBuffer.wrap(message));
    answer.reset(gateway.receive(call.setUnchecked(Set.of("pod"))));
    client.recv_registerInterpreterProcess();
  }

  @Test
  public void forwardedRegistrationIsAcceptedOnlyForAProcessOnAnotherHost() throws Exception {
    assertThrows(InterpreterRPCException.class, this::receiveRegistration);
    ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
    when(group.getId()).thenReturn("pod");
    launches.begin(group, Set.of(), false);
    assertThrows("starts on this host", InterpreterRPCException.class, this::receiveRegistration);
    RemoteInterpreterProcess container = mock(RemoteInterpreterProcess.class);
    when(group.getRemoteInterpreterProcess()).thenReturn(container);
    // The group is not in Zeppelin's settings, as after a restart of the interpreter.
    receiveRegistration();
    verify(container).processStarted(4000, "10.0.0.7");
  }

  @Test
  public void theRegistrationOfAnotherApplicationDoesNotReachTheLauncher() throws Exception {
    ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
    RemoteInterpreterProcess container = mock(RemoteInterpreterProcess.class);
    when(group.getId()).thenReturn("pod");
    when(group.getRemoteInterpreterProcess()).thenReturn(container);
    launches.begin(group, Set.of(), false);
    when(cluster.registrationRefusal("pod")).thenReturn(Optional.of("it is of an earlier start"));
    assertThrows(InterpreterRPCException.class, this::receiveRegistration);
    verifyNoInteractions(container);
  }

  @Test
  public void aLaunchWithANameRefusesAnyOtherProcessWithoutAskingAClient() throws Exception {
    ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
    RemoteInterpreterProcess driver = mock(RemoteInterpreterProcess.class);
    when(group.getId()).thenReturn("pod");
    when(group.getRemoteInterpreterProcess()).thenReturn(driver);
    launches.begin(group, Set.of(), false).expect(nameOfLaunch(17));
    calls(EventCaller.possibly(Set.of("pod")));
    for (String other : List.of("pod", nameOfLaunch(9))) {
      assertThrows(other, InterpreterRPCException.class, () -> register(other));
    }
    verifyNoInteractions(driver);
    register(nameOfLaunch(17));
    verify(driver).processStarted(4000, "10.0.0.7");
  }

  private static String nameOfLaunch(long epoch) {
    return new LaunchMark(ClusterIdentity.NEW.completed(42), "", "pod", epoch).processName();
  }

  private void register(String name) throws TException {
    gateway.forward(
        "registerInterpreterProcess", new Object[] {new RegisterInfo("10.0.0.7", 4000, name)});
  }
}
