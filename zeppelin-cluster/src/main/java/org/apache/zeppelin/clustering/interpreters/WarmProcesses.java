// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.WarmEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The processes that were started ahead of need, and that nobody has used yet. Thread-safe.
 *
 * <p>Such a process has the mark {@code warm/<group>}, which is created with its claim. The first
 * use and {@link #endIfUnused} both delete the mark by a compare-and-set, so only one of them
 * succeeds.
 *
 * <p>Every server registers its runs with the manager of the process, which deletes the mark first.
 * A manager of a release without warm processes does not. The mark therefore names a manager's
 * session, and is void under any other. A new manager passes it on only if it is valid.
 */
public final class WarmProcesses {

  private static final Logger LOGGER = LoggerFactory.getLogger(WarmProcesses.class);

  private final Metadata metadata;
  private final LongAdder started = new LongAdder();
  private final LongAdder used = new LongAdder();

  WarmProcesses(Metadata metadata) {
    this.metadata = metadata;
  }

  /** True if the process of this entry is warm and unused. It may still be starting. */
  public static boolean isUnused(MetadataView view, Row<ProcessEntry> process) {
    return mark(view, process).isPresent();
  }

  /** Changes when a warm process is {@linkplain #expect expected} again; 0 for any other. */
  public static long version(MetadataView view, Row<ProcessEntry> process) {
    return mark(view, process).map(Row::version).orElse(0L);
  }

  /** The time from the last wish for a warm process until its expected use; otherwise 0. */
  public static long keepMillis(MetadataView view, Row<ProcessEntry> process) {
    return mark(view, process).map(m -> m.value().getKeepMillis()).orElse(0L);
  }

  /** The entries of all warm and unused processes, including those that are starting. */
  public static List<Row<ProcessEntry>> unused(MetadataView view) {
    return view.rows(Schema.WARM_PROCESSES).stream()
        .flatMap(mark -> view.row(Schema.PROCESSES, mark.id()).stream())
        .filter(process -> isUnused(view, process))
        .collect(Collectors.toList());
  }

  private static Optional<Row<WarmEntry>> mark(MetadataView view, Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    return view.row(Schema.WARM_PROCESSES, process.getInterpreterGroupId())
        .filter(mark -> mark.epoch() == entry.epoch())
        .filter(mark -> sessionOf(mark).equals(process.getManagerSession()));
  }

  private static String sessionOf(Row<WarmEntry> mark) {
    return mark.value().getManagerSession();
  }

  /** Adds the mark to the claim of a process. Both get the same epoch. */
  static List<Command> marked(List<Command> claim, String group, long keepMillis, String session) {
    List<Command> commands = new ArrayList<>(claim);
    commands.add(Schema.CONFS.requireAbsent(group));
    commands.add(Schema.WARM_PROCESSES.remove(group));
    commands.add(Schema.WARM_PROCESSES.set(group, 0, new WarmEntry(keepMillis, session)));
    return commands;
  }

  /** The command that passes the mark on to the next manager; empty if there is no valid mark. */
  static Optional<Command> passedOn(
      MetadataView view, Row<ProcessEntry> before, ProcessEntry after) {
    return mark(view, before)
        .map(
            mark ->
                Schema.WARM_PROCESSES.set(
                    mark.id(),
                    mark.version(),
                    new WarmEntry(mark.value().getKeepMillis(), after.getManagerSession())));
  }

  /** Starts the idle time of a process again, if it is warm and unused. Blocks for a commit. */
  public void expect(Row<ProcessEntry> process, long keepMillis) {
    MetadataView view = metadata.local();
    mark(view, process)
        .ifPresent(
            mark ->
                commit(
                    List.of(
                        Schema.WARM_PROCESSES.set(
                            mark.id(),
                            mark.version(),
                            new WarmEntry(keepMillis, sessionOf(mark))))));
  }

  /**
   * Call before anything by which a user can leave state in the process. Blocks for a commit at the
   * first use of a warm process; otherwise it only reads the local view. That view must have had
   * the entry of the process.
   *
   * @param user becomes the user of an unused process, as if the run in this note had started it
   * @param first receives the process if it was unused
   * @return false if the process was replaced or is being stopped, and must not be used
   */
  boolean use(ProcessRef process, String user, String noteId, Consumer<ProcessRef> first) {
    String group = process.getInterpreterGroupId();
    Optional<Row<WarmEntry>> mark = metadata.local().row(Schema.WARM_PROCESSES, group);
    while (mark.filter(m -> m.epoch() == process.getEpoch()).isPresent()) {
      List<Command> commands = new ArrayList<>();
      commands.add(Schema.WARM_PROCESSES.remove(group, mark.get().version()));
      ProcessCommands.entry(metadata.local(), process)
          .filter(any -> !user.isEmpty())
          .ifPresent(entry -> commands.add(ProcessCommands.firstUse(entry, user, noteId)));
      if (commit(commands)) {
        LOGGER.info("Warm process used group={} epoch={}", group, process.getEpoch());
        used.increment();
        first.accept(process);
      }
      // The local view then has a stop that was committed before.
      mark = Blocking.await(metadata.row(Schema.WARM_PROCESSES, group));
    }
    // The copy of a manager that lags can still lack the claim.
    return metadata.local().index() < process.getEpoch() || isUsable(process);
  }

  /** False if the process has ended or is being stopped, according to the local view. */
  boolean isUsable(ProcessRef process) {
    return ProcessCommands.entry(metadata.local(), process)
        .filter(entry -> entry.value().getState() != ProcessState.STOPPING)
        .isPresent();
  }

  /**
   * Has a running process stopped, if it is still warm and unused. Any server may call. Blocks for
   * a commit, but not until the process has ended. A run that comes too late gets the next process.
   *
   * @param why for the log
   * @return false if it has been used, is still starting, has ended, or has no manager now
   */
  public boolean endIfUnused(ProcessRef process, String why) {
    String group = process.getInterpreterGroupId();
    while (true) {
      Optional<Row<ProcessEntry>> entry =
          Blocking.await(metadata.row(Schema.PROCESSES, group))
              .filter(e -> e.epoch() == process.getEpoch())
              .filter(e -> e.value().getState() == ProcessState.RUNNING);
      MetadataView view = metadata.local();
      Optional<Row<WarmEntry>> mark =
          entry.flatMap(e -> mark(view, e)).filter(m -> view.session(sessionOf(m)).isPresent());
      if (mark.isEmpty()) {
        return false;
      }
      List<Command> commands =
          new ArrayList<>(ProcessCommands.stopping(entry.get(), sessionOf(mark.get())));
      commands.add(Schema.WARM_PROCESSES.remove(group, mark.get().version()));
      if (commit(commands)) {
        LOGGER.info("Ending unused warm process group={}: {}", group, why);
        return true;
      }
    }
  }

  private boolean commit(List<Command> commands) {
    return Blocking.await(metadata.commit(commands)).getCode() == ResultCode.OK;
  }

  /** Deletes the void marks of this server, and those of lost servers. Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // The next call repeats a commit that fails.
  void deleteVoid() {
    MetadataView view = metadata.local();
    for (Row<WarmEntry> mark : view.rows(Schema.WARM_PROCESSES)) {
      String group = mark.id();
      boolean valid = view.row(Schema.PROCESSES, group).filter(p -> isUnused(view, p)).isPresent();
      boolean mine =
          view.session(sessionOf(mark))
              .map(s -> s.getOwner().equals(metadata.serverId()))
              .orElse(true);
      if (!valid && mine) {
        metadata.commit(List.of(Schema.WARM_PROCESSES.remove(mark.id(), mark.version())));
      }
    }
  }

  void countStart() {
    started.increment();
  }

  /** Number of warm processes whose start this server has requested. */
  public long started() {
    return started.sum();
  }

  /** Number of warm processes whose first use this server has recorded. */
  public long used() {
    return used.sum();
  }
}
