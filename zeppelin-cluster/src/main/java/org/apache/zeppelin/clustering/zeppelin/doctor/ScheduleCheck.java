// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.cron.ExposedSchedules;

/** Reports the schedules that let one user run code with the credentials of another. */
final class ScheduleCheck {

  private ScheduleCheck() {}

  /**
   * Adds notes, not problems: a team can share a scheduled note on purpose.
   *
   * @param directory the value of zeppelin.cluster.dir
   */
  static void check(Path directory, Findings findings) throws IOException {
    List<String> exposed = ExposedSchedules.read(directory);
    exposed.forEach(findings::note);
    if (!exposed.isEmpty()) {
      findings.note(
          "The owners and named writers of a scheduled note can run code as the user of its"
              + " schedule. To prevent this, make that user the only owner and writer of the note");
    }
  }
}
