// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/** Determines the format of the metadata that all members support. */
final class FormatAgreement {

  private static final int NONE = 0;

  private FormatAgreement() {}

  /**
   * Returns the highest format that every member supports. A member without a session may return
   * with an older release, so it counts as supporting none: the result is then 0.
   *
   * @param open the sessions that are open
   * @param understood the highest format that the server supports, by session
   */
  static int highest(
      Collection<String> members, Collection<Session> open, Map<String, Integer> understood) {
    Map<String, Integer> byServer = new HashMap<>();
    open.forEach(
        session ->
            byServer.put(session.getOwner(), understood.getOrDefault(session.getId(), NONE)));
    return members.stream()
        .mapToInt(member -> byServer.getOrDefault(member, NONE))
        .min()
        .orElse(NONE);
  }
}
