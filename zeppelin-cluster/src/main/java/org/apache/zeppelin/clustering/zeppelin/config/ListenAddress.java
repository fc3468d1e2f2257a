// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;

/**
 * Chooses the address of the module's ports if /etc/hosts gives this server's name a loopback
 * address. The server then calls itself at that address, and other servers call it at its network
 * address. Only a socket for all addresses serves both. Immutable.
 */
final class ListenAddress {

  private static final String ALL = "0.0.0.0";

  final String address;
  final Optional<String> warning;

  private ListenAddress(String address, Optional<String> warning) {
    this.address = address;
    this.warning = warning;
  }

  /**
   * @param usual the address if there is no such line
   * @param given true if it comes from zeppelin.cluster.bind
   * @param line the line of /etc/hosts with this server's name, if it has a loopback address
   * @param others the address of each other server; empty for a name that does not resolve
   * @param tls whether the ports authenticate their clients
   * @throws InvalidSettingException if the cluster needs unprotected ports on all networks
   */
  static ListenAddress choose(
      String usual,
      boolean given,
      Optional<String> line,
      List<Optional<InetAddress>> others,
      boolean tls) {
    boolean oneMachine =
        !others.isEmpty()
            && others.stream()
                .allMatch(other -> other.filter(InetAddress::isLoopbackAddress).isPresent());
    if (line.isEmpty() || oneMachine || List.of(ALL, "::", "[::]").contains(usual)) {
      return new ListenAddress(usual, Optional.empty());
    }
    if (tls && !given) {
      return new ListenAddress(ALL, Optional.empty());
    }
    String problem =
        "the line '"
            + line.get()
            + "' in /etc/hosts gives this server a loopback address, so a cluster of several"
            + " machines needs its ports on all addresses";
    String remedy =
        "remove the name from this line, or "
            + (given
                ? "set "
                : "configure zeppelin.cluster.secret.file, or, if all networks of this machine"
                    + " are trusted, set ")
            + Settings.BIND
            + " to "
            + ALL;
    if (!given
        && others.stream()
            .flatMap(Optional::stream)
            .anyMatch(other -> !other.isLoopbackAddress())) {
      throw new InvalidSettingException(
          Settings.BIND, "", problem + ", which is not safe without TLS", remedy);
    }
    return new ListenAddress(
        usual,
        Optional.of("This server listens only on " + usual + ", but " + problem + ": " + remedy));
  }
}
