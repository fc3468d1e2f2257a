// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.settings;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;

/** State of a setting, as far as a change needs it. Immutable. */
final class SettingState {

  static final SettingState NOTHING = new SettingState(0, false, "");

  private final long version;
  private final boolean there;
  private final String failure;

  /**
   * @param failure why this server could not apply the entry; empty if it could
   */
  SettingState(long version, boolean there, String failure) {
    this.version = version;
    this.there = there;
    this.failure = failure;
  }

  static SettingState of(Optional<Row<SettingEntry>> entry) {
    return entry.map(e -> new SettingState(e.version(), e.value().isSetJson(), "")).orElse(NOTHING);
  }

  long version() {
    return version;
  }

  /** False if the setting was removed or never existed. */
  boolean there() {
    return there;
  }

  Optional<String> failure() {
    return failure.isEmpty() ? Optional.empty() : Optional.of(failure);
  }
}
