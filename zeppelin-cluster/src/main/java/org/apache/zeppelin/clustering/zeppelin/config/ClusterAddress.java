// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.Membership;

/** The checked list of servers in {@code zeppelin.cluster.addr}, and this server's entry in it. */
final class ClusterAddress {

  private final List<String> servers;
  private final String self;
  private final List<String> unresolved;

  private ClusterAddress(List<String> servers, String self, List<String> unresolved) {
    this.unresolved = List.copyOf(unresolved);
    this.servers = List.copyOf(servers);
    this.self = self;
  }

  /** All servers as {@code host:port}, in the order of the setting. */
  List<String> servers() {
    return servers;
  }

  /** Returns this address with another spelling of this server's id. */
  ClusterAddress as(String id) {
    List<String> all = new ArrayList<>(servers);
    all.replaceAll(server -> server.equals(self) ? id : server);
    List<String> hosts = new ArrayList<>(unresolved);
    hosts.replaceAll(host -> ServerIds.spelled(host, List.of(Membership.host(id))));
    return new ClusterAddress(all, id, hosts);
  }

  String self() {
    return self;
  }

  /** The hosts that had no address when the setting was read. They can get one at any time. */
  List<String> unresolved() {
    return unresolved;
  }

  /** The servers on all other hosts. */
  List<String> resolved() {
    return servers.stream()
        .filter(s -> !unresolved.contains(Membership.host(s)))
        .collect(Collectors.toList());
  }

  /**
   * Reads and checks the list, and finds this server in it.
   *
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  static ClusterAddress read(Config.Source source, Path home) {
    List<String> servers = source.get(Settings.ADDR, home);
    String server = source.get(Settings.SERVER, home);
    boolean mayJoin = !server.isEmpty() && source.get(Settings.MEMBERS_FILE, home).isPresent();
    if (!mayJoin || servers.contains(server)) {
      return of(servers, server, ClusterAddress::resolves, ClusterAddress::isHere);
    }
    // Not a first member: the leader adds this server when the file lists it.
    List<String> all = new ArrayList<>(servers);
    all.add(server);
    return new ClusterAddress(
        servers,
        server,
        of(all, server, ClusterAddress::resolves, ClusterAddress::isHere).unresolved);
  }

  private static boolean resolves(String host) {
    return Machine.resolve(host).isPresent();
  }

  private static boolean isHere(String host) {
    try {
      InetAddress named = InetAddress.getByName(host);
      return named.isLoopbackAddress() || NetworkInterface.getByInetAddress(named) != null;
    } catch (UnknownHostException | SocketException e) {
      return false;
    }
  }

  /**
   * @param servers value of zeppelin.cluster.addr
   * @param server value of zeppelin.cluster.server; empty to find this server by its addresses
   * @param resolves returns whether a host name has an address
   * @param here returns whether a host name belongs to this machine
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  static ClusterAddress of(
      List<String> servers, String server, Predicate<String> resolves, Predicate<String> here) {
    List<String> unresolved =
        servers.stream()
            .map(Membership::host)
            .distinct()
            .filter(resolves.negate())
            .collect(Collectors.toList());
    return new ClusterAddress(servers, self(servers, server, here, unresolved), unresolved);
  }

  /**
   * Returns the address that the ports of this server listen on.
   *
   * @param given value of zeppelin.cluster.bind
   * @throws InvalidSettingException if it is empty, and the name of this server has no address
   */
  String bind(String given) {
    if (given.isEmpty() && unresolved.contains(Membership.host(self))) {
      throw new InvalidSettingException(
          Settings.SERVER,
          self,
          "the name '"
              + Membership.host(self)
              + "' does not resolve, so this server cannot listen on it",
          "correct the name, add it to DNS or to the hosts file, or set zeppelin.cluster.bind");
    }
    return given.isEmpty() ? Membership.host(self) : given;
  }

  /** As {@link #bind}, with regard to /etc/hosts. */
  ListenAddress listen(String given, boolean tls) {
    List<Optional<InetAddress>> others =
        servers.stream()
            .filter(server -> !server.equals(self))
            .map(Membership::host)
            .map(
                host ->
                    unresolved.contains(host)
                        ? Optional.<InetAddress>empty()
                        : Machine.resolve(host))
            .collect(Collectors.toList());
    return ListenAddress.choose(
        bind(given), !given.isEmpty(), Machine.loopbackLine(Membership.host(self)), others, tls);
  }

  private static String self(
      List<String> servers, String server, Predicate<String> here, List<String> unresolved) {
    String addr = String.join(",", servers);
    if (!server.isEmpty()) {
      if (!servers.contains(server)) {
        throw new InvalidSettingException(
            Settings.SERVER,
            server,
            "this is not an entry of " + Settings.ADDR + "=" + addr,
            "use exactly one of these entries");
      }
      return server;
    }
    List<String> mine =
        servers.stream().filter(s -> here.test(Membership.host(s))).collect(Collectors.toList());
    if (mine.isEmpty()) {
      throw new InvalidSettingException(
          Settings.ADDR,
          addr,
          "no entry has an address of this machine"
              + (unresolved.isEmpty()
                  ? ""
                  : " (not resolved: " + String.join(", ", unresolved) + ")"),
          "add this server, or set its entry in " + Settings.SERVER);
    }
    if (mine.size() > 1) {
      throw new InvalidSettingException(
          Settings.ADDR,
          addr,
          "the entries " + String.join(" and ", mine) + " are all on this machine",
          "set " + Settings.SERVER + " to the entry of this server");
    }
    return mine.get(0);
  }
}
