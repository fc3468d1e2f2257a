// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the metadata that releases before 0.5.0 have written. Pure functions and rules.
 *
 * <p>Each replica must get the same state from an old log, so these rules never change. Stored
 * entries are converted only by a committed log entry: a conversion of each disk by itself could
 * include uncommitted ones.
 */
package org.apache.zeppelin.clustering.migration;
