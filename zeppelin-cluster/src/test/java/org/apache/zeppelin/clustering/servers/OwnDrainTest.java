// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.OpenSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.Before;
import org.junit.Test;

/** The test decides when the drained server reads the log. */
public class OwnDrainTest {

  private static final String ID = "a:6000";

  private final List<StateChange> unread = new ArrayList<>();
  private MetadataState state = MetadataState.empty();
  private OwnDrain server;

  @Before
  public void start() {
    server = started(1);
    assertEquals(ResultCode.OK, commit(open(server, "first")));
    read();
  }

  private OwnDrain started(long startTimeMillis) {
    ServerIdentity identity =
        new ServerIdentity(ID, "a", 7000, 80, startTimeMillis, List.of(), "1", 1, 0);
    OwnDrain started = new OwnDrain(identity);
    started.startFrom(state);
    return started;
  }

  private static List<Command> open(OwnDrain server, String session) {
    return server.open(new OpenSessionCommand(session, ID, 5_000));
  }

  private ResultCode commit(List<Command> commands) {
    ApplyResult applied = Commands.append(state, commands, 0);
    state = applied.state();
    unread.addAll(applied.changes());
    return applied.results().get(0).getCode();
  }

  private void read() {
    unread.forEach(change -> change.tell(server));
    unread.clear();
  }

  private void drain() {
    List<Command> drain =
        Servers.drainCommands(state.row(Schema.SERVERS, ID).get(), Optional.of(Drain.RESTART));
    assertEquals(ResultCode.OK, commit(drain));
  }

  private Optional<Drain> committed() {
    return Drain.of(state.get("server/" + ID).get().getValue().getServer());
  }

  private void assertReturnsDrained() {
    assertEquals(ResultCode.CONFLICT, commit(open(server, "second")));
    read();
    assertEquals(ResultCode.OK, commit(open(server, "second")));
    read();
    assertEquals(Optional.of(Drain.RESTART), committed());
    assertEquals(Optional.of(Drain.RESTART), server.present());
  }

  @Test
  public void aNewSessionKeepsADrainThatTheServerHadNotRead() {
    drain();
    assertReturnsDrained();
  }

  @Test
  public void aNewSessionKeepsADrainOfAnEndedSession() {
    drain();
    assertEquals(ResultCode.OK, commit(List.of(Commands.expire("first"))));
    assertReturnsDrained();
  }

  @Test
  public void aRestartEndsTheDrain() {
    drain();
    server = started(2);
    assertEquals(ResultCode.OK, commit(open(server, "second")));
    assertEquals(Optional.empty(), committed());
  }
}
