// SPDX-License-Identifier: Apache-2.0
/**
 * Starts and opens Zeppelin's interpreters ahead of need. {@link
 * org.apache.zeppelin.clustering.zeppelin.warm.Warming} collects what users will need, and {@link
 * org.apache.zeppelin.clustering.zeppelin.warm.Warmer} starts it.
 */
package org.apache.zeppelin.clustering.zeppelin.warm;
