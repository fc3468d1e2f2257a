// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;

/** Limits of calls between servers, for tests that do not reach them. */
public final class TestLimits {

  public static final Config SERVER = Config.DEFAULTS;
  public static final Config CLIENT =
      SERVER.with(Fixed.RPC_IDLE_MAX, 8).with(Fixed.RPC_TRUST_IDLE_MS, 50);

  private TestLimits() {}
}
