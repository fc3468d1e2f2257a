// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterProperty;
import org.junit.Test;

/** Which properties the saving of an interpreter setting refuses. */
public class PropertyCheckTest {

  private static List<String> faults(String key, Object value) {
    return PropertyCheck.faults(
        SettingJson.of(
            "py",
            "python",
            new InterpreterOption(),
            Map.of(key, new InterpreterProperty(key, value)),
            List.of()));
  }

  @Test
  public void numbersAndFlagsOfJsonAreUnderstood() {
    assertEquals(List.of(), faults(Settings.IDLE_TIMEOUT_MS.key(), 36_000_000));
    assertEquals(List.of(), faults(Settings.WARM.key(), true));
    assertEquals(List.of(), faults("zeppelin.python", "python3"));
  }

  @Test
  public void warmTimesBeginWithTheSeconds() {
    assertEquals(List.of(), faults(Settings.WARM_AT.key(), "0 45 7 ? * MON-FRI"));
    for (String wrong : List.of("45 7 * * 1-5", "07:45", "0 45 7 L-29W * ?")) {
      assertEquals(wrong, 1, faults(Settings.WARM_AT.key(), wrong).size());
    }
  }
}
