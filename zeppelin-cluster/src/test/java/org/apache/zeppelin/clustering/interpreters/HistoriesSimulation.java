// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.collect.Multiset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.probe.Probe;

/**
 * Clusters whose disks are copies of each other share one resource manager. Their servers crash,
 * stop and are cut off, one of them for ever, and their disks are rolled back. No server may end or
 * take what another live cluster uses. In the end, an orderly stop must leave no process behind.
 */
final class HistoriesSimulation {

  /** Each falsifies what one safeguard relies on. */
  enum Defect {
    NONE,
    CLONE_CONTINUES_THE_LIFE,
    NAMES_LEAD_TO_THE_CLONE,
    PORT_NAMES_THE_PROCESS,
    LAST_BY_THE_DISK
  }

  private static final int STEPS = 300;
  private static final int MOST_CLUSTERS = 2;
  private static final List<String> GROUPS = List.of("sh", "spark", "flink");

  private final int seed;
  private final Defect defect;
  private final Multiset<String> counts;
  private final Random random;
  private final List<SimulatedHistory> clusters = new ArrayList<>();
  private final List<MetadataState> snapshots = new ArrayList<>();
  private final List<Launch> launches = new ArrayList<>();

  /** The ports of ended processes that another Zeppelin has got. */
  private final Set<Integer> reused = new HashSet<>();

  /** Has no route to the other servers of its cluster, ever. Empty in half of the seeds. */
  private final Optional<String> neverRejoins;

  private int names;

  /** An application with its process. Its id and its port are its position. */
  private static final class Launch {
    final LaunchMark mark;
    final Set<SimulatedHistory> holders = new HashSet<>();
    HistoryServer manager;
    State state = State.QUEUED;

    Launch(LaunchMark mark, HistoryServer launcher) {
      this.mark = mark;
      this.manager = launcher;
      holders.add(launcher.history);
    }

    boolean hasManager() {
      return manager.history.servers.contains(manager);
    }
  }

  HistoriesSimulation(int seed, Defect defect, Multiset<String> counts) {
    this.seed = seed;
    this.defect = defect;
    this.counts = counts;
    this.random = new Random(seed);
    this.neverRejoins = Optional.of(SimulatedHistory.SERVERS.get(2)).filter(any -> seed % 2 == 0);
  }

  void run() {
    clusters.add(startAll(SimulatedHistory.create(random)));
    for (int step = 0; step < STEPS; step++) {
      SimulatedHistory cluster = any(clusters);
      if (step == STEPS / 2) {
        neverRejoins.ifPresent(id -> clusters.get(0).cutOff.add(id));
      } else if (random.nextInt(3) == 0) {
        disturb(cluster, step > STEPS / 2);
      } else {
        work(cluster);
      }
      clusters.forEach(SimulatedHistory::settle);
    }
    stopTheOriginal();
  }

  private void work(SimulatedHistory cluster) {
    List<Consumer<HistoryServer>> acts =
        List.of(
            this::launch,
            any -> giveAContainer(),
            any -> cluster.expireSessions(),
            HistoryServer::takeOver,
            HistoryServer::endOrphans,
            HistoryServer::endOrphans);
    if (!cluster.servers.isEmpty()) {
      Consumer<HistoryServer> act =
          random.nextInt(20) == 0 ? HistoryServer::restartAProcess : any(acts);
      act.accept(any(cluster.servers));
    }
  }

  private void disturb(SimulatedHistory cluster, boolean late) {
    String id = any(SimulatedHistory.SERVERS);
    Optional<HistoryServer> server =
        cluster.servers.stream().filter(it -> it.id.equals(id)).findAny();
    switch (random.nextInt(14)) {
      case 0:
        server.ifPresent(cluster.servers::remove);
        break;
      case 1:
        server.ifPresent(it -> it.stop(defect));
        break;
      case 2:
        server.filter(any -> random.nextBoolean()).ifPresent(HistoryServer::endAll);
        stopAll(cluster);
        break;
      case 3:
        cluster.cutOff.add(id);
        break;
      case 4:
      case 5:
        cluster.cutOff.removeIf(it -> !late || !neverRejoins.equals(Optional.of(it)));
        break;
      case 6:
        cluster.elect();
        break;
      case 7:
        if (random.nextInt(3) == 0) {
          copyDisks(cluster);
        }
        break;
      case 9:
        server.ifPresent(this::leaveBehind);
        break;
      case 8:
        reuseAPort();
        break;
      default:
        startAll(cluster);
    }
  }

