// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;

/** The leader's side of {@link FormatOffer}, for one term. Not thread safe. */
final class FormatOffers {

  private final Map<String, Integer> byServer = new HashMap<>();
  private Optional<String> serving = Optional.empty();

  /**
   * Notes a heartbeat. Below {@link Format#JOBS}, only a server of an earlier release sends one.
   */
  void heard(String server) {
    serving = Optional.of(server);
  }

  /**
   * Takes the format and the id of a server. Returns the format that all members support, or 0 and
   * the members that have not offered one.
   *
   * @throws MetadataException if a member has an earlier release, or if the server does not support
   *     the present format
   */
  byte[] answer(byte[] offer, Format present, Collection<String> members) {
    String[] words = new String(offer, StandardCharsets.UTF_8).split(" ", 2);
    int format = Integer.parseInt(words[0]);
    present.require(format);
    if (present.number() < Format.JOBS && serving.isPresent()) {
      throw new MetadataException(
          "Server " + serving.get() + " does not support '" + LeaderMessages.FORMAT_OFFER + "'");
    }
    byServer.put(words[1], format);
    String missing =
        members.stream().filter(id -> !byServer.containsKey(id)).collect(Collectors.joining(", "));
    int common =
        missing.isEmpty() ? members.stream().map(byServer::get).reduce(format, Format::common) : 0;
    return (common + " " + missing).getBytes(StandardCharsets.UTF_8);
  }
}
