// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Gives the hooks access to the module. Advice is copied into Zeppelin's classes, where dependency
 * injection does not reach. This class therefore has the only static references of the project.
 * Without a cluster, they are empty and the hooks do nothing.
 */
public final class ClusterHooks {

  private static final AtomicReference<Cluster> CLUSTER = new AtomicReference<>();

  private ClusterHooks() {}

  /** Returns null if Zeppelin runs without {@code zeppelin.cluster.addr}. */
  public static Cluster cluster() {
    return CLUSTER.get();
  }

  /** Called once, at the start of Zeppelin, if the setting is present. */
  static void set(Cluster cluster) {
    if (!CLUSTER.compareAndSet(null, cluster)) {
      throw new IllegalStateException("The cluster module has already been started");
    }
  }

  /** Returns the calls about permissions and credentials; null when there is no cluster. */
  public static ClusterAccess access() {
    Cluster present = cluster();
    return present == null ? null : present.access();
  }
}
