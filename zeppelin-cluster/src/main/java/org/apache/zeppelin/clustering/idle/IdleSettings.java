// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.Map;
import org.apache.zeppelin.clustering.words.Words;

/** The limits for all interpreters. A property of an interpreter overrides some. Immutable. */
public final class IdleSettings {

  public static final String TIMEOUT = "zeppelin.cluster.idle.timeout.ms";
  public static final String WARM_TIMEOUT = "zeppelin.cluster.idle.warm.timeout.ms";
  public static final String EVICT = "zeppelin.cluster.idle.evict.ms";
  public static final String BUDGET = "zeppelin.cluster.placement.user.memory.mb";

  private final long timeoutMillis;
  private final long warmMillis;
  private final long evictMillis;
  private final long noticeMillis;
  final long checkMillis;
  final long budgetBytes;

  /** For the first three and the budget, 0 means no limit. */
  public IdleSettings(
      long timeoutMillis,
      long warmMillis,
      long evictMillis,
      long noticeMillis,
      long checkMillis,
      long budgetBytes) {
    this.timeoutMillis = timeoutMillis;
    this.warmMillis = warmMillis;
    this.evictMillis = evictMillis;
    this.noticeMillis = noticeMillis;
    this.checkMillis = checkMillis;
    this.budgetBytes = budgetBytes;
  }

  /**
   * The limit of a process that users have used.
   *
   * @param variables false if its users lose nothing with it
   * @throws IllegalArgumentException if a property is invalid
   */
  IdleLimit ofUsed(Map<String, String> properties, boolean variables) {
    return new IdleLimit(
        millis(properties, TIMEOUT, timeoutMillis),
        millis(properties, EVICT, evictMillis),
        variables ? noticeMillis : 0,
        variables);
  }

  /**
   * The limit of a warm process that nobody has used.
   *
   * @param purposeMillis time from its start until the run or the hour for which it was started
   * @throws IllegalArgumentException if a property is invalid
   */
  IdleLimit ofWarm(Map<String, String> properties, long purposeMillis) {
    long limit = millis(properties, WARM_TIMEOUT, warmMillis);
    return new IdleLimit(limit == 0 ? 0 : Math.max(limit, limit + purposeMillis), 0, 0, false);
  }

  private static long millis(Map<String, String> properties, String name, long otherwise) {
    String value = properties.getOrDefault(name, "").trim();
    if (value.isEmpty()) {
      return otherwise;
    }
    if (!value.matches("[0-9]{1,15}")) {
      throw new IllegalArgumentException(
          name + " is '" + Words.printable(value) + "'. Use whole milliseconds, or 0 for no limit");
    }
    return Long.parseLong(value);
  }
}
