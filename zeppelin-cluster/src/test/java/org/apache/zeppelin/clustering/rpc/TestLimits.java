// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;

/** Limits of calls between servers. */
public final class TestLimits {

  public static final Config SERVER = Config.DEFAULTS;
  public static final Config CLIENT =
      SERVER.with(Fixed.RPC_IDLE_MAX, 8).with(Fixed.RPC_TRUST_IDLE_MS, 50);

  /** For a server that is to reach its limits. */
  static final Config SMALL =
      SERVER
          .with(Settings.RPC_CALL_MAX_BYTES, 64 * 1024)
          .with(Settings.RPC_ELEMENTS_MAX, 1_000)
          .with(Settings.RPC_THREADS_MAX, 16);

  private TestLimits() {}
}
