// SPDX-License-Identifier: Apache-2.0
/**
 * Starts a program that reaches whole folders under their true names, and nothing else. {@link
 * OpenFolders} lists them, and accepts none that has {@link ServerPaths}. A {@link Mechanism} of
 * Linux enforces the list, and {@link ConfinedCommand} is the result.
 */
package org.apache.zeppelin.clustering.confinement;
