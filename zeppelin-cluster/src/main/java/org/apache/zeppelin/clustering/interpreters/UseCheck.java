// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import org.apache.zeppelin.clustering.interpreters.life.StopCause;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/** Finds out on all servers whether a process may stop as unused. Thread-safe; methods block. */
public interface UseCheck {
  /**
   * Returns true if nothing vetoes the stop. All servers then hold new runs back. In either case,
   * call {@link #release} next.
   */
  boolean hold(Row<ProcessEntry> process, StopCause.Veto veto);

  /**
   * @param stopping true if the runs must get the next process
   */
  void release(ProcessRef process, boolean stopping);
}
