// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/**
 * Creates the metadata commands for each step in the life of an interpreter process. A change
 * applies only to the version of the entry that was read. All changes except {@link #firstUse} and
 * {@link #remove} also require that the session of the deciding server is open.
 */
public final class ProcessCommands {

  private ProcessCommands() {}

  /**
   * Claims the right to start the process. The log index of the claim becomes the epoch. The claim
   * is deleted when the session ends.
   */
  public static List<Command> claim(GroupRequest request, String server, String session) {
    return List.of(EntryCommands.requireSession(session), start(request, server, session));
  }

  /**
   * Replaces the claim after a failed start. The new epoch fences off the server that was asked to
   * start the process before.
   */
  public static List<Command> claimAgain(
      GroupRequest request, String server, String session, long version) {
    return List.of(
        EntryCommands.requireSession(session),
        Schema.PROCESSES.remove(request.interpreterGroupId(), version),
        start(request, server, session));
  }

  /**
   * True if the first process was claimed before the second. Claims of one log entry have the same
   * epoch, and count in the order of their groups.
   */
  public static boolean precedes(Row<ProcessEntry> first, Row<ProcessEntry> second) {
    return first.epoch() == second.epoch()
        ? ref(first).getInterpreterGroupId().compareTo(ref(second).getInterpreterGroupId()) < 0
        : first.epoch() < second.epoch();
  }

  static ProcessRef ref(Row<ProcessEntry> entry) {
    return new ProcessRef(entry.value().getInterpreterGroupId(), entry.epoch());
  }

  /** The entry of this process, and not that of an earlier or later one of its group. */
  static Optional<Row<ProcessEntry>> entry(MetadataView view, ProcessRef process) {
    return view.row(Schema.PROCESSES, process.getInterpreterGroupId())
        .filter(entry -> entry.epoch() == process.getEpoch());
  }

  /** The change that turns a claim into the entry of a running process. */
  static Consumer<ProcessEntry> address(LocalProcess process, long startTimeMillis) {

    return entry ->
        entry
            .setState(ProcessState.RUNNING)
            .setHost(process.host())
            .setPort(process.port())
            .setPid(process.pid())
            .setLauncher(process.pid() != 0 ? entry.getManager() : null)
            .setStartTimeMillis(startTimeMillis)
            .setExisting(process.existing())
            .setProperties(process.properties());
  }

  /**
   * Replaces this version of the entry by its new value, for the manager that the value names. A
   * new manager also gets the mark of a warm process.
   */
  static List<Command> write(MetadataView view, Row<ProcessEntry> entry, ProcessEntry value) {
    List<Command> commands = new ArrayList<>();
    commands.add(EntryCommands.requireSession(value.getManagerSession()));
    commands.add(replace(entry, value));
    view.row(Schema.PROCESSES, entry.id())
        .ifPresent(
            before -> {
              ProcessEntry old = before.value();
              if (!old.getManagerSession().equals(value.getManagerSession())) {
                WarmProcesses.passedOn(view, before, value).ifPresent(commands::add);
              }
            });
    return commands;
  }

  /** Marks the process as stopping, so that no server attaches to it any more. */
  public static List<Command> stopping(Row<ProcessEntry> running, String session) {
    ProcessEntry value = running.value().deepCopy().setState(ProcessState.STOPPING);
    return List.of(EntryCommands.requireSession(session), replace(running, value));
  }

  /** Replaces the user and the note for which a warm process was started. Any server may. */
  static Command firstUse(Row<ProcessEntry> warm, String user, String noteId) {
    return replace(warm, warm.value().deepCopy().setUserName(user).setNoteId(noteId));
  }

  /** Deletes the entry if it still has this version. */
  public static List<Command> remove(Row<ProcessEntry> entry) {
    return List.of(Schema.PROCESSES.remove(entry.id(), entry.version()));
  }

  private static Command replace(Row<ProcessEntry> entry, ProcessEntry value) {
    return Schema.PROCESSES.set(entry.id(), entry.version(), value);
  }

  private static Command start(GroupRequest request, String server, String session) {
    ProcessEntry starting =
        new ProcessEntry(
            request.interpreterGroupId(),
            request.settingId(),
            request.settingName(),
            request.userName(),
            request.noteId(),
            ProcessState.STARTING,
            server,
            session);
    return Schema.PROCESSES.set(request.interpreterGroupId(), 0, starting, session);
  }
}
