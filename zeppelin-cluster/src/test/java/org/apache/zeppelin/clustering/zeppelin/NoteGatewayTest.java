// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.notes.NoteWriter;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.notes.TreeActions;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Test;
import org.mockito.InOrder;

public class NoteGatewayTest {

  @Test
  public void aValidLeaseIsNotSufficientForASave() throws IOException {
    ClusterMember member = mock(ClusterMember.class, RETURNS_DEEP_STUBS);
    JoinedMember joined = mock(JoinedMember.class);
    when(joined.await()).thenReturn(member);
    NoteWriter writer = member.openNotes().writer();
    doThrow(new IOException("lost")).when(writer).confirm("note");
    NoteGateway notes =
        new NoteGateway(mock(ZeppelinRelease.class), mock(ThreadFlag.class), joined);
    assertThrows(IOException.class, () -> notes.requireOwned("note"));
  }

  @Test
  public void aReloadDoesNotDiscardTypedText() {
    ClusterMember member = mock(ClusterMember.class, RETURNS_DEEP_STUBS);
    JoinedMember joined = mock(JoinedMember.class);
    when(joined.present()).thenReturn(Optional.of(member));
    when(member.openNotes().owners().keeps("note")).thenReturn(true);
    when(member.localNotes().idle("note")).thenReturn(true);
    NoteGateway notes =
        new NoteGateway(mock(ZeppelinRelease.class), mock(ThreadFlag.class), joined);
    assertTrue(notes.mayReload("note"));
    when(member.saver().isUnsaved("note")).thenReturn(true);
    assertFalse(notes.mayReload("note"));
  }

  @Test
  public void theScheduleIsComparedAfterTheSaveOfARename() throws IOException {
    ClusterMember member = mock(ClusterMember.class, RETURNS_DEEP_STUBS);
    TreeActions actions = member.tree().actions();
    JoinedMember joined = new JoinedMember();
    joined.set(member);
    NoteGateway notes = new NoteGateway(mock(ZeppelinRelease.class), new ThreadFlag(), joined);

    notes.moveNote("note", "/new", AuthenticationInfo.ANONYMOUS);

    InOrder order = inOrder(actions, member);
    order.verify(actions).moveNote("note", "/new", AuthenticationInfo.ANONYMOUS);
    order.verify(member).wasRead("note");
  }
}
