// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/** What {@link MachineWatch} needs of the operating system and of Zeppelin. Thread-safe. */
public interface LocalMachine {

  /** Bytes of memory of the machine or container. */
  long capacity();

  /** Bytes that are left until the kernel kills a process; empty if unknown. */
  Optional<Long> available();

  /** True if the entry's pid is that of its process on this machine. May block. */
  boolean has(ProcessEntry process);

  /** See {@link ProcessMeter#read}. */
  Map<Long, ProcessMeter.Use> measure(Collection<Long> pids);

  /** Makes the kernel kill the process and its children rather than the server. */
  void preferAsVictim(LaunchedProcess process);

  /** Kills the process and its children. Does not wait. */
  void kill(LaunchedProcess process);

  /** The properties of an interpreter setting; empty if it does not exist. */
  Map<String, String> properties(String settingId);
}
