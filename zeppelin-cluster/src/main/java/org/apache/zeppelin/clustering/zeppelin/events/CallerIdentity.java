// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.zeppelin.events.LocalSockets.End;
import org.apache.zeppelin.clustering.zeppelin.events.LocalSockets.Holding;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches.Launch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the interpreter process at the other end of a connection. On this machine, the operating
 * system shows which process has the socket. A process on another machine is identified by its host
 * only.
 */
final class CallerIdentity {

  private static final Logger LOGGER = LoggerFactory.getLogger(CallerIdentity.class);

  /** Information about processes and hosts. */
  interface Surroundings {
    /** True when the address belongs to this machine. */
    boolean isThisHost(InetAddress address);

    /** Pids of processes whose command line has this group and this server's event port. */
    Set<Long> reporting(String interpreterGroupId);

    /**
     * True when this server launched the process, directly or through scripts, and no interpreter
     * process did.
     *
     * @param impersonates true when this server may not be an ancestor of the process, as with ssh
     */
    boolean launchedHere(long pid, boolean impersonates);
  }

  private enum Evidence {
    PROOF,
    POSSIBLE,
    NONE
  }

  private final LocalSockets sockets;
  private final Launches launches;
  private final Supplier<? extends Collection<Row<ProcessEntry>>> processes;
  private final Surroundings surroundings;

  /**
   * @param processes the entries of all processes in the cluster
   */
  CallerIdentity(
      LocalSockets sockets,
      Launches launches,
      Supplier<? extends Collection<Row<ProcessEntry>>> processes,
      Surroundings surroundings) {
    this.sockets = sockets;
    this.launches = launches;
    this.processes = processes;
    this.surroundings = surroundings;
  }

  /** Returns the caller at the other end of the connection. */
  EventCaller of(Socket accepted) {
    return new Search(accepted).caller();
  }

  /** The search for the caller of one connection. */
  private final class Search {
    private final InetAddress address;
    private final boolean here;
    private final boolean visible;
    private final Optional<End> end;
    private final Map<String, Boolean> hosts = new HashMap<>();

    private Search(Socket accepted) {
      this.address = accepted.getInetAddress();
      this.here = surroundings.isThisHost(address);
      this.visible = sockets.visible();
      this.end = here && visible ? sockets.otherEnd(accepted) : Optional.empty();
    }

    private EventCaller caller() {
      if (here && visible && end.isEmpty()) {
        // The other side has closed the connection, so the caller cannot be found and needs no
        // answer.
        return EventCaller.STRANGER;
      }
      Set<String> possible = new HashSet<>();
      for (Launch launch : launches.all()) {
        String group = launch.interpreterGroupId();
        Evidence evidence = evidence(launch);
        if (evidence == Evidence.PROOF) {
          return EventCaller.certainly(group);
        } else if (evidence == Evidence.POSSIBLE) {
          possible.add(group);
        }
      }
      List<Row<ProcessEntry>> newestFirst = new ArrayList<>(processes.get());
      newestFirst.sort(Comparator.comparingLong(Row<ProcessEntry>::epoch).reversed());
      for (Row<ProcessEntry> entry : newestFirst) {
        ProcessEntry process = entry.value();
        Evidence evidence = process.isSetHost() ? evidence(process) : Evidence.NONE;
        if (evidence == Evidence.PROOF) {
          return EventCaller.certainly(process.getInterpreterGroupId());
        } else if (evidence == Evidence.POSSIBLE) {
          possible.add(process.getInterpreterGroupId());
        }
      }
      return EventCaller.possibly(possible);
    }

    private Evidence evidence(Launch launch) {
      if (!launch.isOnThisHost()) {
        return Evidence.POSSIBLE;
      }
      if (!here || !visible) {
        return here ? Evidence.POSSIBLE : Evidence.NONE;
      }
      Set<Long> pids = new HashSet<>(surroundings.reporting(launch.interpreterGroupId()));
      pids.removeAll(launch.olderPids());
      for (long pid : pids) {
        Evidence evidence = evidence(pid);
        if (evidence != Evidence.NONE && surroundings.launchedHere(pid, launch.impersonates())) {
          launch.found(pid);
          return evidence;
        }
      }
      return Evidence.NONE;
    }

    private Evidence evidence(ProcessEntry process) {
      boolean translated =
          !here && launches.registeredFrom(process.getInterpreterGroupId(), address);
      if (!translated && !isHost(process.getHost())) {
        return Evidence.NONE;
      }
      if (!here || !visible || process.getPid() == 0) {
        return Evidence.POSSIBLE;
      }
      return evidence(process.getPid());
    }

    /**
     * If the process belongs to another user, its files are hidden. The caller can then be any
     * process of the socket's user.
     */
    private Evidence evidence(long pid) {
      Holding holding = sockets.holds(pid, end.get().inode());
      if (holding == Holding.YES) {
        return Evidence.PROOF;
      }
      boolean sameUser = sockets.userOf(pid).filter(u -> u == end.get().userId()).isPresent();
      return holding == Holding.HIDDEN && sameUser ? Evidence.POSSIBLE : Evidence.NONE;
    }

    private boolean isHost(String host) {
      return hosts.computeIfAbsent(host, this::isAtTheOtherEnd);
    }

    private boolean isAtTheOtherEnd(String host) {
      try {
        for (InetAddress each : InetAddress.getAllByName(host)) {
          if (here ? surroundings.isThisHost(each) : each.equals(address)) {
            return true;
          }
        }
        return false;
      } catch (UnknownHostException e) {
        LOGGER.debug("Host of interpreter process not resolved host={}", host, e);
        return false;
      }
    }
  }
}
