// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.zeppelin.release.JobQueue;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.AbstractScheduler;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Test;

public class ZeppelinGroupsTest {

  private static final String GROUP = "sh-shared";

  private final InterpreterSettingManager settings = mock(InterpreterSettingManager.class);
  private final InterpreterSetting setting = mock(InterpreterSetting.class);
  private final ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
  private final AttachedProcesses inPlace = new AttachedProcesses();
  private final CurrentParagraph current = new CurrentParagraph(noteId -> null);
  private final ZeppelinGroups groups =
      new ZeppelinGroups(settings, inPlace, (id, index) -> 0, current, id -> false);

  @Test
  public void aGroupThatIsCreatedDuringAChangeIsRemovedWithItsProcess() throws Exception {
    when(group.getId()).thenReturn(GROUP);
    when(group.values()).thenReturn(List.of());
    when(settings.getByName("sh")).thenReturn(setting);
    when(setting.getOrCreateInterpreterGroup(any())).thenReturn(group);
    when(setting.getAllInterpreterGroups()).thenReturn(new ArrayList<>(List.of(group)));
    GroupRequest request = new GroupRequest(GROUP, "sh", "sh", "ann", "note", Map.of(), Set.of());
    doAnswer(
            call -> {
              groups.fresh(request, 5);
              return null;
            })
        .doNothing()
        .when(settings)
        .removeInterpreterGroup(GROUP);
    groups.outdate(setting, 7);
    groups.forget(GROUP, 5, "its process has ended");
    verify(settings, times(2)).removeInterpreterGroup(GROUP);
  }

  /** The launch succeeds, but no majority records it. The first run then starts another process. */
  @Test
  public void queuedRunsOutliveAProcessThatNoRunHasUsed() throws Exception {
    Job<?> queued = mock(Job.class);
    when(queued.getId()).thenReturn("paragraph");
    when(queued.getStatus()).thenReturn(Job.Status.PENDING);
    OneByOne scheduler = new OneByOne();
    scheduler.submit(queued);
    sessionOfAnn(mock(RemoteInterpreter.class), scheduler);
    inPlace.remove(GROUP, 5);
    when(group.getRemoteInterpreterProcess()).thenCallRealMethod();
    when(settings.getByName("sh")).thenReturn(setting);
    when(setting.getOrCreateInterpreterGroup(any())).thenReturn(group);

    launch(5);
    groups.forget(GROUP, 5, "its process has ended");
    assertNull(group.getRemoteInterpreterProcess());
    launch(6);
    // The next launch can also come before the end of the former process.
    launch(7);
    groups.forget(GROUP, 6, "its process has ended");
    assertNotNull(group.getRemoteInterpreterProcess());
    verify(queued, never()).setStatus(Job.Status.ABORT);
    verify(settings, never()).removeInterpreterGroup(GROUP);

    inPlace.put(new AttachedProcesses.Place(process(7), group.getRemoteInterpreterProcess()));
    groups.forget(GROUP, 7, "its process has ended");
    verify(queued).setStatus(Job.Status.ABORT);
  }

  private void launch(long epoch) throws Exception {
    GroupRequest request = new GroupRequest(GROUP, "sh", "sh", "ann", "note", Map.of(), Set.of());
    assertNull(groups.fresh(request, epoch).getRemoteInterpreterProcess());
    Field process = ManagedInterpreterGroup.class.getDeclaredField("remoteInterpreterProcess");
    process.setAccessible(true);
    process.set(group, mock(RemoteInterpreterProcess.class));
  }

  /** Runs one job at a time. */
  private static final class OneByOne extends AbstractScheduler {
    OneByOne() {
      super("session of ann");
    }

    @Override
    @SuppressWarnings("rawtypes")
    public void runJobInScheduler(Job job) {}

    @Override
    public void stop(int timeout, TimeUnit unit) {
      stop();
    }
  }

  @Test
  public void runsAreCancelledWhenAnotherServerClosesTheirSession() {
    Job<?> run = mock(Job.class);
    when(run.getId()).thenReturn("paragraph");
    OneByOne scheduler = new OneByOne();
    scheduler.submit(run);
    // The process has the run.
    JobQueue.drain(scheduler);
    sessionOfAnn(mock(RemoteInterpreter.class), scheduler);
    groups.forgetSession(GROUP, 5, "bob");
    verify(run, never()).abort();
    groups.forgetSession(GROUP, 5, "ann");
    verify(run).abort();
  }

  private Job<?> runInAProcess(boolean alive) {
    Job<?> run = mock(Job.class);
    when(run.getId()).thenReturn("paragraph");
    OneByOne scheduler = new OneByOne();
    scheduler.submit(run);
    JobQueue.drain(scheduler);
    sessionOfAnn(mock(RemoteInterpreter.class), scheduler);
    when(inPlace.get(GROUP).orElseThrow().zeppelins().isRunning()).thenReturn(alive);
    return run;
  }

  @Test
  public void runsInALostProcessAreNotCancelled() {
    Job<?> run = runInAProcess(false);
    groups.stopping(GROUP, 5);
    groups.awaitCancellations(GROUP);
    verify(run, never()).abort();
  }

  @Test
  public void runsAreCancelledOnceWhenAnotherServerStopsTheirProcess() {
    Job<?> run = runInAProcess(true);
    groups.stopping(GROUP, 4);
    groups.awaitCancellations(GROUP);
    verify(run, never()).abort();
    // From the log, and from the manager.
    groups.stopping(GROUP, 5);
    groups.stopping(GROUP, 5);
    groups.awaitCancellations(GROUP);
    verify(run).abort();
  }

  /** The scheduler of the session does not contain such a run. */
  @Test
  public void aRunThatHasBegunAgainIsCancelledWhenItsSessionIsClosed() {
    sessionOfAnn(mock(RemoteInterpreter.class), new OneByOne());
    // Has no interpreter while it waits until its second process has been stopped.
    Paragraph run = mock(Paragraph.class);
    current.begin(run, null);
    current.needs(process(4));
    assertTrue(current.beginAgain("ann"));
    groups.forgetSession(GROUP, 5, "ann");
    verify(run).abort();
    current.end();
    assertEquals(List.of(), current.begunAgainIn(GROUP, Set.of("ann")));
  }

  @Test
  public void aRunThatHasBegunAgainContinuesWhenAnotherSessionIsClosed() {
    sessionOfAnn(mock(RemoteInterpreter.class), new OneByOne());
    Paragraph run = mock(Paragraph.class);
    current.begin(run, null);
    current.needs(process(4));
    assertTrue(current.beginAgain("bob"));
    groups.forgetSession(GROUP, 5, "ann");
    verify(run, never()).abort();
  }

  private static RunningProcess process(long epoch) {
    return new RunningProcess(GROUP, epoch, "manager", "session", "host", 1, PropertyDiffs.none());
  }

  private void sessionOfAnn(RemoteInterpreter interpreter, OneByOne scheduler) {
    when(interpreter.getSessionId()).thenReturn("ann");
    when(interpreter.getProperty(any(), any())).thenReturn("true");
    when(interpreter.getScheduler()).thenReturn(scheduler);
    when(group.getId()).thenReturn(GROUP);
    when(group.values()).thenReturn(new ArrayList<>(List.of(List.of(interpreter))));
    when(settings.getInterpreterGroupById(GROUP)).thenReturn(group);
    inPlace.put(new AttachedProcesses.Place(process(5), mock(RemoteInterpreterProcess.class)));
  }
}
