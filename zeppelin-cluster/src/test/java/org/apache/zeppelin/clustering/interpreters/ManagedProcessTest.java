// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.util.concurrent.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.junit.Rule;
import org.junit.Test;
import org.mockito.InOrder;

public class ManagedProcessTest {

  private static final InterpreterParam PARAM =
      new InterpreterParam(new ProcessRef("g", 1), "session", "a.B", "ann", Map.of());

  @Rule public final TestThreads threads = new TestThreads();

  private final LocalProcess process = mock(LocalProcess.class);
  private final ManagedProcess managed = managed(new ProcessEntry(), 60_000);

  private ManagedProcess managed(ProcessEntry value, long closeMillis) {
    Row<ProcessEntry> entry = SampleRows.process(value, 0);
    return new ManagedProcess(process, entry, () -> entry, closeMillis);
  }

  /** The process may have closed the interpreter although the answer was lost. */
  @Test
  public void sessionCanBeOpenedAgainAfterClosingItHasFailed() throws Exception {
    when(process.existing()).thenReturn(true);
    managed.createInterpreter(PARAM, sessions -> {});
    doThrow(new IllegalStateException("no answer")).when(process).closeInterpreter(any(), any());
    assertThrows(
        IllegalStateException.class,
        () -> managed.closeSession("session", () -> {}, sessions -> {}));
    managed.createInterpreter(PARAM, sessions -> {});
    verify(process, times(2)).createInterpreter("session", "a.B", "ann", Map.of());
  }

  @Test
  public void aSessionThatWasOnlyWarmedKeepsNoProcess() throws Exception {
    managed.createInterpreter(WarmUps.marked(param("warm")), sessions -> {});
    managed.createInterpreter(PARAM, sessions -> {});
    assertTrue(managed.closeSession("session", () -> {}, sessions -> {}));
  }

  @Test
  public void aWarmedSessionKeepsTheProcessOnceItIsUsed() throws Exception {
    managed.createInterpreter(WarmUps.marked(param("warm")), sessions -> {});
    managed.createInterpreter(param("warm"), sessions -> {});
    managed.createInterpreter(WarmUps.marked(param("warm").setClassName("a.C")), sessions -> {});
    managed.createInterpreter(PARAM, sessions -> {});
    assertFalse(managed.closeSession("session", () -> {}, sessions -> {}));
  }

  @Test
  public void oneCommitRecordsAllInterpretersOfASession() throws Exception {
    List<Map<String, Set<String>>> commits = new ArrayList<>();
    for (String name : List.of("a.B", "a.C", "a.B", "a.C")) {
      managed.createInterpreter(oneOfTwo(name), commits::add);
    }
    assertEquals(List.of(Map.of("session", Set.of("a.B", "a.C"))), commits);
    verify(process).createInterpreter("session", "a.B", "ann", Map.of());
    verify(process).createInterpreter("session", "a.C", "ann", Map.of());
    verify(process, never()).hasInterpreter(any(), any());
  }

  /** The process may have created the interpreter although the answer was lost. */
  @Test
  public void anInterpreterIsNotCreatedTwiceAfterAFailedCall() throws Exception {
    managed.createInterpreter(oneOfTwo("a.B"), sessions -> {});
    doThrow(new IllegalStateException("no answer"))
        .when(process)
        .createInterpreter(any(), any(), any(), any());
    assertThrows(
        IllegalStateException.class,
        () -> managed.createInterpreter(oneOfTwo("a.C"), sessions -> {}));
    when(process.hasInterpreter("session", "a.C")).thenReturn(true);
    managed.createInterpreter(oneOfTwo("a.C"), sessions -> {});
    verify(process).createInterpreter("session", "a.C", "ann", Map.of());
  }

  @Test
  public void aClosedSessionIsRecordedAgain() throws Exception {
    when(process.existing()).thenReturn(true);
    managed.createInterpreter(oneOfTwo("a.B"), sessions -> {});
    managed.closeSession("session", () -> {}, sessions -> {});
    List<Map<String, Set<String>>> commits = new ArrayList<>();
    managed.createInterpreter(oneOfTwo("a.C"), commits::add);
    assertEquals(List.of(Map.of("session", Set.of("a.B", "a.C"))), commits);
  }

  @Test
  public void anInterpreterOfTheFormerManagerIsNotCreatedAgain() throws Exception {
    ManagedProcess adopted = withSessions(60_000);
    when(process.hasInterpreter("ann", "a.B")).thenReturn(true);
    adopted.createInterpreter(oneOfTwo("a.C").setSessionId("ann"), sessions -> {});
    adopted.createInterpreter(oneOfTwo("a.B").setSessionId("ann"), sessions -> {});
    verify(process).createInterpreter("ann", "a.C", "ann", Map.of());
    verify(process, never()).createInterpreter("ann", "a.B", "ann", Map.of());
  }

  private static InterpreterParam oneOfTwo(String className) {
    return param("session").setClassName(className).setSessionClasses(Set.of("a.B", "a.C"));
  }

