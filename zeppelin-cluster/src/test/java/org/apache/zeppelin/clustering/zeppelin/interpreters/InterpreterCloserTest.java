// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.PendingConf;
import org.apache.zeppelin.clustering.interpreters.ProcessUse;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.junit.Before;
import org.junit.Test;

public class InterpreterCloserTest {

  private static final String GROUP = "sh-shared";

  private final InterpreterCluster cluster = mock(InterpreterCluster.class);
  private final ProcessUse use = mock(ProcessUse.class);
  private final Metadata metadata = mock(Metadata.class);
  private final ProcessEntry process =
      new ProcessEntry().setSessions(Map.of("ann", Set.of("a.B"), "bob", Set.of("a.B")));

  /** Otherwise Mockito replaces {@code wait()}. */
  private final ManagedInterpreterGroup group =
      mock(ManagedInterpreterGroup.class, CALLS_REAL_METHODS);

  private final ZeppelinGroups groups = mock(ZeppelinGroups.class);
  private final InterpreterCloser closer =
      new InterpreterCloser(cluster, metadata, groups, new AttachedProcesses(), () -> false);

  @Before
  public void run() {
    when(cluster.conf()).thenReturn(mock(PendingConf.class));
    when(cluster.use()).thenReturn(use);
    MetadataView view = mock(MetadataView.class, CALLS_REAL_METHODS);
    when(metadata.local()).thenReturn(view);
    when(view.row(Schema.PROCESSES, GROUP)).thenReturn(Optional.of(SampleRows.process(process, 0)));
    doReturn(GROUP).when(group).getId();
  }

  /** Zeppelin holds the lock of the group here, and needs it to open a session. */
  private void close() {
    synchronized (group) {
      closer.closeSession(group, "ann");
    }
  }

  @Test(timeout = 60_000)
  public void otherSessionsCanBeOpenedWhileTheClusterClosesOne() throws Exception {
    CompletableFuture<Boolean> opened = new CompletableFuture<>();
    doAnswer(
            call -> {
              CompletableFuture.runAsync(
                      () -> {
                        synchronized (group) {
                          opened.complete(true);
                        }
                      })
                  .join();
              return null;
            })
        .when(use)
        .closeSession(GROUP, "ann");
    close();
    assertTrue(opened.isDone());
  }

  @Test
  public void noSessionIsOpenedWhileTheProcessEndsWithItsLastOne() throws Exception {
    process.setSessions(Map.of("ann", Set.of("a.B")));
    AtomicBoolean locked = new AtomicBoolean();
    doAnswer(
            call -> {
              locked.set(Thread.holdsLock(group));
              return null;
            })
        .when(use)
        .closeSession(GROUP, "ann");
    // After 0.12.1, Zeppelin calls this without the lock.
    closer.closeSession(group, "ann");
    assertTrue(locked.get());
  }

  /** A run may start the next process meanwhile. */
  @Test
  public void aGroupWithoutAProcessIsClosedOnlyOnThisServer() throws Exception {
    when(metadata.local().row(Schema.PROCESSES, GROUP)).thenReturn(Optional.empty());
    RemoteInterpreter interpreter = new RemoteInterpreter(new Properties(), "bob", "a.B", "bob");
    doReturn(List.of(List.of(interpreter))).when(group).values();
    close();
    closer.closeGroup(group);
    verify(groups).abortAndDrop(group, "ann");
    verify(groups).abortAndDrop(group, "bob");
    verify(use, never()).closeSession(GROUP, "ann");
    verify(use, never()).stop(GROUP);
  }

  @Test
  public void confPropertiesEndOnlyWithTheRestartOfTheLastSession() {
    doReturn(List.of()).when(group).values();
    closer.closeGroup(group);
    close();
    verify(cluster.conf()).drop(GROUP, "ann", false);
    verifyNoMoreInteractions(cluster.conf());
    process.setSessions(Map.of("ann", Set.of("a.B")));
    close();
    verify(cluster.conf()).drop(GROUP, "ann", true);
  }

  @Test
  public void aSessionThatCannotBeClosedIsReported() throws Exception {
    doThrow(new IOException("host1:6000 does not answer")).when(use).closeSession(GROUP, "ann");
    String message = assertThrows(IllegalStateException.class, this::close).getMessage();
    assertEquals(
        "Could not close session ann of interpreter group sh-shared: host1:6000 does not answer",
        message);
  }
}
