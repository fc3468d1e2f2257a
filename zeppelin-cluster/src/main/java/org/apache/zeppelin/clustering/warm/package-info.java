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
 */
package org.apache.zeppelin.clustering.warm;
