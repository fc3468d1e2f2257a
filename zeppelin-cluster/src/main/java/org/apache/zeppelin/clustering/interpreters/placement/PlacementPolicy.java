// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.List;

/**
 * Ranks the servers that may start a process. Pure: the same arguments must give the same result on
 * every server.
 */
public interface PlacementPolicy {

  /**
   * @param candidates servers that meet the rules of {@link Placement}, in any order
   * @return the same servers, best first, ties broken by server id
   */
  List<Candidate> rank(PlacementRequest request, List<Candidate> candidates);
}
