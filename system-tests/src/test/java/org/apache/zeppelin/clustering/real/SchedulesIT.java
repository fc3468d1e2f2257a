// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes about schedules, and about the notes and runs of a lost owner. */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  CronCases.class,
  OwnerCrashCases.class,
  ContinuedRunsCases.class,
  WrongClockCases.class,
})
public class SchedulesIT {

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          // The cases choose the owners of their notes, and the leader.
          Launcher.with(Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS),
          "zeppelin.metric.enable.prometheus=true",
          // Otherwise a large note makes the owner save and release all notes before its crash.
          "zeppelin.cluster.note.idle.max.bytes=1000000000",
          // An interpreter does not close while a paragraph ignores its cancel.
          "zeppelin.cluster.interpreter.close.timeout.ms=3000",
          "zeppelin.credentials.encryptKey=0123456789abcdef") {
        @Override
        List<String> prepare(TemporaryFolder files, Path shiro) throws IOException {
          CronCases.writeExistingNote(dir());
          return super.prepare(files, shiro);
        }

        /** The long answer of {@link OwnerCrashCases} is a large part of this heap. */
        @Override
        Map<String, String> environment(TemporaryFolder files) {
          return Map.of("ZEPPELIN_MEM", "-Xmx512m");
        }

        @Override
        void begin() throws IOException, InterruptedException {
          for (int server : List.of(1, 2, 3)) {
            cluster()
                .await(
                    "the scheduler of a server without a request for notes",
                    () -> cluster().log(server),
                    log -> log.contains("NON_CLUSTERED started"));
          }
          CronCases.endExistingSchedule();
        }
      };
}
