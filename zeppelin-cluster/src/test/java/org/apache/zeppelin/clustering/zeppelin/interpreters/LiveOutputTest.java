// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.RunRegistry;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.zeppelin.browsers.BrowserMessage;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalOutput;
import org.apache.zeppelin.interpreter.thrift.OutputAppendEvent;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateAllEvent;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateEvent;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResultMessage;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Before;
import org.junit.Test;
import org.mockito.InOrder;

/** User {@code ann} runs paragraph {@code p} of note {@code note}. */
public class LiveOutputTest {

  private static final long WAIT_MILLIS = 10_000;
  private static final String SHOWN = BrowserMessage.output("note", "p", 0, "TEXT", "secret");

  private final RunningProcess process = Sample.running("group", 1, "one");
  private final RunRegistry registry = mock(RunRegistry.class);
  private final LiveOutput.Request request = mock(LiveOutput.Request.class);
  private final NotebookServer server = mock(NotebookServer.class, RETURNS_DEEP_STUBS);
  private final Paragraph paragraph = mock(Paragraph.class, RETURNS_DEEP_STUBS);

  @Before
  public void nameParagraph() {
    when(paragraph.getId()).thenReturn("p");
    when(paragraph.getNote().getId()).thenReturn("note");
  }

  private LiveOutput running(boolean owned, boolean enabled) {
    LiveOutput live =
        new LiveOutput(
            registry,
            request,
            () -> server,
            note -> owned,
            note -> paragraph.getNote().isPersonalizedMode(),
            enabled);
    live.begin(paragraph, process, "ann", false);
    live.handle(new OutputUpdateEvent("note", "p", 0, "TEXT", "secret", null), "one");
    return live;
  }

  private NotebookSocket opens(LiveOutput live, String user, String viewed) {
    NotebookSocket socket = mock(NotebookSocket.class);
    when(socket.getUser()).thenReturn(user);
    when(server.getConnectionManager().getAssociatedNoteId(socket)).thenReturn(viewed);
    live.opened(socket);
    return socket;
  }

  private void printsThroughAnotherManager(LiveOutput live) {
    assertTrue(live.handle(new OutputAppendEvent("note", "p", 0, "next", null), "two"));
    verify(server, timeout(WAIT_MILLIS)).onOutputAppend("note", "p", 0, "next");
  }

  @Test
  public void onlyViewersOfTheNoteGetTheOutputAndOnlyDuringTheRun() throws Exception {
    LiveOutput live = running(true, true);
    verify(opens(live, "bob", "note")).send(SHOWN);
    verify(opens(live, "bob", "other"), never()).send(any());
    verify(opens(live, "bob", null), never()).send(any());
    live.end();
    verify(opens(live, "bob", "note"), never()).send(any());
  }

  /** Events do not name their user, so the runs of two users cannot be told apart. */
  @Test
  public void personalOutputIsKeptAndRequestedForItsUser() throws Exception {
    when(paragraph.getNote().isPersonalizedMode()).thenReturn(true);
    LiveOutput live = running(true, true);
    // That event has named no user.
    verify(opens(live, "ann", "note"), never()).send(any());
    String address = PersonalOutput.address("p", "ann");
    assertTrue(
        live.handle(new OutputUpdateEvent("note", address, 0, "TEXT", "secret", null), "one"));
    verify(opens(live, "ann", "note")).send(SHOWN);
    verify(opens(live, "bob", "note"), never()).send(any());
    assertTrue(live.handle(new OutputAppendEvent("note", address, 0, "next", null), "two"));
    verify(request, timeout(WAIT_MILLIS)).resend(process, "note", address);
    verify(server, never()).onOutputUpdated(any(), any(), anyInt(), any(), any());
  }

  @Test
  public void eventsWithoutIdsCauseNoError() {
    LiveOutput live = running(true, true);
    assertFalse(live.handle(new OutputUpdateEvent("note", null, 0, "TEXT", "a", null), "one"));
    assertTrue(live.handle(new OutputAppendEvent("note", null, 0, "a", null), "one"));
    verify(server, timeout(WAIT_MILLIS)).onOutputAppend("note", null, 0, "a");
  }

