// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps large notes from exhausting the heap of a server. Start with {@link HeapRoom}.
 *
 * <p>A note may have a sixth of the smallest heap, because any server may have to load it. Typed
 * text, results of up to 1 KB, and edits that shrink a note are always saved. So is a result that
 * is no larger than the former one, unless a takeover happens during the run.
 *
 * <p>JSON has six bytes for each {@code <} and {@code >}, so an HTML table of 10 MB can take 28 MB.
 * A note with a character beyond Latin-1, such as {@code €}, counts twice, as it does in Java's
 * memory.
 *
 * <p>A server does not load a note above a fifth of its heap. While other notes fill the heap, the
 * load of a note above 1 MB waits up to 20 s, and then fails. The first import takes notes of up to
 * 1 GiB whatever the heap, and from a restored backup also damaged ones. Backups, the plain files
 * and the Git mirror also have a note that is too large to load.
 */
package org.apache.zeppelin.clustering.heap;
