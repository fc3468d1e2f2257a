// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes about schedules and event ports. The last one isolates the processes of an
 * interpreter.
 */
@RunWith(Suite.class)
@SuiteClasses({CronCases.class, EventServerCases.class})
public class SchedulesIT {

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          // The cases choose the owners of their notes.
          Launcher.with(Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS),
          "zeppelin.metric.enable.prometheus=true",
          // For calls and variables between the processes of different servers.
          "zeppelin.cluster.placement.policy=spread",
          "zeppelin.cluster.values.timeout.ms=60000") {
        @Override
        List<String> prepare(TemporaryFolder files, Path shiro) throws IOException {
          CronCases.writeExistingNote(dir());
          return super.prepare(files, shiro);
        }

        /**
         * The servers are in the time zones GMT+1, GMT+2 and GMT+3. The key is not in a
         * configuration file, which an interpreter process could read.
         */
        @Override
        Map<String, String> environment(TemporaryFolder files) {
          return Map.of(
              "ZEPPELIN_JAVA_OPTS",
              RealCluster.FAST_START
                  + " -Duser.timezone=GMT+{n}"
                  + " -Dzeppelin.credentials.encryptKey=sixteen-letters!");
        }
      };
}
