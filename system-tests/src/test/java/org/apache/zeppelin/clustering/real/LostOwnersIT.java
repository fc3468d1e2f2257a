// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes about the notes and runs of an owner that is lost. The last one leaves a
 * server down.
 */
@RunWith(Suite.class)
@SuiteClasses({OwnerCrashCases.class, ContinuedRunsCases.class})
public class LostOwnersIT {

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          // The cases choose the owners of their notes.
          Launcher.with(Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS),
          // Otherwise a large note makes the owner save and release all notes before its crash.
          "zeppelin.cluster.note.idle.max.bytes=1000000000",
          // An interpreter does not close while a paragraph ignores its cancel.
          "zeppelin.cluster.interpreter.close.timeout.ms=3000",
          "zeppelin.credentials.encryptKey=0123456789abcdef") {
        /** The long answer of {@link OwnerCrashCases} is a large part of this heap. */
        @Override
        Map<String, String> environment(TemporaryFolder files) {
          return Map.of("ZEPPELIN_MEM", "-Xmx512m");
        }

        @Override
        void begin() throws IOException, InterruptedException {
          for (int server = 1; server <= SERVERS; server++) {
            int unused = server;
            cluster()
                .await(
                    "the scheduler of a server without a request for notes",
                    () -> cluster().log(unused),
                    log -> log.contains("NON_CLUSTERED started"));
          }
        }
      };
}
