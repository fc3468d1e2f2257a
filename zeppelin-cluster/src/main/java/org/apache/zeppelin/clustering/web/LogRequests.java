// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.LogPart;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.CallFailure;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/**
 * Answers {@code GET /api/cluster/servers/{id}/log} and {@code GET
 * /api/cluster/processes/{interpreterGroupId}/log}. The server that has the file reads it.
 * Thread-safe; methods block.
 */
public final class LogRequests {

  private static final String WHOLE_SERVER = "";

  private final String serverId;
  private final Metadata metadata;
  private final Peers peers;
  private final ClusterService.Iface here;
  private final long callTimeoutMillis;

  /**
   * @param serverId id of this server
   * @param here handles the calls that other servers send to this one
   */
  public LogRequests(
      String serverId,
      Metadata metadata,
      Peers peers,
      ClusterService.Iface here,
      long callTimeoutMillis) {
    this.serverId = serverId;
    this.metadata = metadata;
    this.peers = peers;
    this.here = here;
    this.callTimeoutMillis = callTimeoutMillis;
  }

  /**
   * @param from offset in bytes; empty for the end of the log
   * @throws IllegalArgumentException if the offset is invalid
   */
  Outcome ofServer(String server, Optional<String> from) {
    return read(server, WHOLE_SERVER, from.map(LogRequests::offset).orElse(-1L));
  }

  /** Like {@link #ofServer}. */
  Outcome ofProcess(String name, Optional<String> from) {
    long offset = from.map(LogRequests::offset).orElse(-1L);
    // The local state also works without a majority, but can lack a new process.
    return metadata
        .local()
        .row(Schema.PROCESSES, name)
        .or(() -> Blocking.await(metadata.row(Schema.PROCESSES, name)))
        .map(entry -> read(candidates(entry.value()), name, offset))
        .orElseGet(() -> Outcome.missing("Interpreter group " + name + " has no process"));
  }

  private static long offset(String text) {
    if (!text.matches("\\d{1,18}")) {
      throw new IllegalArgumentException("from must be a number of bytes, not '" + text + "'");
    }
    return Long.parseLong(text);
  }

  /**
   * The servers that may have the log of the process. It is where the process was started: after a
   * takeover, that is not its manager.
   */
  private List<String> candidates(ProcessEntry process) {
    List<String> servers = new ArrayList<>(List.of(process.getManager()));
    metadata.local().rows(Schema.SERVERS).stream()
        .map(Row::value)
        .filter(server -> !server.getId().equals(process.getManager()))
        .filter(server -> process.isSetHost() && Machine.same(server.getHost(), process.getHost()))
        .forEach(server -> servers.add(server.getId()));
    return servers;
  }

  /** Asks the servers until one has the log. If none has it, the answer is that of the first. */
  private Outcome read(List<String> servers, String group, long offset) {
    Outcome first = null;
    for (String server : servers) {
      Outcome answer = read(server, group, offset);
      if (answer.status == Outcome.DONE.status) {
        return answer;
      }
      first = first == null ? answer : first;
    }
    return first;
  }

  private Outcome read(String server, String group, long offset) {
    try {
      LogPart part =
          server.equals(serverId)
              ? here.readLog(group, offset)
              : peers.callIdempotent(
                  server, callTimeoutMillis, client -> client.readLog(group, offset));
      return Outcome.done(
          "",
          ImmutableMap.of("text", part.getText(), "next", part.getNext(), "end", part.getEnd()));
    } catch (RefusedException e) {
      return Outcome.missing(e.getMessage());
    } catch (UnavailableException e) {
      return Outcome.failed("The log cannot be read: " + e.getMessage());
    } catch (TException e) {
      return Outcome.failed("The log cannot be read: " + CallFailure.reason(server, e));
    }
  }
}
