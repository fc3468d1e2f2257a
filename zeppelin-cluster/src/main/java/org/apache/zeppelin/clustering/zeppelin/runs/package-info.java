// SPDX-License-Identifier: Apache-2.0

/**
 * Connects Zeppelin's ways to run a whole note to the package {@code runs}.
 *
 * <p>{@link org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns} is the entry point.
 */
package org.apache.zeppelin.clustering.zeppelin.runs;
