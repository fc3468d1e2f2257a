// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What must be the same on all servers. The fields are written as JSON, without secrets. Immutable.
 */
final class Facts {
  final String server;
  final String zeppelin;
  final Map<String, String> addresses;
  final Map<String, String> settings;
  final Set<String> interpreters;
  final String trust;
  final String users;
  final String notes;

  /** Null in the facts of an earlier release. */
  final String probe;

  /**
   * @param server id of the server
   * @param zeppelin version of Zeppelin
   * @param addresses IP address of each host in zeppelin.cluster.addr, as this server resolves it
   * @param settings values by name, and the checksums of {@link LoginFiles}
   * @param interpreters names of the directories of the installed interpreters
   * @param trust checksum of the authorities that this server trusts; empty without TLS. A bar
   *     separates the forms of one secret
   * @param users checksum of shiro.ini; empty if there is none
   * @param notes id in the directory of the notes; empty if it is not compared
   * @param probe name of a new file in the shared working directory; empty if there is none
   */
  Facts(
      String server,
      String zeppelin,
      Map<String, String> addresses,
      Map<String, String> settings,
      Set<String> interpreters,
      String trust,
      String users,
      String notes,
      String probe) {
    this.server = server;
    this.zeppelin = zeppelin;
    this.addresses = new TreeMap<>(addresses);
    this.settings = new TreeMap<>(settings);
    this.interpreters = new TreeSet<>(interpreters);
    this.trust = trust;
    this.users = users;
    this.notes = notes;
    this.probe = probe;
  }
}
