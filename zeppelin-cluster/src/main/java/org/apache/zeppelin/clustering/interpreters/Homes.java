// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.interpreters.placement.Policies;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.HomeEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.migration.OldRows;

/**
 * The rule that work goes where its files are: which machine is the home of a process. Thread-safe;
 * only the methods that write block.
 */
final class Homes {

  private static final int MOST_MACHINES = 50;

  private final Metadata metadata;
  private final Supplier<List<String>> members;
  private final boolean binding;

  /** The metadata has no labels of a server that is offline. */
  private final Map<String, List<String>> lastLabels = new ConcurrentHashMap<>();

  /**
   * @param members returns the ids of all servers, also of those that are offline
   * @param binding false if the policy ignores homes; they then only explain errors
   */
  Homes(Metadata metadata, Supplier<List<String>> members, boolean binding) {
    this.metadata = metadata;
    this.members = members;
    this.binding = binding;
  }

  /** The names of the entries that concern the process. The first entry decides. */
  static Stream<String> names(MetadataView view, Scopes scopes) {
    String oldName = OldRows.homeOfNote(scopes.noteId);
    List<String> ofNote = List.of(Scopes.NOTE + scopes.noteId, oldName);
    Set<String> names = new LinkedHashSet<>();
    if (scopes.isolatedRun) {
      names.add(oldName);
    }
    scopes
        .widestFirst()
        .forEach(scope -> names.addAll(ofNote.contains(scope) ? ofNote : List.of(scope)));
    // A scope without a home inherits that of its note, or else of its user.
    names.addAll(ofNote);
    HomeEntries.origin(view, scopes.noteId).ifPresent(names::add);
    names.add(scopes.user);
    return names.stream();
  }

  /** The home, then the machines that have stood in for it. Empty for new work. */
  List<String> machines(Scopes scopes) {
    if (!scopes.policy.map(Policies.TOGETHER::equals).orElse(binding) || scopes.own.isEmpty()) {
      return List.of();
    }
    MetadataView view = metadata.local();
    List<String> servers = new ArrayList<>(members.get());
    servers.removeIf(
        id ->
            server(view, id)
                .map(ServerEntry::getLabels)
                .or(() -> Optional.ofNullable(lastLabels.get(id)))
                .filter(labels -> !labels.containsAll(scopes.labels))
                .isPresent());

    return recorded(view, scopes, servers);
  }

  /** Call this at intervals, so that no run waits for a lost server that could not have run it. */
  void rememberLabels() {
    metadata
        .local()
        .rows(Schema.SERVERS)
        .forEach(server -> lastLabels.put(server.id(), server.value().getLabels()));
  }

  private static List<String> recorded(MetadataView view, Scopes scopes, List<String> servers) {
    return names(view, scopes)
        .flatMap(name -> HomeEntries.machines(view, name).stream())
        .filter(hosts(servers)::contains)
        .distinct()
        .collect(Collectors.toList());
  }

  /** The home of the process, unless it is the machine of that server. */
  Optional<String> otherThan(String server, Scopes scopes) {
    return machines(scopes).stream()
        .findFirst()
        .filter(home -> !home.equals(Membership.host(server)));
  }

  /** True if the server is at the home of the process, and no other one is online there. */
  boolean isLastAtHome(String server, Scopes scopes) {
    String machine = Membership.host(server);
    return machines(scopes).indexOf(machine) == 0 && online(machine).allMatch(server::equals);
  }

  /** True if the group has a process on another machine than its home. */
  boolean isAway(String group, Scopes scopes) {
    return metadata
        .local()
        .row(Schema.PROCESSES, group)
        .map(entry -> entry.value().getLauncher())
        .flatMap(launcher -> otherThan(launcher, scopes))
        .isPresent();
  }

  boolean hasSeveralMachines() {
    return hosts(members.get()).size() > 1;
  }

  boolean isOnline(String machine) {
    return online(machine).findAny().isPresent();
  }

  private Stream<String> online(String machine) {
    return members.get().stream()
        .filter(id -> Membership.host(id).equals(machine))
        .flatMap(id -> server(metadata.local(), id).stream())
        .filter(server -> server.getState() == ServerState.ONLINE)
        .map(ServerEntry::getId);
  }

  /**
   * Records that the process is about to start on that server. Of several first starts at the same
   * time, one founds the home. Commits only if the machine is new for a scope.
   */
  void record(Scopes scopes, String server) {
    for (String scope : written(scopes)) {
      Optional<Row<HomeEntry>> known = metadata.local().row(Schema.HOMES, scope);
      if (!adding(scopes, scope, known, server).isEmpty()) {
        metadata.update(Schema.HOMES, known, present -> adding(scopes, scope, present, server));
        // Waits until the local state has the change.
        metadata.latest();
      }
    }
  }

