// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Comparator;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;

/**
 * Chooses the time zone of the schedules for one term of a leader. It is the zone that the log
 * records for them, because a change can skip or repeat a daily firing. The leader's own zone
 * replaces it only if all members have that one, or if there is no schedule. Not thread-safe.
 */
final class ZoneAgreement {

  private final String own;

  /** Null before the first call. */
  private String chosen;

  ZoneAgreement(String own) {
    this.own = own;
  }

  /**
   * Returns the id of the zone.
   *
   * @param view has all entries of the earlier terms
   * @param unanimous whether all members report the same zone
   */
  String zone(MetadataView view, BooleanSupplier unanimous) {
    if (chosen == null) {
      chosen =
          view.rows(Schema.ACTIVE_SCHEDULES).stream()
              .max(Comparator.comparingLong(Row::version))
              .map(newest -> newest.value().getZone())
              .orElse(own);
    }
    if (!chosen.equals(own) && unanimous.getAsBoolean()) {
      chosen = own;
    }
    return chosen;
  }
}
