// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.real.RealCluster;

/**
 * Gives each server a machine of {@code dev/machine.sh}, and disturbs the links between them. This
 * tool reaches every server during these faults. The kernel removes the machines when the tool
 * ends.
 */
final class Namespaces implements Network {

  /** Always free, because the tool has a network namespace of its own. */
  private static final String SUBNET = "0";

  private static final String NET = "198.18." + SUBNET + ".";

  /** Faults that need nftables, because routes cannot make them. */
  private static final Set<Fault.Kind> FILTERED =
      EnumSet.of(Fault.Kind.LOSS, Fault.Kind.RESET, Fault.Kind.REJECT);

  private final int servers;
  private final Path dir;
  private final boolean filters;
  private final boolean delays;
  private final Drops drops = new Drops();

  /** The machines that are off, with the last pid that each has assigned. */
  private final Map<Integer, String> off = new HashMap<>();

  /** The machines that have a queueing discipline. */
  private final Set<Integer> queued = new HashSet<>();

  private Namespaces(int servers, Path dir, boolean filters, boolean delays) {
    this.dir = dir;
    this.servers = servers;
    this.filters = filters;
    this.delays = delays;
  }

  /** Finds out which faults the kernel supports. {@code dev/cluster.sh} creates the machines. */
  static Namespaces make(int servers, Path dir) throws IOException, InterruptedException {
    Shell.run("ip", "link", "set", "lo", "up");
    return new Namespaces(
        servers,
        dir,
        Shell.works("unshare", "--net", "nft", "add", "table", "inet", "chaos"),
        Shell.works("unshare", "--net", "tc", "qdisc", "add", "dev", "lo", "root", "netem"));
  }

  /** Gives each machine its own range of pids, because the checks identify a process by its pid. */
  @Override
  public void started() throws IOException, InterruptedException {
    for (int n = 1; n <= servers; n++) {
      String first = "$(($(cat pid_max) / " + (servers + 1) + " * " + n + "))";
      setLastPid(n, first);
    }
  }

  private void setLastPid(int server, String pid) throws IOException, InterruptedException {
    Shell.run(in(server, "sh", "-c", "cd /proc/sys/kernel && echo " + pid + " >ns_last_pid"));
  }

  @Override
  public synchronized void losesPower(int server) throws IOException, InterruptedException {
    off.put(server, Shell.run(in(server, "sh", "-c", "echo $$")).strip());
    queued.remove(server);
  }

  @Override
  public synchronized void booted(int server) throws IOException, InterruptedException {
    setLastPid(server, off.remove(server));
    apply();
  }

  @Override
  public String address(int server) {
    return NET + server;
  }

  @Override
  public String host(int server) {
    return address(server);
  }

  @Override
  public List<String> options() {
    return List.of("--machines", "--subnet", SUBNET);
  }

  @Override
  public List<String> jvmOptions() {
    return List.of();
  }

  @Override
  public String remark() {
    return filters
        ? ""
        : "nft is missing, so there is no random packet loss, and cuts are blackhole routes:"
            + " install the package nftables";
  }

  @Override
  public String obstacle(Fault.Kind kind) {
    if (kind == Fault.Kind.DELAY && !delays) {
      return "this kernel does not support netem";
    }
    return FILTERED.contains(kind) && !filters
        ? "nft is missing: install the package nftables"
        : "";
  }

  private String[] in(int server, String... command) {
    List<String> all = new ArrayList<>(List.of(RealCluster.machineScript(), "run-as-root"));
    all.add(dir.resolve("machines/" + server).toString());
    all.addAll(List.of(command));
    return all.toArray(new String[0]);
  }

  @Override
  public synchronized void drop(Object cause, int from, int to, int percent) {
    drops.drop(cause, from, to, percent);
  }

  @Override
  public synchronized void reset(Object cause, int from, int to) {
    drops.reset(cause, from, to);
  }

  @Override
  public synchronized void heal(Object cause) {
    drops.heal(cause);
  }

  @Override
  public synchronized void apply() throws IOException, InterruptedException {
    for (int n = 1; n <= servers; n++) {
      if (off.containsKey(n)) {
        continue;
      }
      if (filters) {
        Shell.runWith(rules(n), in(n, "nft", "-f", "-"));
      } else {
        routes(n);
      }
    }
  }

  /** Returns rules that replace all rules of the server at once. */
  private String rules(int server) {
    StringBuilder rules = new StringBuilder();
    rules.append("add table inet chaos\ndelete table inet chaos\ntable inet chaos {\n");
    rules.append("chain heard { type filter hook input priority 0;\n");
    for (Drops.Drop drop : drops.to(server)) {
      rules.append("ip saddr ").append(address(drop.from));
      if (drop.percent < Drops.ALL && !drop.resets()) {
        rules.append(" numgen random mod 100 < ").append(drop.percent);
      }
      rules.append(drop.resets() ? " meta l4proto tcp reject with tcp reset\n" : " drop\n");
    }
    return rules.append("}\n}\n").toString();
  }

  /** Cuts the server off by blackhole routes, where nftables is missing. */
  private void routes(int server) throws IOException, InterruptedException {
    for (int other = 1; other <= servers; other++) {
      boolean dropped = drops.percent(server, other) == Drops.ALL;
      String route = address(other) + "/32";
      boolean there = Shell.run(in(server, "ip", "route", "show", route)).contains("blackhole");
      if (dropped && !there) {
        Shell.run(in(server, "ip", "route", "add", "blackhole", route));
      } else if (!dropped && there) {
        Shell.run(in(server, "ip", "route", "del", "blackhole", route));
      }
    }
  }

  @Override
  public void late(int server, long millis) throws IOException, InterruptedException {
    queue(server, "netem", "delay", millis + "ms", millis / 4 + "ms");
  }

  @Override
  public void narrow(int server) throws IOException, InterruptedException {
    queue(server, "tbf", "rate", "1mbit", "burst", "16kb", "latency", "400ms");
  }

  @Override
  public synchronized void prompt(int server) throws IOException, InterruptedException {
    if (queued.remove(server)) {
      Shell.run(in(server, "tc", "qdisc", "del", "dev", "eth0", "root"));
    }
  }

  /** Sets the queueing discipline for the packets of the server; see tc(8). */
  private synchronized void queue(int server, String... discipline)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("tc", "qdisc", "add", "dev", "eth0", "root"));
    command.addAll(List.of(discipline));
    if (!off.containsKey(server)) {
      Shell.run(in(server, command.toArray(new String[0])));
      queued.add(server);
    }
  }

  /** The kernel removes the namespaces when the tool ends. */
  @Override
  public void close() {}
}
