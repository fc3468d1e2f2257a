// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether host names and addresses belong to the machine of this server. Thread-safe. */
public final class Machine {

  private static final Logger LOGGER = LoggerFactory.getLogger(Machine.class);

  private static final Pattern NO_NAME_OF_A_MACHINE =
      Pattern.compile("(?i)[0-9.]*|.*:.*|(.*[.-])?localhost[46]?(\\..*)?|ip6-loopback");

  /** Any port will do to look up a route. */
  private static final int DISCARD_PORT = 9;

  private final String ownHost;

  /**
   * @param ownHost host under which other servers reach this server
   */
  public Machine(String ownHost) {
    this.ownHost = ownHost;
  }

  /**
   * True if the name or address belongs to this machine. Servers that listen on different loopback
   * addresses count as servers on different machines.
   */
  public boolean has(String host) {
    if (same(ownHost, host)) {
      return true;
    }
    try {
      InetAddress address = InetAddress.getByName(host);
      return address.isLoopbackAddress()
          ? !InetAddress.getByName(ownHost).isLoopbackAddress()
              || (loopbackLine(ownHost).isPresent()
                  && address.equals(InetAddress.getLoopbackAddress()))
          : NetworkInterface.getByInetAddress(address) != null;
    } catch (UnknownHostException | SocketException e) {
      LOGGER.debug("Host lookup failed host={}", host, e);
      return false;
    }
  }

  /**
   * True if the names are equal or have an address in common. A name with a {@link #loopbackLine}
   * also has the network addresses of this machine.
   */
  public static boolean same(String one, String other) {
    if (one.equalsIgnoreCase(other)) {
      return true;
    }
    try {
      return !Collections.disjoint(
              Arrays.asList(InetAddress.getAllByName(one)),
              Arrays.asList(InetAddress.getAllByName(other)))
          || standsFor(one, other)
          || standsFor(other, one);
    } catch (UnknownHostException | SocketException e) {
      LOGGER.debug("Host lookup failed one={} other={}", one, other, e);
      return false;
    }
  }

  private static boolean standsFor(String name, String host)
      throws UnknownHostException, SocketException {
    return loopbackLine(name).isPresent() && isOnNetwork(InetAddress.getByName(host));
  }

  private static boolean isOnNetwork(InetAddress address) throws SocketException {
    return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) != null;
  }

  /**
   * Returns a line such as Debian's {@code 127.0.1.1 host1} if the name has a loopback address
   * here. Other machines resolve such a name differently. Empty for localhost and for an IP
   * address.
   */
  public static Optional<String> loopbackLine(String host) {
    return NO_NAME_OF_A_MACHINE.matcher(host).matches()
        ? Optional.empty()
        : resolve(host)
            .filter(InetAddress::isLoopbackAddress)
            .map(address -> address.getHostAddress() + " " + host);
  }

  /** Empty if the name has no address. */
  public static Optional<InetAddress> resolve(String host) {
    try {
      return Optional.of(InetAddress.getByName(host));
    } catch (UnknownHostException e) {
      LOGGER.debug("Host lookup failed host={}", host, e);
      return Optional.empty();
    }
  }

  /**
   * Returns the address of this machine in the network of the cluster: that of this server's host,
   * or else the source address of the route to another host. Sends no packet to the hosts.
   *
   * @return empty if no host has a network address with a route
   */
  public Optional<String> networkAddress(List<String> hosts) {
    return Stream.concat(Stream.of(ownHost), hosts.stream())
        .flatMap(host -> resolve(host).stream())
        .filter(address -> !address.isLoopbackAddress())
        .flatMap(address -> sourceFor(address).stream())
        .map(InetAddress::getHostAddress)
        .findFirst();
  }

  private static Optional<InetAddress> sourceFor(InetAddress target) {
    try (DatagramSocket socket = new DatagramSocket()) {
      if (isOnNetwork(target)) {
        return Optional.of(target);
      }
      socket.connect(new InetSocketAddress(target, DISCARD_PORT));
      return Optional.of(socket.getLocalAddress()).filter(source -> !source.isAnyLocalAddress());
    } catch (SocketException e) {
      LOGGER.debug("No route address={}", target, e);
      return Optional.empty();
    }
  }
}
