// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.concurrent.Executor;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies other servers when visits of this server's browsers have ended. */
final class VisitEndNotifier {

  private static final Logger LOGGER = LoggerFactory.getLogger(VisitEndNotifier.class);

  private final Servers servers;
  private final Peers peers;
  private final Executor executor;
  private final long callMillis;

  VisitEndNotifier(Servers servers, Peers peers, Executor executor, long callMillis) {
    this.servers = servers;
    this.peers = peers;
    this.executor = executor;
    this.callMillis = callMillis;
  }

  /** Sends the notification. Does not block. */
  void ended(Visit visit) {
    if (servers.session().filter(visit.session()::equals).isEmpty()) {
      // The remote browser was closed with the session.
      return;
    }
    tell(visit.server(), new BrowserRef(servers.id(), visit.session(), visit.number()));
  }

  /** Sends the notification again to a server that asks about an ended visit. Does not block. */
  void repeat(String server, long number) {
    servers
        .session()
        .ifPresent(session -> tell(server, new BrowserRef(servers.id(), session, number)));
  }

  private void tell(String server, BrowserRef browser) {
    DaemonThreads.offer(executor, () -> call(server, browser));
  }

  private void call(String server, BrowserRef browser) {
    try {
      peers.callIdempotent(server, callMillis, RpcCall.of(client -> client.browserLeft(browser)));
    } catch (TException | IllegalStateException e) {
      // No retry: the other server asks about the browser later.
      LOGGER.debug("End of visit not reported server={} browser={}", server, browser, e);
    }
  }
}
