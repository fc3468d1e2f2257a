// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.List;

/** The usual reasons for which test servers lack a default of the module. */
public enum Unusual {
  /**
   * For a test that counts processes or expects their start, and whose browsers open notes with an
   * interpreter that is warmed by default, such as md or python. The sample interpreter is not. An
   * interpreter setting of the test can also have the property of the same name.
   */
  NO_WARMING("zeppelin.cluster.warm=false"),

  /**
   * For a test that chooses the owner of a note, and uses it for 10 s or longer with one page on
   * another server. The note would move there.
   */
  FIXED_OWNERS("zeppelin.cluster.note.move.ms=0"),

  /**
   * For a test on several machines whose code uses no local files, and starts by REST or by a
   * schedule while a machine is away. It would wait for its home.
   */
  NO_HOMES("zeppelin.cluster.placement.policy=least-loaded"),

  /**
   * For a test that an election would disturb. On two cores, the starts of another class can delay
   * a heartbeat beyond the default of 600 ms.
   */
  LONG_ELECTIONS(
      "zeppelin.cluster.election.timeout.min.ms=2000",
      "zeppelin.cluster.election.timeout.max.ms=4000");

  /** As NAME=VALUE. */
  final List<String> settings;

  Unusual(String... settings) {
    this.settings = List.of(settings);
  }
}
