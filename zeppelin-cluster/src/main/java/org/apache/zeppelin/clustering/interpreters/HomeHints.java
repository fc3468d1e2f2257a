// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.cache.CacheBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/** Tells users that their files may be on another machine. Thread-safe; does not block. */
public final class HomeHints {

  private static final int MOST_NAMED = 3;
  private static final int REMEMBERED = 10_000;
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
  private final Homes homes;

  /** Process, user and text of each notice. */
  private final Set<List<Object>> told =
      Collections.newSetFromMap(
          CacheBuilder.newBuilder().maximumSize(REMEMBERED).<List<Object>, Boolean>build().asMap());

  HomeHints(Metadata metadata, Homes homes) {
    this.metadata = metadata;
    this.homes = homes;
  }

  /** True if a missing file or package can be the cause of this error. */
  public static boolean mayLackFile(String error) {
    return MISSING.matcher(error).find();
  }

  /**
   * The text for a process that runs away from its home. Each user gets it once, and once more when
   * the home is back.
   */
  public Optional<String> takeNotice(String group, Scopes scopes) {
    return launched(metadata.local(), group)
        .flatMap(
            own ->
                away(own, scopes)
                    .filter(
                        text -> told.add(List.of(ProcessCommands.ref(own), scopes.user, text))));
  }

  /** The text for a paragraph that lacks a file in the group; empty if all is on one machine. */
  public Optional<String> hint(String group, Scopes scopes) {
    MetadataView view = metadata.local();
    return launched(view, group)
        .flatMap(own -> away(own, scopes).or(() -> apart(view, machine(own), scopes)));
  }

  /** The text for the record of a run. It names no machine: only administrators see them there. */
  public Optional<String> warning(String group, Scopes scopes) {
    return launched(metadata.local(), group)
        .filter(own -> homes.isAway(group, scopes))
        .map(
            own ->
                "Interpreter "
                    + own.value().getSettingName()
                    + " was not on its home machine, so local files may be missing or old");
  }

  private Optional<String> away(Row<ProcessEntry> own, Scopes scopes) {
    ProcessEntry process = own.value();
    return homes
        .otherThan(process.getLauncher(), scopes)
        .map(
            home ->
                HINT
                    + machine(own)
                    + ", but the home of interpreter "
                    + process.getSettingName()
                    + " is "
                    + home
                    + advice(machine(own), home, scopes)
                    + REMEDY);
  }

  private String advice(String machine, String home, Scopes scopes) {
    if (!homes.isOnline(home)) {
      return ", which is not available now";
    }
    if (scopes.isolatedRun) {
      return ". The next run starts there, if that machine has room";
    }
    // A restart would take such a process away from the files of its other notes.
    return HomeEntries.machines(metadata.local(), scopes.own).indexOf(machine) == 0
        ? " in this note, whose interpreters have two homes. Its scheduled runs start there. An"
            + " administrator can join the homes with 'zeppelin-cluster homes --set'"
        : ". Restart the interpreter in this note to return it there, if that machine has room";
  }

  private static Optional<String> apart(MetadataView view, String machine, Scopes scopes) {
    String others =
        scopes.neighbours.keySet().stream()
            .flatMap(neighbour -> launched(view, neighbour).stream())
            .filter(
                other -> !WarmProcesses.isUnused(view, other) && !machine(other).equals(machine))
            .limit(MOST_NAMED)
            .map(other -> other.value().getSettingName() + " runs on " + machine(other))
            .collect(Collectors.joining(", and "));
    if (!others.isEmpty()) {
      return Optional.of(HINT + machine + ", but interpreter " + others + REMEDY);
    }
    // Only the first machine of each entry, so that the hint ends when the process returns there.
    return Homes.names(view, scopes)
        .flatMap(name -> HomeEntries.machines(view, name).stream().limit(1))
        .filter(other -> !other.equals(machine))
        .distinct()
        .limit(MOST_NAMED)
        .reduce((first, next) -> first + ", " + next)
        .map(usual -> HINT + machine + ", but earlier paragraphs ran on " + usual + REMEDY);
  }

  static boolean isHint(String text) {
    return text.startsWith(HINT) && text.contains(REMEDY);
  }

  /** Empty unless the group has a process on the machine of a server. */
  private static Optional<Row<ProcessEntry>> launched(MetadataView view, String group) {
    return view.row(Schema.PROCESSES, group).filter(entry -> entry.value().isSetLauncher());
  }

  private static String machine(Row<ProcessEntry> process) {
    return ProcessLife.machineOf(process.value());
  }
}
