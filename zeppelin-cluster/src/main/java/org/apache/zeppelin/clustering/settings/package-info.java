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
 *
 * <p>Do not undo:
 *
 * <ul>
 *   <li><b>Commit a setting before Zeppelin changes anything.</b> Otherwise a server can keep an
 *       uncommitted change. Also, if stopping a process fails, Zeppelin replaces every setting
 *       object while groups still refer to them.
 *   <li><b>Keep the entry of a removed setting.</b> Otherwise a server that has the setting in its
 *       file would add it again.
 * </ul>
 */
package org.apache.zeppelin.clustering.settings;
