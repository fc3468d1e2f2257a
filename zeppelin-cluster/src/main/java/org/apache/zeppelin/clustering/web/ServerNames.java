// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Membership;

/** Short names of servers for sentences, by id. Pure functions. */
final class ServerNames {

  private ServerNames() {}

  /** Returns the host of each server, or its id if another server has the same host. */
  static Map<String, String> hosts(Collection<String> ids) {
    Map<String, Long> servers =
        ids.stream()
            .distinct()
            .collect(Collectors.groupingBy(Membership::host, Collectors.counting()));
    Map<String, String> names = new TreeMap<>();
    ids.forEach(
        id -> names.put(id, servers.get(Membership.host(id)) == 1 ? Membership.host(id) : id));
    return names;
  }

  /** Returns names without addresses, for users who are not administrators: "Server 1". */
  static Map<String, String> numbers(Collection<String> ids) {
    List<String> sorted = new ArrayList<>(new TreeSet<>(ids));
    Map<String, String> names = new TreeMap<>();
    sorted.forEach(id -> names.put(id, "Server " + (names.size() + 1)));
    return names;
  }
}
