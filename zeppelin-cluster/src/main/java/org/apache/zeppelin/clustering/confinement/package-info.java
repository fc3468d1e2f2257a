// SPDX-License-Identifier: Apache-2.0
/**
 * Starts a program that cannot read or change the files of its server. {@link FileRules} says which
 * files, a {@link Mechanism} of Linux enforces that, and {@link ConfinedCommand} is the result.
 */
package org.apache.zeppelin.clustering.confinement;
