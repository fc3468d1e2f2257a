// SPDX-License-Identifier: Apache-2.0
/**
 * Finds out which operations keep failing for the users of this server, whatever the cause is.
 *
 * <p>The few places that all requests pass report their outcomes to {@link Operations}. A {@link
 * Spell} decides when failures are more than an accident. Heartbeats carry the result to the
 * leader, and the package {@code web} turns it into sentences.
 *
 * <p>Nothing counts that a user can cause: errors of code, wrong passwords, a user's limits,
 * refused requests, or starts of a group with properties from {@code %conf}. The output of code
 * decides nothing, and is never quoted. An interpreter that lacks a program counts, because no user
 * can repair that. A process without the module's jar cannot say whether its interpreter has
 * opened, so each job that reaches it counts as a success.
 *
 * <p>Failing operations do not change readiness: a cause that hits all servers would take all of
 * them out.
 *
 * <p>Health names an operation that has kept failing for 10 s, because an election or a takeover
 * causes shorter failures. The report ends after a success, or 10 minutes after the last failure. A
 * background task is also named if it hangs: work on all notes after 6 hours, and {@code
 * server-report} after 25 s.
 *
 * <p>Health also names a server whose Zeppelin, interpreters, time zone or settings differ from the
 * others. That becomes a warning only 15 minutes after the last start, so that one server after the
 * other can change, unless the setting grants rights.
 *
 * <p>Each server tests its disks once a second. If all disks stall, each server keeps its work.
 * Users can then read their open notes, but edits wait or fail.
 */
package org.apache.zeppelin.clustering.health;
