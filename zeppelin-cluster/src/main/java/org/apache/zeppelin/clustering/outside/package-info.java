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
 */
package org.apache.zeppelin.clustering.outside;
