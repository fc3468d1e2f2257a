// SPDX-License-Identifier: Apache-2.0
/**
 * Plays the same user actions on one plain Zeppelin and on three servers, and compares all answers
 * and messages.
 *
 * <p>To add a step, write it in a {@code Group} such as {@code EditGroup}, and name a new group in
 * {@code Groups}. Run it with {@code dev/transcript.sh --only GROUP/STEP}, first with {@code
 * --self}.
 */
package org.apache.zeppelin.clustering.transcript;
