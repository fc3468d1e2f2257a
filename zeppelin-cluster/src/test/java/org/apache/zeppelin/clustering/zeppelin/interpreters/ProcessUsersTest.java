// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.junit.Test;

/** Tests who may use an interpreter process. */
public class ProcessUsersTest {

  /** Zeppelin lets everybody run a missing note, so that it can report it as missing. */
  @Test
  public void nobodyMayUseTheProcessOfARemovedNote() {
    InterpreterOption option = new InterpreterOption();
    option.setPerNote(InterpreterOption.ISOLATED);
    InterpreterSetting setting = mock(InterpreterSetting.class);
    when(setting.getOption()).thenReturn(option);
    InterpreterSettingManager settings = mock(InterpreterSettingManager.class);
    when(settings.get("sample")).thenReturn(setting);
    ProcessEntry process =
        new ProcessEntry()
            .setSettingId("sample")
            .setNoteId("n1")
            .setInterpreterGroupId("sample-n1");
    Set<String> notes = new HashSet<>(Set.of("n1"));
    ProcessUsers users =
        new ProcessUsers(
            settings,
            group -> Optional.of(process),
            user -> Set.of(),
            (user, note) -> true,
            notes::contains);
    assertTrue(users.mayUse("eve", "sample-n1"));
    notes.clear();
    assertFalse(users.mayUse("eve", "sample-n1"));
  }
}
