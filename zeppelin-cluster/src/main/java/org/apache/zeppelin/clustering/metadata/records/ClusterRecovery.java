// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** The cluster was rebuilt from the disk of one server. Immutable. */
public final class ClusterRecovery {
  private final String identity;
  private final boolean unchecked;

  public ClusterRecovery(String identity, boolean unchecked) {
    this.identity = identity;
    this.unchecked = unchecked;
  }

  /** The identity that the cluster got then. */
  public String identity() {
    return identity;
  }

  /** True until an import has locked the notes whose permissions were on the lost disks. */
  public boolean isUnchecked() {
    return unchecked;
  }
}
