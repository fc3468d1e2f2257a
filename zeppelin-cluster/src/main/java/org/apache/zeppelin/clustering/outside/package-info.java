// SPDX-License-Identifier: Apache-2.0
/**
 * Decides whether the cluster may act outside itself.
 *
 * <p>{@link Proof} is the rule for each act that cannot be undone. A {@link Moment} in a mark, a
 * stamp or a tag says which lineage of the cluster has made an object.
 *
 * <p>A {@link Place}, such as the branch of the Git mirror, has the {@link OwnerMark} of the one
 * cluster that writes it. A writer asks its {@link PlaceGuard} before it writes; {@link Standing}
 * has the rules. A {@link Rehearsal} pauses all writers, the schedules and the webhook.
 *
 * <p>Restarted disks elect a leader before they commit anything, so two logs never continue the
 * same life. Messages for administrators call another lineage "another history of this cluster".
 *
 * <h2>Who writes a place</h2>
 *
 * <p>The mark has the owner's identity and a moment, and {@code lock/place/} has what this cluster
 * has concluded from it. The cluster writes if it finds:
 *
 * <ul>
 *   <li>a mark of its own lineage, or neither a mark nor notes. In the copy, such a mark may be
 *       older than the start of this server, and not released. Then no running cluster may answer
 *       its question within the lease;
 *   <li>notes without a mark, if it has imported or written them, as after an upgrade;
 *   <li>another mark in the copy from which it has imported its notes, if it was never the owner,
 *       and the mark is released, or a question has no answer for its lease;
 *   <li>any other mark, also one of another lineage, after {@code take-over}. That allows one
 *       replacement of that cluster's mark.
 * </ul>
 *
 * <p>A bucket can keep each version of a file, so an idle owner only reads the mark of the copy,
 * every 5 s. A reader <b>asks</b> by adding a field to the mark, and measures the wait on its own
 * clock. The owner answers with a commit and a new mark, whose moment no clone has. It also renews
 * the mark after a change of notes or permissions, an election, or the end of a session, at most
 * every 15 s. So rolled-back disks, and a server that was cut off, find a newer mark.
 *
 * <p>The mirror's mark has no lease, because each question would be a commit. Each commit with
 * notes also updates its moment. The owner records the last mark that it has recognised as its own,
 * because the metadata keeps only 1,000 former lives. The successor at a copy also succeeds at the
 * mirror. A cluster that asks at its copy, or finds another lineage there, does not push.
 *
 * <p>A push is refused if the branch has changed, so a former owner adds no commit. It can write
 * the copy for 5 s more.
 *
 * <p>A clone of the disks takes over the copy if the original is stopped, or cannot reach the
 * storage. With a mirror but no copy, it can do so even while the original runs. After {@code
 * take-over}, the original writes its notes again, and keeps the texts of the clone.
 */
package org.apache.zeppelin.clustering.outside;
