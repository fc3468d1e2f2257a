// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import org.apache.zeppelin.clustering.idle.IdleSettings;
import org.apache.zeppelin.clustering.interpreters.MachineSettings;
import org.apache.zeppelin.clustering.interpreters.placement.PlacementSettings;
import org.apache.zeppelin.clustering.interpreters.placement.Policies;

/** Reads which server starts an interpreter process, and how many processes are allowed. */
final class PlacementReader {

  private PlacementReader() {}

  /**
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  static PlacementSettings read(SettingReader reader) {
    PlacementSettings placement = new PlacementSettings(reader);
    try {
      Policies.named(placement);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(
          PlacementSettings.POLICY, placement.policy(), "unknown policy", e.getMessage());
    }
    return placement;
  }

  /** Reads when processes that nobody uses are stopped, and the memory that a user may have. */
  static IdleSettings idle(SettingReader reader) {
    return new IdleSettings(
        reader.number(IdleSettings.TIMEOUT, 0, 0),
        reader.number(IdleSettings.WARM_TIMEOUT, 600_000, 0),
        reader.number(IdleSettings.EVICT, 0, 0),
        reader.number("zeppelin.cluster.idle.notice.ms", 900_000, 0),
        reader.number("zeppelin.cluster.idle.check.ms", 5_000, 100),
        (long) reader.whole(IdleSettings.BUDGET, 0, 0) << 20);
  }

  static MachineSettings machine(SettingReader reader) {
    return new MachineSettings(
        (long) reader.whole("zeppelin.cluster.memory.reserve.mb", 256, 0) << 20,
        reader.whole("zeppelin.cluster.idle.cpu.percent", 10, 0) / 100.0);
  }
}
