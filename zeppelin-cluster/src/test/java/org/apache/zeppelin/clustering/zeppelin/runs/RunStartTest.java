// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Before;
import org.junit.Test;
import org.mockito.InOrder;
import org.mockito.MockedConstruction;

/** When the start of a run keeps the former results. */
public class RunStartTest {
  private final ZeppelinRuns.Member member = mock(ZeppelinRuns.Member.class);
  private final NoteSaver saver = mock(NoteSaver.class);
  private final Note note = new Note();
  private ZeppelinRuns runs;
  private RunCoordinator coordinator;

  @Before
  public void create() {
    ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
    when(services.config()).thenReturn(Config.DEFAULTS);
    when(member.saver()).thenReturn(saver);
    try (MockedConstruction<RunCoordinator> made = mockConstruction(RunCoordinator.class)) {
      runs = new ZeppelinRuns(services, null, null, null, null, member);
      coordinator = made.constructed().get(0);
    }
    when(coordinator.newRun(any(), any(), any(), any()))
        .thenReturn(Run.builder("run", note.getId()));
  }

  private void start() throws IOException {
    runs.runAll(note, new AuthenticationInfo("ann"), false, true, Map.of());
  }

  @Test
  public void theyAreSavedAndKeptBeforeAnotherServerCanContinueTheRun() throws IOException {
    start();
    InOrder order = inOrder(saver, member, coordinator);
    order.verify(saver).flush(note.getId());
    order.verify(member).keepResults(any());
    order.verify(coordinator).runInBackground(any(), any());
  }

  @Test
  public void aRunThatWasCommittedWithoutADriverKeepsThem() throws IOException {
    when(coordinator.presentId(note.getId())).thenReturn(Optional.of("run"));
    start();
    verify(member).keepResults(any());
  }

  @Test
  public void aStartDuringAnotherRunKeepsNothing() throws IOException {
    when(coordinator.presentId(note.getId())).thenReturn(Optional.of("other"));
    start();
    verify(member, never()).keepResults(any());
  }

  @Test
  public void aFullDiskDoesNotPreventTheRun() throws IOException {
    doThrow(new IOException("the disk is full")).when(member).keepResults(any());
    start();
    verify(coordinator).runInBackground(any(), any());
  }
}
