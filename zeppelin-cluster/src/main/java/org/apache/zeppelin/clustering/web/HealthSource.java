// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.RemainingWork;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/** Creates the input of {@link Health} from the state of the cluster. Pure functions. */
final class HealthSource {

  private HealthSource() {}

  /**
   * @param self id of the answering server
   * @param names names of the servers in sentences, by id
   * @param unreachable members that the answering server cannot reach
   * @param drainWaitMillis how long a drained server keeps what is in use
   * @param nowMillis wall clock
   */
  static HealthInput of(
      ClusterStatus status,
      String self,
      Map<String, String> names,
      Membership members,
      Set<String> unreachable,
      long drainWaitMillis,
      long nowMillis) {
    RemainingWork work = RemainingWork.of(status.metadata());
    List<HealthInput.Server> servers =
        status.servers().stream()
            .filter(server -> members.contains(server.id()))
            .map(
                server ->
                    new HealthInput.Server(
                        names.get(server.id()),
                        members.votes(server.id()),
                        answers(server, status.majority(), unreachable),
                        server
                            .drain()
                            .map(any -> drain(server, work, status, drainWaitMillis, nowMillis)),
                        server.load().map(Load::getNotes),
                        disk(server, status)))
            .collect(Collectors.toList());
    return new HealthInput(names.get(self), servers, status.majority(), status.age());
  }

  /** Without a majority, no session ends, so that only the connections tell who is silent. */
  static boolean answers(ServerView server, boolean majority, Set<String> unreachable) {
    return majority ? server.state() != ServerState.OFFLINE : !unreachable.contains(server.id());
  }

  private static Optional<ServerDetails> disk(ServerView server, ClusterStatus status) {
    return status.loads().stream()
        .filter(load -> load.getServer().equals(server.id()) && load.isSetDetails())
        .map(ServerLoad::getDetails)
        .filter(ServerDetails::isSetDiskFree)
        .findFirst();
  }

  private static HealthInput.Drain drain(
      ServerView server,
      RemainingWork work,
      ClusterStatus status,
      long waitMillis,
      long nowMillis) {
    long began =
        status.metadata().read(Keys.server(server.id()), Entry::getModifiedMillis).orElse(0L);
    return new HealthInput.Drain(
        work.notes(server.id()),
        work.processes(server.id()),
        server.runs(),
        Duration.ofMillis(began + waitMillis - nowMillis));
  }
}
