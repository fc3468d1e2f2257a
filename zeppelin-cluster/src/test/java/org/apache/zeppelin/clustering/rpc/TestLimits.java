// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

/** Limits of calls between servers, for tests that do not reach them. */
public final class TestLimits {

  public static final RpcLimits SERVER = new RpcLimits(1 << 30, 100_000, 60_000, 10_000, 256);

  public static final RpcClientSettings CLIENT =
      new RpcClientSettings(
          2_000, SERVER.maxConnections() / 2, 8, 30_000, 50, SERVER.maxCallBytes());

  private TestLimits() {}
}
