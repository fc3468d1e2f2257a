// SPDX-License-Identifier: Apache-2.0
/**
 * Interpreter settings and repositories, the same on all servers.
 *
 * <p>{@link SharedSettings} commits a change first, and each server then applies it to its own
 * Zeppelin.
 *
 * <p>The adapter to Zeppelin is {@code zeppelin.settings.SettingsOfMember}.
 *
 * <p>A server gives the cluster each setting for which the metadata has no entry, so the files of
 * the first servers are merged. The repositories {@code central} and {@code local} are shared only
 * after a user has changed them, because every Zeppelin creates them with its own paths and proxy.
 * For Helium, Zeppelin changes its own list first, because enabling a package may build it. All
 * servers need the same {@code zeppelin.helium.registry}.
 */
package org.apache.zeppelin.clustering.settings;
