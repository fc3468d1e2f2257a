// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;

/** Calls about idle interpreter processes. {@code ClusterService.thrift} describes them. */
public interface IdleCalls {

  ProcessUsage askUsage(ProcessRef process, boolean hold);

  void releaseRuns(ProcessRef process, boolean stopping);

  void evictProcess(ProcessRef process);

  boolean keepProcess(ProcessRef process);
}
