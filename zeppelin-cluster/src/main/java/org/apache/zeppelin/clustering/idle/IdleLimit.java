// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.words.Words;

/** When one idle process may be stopped. Times are milliseconds without use. Immutable. */
final class IdleLimit {

  static final IdleLimit NONE = new IdleLimit(0, 0, 0, false);

  /** 0 for never. */
  final long stopMillis;

  /** From this time on, it may be stopped for a start that waits for memory; 0 for never. */
  final long evictMillis;

  /** The earlier of both; 0 if there is none. */
  final long firstMillis;

  /** How long users have to keep the process after the notice. */
  final long noticeMillis;

  /** True if users lose variables with the process. */
  final boolean variables;

  IdleLimit(long stopMillis, long evictMillis, long noticeMillis, boolean variables) {
    this.stopMillis = stopMillis;
    this.evictMillis = evictMillis;
    this.firstMillis = LongStream.of(stopMillis, evictMillis).filter(t -> t > 0).min().orElse(0);
    this.noticeMillis = Math.min(noticeMillis, firstMillis / 2);
    this.variables = variables;
  }

  /**
   * The limit of a process that users have used.
   *
   * @param properties of its interpreter, which override the settings
   * @param variables false if its users lose nothing with it
   * @throws InvalidSettingException if a property is invalid
   */
  static IdleLimit ofUsed(Config settings, Map<String, String> properties, boolean variables) {
    return new IdleLimit(
        settings.get(Settings.IDLE_TIMEOUT_MS, properties),
        settings.get(Settings.IDLE_EVICT_MS, properties),
        variables ? settings.get(Settings.IDLE_NOTICE_MS) : 0,
        variables);
  }

  /**
   * The limit of a warm process that nobody has used.
   *
   * @param purposeMillis time from its start until the run or the hour for which it was started
   * @throws InvalidSettingException if a property is invalid
   */
  static IdleLimit ofWarm(Config settings, Map<String, String> properties, long purposeMillis) {
    long limit = settings.get(Settings.IDLE_WARM_TIMEOUT_MS, properties);
    return new IdleLimit(limit == 0 ? 0 : Math.max(limit, limit + purposeMillis), 0, 0, false);
  }

  /** Has no time of day and no remaining time, so it stays true for users who come later. */
  String notice(String setting) {
    List<String> when = new ArrayList<>();
    if (stopMillis > 0) {
      when.add("after " + time(stopMillis) + " without use");
    }
    if (evictMillis > 0 && evictMillis == firstMillis && evictMillis != stopMillis) {
      when.add("after " + time(evictMillis) + " without use if another start needs its memory");
    }
    return "Interpreter "
        + setting
        + " has been idle for more than "
        + time(firstMillis - noticeMillis)
        + ". Its process is stopped "
        + String.join(", or ", when)
        + ", and its variables are lost. To keep them, run a paragraph of this interpreter.";
  }

  static String time(long millis) {
    return Words.time(Duration.ofMillis(millis));
  }
}
