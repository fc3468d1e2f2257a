// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.junit.Test;

/** Tests when a server that stops without a drain can leave its processes to another. */
public class MemberInterpretersTest {

  private final List<Row<ServerEntry>> servers = new ArrayList<>();

  private boolean hasSuccessorAfter(String id, ServerState state) {
    ServerEntry server = new ServerEntry().setId(id).setState(state);
    servers.add(SampleRows.row(Schema.SERVERS, id, server, 1, 1));
    MetadataView view = mock(MetadataView.class);
    when(view.rows(Schema.SERVERS)).thenReturn(servers);
    return MemberInterpreters.hasSuccessor(view, "a:1");
  }

  @Test
  public void onlyAnotherServerThatIsNotDrainedCanTakeOverProcesses() {
    assertFalse(hasSuccessorAfter("a:1", ServerState.ONLINE));
    assertFalse(hasSuccessorAfter("b:1", ServerState.DRAINING));
    assertTrue(hasSuccessorAfter("c:1", ServerState.ONLINE));
  }
}
