// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Calls the other servers in turn, so that health shows a broken way between two servers before a
 * user needs it. Heartbeats cannot show that: they use another port, and an old connection. One
 * thread calls {@link #run} repeatedly.
 */
public final class PeerProbe implements Runnable {

  public static final long PERIOD_MILLIS = 5_000;
  private static final long TIMEOUT_MILLIS = 10_000;

  /** Servers of all releases answer this at once, and change nothing. */
  private static final RpcCall<Boolean> CALL = client -> client.keepProcess(new ProcessRef("", 0));

  private final Servers servers;
  private final Peers peers;
  private final RpcClients clients;
  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private int turn;

  public PeerProbe(Servers servers, Peers peers, RpcClients clients) {
    this.servers = servers;
    this.peers = peers;
    this.clients = clients;
  }

  /** Calls the next server, and again those whose last call has failed. Blocks. */
  @Override
  public void run() {
    List<String> others = peers.others(servers.id());
    if (others.isEmpty() || servers.session().isEmpty()) {
      return;
    }
    failed.retainAll(others);
    turn = (turn + 1) % others.size();
    Set<String> due = new HashSet<>(failed);
    // Each server begins with its successor, so that all servers are called in each period.
    long before = others.stream().filter(id -> id.compareTo(servers.id()) < 0).count();
    due.add(others.get((int) (before + turn) % others.size()));
    try {
      DaemonThreads.forEach("cluster-probe", List.copyOf(due), this::call);
    } catch (OutOfMemoryError e) {
      // The calls of users need threads too.
      due.forEach(server -> servers.operations().begin(Operations.Kind.PROBE, server).failed(e));
    }
  }

  private void call(String server) {
    Operations.Attempt attempt = servers.operations().begin(Operations.Kind.PROBE, server);
    try {
      ServerEntry entry = peers.entry(server);
      clients.callOnNewConnection(entry.getHost(), entry.getServicePort(), TIMEOUT_MILLIS, CALL);
      attempt.succeeded();
      failed.remove(server);
    } catch (TException e) {
      attempt.failed(e);
      failed.add(server);
    }
  }
}
