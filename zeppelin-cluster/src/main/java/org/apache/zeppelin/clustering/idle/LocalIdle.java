// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/** What the checks of idle processes need of this server's Zeppelin. Thread-safe. */
public interface LocalIdle {

  /** The properties of an interpreter setting; empty if it does not exist. */
  Map<String, String> properties(String settingId);

  /** True if a paragraph of this server runs in the group, or is in its queue. */
  boolean hasJobs(String interpreterGroupId);

  /** Removes the group here, so that the next paragraph asks for a process. */
  void forget(ProcessRef process);

  /** False if users lose nothing with the process. */
  boolean hasVariables(ProcessEntry process);

  /**
   * Names the work of Spark without a paragraph; a silent process counts as working. Blocks up to 3
   * s.
   *
   * @param cautious true if a process of Spark or Python that does not tell counts as working
   */
  Optional<String> backgroundWork(ProcessEntry process, boolean cautious);
}
