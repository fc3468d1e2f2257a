// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** From where a cluster with a copy has taken its first notes. */
public enum CopySource {
  STORAGE,
  BACKUP
}
