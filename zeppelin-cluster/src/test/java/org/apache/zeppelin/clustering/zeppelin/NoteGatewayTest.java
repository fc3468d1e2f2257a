// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import org.apache.zeppelin.clustering.notes.NoteWriter;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.junit.Test;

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
  public void aReloadDoesNotDiscardTypedText() throws IOException {
    ClusterMember member = mock(ClusterMember.class, RETURNS_DEEP_STUBS);
    JoinedMember joined = new JoinedMember();
    joined.set(member);
    OpenNotes open = member.openNotes();
    when(open.owners().keeps("note")).thenReturn(true);
    doAnswer(answerVoid((String id, Long millis, OwnerAction action) -> action.run()))
        .when(open)
        .whileAlone(any(), anyLong(), any());
    when(member.localNotes().idle("note")).thenReturn(true);
    NoteGateway notes = new NoteGateway(mock(ZeppelinRelease.class), new ThreadFlag(), joined);

    when(member.saver().isUnsaved("note")).thenReturn(true, false);
    assertTrue(notes.reloads("note"));
    verify(member.localNotes(), never()).forget("note");
    assertTrue(notes.reloads("note"));
    verify(member.localNotes()).forget("note");
  }
}
