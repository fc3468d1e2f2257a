// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import org.apache.zeppelin.clustering.interpreters.ProcessDirectory;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.notebook.Note;
import org.junit.Before;
import org.junit.Test;

public class AngularVariablesTest {

  private static final String GROUP = "spark-shared_process";
  private static final String NOTE = "2ABC";

  private final ProcessDirectory processes = mock(ProcessDirectory.class);
  private final InterpreterSettingManager settings = mock(InterpreterSettingManager.class);
  private final ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
  private final AngularObjectRegistry registry = new AngularObjectRegistry(GROUP, null);
  private final AngularVariables variables =
      new AngularVariables(processes, settings, id -> true, new JobQueues(false));
  private final Note note = mock(Note.class);

  @Before
  public void useAProcess() {
    when(processes.running()).thenReturn(List.of(new ProcessEntry().setInterpreterGroupId(GROUP)));
    when(settings.getInterpreterGroupById(GROUP)).thenReturn(group);
    when(group.getRemoteInterpreterProcess()).thenReturn(mock(RemoteInterpreterProcess.class));
    when(group.getAngularObjectRegistry()).thenReturn(registry);
    when(note.getId()).thenReturn(NOTE);
    when(note.getAngularObjects(GROUP)).thenReturn(List.of(saved("changed"), saved("missing")));
    registry.add("changed", "here", NOTE, null);
    registry.add("new", "here", NOTE, null);
  }

  private static AngularObject<?> saved(String name) {
    return new AngularObjectRegistry(GROUP, null).add(name, "saved", NOTE, null);
  }

  private Object value(String name) {
    AngularObject<?> object = registry.get(name, NOTE, null);
    return object == null ? null : object.get();
  }

  @Test
  public void aNoteOfAnotherServerHasItsSavedValues() {
    variables.restore(note, true);
    assertEquals("saved", value("changed"));
    assertEquals("saved", value("missing"));
    assertNull(value("new"));
  }

  /** A server can claim its own notes again, for example after its session has expired. */
  @Test
  public void newerValuesOfTheSameOwnerAreKept() {
    variables.restore(note, false);
    assertEquals("here", value("changed"));
    assertEquals("saved", value("missing"));
    assertEquals("here", value("new"));
  }
}
