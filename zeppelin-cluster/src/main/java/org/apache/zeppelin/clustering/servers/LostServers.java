// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.rpc.RpcClients;

/** Cancels calls to a server whose session has ended, so that no thread waits for an answer. */
public final class LostServers implements MetadataListener {

  private final RpcClients clients;
  private final Consumer<String> others;

  /**
   * @param others called with the id of each such server, to close other connections to it
   */
  public LostServers(RpcClients clients, Consumer<String> others) {
    this.clients = clients;
    this.others = others;
  }

  @Override
  public void changed(RowChange change) {
    Optional<Row<ServerEntry>> before = change.before(Schema.SERVERS);
    if (before.isPresent() && isAnother(before, change.after(Schema.SERVERS))) {
      ServerEntry lost = before.get().value();
      clients.cut(lost.getHost(), lost.getServicePort());
      others.accept(lost.getId());
    }
  }

  /** A server that returns opens a new session. This creates its entry again, with a new epoch. */
  private static boolean isAnother(
      Optional<Row<ServerEntry>> before, Optional<Row<ServerEntry>> after) {
    return after.isEmpty() || after.get().epoch() != before.get().epoch();
  }
}
