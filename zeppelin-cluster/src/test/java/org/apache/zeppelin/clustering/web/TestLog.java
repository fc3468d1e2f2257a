// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ExpireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;

/** A metadata log without Raft. Entry n is proposed n seconds after the beginning of time. */
final class TestLog {

  private final MetadataListener listener;
  private MetadataState state = MetadataState.empty();

  TestLog(MetadataListener listener) {
    this.listener = listener;
  }

  MetadataState state() {
    return state;
  }

  void apply(Command... commands) {
    ApplyResult applied = Commands.append(state, List.of(commands), (state.index() + 1) * 1000);
    state = applied.state();
    List<StateChange> changes = new ArrayList<>(applied.changes());
    changes.add(StateChange.completed(state.index()));
    changes.forEach(change -> change.tell(listener));
  }

  /** The session has the id of the server. */
  void join(String server, long startMillis) {
    apply(
        Commands.open(server + "#" + startMillis, server),
        server(server, startMillis, ServerState.ONLINE));
  }

  static Command server(String id, long startMillis, ServerState serverState) {
    ServerEntry entry =
        new ServerEntry(id, "10.0.0.9", 1, 2, startMillis, serverState, List.of(), "1.0");
    return Command.put(
        new PutCommand("server/" + id, EntryValue.server(entry))
            .setSession(id + "#" + startMillis));
  }

  void expire(String session, String reason) {
    apply(Command.expireSession(new ExpireSessionCommand(session, reason)));
  }

  void note(String id, String owner, String session) {
    apply(
        Command.put(
            new PutCommand("note/" + id, EntryValue.note(new NoteEntry(owner, session)))
                .setSession(session)));
  }

  void permission(String noteId, String owner, String... readers) {
    PermissionEntry entry =
        new PermissionEntry(List.of(owner), List.of(readers), List.of(owner), List.of(owner));
    apply(Commands.put("permission/" + noteId, EntryValue.permission(entry)));
  }

  static ProcessEntry process(String user, ProcessState processState, String manager) {
    return new ProcessEntry(
            "spark-" + user, "spark", "spark", user, "n1", processState, manager, manager)
        .setHost("10.0.0.9")
        .setPort(3000);
  }

  void process(ProcessEntry process) {
    apply(Commands.put("process/" + process.getInterpreterGroupId(), EntryValue.process(process)));
  }
}
