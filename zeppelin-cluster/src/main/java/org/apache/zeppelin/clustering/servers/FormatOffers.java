// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;

/** The leader's side of {@link FormatOffer}, for one term. Not thread safe. */
final class FormatOffers {

  private final Map<String, Integer> byServer = new HashMap<>();

  /**
   * Takes the format and the id of a server. Returns the format that all members support, or 0 and
   * the members that have not offered one.
   *
   * @throws MetadataException if the server does not support the present format
   */
  byte[] answer(byte[] offer, Format present, Collection<String> members) {
    String[] words = new String(offer, StandardCharsets.UTF_8).split(" ", 2);
    int format = Integer.parseInt(words[0]);
    present.require(format);
    byServer.put(words[1], format);
    String missing =
        members.stream().filter(id -> !byServer.containsKey(id)).collect(Collectors.joining(", "));
    int common =
        missing.isEmpty() ? members.stream().map(byServer::get).reduce(format, Math::min) : 0;
    return (common + " " + missing).getBytes(StandardCharsets.UTF_8);
  }
}
