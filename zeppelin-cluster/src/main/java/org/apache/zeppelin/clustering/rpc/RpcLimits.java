// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

/** Limits and timeouts of the service port. Immutable. */
public final class RpcLimits {

  private final int maxCallBytes;
  private final int maxContainerElements;
  private final int idleTimeoutMillis;
  private final int readTimeoutMillis;
  private final int maxConnections;

  /**
   * @param maxCallBytes longest string in a request; {@link RpcClientSettings} limits answers
   * @param maxContainerElements maximum number of elements in a list or map of a request
   * @param idleTimeoutMillis an idle connection is closed after this time
   * @param readTimeoutMillis timeout of the rest of a request after its first byte, and of each
   *     further MiB; also how long the other end can go without reading an answer
   * @param maxConnections connections served at a time, each with a thread; further connections
   *     wait
   * @throws IllegalArgumentException if a value is not positive
   */
  public RpcLimits(
      int maxCallBytes,
      int maxContainerElements,
      int idleTimeoutMillis,
      int readTimeoutMillis,
      int maxConnections) {
    this.maxCallBytes = positive("maxCallBytes", maxCallBytes);
    this.maxContainerElements = positive("maxContainerElements", maxContainerElements);
    this.idleTimeoutMillis = positive("idleTimeoutMillis", idleTimeoutMillis);
    this.readTimeoutMillis = positive("readTimeoutMillis", readTimeoutMillis);
    this.maxConnections = positive("maxConnections", maxConnections);
  }

  static int positive(String name, int value) {
    if (value <= 0) {
      throw new IllegalArgumentException(name + " must be positive, not " + value);
    }
    return value;
  }

  public int maxCallBytes() {
    return maxCallBytes;
  }

  public int maxContainerElements() {
    return maxContainerElements;
  }

  public int idleTimeoutMillis() {
    return idleTimeoutMillis;
  }

  public int readTimeoutMillis() {
    return readTimeoutMillis;
  }

  public int maxConnections() {
    return maxConnections;
  }
}
