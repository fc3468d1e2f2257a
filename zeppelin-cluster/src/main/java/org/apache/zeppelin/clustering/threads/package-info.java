// SPDX-License-Identifier: Apache-2.0
/**
 * Threads, executors and locks of the module. Start with {@link DaemonThreads}.
 *
 * <p>Guava is not used for them: the simulator controls only the locks and threads of the module's
 * own classes.
 */
package org.apache.zeppelin.clustering.threads;
