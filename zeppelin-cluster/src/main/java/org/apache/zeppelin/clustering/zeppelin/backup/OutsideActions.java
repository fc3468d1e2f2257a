// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.storage.transfer.NoteCrons;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.config.DataPlaces;

/** Lists what a server does outside its cluster once it has started with a backup. */
final class OutsideActions {

  private static final int NAMED_SCHEDULES = 20;

  private OutsideActions() {}

  /** Returns lines for the administrator. They name settings, because a URL can hold a secret. */
  static List<String> of(DataPlaces server, Path backup) throws IOException {
    List<String> lines = new ArrayList<>();
    List<String> schedules = server.runsSchedules() ? NoteCrons.in(backup) : List.of();
    if (!schedules.isEmpty()) {
      boolean all = schedules.size() <= NAMED_SCHEDULES;
      lines.add(Words.count(schedules.size(), "schedule") + (all ? ":" : ", among them:"));
      schedules.stream().limit(NAMED_SCHEDULES).forEach(each -> lines.add("  " + each));
    }
    if (server.uses(Settings.RUNS_WEBHOOK_URL_FILE)) {
      lines.add("the webhook in " + Settings.RUNS_WEBHOOK_URL_FILE.key());
    }
    if (server.uses(Settings.MIRROR_URL)) {
      lines.add(line(Place.MIRROR));
    }
    if (server.keepsRemoteCopy()) {
      lines.add(line(Place.COPY));
    }
    return lines;
  }

  private static String line(Place place) {
    return place.phrase()
        + "; if another cluster has written it, only after 'zeppelin-cluster take-over "
        + place.word()
        + "'";
  }
}
