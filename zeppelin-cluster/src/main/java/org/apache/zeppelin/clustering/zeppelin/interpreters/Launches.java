// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.interpreters.BoundedMap;

/**
 * Lists the interpreter processes that this server is launching, at most one per group. Only these
 * processes may register. Thread-safe.
 */
public final class Launches {

  /** One launch, from before the process starts until it is initialised or has failed. */
  public static final class Launch {
    private final String interpreterGroupId;
    private final Set<Long> olderPids;
    private final boolean impersonates;
    private volatile long pid;

    private Launch(String interpreterGroupId, Set<Long> olderPids, boolean impersonates) {
      this.interpreterGroupId = interpreterGroupId;
      this.olderPids = Set.copyOf(olderPids);
      this.impersonates = impersonates;
    }

    public String interpreterGroupId() {
      return interpreterGroupId;
    }

    /** Pids of earlier processes of the group, which may still be ending. */
    public Set<Long> olderPids() {
      return olderPids;
    }

    /** True when the process may run as another user of the operating system. */
    public boolean impersonates() {
      return impersonates;
    }

    /** Sets the pid, when the launched process has connected to this server. */
    public void found(long launchedPid) {
      pid = launchedPid;
    }

    /**
     * Pid of the launched process; empty before it has connected, or when its pid is not visible.
     */
    public Optional<Long> pid() {
      return pid == 0 ? Optional.empty() : Optional.of(pid);
    }
  }

  private static final int REMEMBERED_ADDRESSES = 10_000;

  private final Map<String, Launch> byGroup = new ConcurrentHashMap<>();
  private final Map<String, InetAddress> addressByGroup = BoundedMap.fifo(REMEMBERED_ADDRESSES);

  public Launch begin(String interpreterGroupId, Set<Long> olderPids, boolean impersonates) {
    Launch launch = new Launch(interpreterGroupId, olderPids, impersonates);
    byGroup.put(interpreterGroupId, launch);
    return launch;
  }

  public void end(Launch launch) {
    byGroup.remove(launch.interpreterGroupId(), launch);
  }

  /**
   * Stores the address from which a process of the group registers. Ignored unless a launch of the
   * group is in progress.
   */
  public void registered(String interpreterGroupId, InetAddress address) {
    if (!underWay(interpreterGroupId)) {
      return;
    }
    synchronized (addressByGroup) {
      addressByGroup.remove(interpreterGroupId);
      addressByGroup.put(interpreterGroupId, address);
    }
  }

  /**
   * True when the group's latest process that this server launched has registered from that
   * address. With network address translation, it differs from the address at which the process
   * listens.
   */
  public boolean registeredFrom(String interpreterGroupId, InetAddress address) {
    synchronized (addressByGroup) {
      return address.equals(addressByGroup.get(interpreterGroupId));
    }
  }

  public boolean underWay(String interpreterGroupId) {
    return byGroup.containsKey(interpreterGroupId);
  }

  public Collection<Launch> all() {
    return List.copyOf(byGroup.values());
  }
}
