// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.HomeEntries;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows and changes homes for administrators: {@code /api/cluster/homes}. Thread-safe. */
public final class HomeRequests {

  private static final Logger LOGGER = LoggerFactory.getLogger(HomeRequests.class);
  private static final String STAY = ". Running processes stay until they are restarted";

  private final Metadata metadata;
  private final Supplier<List<String>> members;
  private final boolean binding;

  /**
   * @param members returns the ids of all servers
   * @param binding false if the placement policy ignores homes
   */
  public HomeRequests(Metadata metadata, Supplier<List<String>> members, boolean binding) {
    this.metadata = metadata;
    this.members = members;
    this.binding = binding;
  }

  Outcome release(JsonBody body, String who) {
    String name = HomeEntries.named(metadata.latest(), body.text("name", ""));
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
      HomeEntries.machines(view, name).stream()
          .filter(machines::contains)
          .findFirst()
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
    String name = new HomeEntries(metadata).set(body.text("name", ""), machine);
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
