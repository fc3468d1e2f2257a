// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.base.Suppliers;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the address that the event server and the interpreter processes of this machine give to
 * others. If the machine's name has a loopback address, Zeppelin takes that of any interface. This
 * can be Docker's bridge, which has the same address on all machines. Thread-safe.
 *
 * <p>{@code ZEPPELIN_LOCAL_IP} has precedence. A site must set it in {@code conf/zeppelin-env.sh}
 * if processes start through {@code ssh} or {@code sudo}, which drop the server's environment.
 */
public final class AnnouncedAddress {

  private static final Logger LOGGER = LoggerFactory.getLogger(AnnouncedAddress.class);
  private static final String VARIABLE = "ZEPPELIN_LOCAL_IP";

  /** No host has this address (RFC 5737), so the default route leads to it. */
  private static final String ELSEWHERE = "198.51.100.1";

  /** Looked up at the first use, when the cluster has formed and its names resolve. */
  private final Supplier<Optional<String>> address;

  /**
   * @param servers ids of the servers in zeppelin.cluster.addr
   */
  public AnnouncedAddress(String ownHost, List<String> servers) {
    // A cluster of one knows no other host yet.
    List<String> hosts =
        Stream.concat(servers.stream().map(Membership::host), Stream.of(ELSEWHERE))
            .collect(Collectors.toList());
    this.address =
        Suppliers.memoize(
            () ->
                isArbitrary()
                    ? new Machine(ownHost).networkAddress(hosts)
                    : Optional.<String>empty());
  }

  private static boolean isArbitrary() {
    try {
      return System.getenv(VARIABLE) == null && InetAddress.getLocalHost().isLoopbackAddress();
    } catch (UnknownHostException e) {
      LOGGER.debug("Name of this machine not resolved", e);
      return false;
    }
  }

  /** Returns the address that replaces the one that Zeppelin has chosen for its event server. */
  public String ofEventServer(String chosen) {
    String used = address.get().orElse(chosen);
    LOGGER.info("Event server announced address={}", used);
    return used;
  }

  /**
   * Sets the address in the environment of a launch, unless the process runs elsewhere or has one.
   */
  public void addTo(Map<String, String> environment) {
    if (LauncherPlace.isThisHost(environment)) {
      address.get().ifPresent(present -> environment.putIfAbsent(VARIABLE, present));
    }
  }
}
