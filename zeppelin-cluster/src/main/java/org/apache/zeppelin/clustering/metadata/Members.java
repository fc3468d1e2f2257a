// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.List;

/** Reads and changes the members of the cluster. Thread-safe. */
public interface Members {

  /**
   * Returns the members according to this server's copy of the Raft log, not to a setting. Does not
   * block.
   */
  Membership present();

  /** Returns those of the servers that run and belong to no cluster. Blocks while it asks them. */
  List<String> waiting(List<String> servers);

  /**
   * Adds a server that is running and waits to join. Blocks until the change is committed. Has no
   * effect if the server is already a member.
   *
   * @param server {@code host:port}
   * @throws MetadataException if the server cannot be added; the message gives the reason
   */
  void add(String server);

  /**
   * Removes a server from the cluster. Blocks until the change is committed.
   *
   * @throws MetadataException if the server cannot be removed; the message gives the reason
   */
  void remove(String server);

  /**
   * Makes a server the leader. Blocks until it leads.
   *
   * @throws MetadataException if the server cannot become the leader; the message gives the reason
   */
  void lead(String server);
}
