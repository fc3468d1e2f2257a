// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;

/**
 * Creates the metadata commands for each step in the life of an interpreter process. A change
 * applies only to the version of the entry that was read. All changes except {@link #firstUse} and
 * {@link #remove} also require that the session of the deciding server is open.
 */
public final class ProcessCommands {

  private ProcessCommands() {}

  /** Metadata key of the group's process. */
  public static String key(String interpreterGroupId) {
    return Keys.process(interpreterGroupId);
  }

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
        EntryCommands.remove(key(request.interpreterGroupId()), version),
        start(request, server, session));
  }

  /** Turns the claim into the entry of a running process. The epoch stays the same. */
  public static List<Command> running(
      Entry claim, String manager, String session, LocalProcess process, long startTimeMillis) {
    ProcessEntry entry = claim.getValue().getProcess().deepCopy();
    entry.setState(ProcessState.RUNNING);
    entry.setManager(manager);
    entry.setManagerSession(session);
    entry.setHost(process.host());
    entry.setPort(process.port());
    entry.setPid(process.pid());
    entry.setStartTimeMillis(startTimeMillis);
    entry.setExisting(process.existing());
    entry.setProperties(process.properties());
    return List.of(
        EntryCommands.requireSession(session),
        PendingConf.taken(entry.getInterpreterGroupId()),
        replace(claim, entry));
  }

  /** Marks the process as stopping, so that no server attaches to it any more. */
  public static List<Command> stopping(Entry running, String session) {
    return change(running, session, entry -> entry.setState(ProcessState.STOPPING));
  }

  /** Marks the process as stopping, and stores the reason for the runs that fail with it. */
  public static List<Command> lost(Entry running, String reason, String session) {
    return change(running, session, entry -> entry.setState(ProcessState.STOPPING).setLost(reason));
  }

  /**
   * Changes the manager of the process, or its session. The process and its epoch stay the same.
   */
  public static List<Command> managedBy(Entry running, String server, String session) {
    return change(running, session, entry -> entry.setManager(server).setManagerSession(session));
  }

  /** Stores which interpreters are in the process. */
  public static List<Command> sessions(
      Entry running, Map<String, Set<String>> classesBySession, String session) {
    return change(running, session, entry -> entry.setSessions(classesBySession));
  }

  /** Stores the address of the web page that the process serves. */
  public static List<Command> webUrl(Entry running, String url, String session) {
    return change(running, session, entry -> entry.setWebUrl(url));
  }

  /** Replaces the user and the note for which a warm process was started. Any server may. */
  static Command firstUse(Entry warm, String user, String noteId) {
    return replace(
        warm, warm.getValue().getProcess().deepCopy().setUserName(user).setNoteId(noteId));
  }

  /** Deletes the entry if it still has this version. */
  public static List<Command> remove(Entry entry) {
    return List.of(EntryCommands.remove(entry.getKey(), entry.getVersion()));
  }

  private static List<Command> change(Entry before, String session, Consumer<ProcessEntry> change) {
    ProcessEntry entry = before.getValue().getProcess().deepCopy();
    change.accept(entry);
    return List.of(EntryCommands.requireSession(session), replace(before, entry));
  }

  private static Command replace(Entry entry, ProcessEntry value) {
    return EntryCommands.set(entry.getKey(), entry.getVersion(), EntryValue.process(value));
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
    return EntryCommands.set(
        key(request.interpreterGroupId()), 0, EntryValue.process(starting), session);
  }
}
