// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.services;

/**
 * A new server has begun with own storage, and has joined a cluster that shares its remote storage.
 * It has recorded that, so the module can be created again.
 */
public final class SharedClusterException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  SharedClusterException() {
    super("The cluster has a shared storage. Start this server again");
  }
}
