// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

/** The thresholds of {@link MachineWatch}. Immutable. */
public final class MachineSettings {

  private static final int RESERVES_IN_SMALL_MACHINE = 10;

  private final long reserveBytes;
  final double busyCores;

  /**
   * @param reserveBytes memory that interpreter processes must leave free; 0 for no guard
   * @param busyCores CPU use from which a process is not idle; 0 if CPU use does not count
   */
  public MachineSettings(long reserveBytes, double busyCores) {
    this.reserveBytes = reserveBytes;
    this.busyCores = busyCores;
  }

  long reserveBytes(long capacity) {
    return Math.min(reserveBytes, capacity / RESERVES_IN_SMALL_MACHINE);
  }
}
