// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.rpc.wire.SearchHit;

/** Calls about the search. {@code ClusterService.thrift} describes them. */
public interface SearchCalls {

  List<SearchHit> search(String query, Set<String> hidden);
}
