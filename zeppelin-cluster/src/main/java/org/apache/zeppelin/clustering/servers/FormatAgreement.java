// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/** Determines the format of the metadata that all members support. */
final class FormatAgreement {

  private static final int FIRST = Format.FIRST.number();

  private FormatAgreement() {}

  /**
   * Returns the highest format that every member supports. A member without a session may return
   * with an older release, so it counts as supporting only {@link Format#FIRST}.
   *
   * @param open the sessions that are open
   * @param understood the highest format that the server supports, by session
   */
  static int highest(
      Collection<String> members, Collection<Session> open, Map<String, Integer> understood) {
    Map<String, Integer> byServer = new HashMap<>();
    open.forEach(
        session ->
            byServer.put(session.getOwner(), understood.getOrDefault(session.getId(), FIRST)));
    return members.stream()
        .mapToInt(member -> byServer.getOrDefault(member, FIRST))
        .min()
        .orElse(FIRST);
  }
}
