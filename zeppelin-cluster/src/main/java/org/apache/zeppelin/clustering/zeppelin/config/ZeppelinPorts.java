// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.util.List;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.probe.PortRange;

/**
 * The ranges of Zeppelin's event port and of its interpreter processes. Zeppelin's default is a
 * random port, which a firewall would block only when a server takes over a process. So by default,
 * they follow the service port. Immutable.
 */
@TouchesZeppelin("read the settings")
public final class ZeppelinPorts {

  private static final String RANDOM = ":";
  private static final int COUNT = 199;
  private static final int HIGHEST = 65_535;

  private final String events;
  private final String single;
  private final String processes;

  /**
   * @param self the id of this server
   * @param servers the ids in zeppelin.cluster.addr whose names resolve
   */
  ZeppelinPorts(SettingReader reader, String self, List<String> servers, int servicePort) {
    boolean fixed = servicePort + COUNT <= HIGHEST && hasOwnMachine(self, servers);
    String end = ":" + (servicePort + COUNT);
    this.events = reader.text(PortRange.EVENTS, fixed ? (servicePort + 1) + end : RANDOM);
    this.single = reader.text("zeppelin.server.rpc.port", "");
    this.processes = reader.text(PortRange.PROCESSES, fixed ? (servicePort + 2) + end : RANDOM);
  }

  /** Servers on one machine would take each other's ports, and have no firewall between them. */
  private static boolean hasOwnMachine(String self, List<String> servers) {
    String host = Membership.host(self);
    boolean local = SecurityReader.loopback(host) && Machine.loopbackLine(host).isEmpty();
    return !local
        && servers.stream()
            .noneMatch(
                other -> !other.equals(self) && new Machine(host).has(Membership.host(other)));
  }

  /** Gives Zeppelin the range of the event port. Must be called before it reads the setting. */
  public void apply() {
    System.setProperty(PortRange.EVENTS, events);
  }

  /** Newer releases of Zeppelin also have a setting for a single event port. */
  public String events() {
    return single.isEmpty() ? events : single + ":" + single;
  }

  /** For the processes on this machine. Those on YARN keep Zeppelin's default. */
  public String processes() {
    return processes;
  }
}
