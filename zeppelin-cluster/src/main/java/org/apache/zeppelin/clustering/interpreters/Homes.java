// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.HomeEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/**
 * Tracks on which machines paragraphs may have left files: for the placement, and for the hint in a
 * failed paragraph. Thread-safe; does not block.
 *
 * <p>A <i>scope</i> is the user or note that a process belongs to, or a name for all users. The
 * <i>neighbours</i> of a process are the groups that the paragraphs of its note use. They are
 * passed as a map from the id of each group to the name of its setting.
 */
public final class Homes {

  private static final int MOST_SCOPES = 10_000;
  private static final int MOST_MACHINES = 50;
  private static final int MOST_NAMED = 3;
  private static final String SHARED = "shared_process";
  private static final String HINT = "This paragraph ran on machine ";
  private static final String REMEDY =
      ". Local files and installed packages stay on their machine. If a file is missing, keep it in"
          + " a folder that all machines share, or in HDFS or S3. Ask your administrator for this"
          + " folder, or to install a package on all machines.";

  /** A shell's exit code counts, because a command can fail without a text, or in any language. */
  private static final Pattern MISSING =
      Pattern.compile(
          "no ?such ?(file|table)|not[ _]?found(?!: (value|type) )|(not|n't) exist|ENOENT"
              + "|(not|n't|unable to|failed to) (be )?(open|find|be found|load|locate|access)"
              + "|no (module|package|file)|ImportError|NoClassDef|ExitValue: ",
          Pattern.CASE_INSENSITIVE);

  private final Metadata metadata;

  Homes(Metadata metadata) {
    this.metadata = metadata;
  }

  /** Records the machine of the group's process. Commits only if it is new for the scope. */
  @SuppressWarnings("FutureReturnValueIgnored") // If a commit fails, the next call repeats it.
  public void runsIn(String group) {
    MetadataView view = metadata.local();
    // Only format 6 names the launcher, so it also has the key.
    ProcessEntry process = launched(view, group).map(Homes::process).orElse(null);
    if (process == null) {
      return;
    }
    String scope = scope(process);
    String key = Keys.HOME_PREFIX + scope;
    List<String> machines = new ArrayList<>(machines(view, scope));
    // The group of a client session is its own scope, and has no next process.
    if (scope.equals(group)
        || machines.contains(ProcessLife.machineOf(process))
        || machines.size() >= MOST_MACHINES) {
      return;
    }
    machines.add(ProcessLife.machineOf(process));
    List<Command> commands = new ArrayList<>();
    commands.add(
        EntryCommands.set(key, view.version(key), EntryValue.home(new HomeEntry(machines))));
    view.versions(Keys.HOME_PREFIX).entrySet().stream()
        .filter(other -> !other.getKey().equals(scope) && !other.getKey().equals(SHARED))
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .skip(MOST_SCOPES - 1)
        .forEach(old -> commands.add(EntryCommands.remove(Keys.HOME_PREFIX + old.getKey())));
    metadata.commit(commands);
  }

  /** Deletes the entries of a removed note. */
  @SuppressWarnings("FutureReturnValueIgnored") // If the commit fails, newer entries displace them.
  void forget(String noteId) {
    List<Command> commands =
        metadata.local().versions(Keys.HOME_PREFIX).keySet().stream()
            .filter(scope -> scope.equals(noteId) || scope.endsWith("-" + noteId))
            .map(scope -> EntryCommands.remove(Keys.HOME_PREFIX + scope))
            .collect(Collectors.toList());
    if (!commands.isEmpty()) {
      metadata.commit(commands);
    }
  }

  /**
   * The scopes of the process and its neighbours, the widest first: all users, the user, the note,
   * the user in the note. A narrow scope follows a wide one, on whose files more notes depend.
   */
  static List<String> scopes(GroupRequest request) {
    return Stream.concat(
            Stream.of(Candidates.scope(request)),
            request.neighbours().entrySet().stream().map(Homes::scopeOfNeighbour))
        .distinct()
        .sorted(
            Comparator.comparing((String scope) -> !scope.equals(SHARED))
                .thenComparing((String scope) -> !scope.equals(request.runner()))
                .thenComparingInt(String::length))
        .collect(Collectors.toList());
  }

