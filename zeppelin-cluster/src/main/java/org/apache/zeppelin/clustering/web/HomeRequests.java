// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.HomeEntries;
import org.apache.zeppelin.clustering.interpreters.Scopes;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows and changes homes for administrators: {@code /api/cluster/homes}. Thread-safe. */
public final class HomeRequests {

  private static final Logger LOGGER = LoggerFactory.getLogger(HomeRequests.class);
  private static final String STAY = ". Running processes stay until they are restarted";

  /** Five minutes of {@link ServerLoad#getCpuSamples}. */
  private static final int SAMPLES = 20;

  private static final int BUSY_THOUSANDTHS = 800;
  private static final int IDLE_THOUSANDTHS = 250;

  private final Metadata metadata;
  private final Supplier<List<String>> members;
  private final boolean binding;
  private final UnaryOperator<String> loginName;

  /**
   * @param members returns the ids of all servers
   * @param binding false if the placement policy ignores homes
   * @param loginName converts the name of a user as the login does
   */
  public HomeRequests(
      Metadata metadata,
      Supplier<List<String>> members,
      boolean binding,
      UnaryOperator<String> loginName) {
    this.metadata = metadata;
    this.members = members;
    this.binding = binding;
    this.loginName = loginName;
  }

  Outcome release(JsonBody body, String who) {
    String name = HomeEntries.named(metadata.latest(), name(body));
    return HomeEntries.machines(metadata.local(), name).isEmpty()
        ? Outcome.missing("There is no home '" + name + "': 'zeppelin-cluster homes' lists them")
        : releaseEach(name::equals, who);
  }

  Outcome releaseAll(String who) {
    return releaseEach(any -> true, who);
  }

  /** Leaves out the machines that were removed from the cluster, as the placement does. */
  Outcome list() {
    MetadataView view = metadata.latest();
    Set<String> machines = machines();
    List<Map<String, String>> homes = new ArrayList<>();
    for (String name : new TreeSet<>(view.versions(Schema.HOMES).keySet())) {
      home(view, name, machines)
          .ifPresent(
              home ->
                  homes.add(
                      Map.of(
                          "name", name, "machine", home, "of", HomeEntries.describe(view, name))));
    }
    return Outcome.done(
        binding ? "" : "Homes have no effect with this " + Settings.PLACEMENT_POLICY, homes);
  }

  Outcome set(JsonBody body, String who) {
    String given = body.text("machine", "");
    String server = ServerIds.spelled(given, members.get());
    String machine =
        members.get().contains(server)
            ? Membership.host(server)
            : ServerIds.spelled(given, machines());
    if (!machines().contains(machine)) {
      throw new IllegalArgumentException(
          "The cluster has no machine '"
              + given
              + "'. Use one of "
              + String.join(", ", machines()));
    }
    String name = new HomeEntries(metadata).set(name(body), machine);
    LOGGER.info("Home changed by=\"{}\" name={} machine={}", who, Words.printable(name), machine);
    return Outcome.done(
        "The home of "
            + HomeEntries.describe(metadata.local(), name)
            + " is "
            + machine
            + HomeEntries.precedence(name)
            + namesake(name)
            + STAY,
        null);
  }

  /** Reads the name of a user as the login does. Notes and existing homes keep their spelling. */
  private String name(JsonBody body) {
    String typed = body.text("name", "");
    MetadataView view = metadata.latest();
    String end = typed.substring(Math.max(typed.lastIndexOf('-'), typed.lastIndexOf('/')) + 1);
    boolean exact = view.has(Schema.HOMES, typed) || view.notes().path(end).isPresent();
    return exact ? typed : loginName.apply(typed);
  }

  /** Two users can differ only in case, so the name is not corrected. */
  private String namesake(String name) {
    return metadata.local().versions(Schema.HOMES).keySet().stream()
        .filter(other -> other.equalsIgnoreCase(name) && !other.equals(name))
        .findFirst()
        .map(other -> ". '" + other + "' is another name, and keeps its home")
        .orElse("");
  }

