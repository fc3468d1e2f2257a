// SPDX-License-Identifier: Apache-2.0
/**
 * Executes each started paragraph once, with the code, the user and the form values of its start.
 * {@link org.apache.zeppelin.clustering.zeppelin.jobs.Jobs} creates the jobs, and {@link
 * org.apache.zeppelin.clustering.zeppelin.jobs.ParagraphJob} connects one with its paragraph. The
 * package {@code jobs} has the whole way of a job.
 */
package org.apache.zeppelin.clustering.zeppelin.jobs;
