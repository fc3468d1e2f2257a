// SPDX-License-Identifier: Apache-2.0
/**
 * Members of the cluster: sessions, heartbeats and load.
 *
 * <p>{@link ServerSession} keeps the session of this server. {@link LeaderSessions} runs on the
 * leader and ends the sessions of lost servers. {@link ServerLease} determines how long this server
 * may act for the cluster. {@link Servers} is the interface for other packages.
 *
 * <p>Time is measured by the monotonic clock of one machine and never compared between machines.
 *
 * <p>A server opens its session when its Zeppelin is ready. A heartbeat takes no lock of Zeppelin:
 * it sends the last report that a task has collected.
 *
 * <p><b>Keep the load of servers in the leader's memory.</b> Otherwise each change would be a log
 * entry. A new leader has all loads after one heartbeat.
 */
package org.apache.zeppelin.clustering.servers;
