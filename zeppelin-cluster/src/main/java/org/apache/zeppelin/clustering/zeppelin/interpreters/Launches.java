// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.cache.CacheBuilder;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the interpreter processes that this server is launching, at most one per group. Only these
 * processes may register. Thread-safe.
 *
 * <p>A launch keeps its group. Zeppelin finds groups by their id, and removes a group at each
 * restart or change of its interpreter, also during a launch.
 */
@TouchesZeppelin("pass the address of a new process to its launcher")
public final class Launches {

  /** One launch, from before the process starts until it is initialised or has failed. */
  public static final class Launch {
    private final ManagedInterpreterGroup group;
    private final Set<Long> olderPids;
    private final boolean impersonates;
    private volatile long pid;
    private volatile String processName;

    private Launch(ManagedInterpreterGroup group, Set<Long> olderPids, boolean impersonates) {
      this.group = group;
      this.olderPids = Set.copyOf(olderPids);
      this.impersonates = impersonates;
      this.processName = group.getId();
    }

    /** Lets only a process with this name register, instead of one with that of the group. */
    public void expect(String name) {
      processName = name;
    }

    /** True if the registration of an earlier launch's process would look the same. */
    public boolean isAmbiguous() {
      return !isOnThisHost() && processName.equals(group.getId());
    }

    public String interpreterGroupId() {
      return group.getId();
    }

    /** False for containers, and for Spark and Flink drivers that a cluster manager starts. */
    public boolean isOnThisHost() {
      return LauncherPlace.isThisHost(group);
    }

    /** Passes the address of the process to Zeppelin's launcher, which waits for it. */
    public void register(String host, int port) {
      RemoteInterpreterProcess process = group.getRemoteInterpreterProcess();
      if (process != null) {
        LOGGER.info("Process registered group={} host={} port={}", group.getId(), host, port);
        process.processStarted(port, host);
      }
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

  private static final Logger LOGGER = LoggerFactory.getLogger(Launches.class);
  private static final int REMEMBERED_ADDRESSES = 10_000;

  private final Map<String, Launch> byGroup = new ConcurrentHashMap<>();
  private final Map<String, InetAddress> addressByGroup =
      CacheBuilder.newBuilder()
          .maximumSize(REMEMBERED_ADDRESSES)
          .<String, InetAddress>build()
          .asMap();

  public Launch begin(ManagedInterpreterGroup group, Set<Long> olderPids, boolean impersonates) {
    Launch launch = new Launch(group, olderPids, impersonates);
    byGroup.put(group.getId(), launch);
    return launch;
  }

  public void end(Launch launch) {
    byGroup.remove(launch.interpreterGroupId(), launch);
  }

  /**
   * Stores the address from which a process of the group registers. Ignored unless a launch of the
   * group is in progress.
   */
  public void registered(String processName, InetAddress address) {
    if (of(processName).isEmpty()) {
      return;
    }
    addressByGroup.put(LaunchMark.groupOf(processName), address);
  }

  /**
   * True when the group's latest process that this server launched has registered from that
   * address. With network address translation, it differs from the address at which the process
   * listens.
   */
  public boolean registeredFrom(String interpreterGroupId, InetAddress address) {
    return address.equals(addressByGroup.get(interpreterGroupId));
  }

  /**
   * The launch in progress whose process has this name.
   *
   * @param processName as in a registration; null if that has none
   */
  public Optional<Launch> of(String processName) {
    return Optional.ofNullable(LaunchMark.groupOf(processName))
        .map(byGroup::get)
        .filter(launch -> launch.processName.equals(processName));
  }

  public Collection<Launch> all() {
    return List.copyOf(byGroup.values());
  }
}
