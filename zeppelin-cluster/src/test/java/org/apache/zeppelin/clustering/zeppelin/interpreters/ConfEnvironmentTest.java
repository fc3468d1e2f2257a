// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.Map;
import org.junit.Test;

/** Tests which properties only an interpreter setting may have. */
public class ConfEnvironmentTest {

  private static final Map<String, String> SETTING = Map.of("SPARK_HOME", "/opt/spark");

  @Test
  public void acceptsTheVariablesOfTheSettingAndOrdinaryProperties() throws IOException {
    ConfEnvironment.requireUnchanged(
        SETTING, Map.of("SPARK_HOME", "/opt/spark", "spark.executorEnv.TZ", "UTC"));
  }

  @Test
  public void namesChangedAndNewVariablesAndTheLauncher() {
    Map<String, String> requested =
        Map.of("SPARK_HOME", "/other", "TZ", "UTC", "zeppelin.interpreter.launcher", "yarn");
    String message =
        assertThrows(IOException.class, () -> ConfEnvironment.requireUnchanged(SETTING, requested))
            .getMessage();
    assertEquals(
        "A %conf paragraph may not set SPARK_HOME, TZ, zeppelin.interpreter.launcher",
        message.substring(0, message.indexOf(", because")));
  }
}
