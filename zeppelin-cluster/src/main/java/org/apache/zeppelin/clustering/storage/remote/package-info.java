// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps a copy of own storage in the site's remote storage, such as S3 or HDFS.
 *
 * <p>{@link CopyRule} decides from three things: the note in the cluster, its files, and its {@link
 * CopyRecord}, which says what both sides had when they last agreed. A {@link Stamp} in each
 * written file tells the cluster's own late writes from the edits of other programs. {@link
 * NoteSync} reads and acts for one note. {@link RemoteCopy} runs that on one server, the {@link
 * CopyWriter}. A stop is a {@link Handover}, and on the last server ends with {@link LastWrites}.
 */
package org.apache.zeppelin.clustering.storage.remote;
