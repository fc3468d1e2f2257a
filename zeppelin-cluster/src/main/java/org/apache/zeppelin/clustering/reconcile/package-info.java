// SPDX-License-Identifier: Apache-2.0
/**
 * The background work of a server. A task says which keys are due, and has a step that brings one
 * key in order. The step reads the present state itself, so wake-ups can be merged and repeated.
 *
 * <p>{@code WorkQueue} decides which key is next, without a clock or a thread. {@code Task}
 * connects one queue with its step, its triggers and health. {@code Reconciler} has the threads of
 * all tasks.
 */
package org.apache.zeppelin.clustering.reconcile;
