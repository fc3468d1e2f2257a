// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out where a request comes from. Any client can send {@code X-Forwarded-For}, so only the
 * last entry counts, and only from a load balancer: a host that browsers use. Thread safe.
 */
public final class ClientAddresses {

  private static final Logger LOGGER = LoggerFactory.getLogger(ClientAddresses.class);
  private static final String CLIENT = "client";

  private final Supplier<Set<InetAddress>> balancers;

  /**
   * @param origins the entries of zeppelin.server.allowed.origins
   */
  public ClientAddresses(List<String> origins) {
    this.balancers = Suppliers.memoizeWithExpiration(() -> resolve(origins), 1, TimeUnit.MINUTES);
  }

  private static Set<InetAddress> resolve(List<String> origins) {
    Set<InetAddress> addresses = new HashSet<>();
    for (String origin : origins) {
      try {
        String host = new URI(origin.strip()).getHost();
        if (host != null) {
          addresses.addAll(List.of(InetAddress.getAllByName(host)));
        }
      } catch (URISyntaxException | UnknownHostException e) {
        LOGGER.debug("Origin has no address origin={}", origin, e);
      }
    }
    return addresses;
  }

  /**
   * Returns the fields for a line of the audit log. Can block for a lookup of names.
   *
   * @param peer the other end of the connection
   * @param forwarded the values of the headers {@code X-Forwarded-For}
   */
  public Map<String, String> fields(InetAddress peer, List<String> forwarded) {
    String last =
        Iterables.getLast(Splitter.on(',').trimResults().split(String.join(",", forwarded)));
    String address = InetAddresses.toAddrString(peer);
    if (last.isEmpty()) {
      return Map.of(CLIENT, address);
    }
    return balancers.get().contains(peer)
        ? Map.of(CLIENT, last)
        : Map.of(CLIENT, address, "forwardedFor", last);
  }
}