  @Test
  public void noOutputIsSentIfZeppelinIsSetSo() throws Exception {
    verify(opens(running(true, false), "ann", "note"), never()).send(any());
  }

  @Test
  public void outputContinuesIfTheProcessCannotSendItAgain() throws Exception {
    doThrow(new IOException("no jar")).when(request).resend(any(), any(), any());
    printsThroughAnotherManager(running(true, true));
    InOrder order = inOrder(registry, request, server);
    order.verify(registry).started(process, "note", "p", "ann");
    order.verify(request).resend(process, "note", "p");
    order.verify(server).onOutputAppend("note", "p", 0, "next");
  }

  private static ProcessEntry entry(ProcessState state, String managerSession) {
    ProcessEntry process =
        new ProcessEntry()
            .setInterpreterGroupId("group")
            .setState(state)
            .setManager("any")
            .setManagerSession(managerSession)
            .setHost("localhost");
    return process;
  }

  @Test
  public void onlyALaterManagerCausesARequest() throws Exception {
    LiveOutput live = running(true, true);
    ProcessEntry present = entry(ProcessState.RUNNING, "session");
    // The run has begun before this server applies the start of the process, and a takeover.
    live.changed(
        SampleRows.change(
            1,
            Schema.PROCESSES,
            "group",
            entry(ProcessState.STARTING, "claim"),
            entry(ProcessState.RUNNING, "a")));
    live.changed(
        SampleRows.change(2, Schema.PROCESSES, "group", entry(ProcessState.RUNNING, "a"), present));
    // A request would replace the process of the run, and then be sent with that one.
    printsThroughAnotherManager(live);
    verify(request).resend(process, "note", "p");
    live.changed(
        SampleRows.change(
            3, Schema.PROCESSES, "group", present, entry(ProcessState.RUNNING, "next")));
    verify(request, timeout(WAIT_MILLIS).times(2)).resend(any(), any(), any());
  }

  /** Zeppelin deletes the result of a paragraph when it gets the whole output. */
  @Test
  public void anAnswerAfterTheEndOfTheRunDoesNotReachZeppelin() {
    LiveOutput live = running(true, true);
    live.end();
    RemoteInterpreterResultMessage late = new RemoteInterpreterResultMessage("TEXT", "");
    assertTrue(live.handle(new OutputUpdateAllEvent("note", "p", List.of(late)), "two"));
    verify(server, never()).onOutputClear(any(), any());
    assertFalse(live.handle(new OutputUpdateAllEvent("note", "p", List.of()), "two"));
  }

  @Test
  public void theEventThatAPausedManagerForwardsLaterIsDropped() {
    for (Object late :
        List.of(
            new OutputAppendEvent("note", "p", 0, "late", null),
            new OutputUpdateEvent("note", "p", 0, "TEXT", "late", null),
            new OutputUpdateAllEvent("note", "p", List.of()))) {
      LiveOutput live = running(true, true);
      ProcessState state = ProcessState.RUNNING;
      live.changed(
          SampleRows.change(
              1, Schema.PROCESSES, "group", entry(state, "session"), entry(state, "next")));
      live.end();
      assertTrue("Zeppelin would change the result", live.handle(late, "one"));
      assertFalse(live.handle(new OutputUpdateAllEvent("note", "p", List.of()), "one"));
    }
    verify(server, never()).onOutputAppend("note", "p", 0, "late");
  }

  @Test
  public void formerOwnerDoesNotDirectTheEventsToItself() {
    printsThroughAnotherManager(running(false, true));
    verifyNoInteractions(registry, request);
  }

  @Test
  public void outputOfHeliumApplicationsIsLeftToZeppelin() {
    LiveOutput live = running(true, true);
    assertFalse(live.handle(new OutputAppendEvent("note", "p", 0, "a", "app"), "one"));
    assertFalse(live.handle(new OutputUpdateEvent("note", "p", 0, "TEXT", "a", "app"), "one"));
  }
}
