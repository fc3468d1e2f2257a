// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that need a single server. */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  ClosingCases.class,
  ShortParagraphsCases.class,
  EarlyAnswerCases.class,
  LaunchCases.class,
  StalledPagesCases.class,
  BackupCases.class,
})
public class OneServerIT {

  private static final String IDLE = "ZEPPELIN_INTERPRETER_LIFECYCLE_MANAGER_";

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers(
          // A warm start would add commits and launches.
          Launcher.with(Unusual.NO_WARMING),
          "zeppelin.metric.enable.prometheus=true",
          // ClosingCases waits for this limit.
          "zeppelin.cluster.interpreter.close.timeout.ms=12000",
          // An export must read a snapshot.
          "zeppelin.cluster.snapshot.threshold=50",
          BackupCases.OWN,
          BackupCases.KEY) {
        @Override
        int servers() {
          return 1;
        }

        @Override
        Map<String, String> environment(TemporaryFolder files) {
          return BackupCases.C_LOCALE;
        }

        /** Zeppelin's idle timeout is for ClosingCases. It applies until the first restart. */
        @Override
        String[] options(TemporaryFolder files) throws IOException {
          String manager = "org.apache.zeppelin.interpreter.lifecycle.TimeoutLifecycleManager";
          return settingsAnd(
              "--interpreter", SparkCases.INTERPRETER,
              "--interpreter", SlowInterpreter.install(files.getRoot().toPath()),
              "--set", "zeppelin.cluster.backup.dir=" + files.newFolder(),
              "--env", IDLE + "CLASS=" + manager,
              "--env", IDLE + "TIMEOUT_THRESHOLD=5000",
              "--env", IDLE + "TIMEOUT_CHECK_INTERVAL=500");
        }
      };
}
