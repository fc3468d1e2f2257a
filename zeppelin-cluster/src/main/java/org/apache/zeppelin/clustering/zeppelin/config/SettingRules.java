// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.storage.OwnStorage;

/** The rules that connect several settings. Pure. */
final class SettingRules {

  private SettingRules() {}

  /**
   * @throws InvalidSettingException if two settings do not fit together
   */
  static void check(Config settings) {
    long heartbeat = settings.get(Settings.HEARTBEAT_INTERVAL_MS);
    String interval = Settings.HEARTBEAT_INTERVAL_MS + ", which is " + heartbeat;
    if (settings.get(Settings.SESSION_TIMEOUT_MS) / 3 < heartbeat) {
      throw settings.wrong(Settings.SESSION_TIMEOUT_MS, "at least three times " + interval);
    }
    if (settings.get(Settings.LOAD_WINDOW_MS) < heartbeat) {
      throw settings.wrong(Settings.LOAD_WINDOW_MS, "at least " + interval);
    }
    int election = settings.get(Settings.ELECTION_TIMEOUT_MIN_MS);
    if (settings.get(Settings.ELECTION_TIMEOUT_MAX_MS) <= election) {
      throw settings.wrong(
          Settings.ELECTION_TIMEOUT_MAX_MS,
          "more than " + Settings.ELECTION_TIMEOUT_MIN_MS + ", which is " + election);
    }
    if (settings.get(Settings.RPC_CALL_MAX_BYTES) < OwnStorage.MIN_CALL_BYTES) {
      throw settings.wrong(Settings.RPC_CALL_MAX_BYTES, "at least " + OwnStorage.MIN_CALL_BYTES);
    }
    long backups = settings.get(Settings.BACKUP_INTERVAL_MS);
    if (backups > 0 && backups < 1_000) {
      throw settings.wrong(Settings.BACKUP_INTERVAL_MS, "a time such as 1d, or 0 for no backups");
    }
    if (!settings.get(Settings.MIRROR_URL).isEmpty()) {
      checkMirror(settings);
    }
  }

  private static void checkMirror(Config settings) {
    if (!settings.get(Settings.MIRROR_BRANCH).matches("\\w[\\w-]*([./]\\w[\\w-]*)*")) {
      throw settings.wrong(Settings.MIRROR_BRANCH, "a name such as main");
    }
  }
}
