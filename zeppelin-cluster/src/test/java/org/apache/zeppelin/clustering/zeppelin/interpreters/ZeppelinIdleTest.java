// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.junit.Test;

/** Which answers of a process count as work in the background. */
public class ZeppelinIdleTest {

  /** The answer is null if the process cannot tell. */
  private static boolean works(String className, boolean cautious, String answer) {
    ProcessEntry process = new ProcessEntry().setSessions(Map.of("session", Set.of(className)));
    ZeppelinProcesses processes = mock(ZeppelinProcesses.class);
    when(processes.backgroundWork(process)).thenReturn(Optional.ofNullable(answer));
    return new ZeppelinIdle(mock(InterpreterSettingManager.class), null, processes)
        .backgroundWork(process, cautious)
        .isPresent();
  }

  @Test
  public void sparkAndPythonAreKeptIfTheyCannotBeAsked() {
    for (String name : List.of("SparkInterpreter", "PythonInterpreter", "IPythonInterpreter")) {
      assertTrue(name, works(name, true, null));
      assertFalse(name, works(name, false, null));
      assertFalse(name, works(name, true, ""));
    }
  }

  @Test
  public void anyProcessIsKeptIfItIsTooBusyToAnswer() {
    assertTrue(works("ShellInterpreter", true, "no answer"));
    assertTrue(works("ShellInterpreter", false, "no answer"));
  }

  @Test
  public void anotherProcessThatCannotBeAskedIsIdle() {
    assertFalse(works("ShellInterpreter", true, null));
    assertTrue(works("ShellInterpreter", false, "drivers"));
  }
}
