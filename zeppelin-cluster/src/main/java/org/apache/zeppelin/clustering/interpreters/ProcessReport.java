// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.hash.Hashing;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/** What the process at an address says about its launch and its manager. Immutable. */
public final class ProcessReport {

  private static final int SIGN_CHARS = 16;

  private final String name;
  private final Set<Long> pids;
  private final String manager;

  /**
   * @param name its group, or its {@link LaunchMark#processName}
   * @param pids its own, and those of its ancestors
   * @param manager the {@link #sign} of the server to which it sends its events. Empty if that
   *     server has no confirmed session, or does not answer
   */
  public ProcessReport(String name, Set<Long> pids, String manager) {
    this.name = name;
    this.pids = Set.copyOf(pids);
    this.manager = manager;
  }

  /** Stands for a session without disclosing it. */
  public static String sign(String session) {
    return Hashing.sha256().hashUnencodedChars(session).toString().substring(0, SIGN_CHARS);
  }

  /** Whether this is the process of the entry, and no later one with the same port. */
  public boolean isOf(ProcessEntry process, Optional<LaunchMark> mark) {
    if (!name.equals(process.getInterpreterGroupId())) {
      return mark.map(LaunchMark::processName).filter(name::equals).isPresent();
    }
    // With impersonation, the entry can have the pid of sudo.
    return process.getPid() == 0 || pids.contains(process.getPid());
  }

  /** False if it has only the name of its group, which each Zeppelin gives its processes. */
  boolean namesItsLaunch() {
    return !LaunchMark.groupOf(name).equals(name);
  }

  /** Whether a majority has confirmed the session of its manager. */
  public boolean hasWorkingManager() {
    return manager.length() == SIGN_CHARS;
  }

  /** Whether the confirmed session of its manager is open in this state. */
  public boolean hasManagerIn(MetadataView view) {
    return view.sessions().stream().anyMatch(session -> manager.equals(sign(session.getId())));
  }
}