  private List<Command> adding(
      Scopes scopes, String scope, Optional<Row<HomeEntry>> present, String server) {
    List<String> before = present.map(HomeEntries::machines).orElse(List.of());
    if (before.contains(Membership.host(server))) {
      return List.of();
    }
    MetadataView view = metadata.local();
    List<String> hosts = hosts(members.get());
    Set<String> machines = new LinkedHashSet<>(before);
    if (Collections.disjoint(before, hosts)) {
      // A machine that only stands in must not become the home.
      machines.clear();
      recorded(view, scopes, members.get()).stream().findFirst().ifPresent(machines::add);
    }
    machines.add(Membership.host(server));
    return machines.size() > MOST_MACHINES
        ? List.of()
        : HomeEntries.replace(view, scope, Row.versionOf(present), List.copyOf(machines));
  }

  /**
   * Takes the machine of a failed start out of the entries that were founded after that log index,
   * unless files may be there. A machine that has stood in for it becomes the home.
   *
   * @param group whose entry in the metadata does not count; may be empty
   * @return false if this depends on a start that is under way; call again later
   */
  boolean withdraw(String group, Scopes scopes, String server, long index) {
    String machine = Membership.host(server);
    if (written(scopes).isEmpty() || inherits(scopes, machine, index)) {
      return true;
    }
    boolean decided = true;
    for (String scope : scopes.widestFirst()) {
      Row<HomeEntry> home = metadata.local().row(Schema.HOMES, scope).orElse(null);
      if (home != null && home.epoch() > index && HomeEntries.machines(home).contains(machine)) {
        List<Row<ProcessEntry>> others = others(group, scopes, scope).collect(Collectors.toList());
        if (others.stream().anyMatch(other -> hasStarted(other, machine, home.epoch()))) {
          return true;
        }
        // A claim does not say on which machine its process starts.
        decided &= others.stream().noneMatch(Homes::isStarting) && remove(machine, scope, home);
      }
    }
    return decided;
  }

  /**
   * True if the machine is a home of the process for another reason than a start after the index.
   */
  private boolean inherits(Scopes scopes, String machine, long index) {
    MetadataView view = metadata.local();
    Optional<String> origin = HomeEntries.origin(view, scopes.noteId);
    return names(view, scopes)
        .flatMap(
            name ->
                view
                    .row(Schema.HOMES, name)
                    .filter(entry -> entry.epoch() <= index || origin.equals(Optional.of(name)))
                    .flatMap(entry -> HomeEntries.machines(entry).stream().findFirst())
                    .stream())
        .anyMatch(machine::equals);
  }

  /** Returns false if the entry has changed meanwhile. */
  private boolean remove(String machine, String scope, Row<HomeEntry> home) {
    List<String> left = new ArrayList<>(HomeEntries.machines(home));
    left.remove(machine);
    List<Command> commands =
        left.isEmpty()
            ? List.of(Schema.HOMES.remove(home.id(), home.version()))
            : HomeEntries.replace(metadata.local(), scope, home.version(), left);
    ResultCode code = Blocking.await(metadata.commit(commands)).getCode();
    metadata.latest();
    return code != ResultCode.CONFLICT;
  }

  /** The other processes that can follow the scope. */
  private Stream<Row<ProcessEntry>> others(String group, Scopes scopes, String scope) {
    return metadata.latest().rows(Schema.PROCESSES).stream()
        .filter(entry -> !entry.id().equals(group))
        .filter(
            entry ->
                scope.equals(Scopes.SHARED)
                    || entry.value().getUserName().equals(scopes.user)
                    || entry.value().getNoteId().equals(scopes.noteId));
  }

  private static boolean isStarting(Row<ProcessEntry> process) {
    return process.value().getState() == ProcessState.STARTING;
  }

  private static boolean hasStarted(Row<ProcessEntry> process, String machine, long afterIndex) {
    return process.version() > afterIndex && machine.equals(ProcessLife.machineOf(process.value()));
  }

  /** The widest scope is included, because the neighbours follow it. */
  private Set<String> written(Scopes scopes) {
    return scopes.usesFiles
        ? new LinkedHashSet<>(List.of(scopes.widestFirst().get(0), scopes.own))
        : Set.of();
  }

  /** Empty while the server is offline. */
  private static Optional<ServerEntry> server(MetadataView view, String id) {
    return view.value(Schema.SERVERS, id);
  }

  private static List<String> hosts(List<String> servers) {
    return servers.stream().map(Membership::host).distinct().collect(Collectors.toList());
  }
}