  @Test
  public void runsAreCancelledBeforeTheirInterpreterIsClosed() throws Exception {
    when(process.existing()).thenReturn(true);
    managed.createInterpreter(PARAM, sessions -> {});
    managed.closeSession(
        "session", () -> verify(process, never()).closeInterpreter(any(), any()), sessions -> {});
    verify(process).closeInterpreter("session", "a.B");
  }

  /** A server that hangs delays the cancellation. Other users must not wait for it. */
  @Test(timeout = 60_000)
  public void otherSessionsAreOpenedAndClosedWhileRunsAreCancelled() throws Exception {
    managed.createInterpreter(PARAM, sessions -> {});
    managed.closeSession(
        "session",
        () ->
            onAnotherThread(
                () -> {
                  managed.createInterpreter(param("second"), sessions -> {});
                  managed.createInterpreter(param("third"), sessions -> {});
                  return managed.closeSession("second", () -> {}, sessions -> {});
                }),
        sessions -> {});
    InOrder order = inOrder(process);
    order.verify(process).closeInterpreter("second", "a.B");
    order.verify(process).closeInterpreter("session", "a.B");
  }

  @Test(timeout = 60_000)
  public void aSessionThatIsBeingClosedIsOpenedAgainAfterwards() throws Exception {
    when(process.existing()).thenReturn(true);
    managed.createInterpreter(PARAM, sessions -> {});
    AtomicReference<Future<?>> opened = new AtomicReference<>();
    managed.closeSession(
        "session",
        () -> {
          AtomicReference<Thread> opener = new AtomicReference<>();
          opened.set(
              threads.start(
                  () -> {
                    opener.set(Thread.currentThread());
                    managed.createInterpreter(PARAM, sessions -> {});
                  }));
          awaitWaiting(opener);
        },
        sessions -> {});
    opened.get().get();
    InOrder order = inOrder(process);
    order.verify(process).createInterpreter("session", "a.B", "ann", Map.of());
    order.verify(process).closeInterpreter("session", "a.B");
    order.verify(process).createInterpreter("session", "a.B", "ann", Map.of());
  }

  /** The other server may hang. Users who need a new session must not wait for it. */
  @Test(timeout = 60_000)
  public void sessionsAreOpenedAndClosedWhileTheProcessIsOffered() throws Exception {
    managed.handOver(
        sessions -> {},
        version ->
            onAnotherThread(
                () -> {
                  managed.createInterpreter(PARAM, sessions -> {});
                  managed.createInterpreter(param("second"), sessions -> {});
                  return managed.closeSession("session", () -> {}, sessions -> {});
                }));
    verify(process).createInterpreter("session", "a.B", "ann", Map.of());
    verify(process).closeInterpreter("session", "a.B");
  }

  @Test
  public void theOfferIsWithdrawnBeforeAnInterpreterIsCreated() throws Exception {
    managed.createInterpreter(PARAM, sessions -> {});
    managed.handOver(sessions -> {}, version -> {});
    ManagedProcess.Record taken =
        sessions -> {
          throw new StaleException("another server manages the process", 1);
        };
    assertThrows(
        UnavailableException.class, () -> managed.createInterpreter(param("second"), taken));
    assertThrows(UnavailableException.class, () -> managed.createInterpreter(PARAM, taken));
    assertThrows(
        UnavailableException.class, () -> managed.closeSession("session", () -> {}, taken));
    verify(process).createInterpreter(any(), any(), any(), any());
    verify(process, never()).closeInterpreter(any(), any());
  }

  private ManagedProcess withSessions(long closeMillis) {
    ProcessEntry entry =
        new ProcessEntry().setSessions(Map.of("ann", Set.of("a.B"), "bob", Set.of("a.B")));
    return managed(entry, closeMillis);
  }

  @Test
  public void aFailedCloseDoesNotKeepOtherInterpretersOpen() {
    doThrow(new IllegalStateException("failed")).when(process).closeInterpreter(any(), any());
    assertThrows(IllegalStateException.class, () -> withSessions(60_000).closeSessions(() -> {}));
    verify(process).closeInterpreter("ann", "a.B");
    verify(process).closeInterpreter("bob", "a.B");
  }

  @Test(timeout = 60_000)
  public void theWaitForTheCloseOfOneSessionHasALimit() {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    doAnswer(call -> answer.join()).when(process).closeInterpreter(any(), any());
    String message =
        assertThrows(
                IllegalStateException.class,
                () -> withSessions(1).closeSession("ann", () -> {}, sessions -> {}))
            .getMessage();
    answer.complete(null);
    assertTrue(message, message.contains(Settings.INTERPRETER_CLOSE_TIMEOUT_MS.key()));
  }

  private static InterpreterParam param(String session) {
    return new InterpreterParam(PARAM).setSessionId(session);
  }

  private void onAnotherThread(Callable<?> work) {
    Futures.getUnchecked(threads.submit(work));
  }

  private static void awaitWaiting(AtomicReference<Thread> thread) {
    try {
      Await.until(
          "the thread waits",
          () -> thread.get() != null && thread.get().getState() == Thread.State.WAITING);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
