// SPDX-License-Identifier: Apache-2.0
/**
 * What a server had before it joined the cluster.
 *
 * <p>{@link OriginalFiles} keeps copies of Zeppelin's files. {@link NotebookDirectory} finds notes
 * that cannot be imported. {@link InstallReport} lists what the cluster did not take over. {@link
 * NotebookUpdates} keeps the notes in Zeppelin's directory up to date after its import.
 */
package org.apache.zeppelin.clustering.install;
