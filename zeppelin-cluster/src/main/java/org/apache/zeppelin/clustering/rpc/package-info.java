// SPDX-License-Identifier: Apache-2.0
/**
 * Thrift calls between servers, over mutual TLS.
 *
 * <p>{@link RpcClients} keeps connections and sends calls; {@link RpcServer} receives them. {@link
 * FragmentTransport} sends large calls in pieces. {@link TunnelServer} forwards calls to
 * interpreter processes on its machine.
 *
 * <p>The calls are defined in {@code ClusterService.thrift}. Who may connect is decided in {@code
 * security}.
 *
 * <p>Each call has its own connection until it is answered, and each connection occupies a thread
 * of the called server. Calls beyond the limit wait on the calling server, where it is certain that
 * they were not sent.
 *
 * <p>A tunnel leads only to a process on the server's own machine that the metadata has under the
 * requested epoch. It ends with the session of either server. Three calls to a process never use
 * one, and contain nothing secret: the check whether it lives, the request to end, and the request
 * to report to another manager.
 *
 * <p>A call may have any size up to {@code zeppelin.cluster.rpc.call.max.bytes}, and a large one
 * delays no other. The error of a failed call tells whether it may have been executed. Such a call
 * is repeated only if that is harmless.
 *
 * <p>Do not undo:
 *
 * <ul>
 *   <li><b>Confirm the TLS handshake with one byte</b> ({@code TlsHandshake}). Otherwise a refused
 *       call would count as one that may have been executed.
 *   <li><b>Create a TLS context for each connection.</b> A resumed session does not check the
 *       certificates again, even if the secret was replaced.
 * </ul>
 */
package org.apache.zeppelin.clustering.rpc;
