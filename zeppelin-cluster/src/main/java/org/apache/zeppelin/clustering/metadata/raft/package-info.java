// SPDX-License-Identifier: Apache-2.0
/**
 * Replicates the metadata map with Apache Ratis.
 *
 * <p>{@link MetadataServer} is the entry point. Other packages use the map through {@link
 * RaftMetadata}. A write goes through {@link Writes}, {@link WriteBatcher} and {@link LeaderRouter}
 * to the leader, and {@link ReplicatedMachine} applies it on each server. {@link Reads} makes reads
 * linearizable. {@link StartupDecision} decides whether a server whose disk is empty may vote.
 * {@link RaftOptions} has the settings of Ratis with their reasons.
 *
 * <p>The effects of commands are defined in {@code metadata.state}.
 *
 * <p>Up to seven servers vote, and the others are Raft listeners.
 *
 * <p>Do not undo these decisions, besides those in docs/design/metadata.md:
 *
 * <ul>
 *   <li><b>Flush the vote.</b> Ratis replaces the file with its term and vote without an fsync of
 *       the directory. After a power loss, a server could vote for a second leader in the same
 *       term.
 *   <li><b>Keep a hard link to the flushed vote</b> ({@code RaftFiles}). On a full disk, Ratis
 *       replaces that file by an empty one.
 *   <li><b>Let a server with a hanging disk refuse Raft's messages.</b> Ratis waits for the disk
 *       while it holds the locks of the server and of the log. The answer to a poll needs the
 *       second lock.
 *   <li><b>Write no log entry for the commit index.</b> Ratis's default doubles the entries, and
 *       each write takes longer.
 *   <li><b>Notify a follower of a commit only after its flush.</b> Otherwise it may report too high
 *       a commit index. It then gets no notification for 300 ms, which delays reads.
 *   <li><b>Let the servers of a large cluster poll in turns.</b> Otherwise the calls grow with the
 *       square of the number of servers.
 *   <li><b>Start a joining server as the only listener of its own configuration.</b> With an empty
 *       configuration, it acts as a follower, and shuts down at the first election.
 *   <li><b>Run no election timer on a listener</b> ({@code ListenerTimer}). It can deadlock with
 *       the promotion to a voter.
 *   <li><b>Stay at Ratis 3.3.0.</b> The build cannot resolve {@code ratis-metrics-default} of
 *       3.3.1. By its source, that release also keeps the first list of members in {@code
 *       raft-meta.bootstrap} and refuses another one, and it stops if it cannot write {@code
 *       raft-meta.conf}. An upgrade must handle both in {@code RaftFiles}.
 * </ul>
 */
package org.apache.zeppelin.clustering.metadata.raft;