  private void stopAll(SimulatedHistory cluster) {
    for (HistoryServer server : List.copyOf(cluster.servers)) {
      server.stop(defect);
      cluster.settle();
    }
  }

  /** The others stop in order, and start again without a route to this server. */
  private void leaveBehind(HistoryServer server) {
    SimulatedHistory cluster = server.history;
    for (HistoryServer other : List.copyOf(cluster.servers)) {
      if (other != server) {
        other.stop(defect);
        cluster.settle();
      }
    }
    cluster.cutOff.add(server.id);
    startAll(cluster);
  }

  private SimulatedHistory startAll(SimulatedHistory cluster) {
    for (String id : SimulatedHistory.SERVERS) {
      if (cluster.servers.stream().noneMatch(it -> it.id.equals(id))) {
        cluster.servers.add(new HistoryServer(id, cluster, this));
      }
    }
    cluster.settle();
    return cluster;
  }

  /** Takes a snapshot, and starts this or an earlier one as a clone, or in place of the cluster. */
  private void copyDisks(SimulatedHistory cluster) {
    if (!cluster.isClone) {
      snapshots.add(cluster.state());
    }
    MetadataState disks = random.nextBoolean() ? cluster.state() : any(snapshots);
    SimulatedHistory copy =
        new SimulatedHistory(disks, random, defect == Defect.CLONE_CONTINUES_THE_LIFE);
    copy.isClone = cluster.isClone || clusters.size() < MOST_CLUSTERS;
    if (clusters.size() < MOST_CLUSTERS) {
      count("clone");
    } else {
      count("rollback");
      cluster.servers.clear();
      clusters.remove(cluster);
    }
    clusters.add(startAll(copy));
  }

  private void launch(HistoryServer server) {
    server.claim(any(GROUPS)).ifPresent(mark -> launches.add(new Launch(mark, server)));
  }

  /** A process that cannot register ends. */
  private void giveAContainer() {
    List<Launch> queued =
        launches.stream().filter(it -> it.state == State.QUEUED).collect(Collectors.toList());
    if (!queued.isEmpty()) {
      Launch launch = any(queued);
      boolean registered = launch.manager.register(launch.mark, launches.indexOf(launch));
      launch.state = registered ? State.RUNNING : State.ENDED;
    }
  }

  private void reuseAPort() {
    if (!launches.isEmpty()) {
      int port = random.nextInt(launches.size());
      launches.get(port).state = State.ENDED;
      reused.add(port);
    }
  }

  /** The clone is switched off. The original must end all processes in its metadata. */
  private void stopTheOriginal() {
    SimulatedHistory cluster = clusters.stream().filter(it -> !it.isClone).findAny().orElseThrow();
    clusters.forEach(it -> it.servers.clear());
    cluster.settle();
    cluster.cutOff.clear();
    neverRejoins.ifPresent(cluster.cutOff::add);
    startAll(cluster).expireSessions();
    HistoryServer first = cluster.servers.get(0);
    first.takeOver();
    List<Launch> served =
        first.running().stream()
            .map(it -> launches.get(it.value().getPort()))
            .collect(Collectors.toList());
    first.endAll();
    require(served.stream().allMatch(it -> it.state == State.ENDED), "a stop leaves a process");
  }

