// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.notes.ClusterTree;
import org.apache.zeppelin.clustering.notes.OpenNotes;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;
import org.apache.zeppelin.clustering.notes.wire.TreeOperation;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.access.PermissionGateway;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Test;
import org.mockito.InOrder;

public class TreeChangesTest {

  private final ClusterTree tree = mock(ClusterTree.class);
  private final ZeppelinTree localTree = mock(ZeppelinTree.class);
  private final NoteFinder finder = mock(NoteFinder.class);
  private boolean removable;
  private final TreeChanges changes =
      new TreeChanges(
          localTree,
          finder,
          tree,
          mock(OpenNotes.class),
          mock(NoteRights.class),
          mock(Permissions.class),
          mock(PermissionGateway.class),
          () -> {},
          () -> {
            if (!removable) {
              throw new IOException("not yet");
            }
          },
          noteId -> {});

  /** Zeppelin marks a note as removed before it calls its list of notes. */
  @Test
  public void aRefusedRemovalFailsBeforeZeppelinBeginsIt() throws IOException {
    for (String method :
        List.of("removeNote", "removeCorruptedNote", "removeFolder", "emptyTrash")) {
      assertEquals(
          "not yet",
          assertThrows(IOException.class, () -> changes.begin(method, null)).getMessage());
      InOrder order = inOrder(tree);
      order.verify(tree).begin();
      order.verify(tree).end();
    }
    changes.begin("moveNote", null);
  }

  @Test
  public void aNoteIsNotLookedUpInTheStorageOnceItsRemovalBegins() throws IOException {
    removable = true;
    Object[] arguments = {"gone", AuthenticationInfo.ANONYMOUS};
    when(localTree.changes("removeNote", arguments)).thenReturn(List.of("gone"));
    changes.begin("removeNote", arguments);
    verify(finder).removing(List.of("gone"));
  }

  /** Without a majority, the storage may or may not have been changed. */
  @Test
  public void allServersCompareTheirTreesAfterAChangeWithAnUnknownOutcome() throws IOException {
    doThrow(new IOException("no majority")).when(localTree).reread(any());
    Object[] arguments = {"/folder", AuthenticationInfo.ANONYMOUS};
    changes.end("removeFolder", arguments, new IOException("no answer"));
    verify(tree).did(new TreeChange(TreeOperation.REREAD, ""));
    verify(tree).compareLater();
  }
}
