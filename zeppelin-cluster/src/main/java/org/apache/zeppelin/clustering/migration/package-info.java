// SPDX-License-Identifier: Apache-2.0
/**
 * Reads and converts the data of old releases. Start with {@code OldFormats}. {@code StorageChange}
 * moves a cluster from a shared storage to the disks of its servers.
 *
 * <p>Each replica must get the same state from an old log, so its rules never change. Stored
 * entries are converted only by a committed log entry: a conversion of each disk by itself could
 * include uncommitted ones.
 */
package org.apache.zeppelin.clustering.migration;
