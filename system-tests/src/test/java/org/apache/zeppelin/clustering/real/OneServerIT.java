// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that need a single server. The first one counts its commits. */
@RunWith(Suite.class)
@SuiteClasses({ShortParagraphsCases.class, LaunchCases.class})
public class OneServerIT {

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers(
          // A warm start would add commits and launches.
          Launcher.with(Unusual.NO_WARMING), "zeppelin.metric.enable.prometheus=true") {
        @Override
        int servers() {
          return 1;
        }

        @Override
        String[] options(TemporaryFolder files) {
          return settingsAnd("--interpreter", SparkCases.INTERPRETER);
        }
      };
}