  /** The machines that may have files for the process, the best first. */
  static List<String> preferred(MetadataView view, GroupRequest request) {
    List<String> machines = new ArrayList<>();
    for (String scope : scopes(request)) {
      request.neighbours().entrySet().stream()
          .filter(neighbour -> scopeOfNeighbour(neighbour).equals(scope))
          .flatMap(neighbour -> launched(view, neighbour.getKey()).stream())
          .forEach(entry -> machines.add(ProcessLife.machineOf(process(entry))));
      machines.addAll(machines(view, scope));
    }
    return machines;
  }

  /** True if a missing file or package can be the cause of this error. */
  public static boolean mayLackFile(String error) {
    return MISSING.matcher(error).find();
  }

  /** The text for a paragraph that lacks a file in the group; empty if all is on one machine. */
  public Optional<String> hint(String group, Map<String, String> neighbours) {
    MetadataView view = metadata.local();
    ProcessEntry own = launched(view, group).map(Homes::process).orElse(null);
    if (own == null) {
      return Optional.empty();
    }
    String machine = ProcessLife.machineOf(own);
    String others =
        neighbours.keySet().stream()
            .sorted()
            .flatMap(neighbour -> launched(view, neighbour).stream())
            .filter(entry -> !WarmProcesses.isUnused(view, entry))
            .map(Homes::process)
            .filter(other -> !ProcessLife.machineOf(other).equals(machine))
            .limit(MOST_NAMED)
            .map(other -> other.getSettingName() + " runs on " + ProcessLife.machineOf(other))
            .collect(Collectors.joining(", and "));
    if (!others.isEmpty()) {
      return Optional.of(HINT + machine + ", but interpreter " + others + REMEDY);
    }
    boolean isolated = group.startsWith(own.getSettingName() + "-isolated-");
    Optional<String> moved =
        isolated ? except(machine, machines(view, scope(own)).stream()) : Optional.empty();
    if (moved.isPresent()) {
      return Optional.of(
          HINT + machine + ", but earlier runs of this note used " + moved.get() + REMEDY);
    }
    // A scheduled note can read what its user has written in the usual processes.
    Stream<String> scopes =
        isolated
            ? Stream.of(SHARED, own.getUserName())
            : neighbours.entrySet().stream().map(Homes::scopeOfNeighbour).sorted();
    // Only the first machine of each, so that the hint ends when the process returns there.
    return except(machine, scopes.flatMap(scope -> machines(view, scope).stream().limit(1)))
        .map(usual -> HINT + machine + ", but earlier paragraphs ran on " + usual + REMEDY);
  }

  /** The names of the other machines; empty if there is none. */
  private static Optional<String> except(String machine, Stream<String> machines) {
    return machines
        .filter(other -> !other.equals(machine))
        .distinct()
        .limit(MOST_NAMED)
        .reduce((first, next) -> first + ", " + next);
  }

  static boolean isHint(String text) {
    return text.startsWith(HINT) && text.contains(REMEDY);
  }

  /** Empty unless the group has a process on the machine of a server. */
  private static Optional<Entry> launched(MetadataView view, String group) {
    return view.get(Keys.process(group)).filter(entry -> process(entry).isSetLauncher());
  }

  private static ProcessEntry process(Entry entry) {
    return entry.getValue().getProcess();
  }

  private static List<String> machines(MetadataView view, String scope) {
    return view.get(Keys.HOME_PREFIX + scope)
        .map(entry -> entry.getValue().getHome().getMachines())
        .orElse(List.of());
  }

  private static String scope(ProcessEntry process) {
    return Candidates.scope(
        process.getInterpreterGroupId(), process.getSettingId(), process.getSettingName());
  }

  private static String scopeOfNeighbour(Map.Entry<String, String> neighbour) {
    return Candidates.scope(neighbour.getKey(), neighbour.getValue(), neighbour.getValue());
  }
}
