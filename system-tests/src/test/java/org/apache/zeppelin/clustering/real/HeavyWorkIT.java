// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that need Spark or large heaps. */
@RunWith(Suite.class)
@SuiteClasses({SparkCases.class, LargeNotesCases.class})
public class HeavyWorkIT {

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers(
          // The cases count processes, and choose the owners of their notes.
          Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS),
          "zeppelin.websocket.max.text.message.size=100000000",
          "zeppelin.interpreter.output.limit=100000000") {
        @Override
        String[] options(TemporaryFolder files) {
          return settingsAnd("--interpreter", SparkCases.INTERPRETER);
        }

        @Override
        Map<String, String> environment(TemporaryFolder files) {
          return Map.of("ZEPPELIN_MEM", "-Xmx1g", "ZEPPELIN_INTP_MEM", "-Xmx512m");
        }
      };
}
