// SPDX-License-Identifier: Apache-2.0
/** Keeps large notes from exhausting the heap of a server. Start with {@link HeapRoom}. */
package org.apache.zeppelin.clustering.heap;
