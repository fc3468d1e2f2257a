// SPDX-License-Identifier: Apache-2.0
/**
 * The background work of a server. A task says which keys are due, and has a step that brings one
 * key in order. The step reads the present state itself, so wake-ups can be merged and repeated.
 *
 * <p>{@code WorkQueue} decides which key is next, without a clock or a thread. {@code Task}
 * connects one queue with its step, its triggers and health. {@code Reconciler} has the threads of
 * all tasks.
 *
 * <pre>{@code
 * copies = servers.reconciler().task("note-copies", this::copy).parallel(4); // in the constructor
 * copies.onRows(Schema.PATHS);               // in start(): each present row, and each change
 * copies.keys(this::outdated).every(60_000); // also these keys, once a minute
 * copies.wake(noteId);                       // or from any thread
 * copies.close();                            // in close()
 *
 * private boolean copy(String noteId) throws IOException { // catch nothing
 *   target.write(noteId, storage.read(noteId));
 *   return true;                             // false: not yet, ask again
 * }
 * }</pre>
 *
 * <p>The steps of a key never overlap. A key that throws is retried with growing pauses, and health
 * names it until its first success. A step may block, but keeps its place within {@code parallel},
 * so urgent and slow work belong in different tasks. Health also names a step that takes more than
 * 5 minutes: see {@code Task.hangsAfter}. Unit tests use {@code ManualReconciler}.
 *
 * <p>Some work keeps a thread of its own. Leases, health probes and kills for memory must work
 * while the JVM cannot create a thread. Elections, timeouts and certificates are below the
 * reconciler, which needs the metadata. {@code RetryQueue} commits in a strict order, also after
 * the reconciler has closed. Heartbeats of pages, firings and saves are due at fixed times, and no
 * state says when a single event of a login or a warm-up is due. Health names a step that hangs on
 * such a thread too.
 */
package org.apache.zeppelin.clustering.reconcile;
