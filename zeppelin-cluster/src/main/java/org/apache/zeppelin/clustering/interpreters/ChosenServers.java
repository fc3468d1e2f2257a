// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ChosenServer;
import org.apache.zeppelin.clustering.metadata.wire.ChosenServersEntry;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/**
 * Lets a process count for its server before it runs there. Otherwise, all starts of the same
 * second would see the same load, and choose the same server. All choices are in one row, whose
 * version puts them in an order. Thread-safe.
 */
final class ChosenServers {

  private final Metadata metadata;

  ChosenServers(Metadata metadata) {
    this.metadata = metadata;
  }

  /** The choices whose starts are still under way, by group. The caller may change the map. */
  static Map<String, ChosenServer> of(MetadataView view) {
    Map<String, ChosenServer> chosen = new TreeMap<>();
    view.value(Schema.CHOSEN_SERVERS).ifPresent(all -> chosen.putAll(all.getByGroup()));
    chosen
        .entrySet()
        .removeIf(each -> claimEpoch(view, each.getKey()) != each.getValue().getEpoch());
    return chosen;
  }

  /** 0 unless the process of the group is starting. */
  private static long claimEpoch(MetadataView view, String group) {
    return view.row(Schema.PROCESSES, group)
        .filter(process -> process.value().getState() == ProcessState.STARTING)
        .map(Row::epoch)
        .orElse(0L);
  }

  /** Call this before reading the load of the servers, and pass the result to {@link #record}. */
  long version() {
    return metadata.local().version(Schema.CHOSEN_SERVERS);
  }

  /**
   * Commits the server for the present claim of the group. Blocks.
   *
   * @return false if another start has chosen since that version; choose again
   */
  boolean record(String group, String server, long version) {
    MetadataView view = metadata.local();
    long epoch = claimEpoch(view, group);
    if (epoch == 0) {
      return true;
    }
    if (view.version(Schema.CHOSEN_SERVERS) != version) {
      return false;
    }
    Map<String, ChosenServer> chosen = of(view);
    chosen.put(group, new ChosenServer(epoch, server));
    Command write = Schema.CHOSEN_SERVERS.set(version, new ChosenServersEntry(chosen));
    if (Blocking.await(metadata.commit(List.of(write))).getCode() != ResultCode.CONFLICT) {
      return true;
    }
    // Waits until the local state has the other choice.
    metadata.latest();
    return false;
  }
}
