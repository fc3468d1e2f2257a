// SPDX-License-Identifier: Apache-2.0
/**
 * What a note records about the code that users have started. A <em>job</em> executes one paragraph
 * once; a <em>run</em> executes a whole note, by one job for each paragraph. No class has a clock,
 * a thread or a socket. Start with {@link org.apache.zeppelin.clustering.jobs.JobList}.
 */
package org.apache.zeppelin.clustering.jobs;
