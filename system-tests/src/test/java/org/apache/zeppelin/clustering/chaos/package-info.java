// SPDX-License-Identifier: Apache-2.0

/**
 * Faults while clients work. {@code Schedule} computes the faults, {@code Nemesis} makes them, and
 * {@code Trial} starts the clients and their checks. Each server has its own machine, which ends
 * with the tool. The clients reach every server, unless its machine is unplugged or off. An agent
 * in each server ({@code chaos.agent}, which never ships) gives access to its metadata, and records
 * what the log says about processes, owners and firings. The clients' keys are {@code
 * lock/chaos-...}, which the module does not use.
 *
 * <h2>Disks</h2>
 *
 * <p>A server with a damaged log or snapshot either starts, or logs the reason and the repair,
 * which the tool then carries out. The tool damages files only while all other servers have the
 * same entries. Otherwise a minority of damaged disks could lose an acknowledged write under any
 * algorithm.
 *
 * <p>EMPTY_DISK is the only fault that leaves three servers without a majority. The follower that
 * loses its disk has acknowledged entries that only the leader has too, and the leader is cut off.
 * If the emptied server voted, these entries would be lost.
 *
 * <h2>Own storage</h2>
 *
 * <ul>
 *   <li>EMPTY_DISK and FULL_DISK affect the notes as well as the metadata.
 *   <li>FLIP_SEGMENTS and LOSE_SEGMENT kill a server, damage files of notes and start the server,
 *       which must replace them. It checks a file once a month, so damaged files get the year 1970.
 *   <li>No other disk is damaged until that server reports complete notes.
 *   <li>KILL waits until the server writes a file of a note, for 1 s at most.
 *   <li>Stored notes are not checked during the faults, because a server writes ordinary files only
 *       a minute after a change. At the end, the tool stops all servers by SIGTERM. Their plain
 *       copies must be equal and contain all acknowledged edits.
 * </ul>
 *
 * <h2>Without namespaces</h2>
 *
 * <p>{@code Proxies} replaces {@code Namespaces}, with these differences:
 *
 * <ul>
 *   <li>A cut holds back bytes, ends and new connections until it is healed. A lost packet is a
 *       pause of 200 ms, which doubles with each further loss.
 *   <li>A killed server does not refuse connections, because its proxy accepts them. Other servers
 *       detect the loss by its session.
 *   <li>FULL_DISK locks folders, because nothing can be mounted. Root gives up one capability for
 *       this.
 *   <li>The faults of machines, of fsync and of Python are left out.
 *   <li>Nothing ends on its own. The script ends what it has started, also when it is interrupted,
 *       but not when it is killed.
 * </ul>
 *
 * <h2>Suspended machines</h2>
 *
 * <p>{@code Machine} differs from a real suspension in two ways. Native waits ({@code
 * Thread.sleep}, {@code Object.wait}) use the clock of the host and end early; those of {@code
 * java.util.concurrent} do not. The clocks of interpreter processes continue.
 *
 * <h2>Adding a fault or a check</h2>
 *
 * <p>For a fault, add a constant to {@code Fault.Kind}, and its action to {@code Nemesis}. {@code
 * Schedule} may need limits for its length and its targets. If it damages a disk, add it to {@code
 * Fault.Kind.losesData}. If it may end a process, add it to {@code GraceTime.explains}. New kinds
 * change the schedules of existing seeds.
 *
 * <p>For a check, start its client in {@code Trial}, and report to {@code Findings.violation}. Then
 * disable the guarded code once, to see that the check finds it. Some defects need certain faults:
 * a late write needs PAUSE, a repeated event RESET, a wrong claim KILL_UNSEEN, and a wrong lease
 * SUSPEND.
 *
 * <h2>Running it</h2>
 *
 * <p>{@code dev/chaos.sh --seed 7 --plan} prints a schedule, and {@code dev/chaos.sh --zeppelin DIR
 * --seconds 1800 --pause-factor 3} runs for half an hour. The tool checks that the metadata is
 * linearizable, an epoch has one process, no acknowledged change is lost, and no user gets past the
 * permissions. Each outage must also get a warning in health, and no warning may come without a
 * fault.
 *
 * <p>A fault is skipped if its target has not recovered from the previous one, so check {@code
 * faults left out} in the summary. On two cores, use {@code --rest} and {@code --kinds} to get the
 * faults that you need.
 */
package org.apache.zeppelin.clustering.chaos;
