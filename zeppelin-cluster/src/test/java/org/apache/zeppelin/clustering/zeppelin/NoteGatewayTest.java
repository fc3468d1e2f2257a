// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.RefusalException;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Before;
import org.junit.Test;
import org.mockito.InOrder;

public class NoteGatewayTest {

  private final ClusterMember member = mock(ClusterMember.class, RETURNS_DEEP_STUBS);
  private final OpenNotes open = member.openNotes();
  private final RequestContext request = member.contexts().current();
  private final JoinedMember joined = new JoinedMember();
  private final NoteGateway notes =
      new NoteGateway(mock(ZeppelinRelease.class), new ThreadFlag(), joined);
  private final Note present = note("present");

  private static Note note(String text) {
    Note note = new Note();
    note.setId("note");
    Paragraph paragraph = new Paragraph("paragraph", note, null);
    paragraph.setText(text);
    note.getParagraphs().add(paragraph);
    return note;
  }

  @Before
  public void own() throws IOException {
    joined.set(member);
    when(open.owners().keeps("note")).thenReturn(true);
    when(member.localNotes().idle("note")).thenReturn(true);
    when(member.localNotes().inMemory("note")).thenReturn(Optional.of(present));
  }

  @Test
  public void aReloadDoesNotDiscardTypedText() throws IOException {
    doAnswer(answerVoid((String id, Long millis, OwnerAction action) -> action.run()))
        .when(open)
        .whileAlone(any(), anyLong(), any());
    when(member.saver().isUnsaved("note")).thenReturn(true);
    assertTrue(notes.reloads("note"));
    verify(member.localNotes(), never()).replaceByStored("note");

    when(member.saver().isUnsaved("note")).thenReturn(false);
    assertTrue(notes.reloads("note"));
    verify(member.localNotes()).replaceByStored("note");
    verify(request, never()).refuse(any());
  }

  @Test
  public void pagesContinueTheirRoundsAfterAReload() throws IOException {
    doAnswer(answerVoid((String id, Long millis, OwnerAction action) -> action.run()))
        .when(open)
        .whileAlone(any(), anyLong(), any());
    when(member.contexts().rounds("note")).thenReturn("page:7");
    notes.reloads("note");
    InOrder order = inOrder(member.contexts(), member.localNotes());
    order.verify(member.contexts()).rounds("note");
    order.verify(member.localNotes()).replaceByStored("note");
    order.verify(member.contexts()).continueRounds("note", "page:7");
  }

  @Test
  public void aReloadOfANoteInUseIsNoError() {
    when(member.localNotes().idle("note")).thenReturn(false);
    notes.reloads("note");
    verify(request, never()).refuse(any());
  }

  @Test
  public void aRunThatBeginsDuringARestoreKeepsItsNote() throws IOException {
    when(member.localNotes().idle("note")).thenReturn(false);
    assertThrows(RefusalException.class, this::restore);
    assertFalse(present.isRemoved());
    verify(member.saver()).changed("note");
    verify(member.tree().actions(), never()).save(any(), any());
  }

  @Test
  public void aRestoreEndsTheSavesOfTheFormerNote() throws IOException {
    restore();
    assertTrue(present.isRemoved());
  }

  private void restore() throws IOException {
    when(request.requester())
        .thenReturn(Optional.of(new Requester("note", Change.RESTORE, "ann", Set::of)));
    notes.saveNote(note("revision"), AuthenticationInfo.ANONYMOUS);
  }
}
