// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.Optional;

/**
 * Creates the module. The hooks find the implementation as a Java service, so that they do not
 * depend on the rest of the project.
 */
public interface ClusterStarter {

  /**
   * True if Zeppelin's settings enable the cluster. Called before any class is changed.
   *
   * @throws RuntimeException if the settings cannot be read
   */
  boolean isWanted();

  /**
   * Called at the start of Zeppelin's main method.
   *
   * @return the module, not started yet; empty without {@code zeppelin.cluster.addr}
   * @throws RuntimeException with a message that says what to change
   */
  Optional<Cluster> create();

  /**
   * Starts the module that {@link #create} returned. The hooks can already use it.
   *
   * @throws RuntimeException with a message that says what to change
   */
  void start();
}
