// SPDX-License-Identifier: Apache-2.0
/**
 * Connects scheduled notes in Zeppelin's Quartz scheduler to the cluster.
 *
 * <p>{@link ScheduledNotes} is the entry point. Each firing is assigned to one server in {@code
 * cron}.
 *
 * <h2>Changes that need a confirmation</h2>
 *
 * <p>Besides another text, these are changes: moving, removing, enabling or disabling a paragraph,
 * another default interpreter, and setting a revision. So is a value of a {@code ${...}} form,
 * unless the text has it as the default or as an option. Titles, layout and results are not.
 *
 * <p>Saving another text of a paragraph confirms that text, by REST or as the only page of the
 * note. A clone, a revision or an exported file has the unconfirmed changes of its original. Other
 * code that an administrator imports, or that a new cluster finds at its first start, is confirmed.
 */
package org.apache.zeppelin.clustering.zeppelin.cron;
