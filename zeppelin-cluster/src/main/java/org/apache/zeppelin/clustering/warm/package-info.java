// SPDX-License-Identifier: Apache-2.0
/**
 * Decides which interpreter processes are started ahead of need, where and when, and what runs in
 * them. Start with {@link org.apache.zeppelin.clustering.warm.WarmRules} and {@link
 * org.apache.zeppelin.clustering.warm.Admission}.
 *
 * <p>A warm process is attached to no note before its first use, so its end costs no variables or
 * runs. The first use and an end as unused both delete {@code warm/<group>}, so only one succeeds.
 *
 * <p>An interpreter is not warmed if it has properties from {@code %conf}, or if the note has such
 * a paragraph for it. Neither is an existing process, an impersonated one that several users share,
 * or a setting with a placeholder such as {@code #{noteId}}, which Zeppelin fills in from the first
 * paragraph.
 *
 * <p>Precode runs in the warm-up. The Angular variables that it binds to a note are lost if the
 * first note has saved ones, because Zeppelin can send those only by replacing all. Spark's ids of
 * jobs and RDDs start at higher numbers after a warm-up.
 *
 * <p>The cluster warms the interpreters of a note when a user who may run it opens it in a browser,
 * and up to four recently used ones at a login. By default, it leaves out those that start outside
 * the servers' machines. A process that {@code warm.at} has started waits an hour longer for its
 * first use.
 *
 * <p>If a user first runs other code, such as {@code %sh pip install}, the cluster replaces the
 * warm process, which would not see the new package. It also replaces unused warm processes after
 * the start or stop of any server.
 *
 * <p>A warm-up at a login or at a set time cannot consider a note's other interpreters. If that
 * puts the process on the wrong machine, its first run replaces it.
 *
 * <p>Do not undo these decisions about the speed of a start:
 *
 * <ul>
 *   <li><b>Use no class data sharing.</b> An archive is slow to create, and any process could
 *       replace it. JDK 17 rejects it if Spark's {@code conf} has any file.
 *   <li><b>Give Spark drivers no JVM options.</b> C1 alone or a low priority of C2 shortens the
 *       start, but can slow long jobs. Thresholds, exclusions and preloading gain less than starts
 *       vary.
 * </ul>
 */
package org.apache.zeppelin.clustering.warm;