  /** Answers a call of {@link LocalInterpreters}. */
  Object local(HistoryServer caller, String method, Object[] arguments) throws IOException {
    if (method.equals("resourceManager")) {
      return Optional.of(new Yarn(caller));
    }
    ProcessEntry process = (ProcessEntry) arguments[0];
    Launch launch = launches.get(process.getPort());
    boolean listens = launch.state == State.RUNNING || reused.contains(process.getPort());
    switch (method) {
      case "probe":
        return listens ? Probe.Outcome.ANSWERS : Probe.Outcome.REFUSED;
      case "report":
        if (!listens) {
          throw new IOException("Connection refused");
        }
        return Optional.of(report(launch, reused.contains(process.getPort())));
      case "callBack":
        String sign = leadsTo(caller, launch, (String) arguments[1]) ? sign(caller) : "";
        return Optional.of(new ProcessReport(launch.mark.processName(), Set.of(), sign));
      case "retire":
        if (listens) {
          touch(caller, process, "shuts down");
          launch.state = State.ENDED;
        }
        return null;
      default:
        throw new UnsupportedOperationException(method);
    }
  }

  private ProcessReport report(Launch launch, boolean ofAnotherZeppelin) {
    boolean other = ofAnotherZeppelin && defect != Defect.PORT_NAMES_THE_PROCESS;
    String manager = launch.hasManager() && !ofAnotherZeppelin ? sign(launch.manager) : "";
    return new ProcessReport(other ? "md" : launch.mark.processName(), Set.of(), manager);
  }

  private static String sign(HistoryServer server) {
    return server.session().map(ProcessReport::sign).orElse("");
  }

  private boolean leadsTo(HistoryServer server, Launch launch, String host) {
    return host.isEmpty()
        ? launch.manager.id.equals(server.id)
            && launch.manager.history.isClone == server.history.isClone
        : !server.history.isClone || defect == Defect.NAMES_LEAD_TO_THE_CLONE;
  }

  void adopt(HistoryServer server, ProcessEntry process) {
    touch(server, process, "takes over");
    Launch launch = launches.get(process.getPort());
    launch.manager = server;
    launch.holders.add(server.history);
  }

  private void touch(HistoryServer server, ProcessEntry process, String act) {
    require(
        !reused.contains(process.getPort()), "a server " + act + " a process of another Zeppelin");
    touch(server, launches.get(process.getPort()), act);
  }

  /** The promises. They also hold while all servers of the other cluster are down. */
  private void touch(HistoryServer server, Launch launch, String act) {
    count(act);
    String what = "a server " + act + " " + launch.mark.tag();
    require(
        launch.manager.history.isClone == server.history.isClone,
        what + ", which another cluster uses");
    require(server.history.reachesMajority(server), what + " without a majority");
  }

  private final class Yarn implements ResourceManager {
    private final HistoryServer caller;

    Yarn(HistoryServer caller) {
      this.caller = caller;
    }

    @Override
    public List<Application> live(String tag) {
      return all(tag).stream().filter(it -> it.state() != State.ENDED).collect(Collectors.toList());
    }

    @Override
    public List<Application> all(String tag) {
      List<Application> found = new ArrayList<>();
      for (int id = 0; id < launches.size(); id++) {
        Launch launch = launches.get(id);
        if (launch.mark.tags().contains(tag)) {
          Set<String> tags = Set.copyOf(launch.mark.tags());
          found.add(new Application(String.valueOf(id), tags, launch.state, "", "", ""));
        }
      }
      return found;
    }

    @Override
    public void kill(Application application, String reason) {
      Launch launch = launches.get(Integer.parseInt(application.id()));
      require(
          launch.holders.contains(caller.history),
          "a server kills " + launch.mark.tag() + ", which another history has launched");
      touch(caller, launch, "kills");
      launch.state = State.ENDED;
    }
  }

  private void require(boolean promise, String otherwise) {
    if (!promise) {
      throw new AssertionError("Seed " + seed + ": " + otherwise);
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  String newName() {
    return "session" + names++;
  }

  void count(String event) {
    counts.add(event);
  }
}
