// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/** The entry and the heartbeat of a server. At first, it is online, idle and has no limits. */
final class TestServer {

  private final ServerEntry entry = new ServerEntry().setState(ServerState.ONLINE);
  private final Load load = new Load(0, 0, 0, 0);
  private final ServerLoad heard = new ServerLoad().setLoad(load);
  private int processes;
  private int ofUser;
  private int distance = Candidate.WITHOUT_FILES;
  private String notReady = "";

  TestServer(String id) {
    entry.setId(id);
  }

  TestServer state(ServerState state) {
    entry.setState(state);
    return this;
  }

  TestServer cpu(long capacity, long used) {
    load.setCpuCapacity(capacity).setCpuUsed(used);
    return this;
  }

  TestServer memory(long capacity, long used) {
    load.setMemoryCapacity(capacity).setMemoryUsed(used);
    return this;
  }

  TestServer processes(int all, int pending, int ofTheUser) {
    processes = all;
    ofUser = ofTheUser;
    heard.setProcessCount(all - pending);
    return this;
  }

  TestServer labels(Set<String> labels) {
    entry.setLabels(List.copyOf(labels));
    return this;
  }

  TestServer weight(double weight) {
    entry.setWeight(weight);
    return this;
  }

  TestServer maxProcesses(int most) {
    entry.setMaxProcesses(most);
    return this;
  }

  TestServer notReady(String reason) {
    notReady = reason;
    return this;
  }

  Candidate build() {
    ServerView view = ServerView.present(entry, Optional.of(heard), false);
    return new Candidate(view, load, processes, ofUser, notReady, distance);
  }

  TestServer distance(int value) {
    distance = value;
    return this;
  }
}