  private Outcome releaseEach(Predicate<String> named, String who) {
    int released = new HomeEntries(metadata).release(named);
    LOGGER.info("Homes released by=\"{}\" homes={}", who, released);
    return Outcome.done(
        "Released " + Words.count(released, "home") + STAY, Map.of("released", released));
  }

  private static Optional<String> home(MetadataView view, String name, Set<String> machines) {
    return HomeEntries.machines(view, name).stream().filter(machines::contains).findFirst();
  }

  /**
   * The home of the user and that of the shared processes, if they exist and apply. Does not block.
   */
  Map<String, String> of(MetadataView view, String user) {
    Map<String, String> homes = new TreeMap<>();
    if (binding) {
      Set<String> machines = machines();
      home(view, user, machines).ifPresent(machine -> homes.put("own", machine));
      home(view, Scopes.SHARED, machines).ifPresent(machine -> homes.put("shared", machine));
    }
    return homes;
  }

  /** Says that homes keep work on a busy machine while another one is idle. Does not block. */
  Optional<Statement> busy(ClusterStatus status) {
    Set<String> busy = machinesWithCpu(status, mean -> mean >= BUSY_THOUSANDTHS);
    Set<String> idle = machinesWithCpu(status, mean -> mean <= IDLE_THOUSANDTHS);
    idle.removeAll(busy);
    if (!binding || !status.majority() || idle.isEmpty()) {
      return Optional.empty();
    }
    busy.removeIf(machine -> !isHome(status.metadata(), machine));
    if (busy.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Statement.of(
            Statement.Level.INFO,
            "The processors of "
                + Words.names(List.copyOf(busy), "and")
                + " have been busy for 5 minutes, and those of "
                + Words.names(List.copyOf(idle), "and")
                + " idle.",
            "Interpreters start at their home, however busy it is. On another machine, notes do not"
                + " find the local files and packages of that home"
                + STAY
                + ".",
            "To move one user, copy that user's files. Notes with a shared interpreter stay. Run:"
                + " zeppelin-cluster homes --set USER="
                + idle.iterator().next(),
            "If notes need no local files, and all machines have the same packages, spread all work."
                + " Run this on each server, and restart it: bin/install.sh --set "
                + Settings.PLACEMENT_POLICY.key()
                + "=least-loaded \"$ZEPPELIN_HOME\""));
  }

  private boolean isHome(MetadataView view, String machine) {
    Set<String> machines = machines();
    return view.rows(Schema.HOMES).stream()
        .anyMatch(row -> home(view, row.id(), machines).equals(Optional.of(machine)));
  }

  /** Selects among the machines that accept processes, by the mean of their last samples. */
  private static Set<String> machinesWithCpu(ClusterStatus status, IntPredicate thousandths) {
    Set<String> online =
        status.servers().stream()
            .filter(server -> server.state() == ServerState.ONLINE)
            .map(ServerView::id)
            .collect(Collectors.toSet());
    Set<String> machines = new TreeSet<>();
    for (ServerLoad load : status.loads()) {
      int older = load.getCpuSamplesSize() - SAMPLES;
      if (older >= 0 && online.contains(load.getServer())) {
        int sum = load.getCpuSamples().stream().skip(older).mapToInt(Short::intValue).sum();
        if (thousandths.test(sum / SAMPLES)) {
          machines.add(Membership.host(load.getServer()));
        }
      }
    }
    return machines;
  }

  /** Says why added machines get little work. Does not block. */
  Optional<Statement> held(MetadataView view) {
    Set<String> machines = machines();
    List<String> homes = new ArrayList<>(HomeEntries.ofBroughtNotes(view));
    homes.retainAll(machines);
    if (!binding || homes.isEmpty() || machines.size() == 1) {
      return Optional.empty();
    }
    return Optional.of(
        Statement.of(
            Statement.Level.INFO,
            "Work from before the cluster is held on " + Words.names(homes, "and") + ".",
            "Its notes may need files and packages that other machines lack. The shared"
                + " interpreters and those of its users start there.",
            "To see or change the homes, run: zeppelin-cluster homes",
            "To spread the work, give all machines the same folders and packages. Then run:"
                + " zeppelin-cluster homes --release-all"));
  }

  private Set<String> machines() {
    return members.get().stream()
        .map(Membership::host)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
