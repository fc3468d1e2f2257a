// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.interpreters.FakeWorld;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.notes.AnyNotes;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.forwarding.RemoteBrowser;
import org.apache.zeppelin.clustering.servers.Peers;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.rules.TemporaryFolder;
import org.mockito.Mockito;

/** Starts three servers with real Raft that check the permissions of notes. */
public abstract class PermissionServers {

  static final Permission ANNS = Permission.PUBLIC.with(Kind.OWNERS, Set.of("ann"));

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  final List<TestNode> nodes = new ArrayList<>();
  final List<OpenNotes> open = new ArrayList<>();
  final List<Permissions> permissions = new ArrayList<>();
  final List<String> changed = new CopyOnWriteArrayList<>();

  @Before
  public void up() throws Exception {
    nodes.addAll(TestNodes.three(folder, new FakeWorld(), message -> message));
    for (TestNode node : nodes) {
      OpenNotes notes =
          new OpenNotes(
              node.metadata,
              node.servers,
              new Peers(node.metadata, node.clients),
              new AnyNotes(),
              Mockito.mock(RemoteBrowser.Factory.class),
              call -> {
                throw new IllegalStateException("no REST here");
              },
              (key, commands) -> node.metadata.commit(commands),
              TestConfig.OPEN_NOTES,
              "test",
              System::nanoTime);
      open.add(notes);
      node.serve(notes.rpc());
      permissions.add(new Permissions(node.metadata, node.servers, notes.owners(), changed::add));
    }
    TestNodes.start(nodes);
    open.forEach(OpenNotes::start);
  }

  @After
  public void down() {
    open.forEach(OpenNotes::close);
    TestNodes.crash(nodes);
  }

  void own(int server, String noteId) throws IOException {
    String session = nodes.get(server).servers.requireSession();
    assertEquals(
        ResultCode.OK, open.get(server).claimer().create(noteId, session, List.of()).getCode());
  }

  void make(int server, String noteId, Permission first) throws IOException {
    own(server, noteId);
    Result result =
        nodes
            .get(server)
            .commit(
                List.of(
                    Schema.PERMISSIONS.put(noteId, first.entry()),
                    EntryCommands.found(noteId, 0, "/" + noteId)));
    Blocking.await(nodes.get(server).metadata.applied(result.getIndex()));
  }

  /** Deletes the permissions, as the removal of a note does. */
  void remove(String noteId) {
    nodes.get(0).commit(List.of(Commands.delete(Keys.permission(noteId))));
  }

  static Permission readers(Permission permission, String... names) {
    return permission.with(Kind.READERS, Set.of(names));
  }
}
