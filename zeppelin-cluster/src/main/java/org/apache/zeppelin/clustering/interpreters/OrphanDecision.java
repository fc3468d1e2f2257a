// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;

/**
 * Finds processes on this machine that were missing in the metadata at two checks in a row. One
 * check is not enough, because the processes and the metadata are not read at the same moment. For
 * use by one thread.
 */
final class OrphanDecision {

  private final String serverId;
  private final long closeChecks;

  /** How many checks in a row have not found each process in the metadata. */
  private Map<LaunchedProcess, Long> suspects = Map.of();

  /** The address that each process had in its entry. Another machine can have the same pid. */
  private final Map<LaunchedProcess, String> addresses = new HashMap<>();

  /**
   * @param serverId id of this server
   * @param closeChecks further checks for a process whose interpreters another server is closing
   */
  OrphanDecision(String serverId, long closeChecks) {
    this.closeChecks = closeChecks;
    this.serverId = serverId;
  }

  /**
   * @param seen running processes that this server launched
   * @param entries process entries in the metadata, by interpreter group
   * @param startingHere true for a group whose process this server is starting
   * @return the processes to end
   */
  List<LaunchedProcess> look(
      Collection<LaunchedProcess> seen,
      Map<String, ProcessEntry> entries,
      Predicate<String> startingHere) {
    Map<LaunchedProcess, Long> unnamed = new HashMap<>();
    List<LaunchedProcess> orphans = new ArrayList<>();
    for (LaunchedProcess process : seen) {
      ProcessEntry entry = entries.get(process.interpreterGroupId());
      boolean named = names(entry, process);
      if (!startingHere.test(process.interpreterGroupId())
          && (!named || isBeingEndedByAnother(entry))) {
        long before = suspects.getOrDefault(process, 0L);
        unnamed.put(process, before + 1);
        if (before > (named ? closeChecks : 0)) {
          orphans.add(process);
        }
      }
    }
    suspects = unnamed;
    return orphans;
  }

  /** Discards the result of the last check. */
  void forget() {
    suspects = Map.of();
  }

  /**
   * Returns the processes whose group has a successor. One check proves that, if the entries were
   * read after the processes. The parameters are those of {@link #look}.
   */
  List<LaunchedProcess> replaced(
      Collection<LaunchedProcess> seen,
      Map<String, ProcessEntry> entries,
      Predicate<String> startingHere) {
    addresses.keySet().retainAll(seen);
    List<LaunchedProcess> replaced = new ArrayList<>();
    for (LaunchedProcess process : seen) {
      String group = process.interpreterGroupId();
      ProcessEntry entry = entries.get(group);
      if (names(entry, process)) {
        if (entry.getPid() != 0) {
          addresses.put(process, address(entry));
        }
      } else if (entry != null && !startingHere.test(group)) {
        // A claim can be that of this process. A new child has its parent's command line for a
        // moment.
        boolean elsewhere =
            entry.isSetHost() && !seen.contains(new LaunchedProcess(entry.getPid(), group));
        if (elsewhere || addresses.containsKey(process)) {
          replaced.add(process);
        }
      }
    }
    return replaced;
  }

  private boolean names(ProcessEntry entry, LaunchedProcess process) {
    // The pid is 0 if it could not be determined.
    return entry != null
        && entry.isSetHost()
        && (entry.getPid() == process.pid() || entry.getPid() == 0)
        && addresses.getOrDefault(process, address(entry)).equals(address(entry));
  }

  private static String address(ProcessEntry entry) {
    return entry.getHost() + ":" + entry.getPort();
  }

  /**
   * Another server can only send a shutdown request, which has no effect on a process that hangs.
   */
  private boolean isBeingEndedByAnother(ProcessEntry entry) {
    return entry.getState() == ProcessState.STOPPING && !entry.getManager().equals(serverId);
  }
}
