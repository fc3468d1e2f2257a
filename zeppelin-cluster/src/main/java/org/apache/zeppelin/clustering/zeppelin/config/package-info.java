// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the table in {@code config} from Zeppelin's settings, once at the start.
 *
 * <p>{@link ClusterSettings} checks the values together, and fills in what follows from them.
 *
 * <p>{@link MenuEntry} changes a setting of Zeppelin, to add the page "Cluster" to its menu.
 *
 * <p>Settings of interpreters are in {@code zeppelin.settings}.
 */
package org.apache.zeppelin.clustering.zeppelin.config;
