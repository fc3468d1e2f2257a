// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

/** Timeouts and limits for connections to other servers. Immutable. */
public final class RpcClientSettings {

  private final int connectTimeoutMillis;
  final int maxPerServer;
  final int maxIdlePerServer;
  final int idleExpiryMillis;
  final int trustIdleMillis;
  final int maxCallBytes;

  /**
   * @param connectTimeoutMillis timeout of a connect
   * @param maxPerServer connections to one server at the same time; further calls wait for one of
   *     them. If the other server had to make them wait, nobody could tell whether it has received
   *     their requests
   * @param maxIdlePerServer idle connections that are kept per server
   * @param idleExpiryMillis an idle connection is closed after this time; must be less than the
   *     servers' {@link RpcLimits#idleTimeoutMillis}
   * @param trustIdleMillis a connection that was idle for longer is checked before use, which takes
   *     1 ms
   * @param maxCallBytes longest string in an answer
   * @throws IllegalArgumentException if a value is not positive
   */
  public RpcClientSettings(
      int connectTimeoutMillis,
      int maxPerServer,
      int maxIdlePerServer,
      int idleExpiryMillis,
      int trustIdleMillis,
      int maxCallBytes) {
    this.connectTimeoutMillis = RpcLimits.positive("connectTimeoutMillis", connectTimeoutMillis);
    this.maxPerServer = RpcLimits.positive("maxPerServer", maxPerServer);
    this.maxIdlePerServer = RpcLimits.positive("maxIdlePerServer", maxIdlePerServer);
    this.idleExpiryMillis = RpcLimits.positive("idleExpiryMillis", idleExpiryMillis);
    this.trustIdleMillis = RpcLimits.positive("trustIdleMillis", trustIdleMillis);
    this.maxCallBytes = RpcLimits.positive("maxCallBytes", maxCallBytes);
  }

  public int connectTimeoutMillis() {
    return connectTimeoutMillis;
  }
}
