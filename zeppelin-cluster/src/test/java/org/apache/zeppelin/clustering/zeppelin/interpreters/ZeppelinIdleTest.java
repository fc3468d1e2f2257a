// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.zeppelin.release.BackgroundWork;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.junit.Test;

/** Which answers of a process count as work in the background. */
public class ZeppelinIdleTest {

  private static boolean works(String className, boolean cautious, String... answers) {
    ProcessEntry process = new ProcessEntry().setSessions(Map.of("session", Set.of(className)));
    ZeppelinProcesses processes = mock(ZeppelinProcesses.class);
    when(processes.backgroundWork(process)).thenReturn(List.of(answers));
    return new ZeppelinIdle(mock(InterpreterSettingManager.class), null, processes)
        .backgroundWork(process, cautious)
        .isPresent();
  }

  @Test
  public void sparkAndPythonAreKeptIfTheyCannotBeAsked() {
    for (String name : List.of("SparkInterpreter", "PythonInterpreter", "IPythonInterpreter")) {
      assertTrue(name, works(name, true, "no such jar"));
      assertFalse(name, works(name, false, "no such jar"));
      assertFalse(name, works(name, true));
    }
  }

  @Test
  public void anyProcessIsKeptIfItIsTooBusyToAnswer() {
    assertTrue(works("ShellInterpreter", true, ZeppelinProcesses.NO_ANSWER));
    assertTrue(works("ShellInterpreter", false, ZeppelinProcesses.NO_ANSWER));
  }

  @Test
  public void anotherProcessThatCannotBeAskedIsIdle() {
    assertFalse(works("ShellInterpreter", true, "no such jar"));
    assertTrue(works("ShellInterpreter", false, BackgroundWork.ACTIVE + "drivers"));
  }
}
