// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.probe.PortRange;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.words.Words;

/** The part of {@link Health} about what working servers cannot reach. Pure functions. */
final class ReachHealth {

  private ReachHealth() {}

  /**
   * Only the steps have addresses, because only administrators see the steps.
   *
   * @param reports of the servers that are online, by name
   */
  static List<Statement> of(Map<String, ServerDetails> reports) {
    List<String> waiting = new ArrayList<>();
    Map<String, List<String>> blocked = new TreeMap<>();
    reports.forEach(
        (name, report) -> {
          if (report.isStorageHangs()) {
            waiting.add(name);
          }
          if (report.isSetBlocked()) {
            report
                .getBlocked()
                .forEach(port -> blocked.computeIfAbsent(port, any -> new ArrayList<>()).add(name));
          }
        });
    List<Statement> statements = new ArrayList<>();
    if (!waiting.isEmpty()) {
      statements.add(storage(Words.names(waiting, "and")));
    }
    if (!blocked.isEmpty()) {
      statements.add(ports(blocked));
    }
    return statements;
  }

  private static Statement storage(String servers) {
    return Statement.of(
        Statement.Level.ERROR,
        "The storage of notes does not answer " + servers + ".",
        "Opening and saving notes waits or fails.",
        "Check the storage in zeppelin.notebook.storage, and the network from "
            + servers
            + " to it.",
        "If the storage is only slow, raise zeppelin.cluster.disk.timeout.ms.");
  }

  private static Statement ports(Map<String, List<String>> blocked) {
    List<String> steps = new ArrayList<>();
    blocked.forEach(
        (port, from) -> steps.add(Words.names(from, "and") + " cannot connect to " + port + "."));
    steps.add(PortRange.OPEN + ".");
    steps.add("If an address is wrong, set ZEPPELIN_LOCAL_IP on its server.");
    return Statement.of(
        Statement.Level.WARNING,
        "A takeover would fail: ports between the servers are blocked.",
        "Work goes on, but a drain may never end, and runs can hang after a crash of a server.",
        steps.toArray(new String[0]));
  }
}
