// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.Membership;

/** The checked list of servers in {@code zeppelin.cluster.addr}, and this server's entry in it. */
final class ClusterAddress {

  static final String ADDR = "zeppelin.cluster.addr";
  static final String SERVER = "zeppelin.cluster.server";

  private static final int MAX_PORT = 65_535;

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
  static ClusterAddress read(SettingReader reader) {
    String addr = reader.text(ADDR, "");
    String server = reader.text(SERVER, "");
    boolean mayJoin =
        Membership.isServer(server) && !reader.text(MembersFile.SETTING, "").isEmpty();
    if (!mayJoin || Stream.of(addr.split(",")).map(String::trim).anyMatch(server::equals)) {
      return parse(addr, server, ClusterAddress::resolves, ClusterAddress::isHere);
    }
    // Not a first member: the leader adds this server when the file lists it.
    ClusterAddress all =
        parse(addr + "," + server, server, ClusterAddress::resolves, ClusterAddress::isHere);
    return new ClusterAddress(
        all.servers.subList(0, all.servers.size() - 1), server, all.unresolved);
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
   * @param addr value of zeppelin.cluster.addr
   * @param server value of zeppelin.cluster.server; empty to find this server by its addresses
   * @param resolves returns whether a host name has an address
   * @param here returns whether a host name belongs to this machine
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  static ClusterAddress parse(
      String addr, String server, Predicate<String> resolves, Predicate<String> here) {
    List<String> servers = new ArrayList<>();
    for (String part : addr.split(",", -1)) {
      String entry = part.trim();
      check(addr, entry, servers);
      servers.add(entry);
    }
    List<String> unresolved =
        servers.stream()
            .map(Membership::host)
            .distinct()
            .filter(resolves.negate())
            .collect(Collectors.toList());
    return new ClusterAddress(
        servers, self(addr, servers, server.trim(), here, unresolved), unresolved);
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
          SERVER,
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

  private static void check(String addr, String entry, List<String> before) {
    if (entry.isEmpty()) {
      throw new InvalidSettingException(
          ADDR,
          addr,
          "it has an empty entry",
          "write host:port,host:port,... without extra commas");
    }
    int colon = entry.lastIndexOf(':');
    if (colon <= 0) {
      throw new InvalidSettingException(
          ADDR,
          addr,
          "'" + entry + "' has no port",
          "write it as host:port, for example " + entry + ":6000");
    }
    String port = entry.substring(colon + 1);
    if (!port.matches("[0-9]{1,5}")
        || Integer.parseInt(port) < 1
        || Integer.parseInt(port) > MAX_PORT) {
      throw new InvalidSettingException(
          ADDR,
          addr,
          "'" + port + "' in '" + entry + "' is not a port",
          "write a number from 1 to 65535");
    }
    if (!Membership.isServer(entry)) {
      throw new InvalidSettingException(
          ADDR,
          addr,
          "'" + entry.substring(0, colon) + "' is not a host name that TLS accepts",
          "use a name of letters, digits, hyphens and dots, an IPv4 address, or an IPv6 address in"
              + " brackets");
    }
    if (before.contains(entry)) {
      throw new InvalidSettingException(
          ADDR, addr, "'" + entry + "' is listed twice", "list each server once");
    }
  }

  private static String self(
      String addr,
      List<String> servers,
      String server,
      Predicate<String> here,
      List<String> unresolved) {
    if (!server.isEmpty()) {
      if (!servers.contains(server)) {
        throw new InvalidSettingException(
            SERVER,
            server,
            "this is not an entry of " + ADDR + "=" + addr,
            "use exactly one of these entries");
      }
      return server;
    }
    List<String> mine =
        servers.stream().filter(s -> here.test(Membership.host(s))).collect(Collectors.toList());
    if (mine.isEmpty()) {
      throw new InvalidSettingException(
          ADDR,
          addr,
          "no entry has an address of this machine"
              + (unresolved.isEmpty()
                  ? ""
                  : " (not resolved: " + String.join(", ", unresolved) + ")"),
          "add this server, or set its entry in " + SERVER);
    }
    if (mine.size() > 1) {
      throw new InvalidSettingException(
          ADDR,
          addr,
          "the entries " + String.join(" and ", mine) + " are all on this machine",
          "set " + SERVER + " to the entry of this server");
    }
    return mine.get(0);
  }
}
