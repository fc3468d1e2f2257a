// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.junit.Before;
import org.junit.Test;

public class ReopenerTest {

  private final ManualReconciler clock = new ManualReconciler();
  private final List<Long> attempts = new ArrayList<>();
  private final NoteOwners owners = mock(NoteOwners.class);
  private final LocalNotes notes = mock(LocalNotes.class);
  private final LocalBrowser browser = mock(LocalBrowser.class);

  private final Views views = new Views(visit -> {});
  private final Reopener reopener =
      new Reopener("me", () -> Optional.of(this.session), owners, notes, views, clock.reconciler);
  private String session = "session";
  private long index;

  @Before
  public void look() throws Exception {
    looksAt("note", "lost");
    when(notes.listed("note")).thenReturn(true);
    when(notes.viewers("note")).thenReturn(List.of());
    when(owners.known("note")).thenReturn(Optional.empty());
  }

  private void assertNoRetry() {
    clearInvocations(notes, owners, browser);
    clock.pass(60_000);
    verifyNoMoreInteractions(notes, owners, browser);
  }

  private void looksAt(String noteId, String server) {
    View view = views.of(browser);
    view.looksAt(noteId, view.visit(server, session, noteId));
  }

  @Test
  public void anUnreadableNoteIsRetriedWithLongerPauses() throws Exception {
    when(owners.otherOwner(any(), anyBoolean()))
        .thenAnswer(
            call -> {
              attempts.add(clock.millis());
              // The note is claimed, cannot be read, and is released.
              reopener.moved("note", ++index);
              reopener.moved("note", ++index);
              throw new IOException("on purpose");
            });
    reopener.moved("note", ++index);
    clock.pass(100_000);
    assertEquals(
        List.of(0L, 500L, 1_500L, 3_500L, 7_500L, 15_500L, 31_500L, 61_500L, 91_500L), attempts);
  }

  @Test
  public void aChangeOfTheOwnerDuringAnAttemptIsHandledAtOnce() throws Exception {
    when(owners.otherOwner(any(), anyBoolean()))
        .thenAnswer(
            call -> {
              reopener.moved("note", ++index);
              when(owners.known("note")).thenReturn(Optional.of("next"));
              looksAt("note", "next");
              return null;
            });
    reopener.moved("note", ++index);
    clock.run();
    verify(browser).reopen("note");
    verify(notes).followed(2);
    assertNoRetry();
  }

  @Test
  public void aNoteIsOpenedAgainAfterLostMessagesWhenLoginsCanBeChecked() {
    assertRetried(() -> reopener.lost("lost"));
  }

  @Test
  public void aDoubtfulNoteIsOpenedAgainWhenLoginsCanBeChecked() {
    assertRetried(reopener::doubtful);
  }

  @Test
  public void aDoubtfulNoteOfThisServerIsOpenedAgainWhenLoginsCanBeChecked() {
    views.of(browser).looksHere();
    when(owners.owned()).thenReturn(List.of("note"));
    when(notes.viewers("note")).thenReturn(List.of(browser));
    assertRetried(reopener::doubtful);
  }

  @Test
  public void aNoteIsOpenedAgainInANewSessionWhenLoginsCanBeChecked() {
    session = "next";
    assertRetried(() -> reopener.onSessionOpened("next"));
  }

  @Test
  public void aRetryForAnEndedSessionOpensNoNote() {
    reopener.onSessionOpened("ended");
    clock.run();
    verify(browser, never()).reopen(any());
  }

  @Test
  public void aNoteThatThisServerTakesOverIsOpenedAgainWhenLoginsCanBeChecked() throws Exception {
    views.of(browser).looksHere();
    when(notes.viewers("note")).thenReturn(List.of(browser));
    when(owners.otherOwner(any(), anyBoolean()))
        .thenAnswer(
            call -> {
              when(owners.known("note")).thenReturn(Optional.of("me"));
              when(owners.owns("note")).thenReturn(true);
              return null;
            });
    assertRetried(() -> reopener.moved("note", ++index));
  }

  private void assertRetried(Runnable event) {
    when(browser.reopen("note"))
        .thenThrow(new MetadataException("Logins cannot be checked"))
        .thenAnswer(
            call -> {
              looksAt("note", "next");
              return true;
            });
    event.run();
    clock.pass(500);
    verify(browser, times(2)).reopen("note");
    assertNoRetry();
  }

  /** Every server receives the changes of all notes, including new and removed ones. */
  @Test
  public void theStorageIsNotSearchedForANoteThatNoBrowserShows() throws Exception {
    when(notes.listed("new")).thenReturn(false);
    reopener.moved("new", ++index);
    clock.run();
    verify(notes, never()).exists(any());
    assertNoRetry();
  }

  /** Zeppelin's page opens the home note as soon as the note that it shows is removed. */
  @Test
  public void aNoteThatIsOpenedWhileAnotherIsRemovedIsShown() throws Exception {
    View view = views.of(browser);
    Visit opens = view.visit("next", "session", "home");
    when(notes.listed("note")).thenReturn(false);
    reopener.moved("note", ++index);
    clock.run();
    assertEquals(Optional.empty(), view.noteId());
    assertTrue(view.looksAt("home", opens));
  }

  /** Otherwise, the user would see an error. */
  @Test
  public void aRemovedNoteIsNotOpenedWhileTheListIsBehind() throws Exception {
    doAnswer(call -> when(notes.listed("note")).thenReturn(false)).when(notes).followed(index + 1);
    reopener.moved("note", ++index);
    clock.run();
    verify(browser, never()).reopen(any());
    verify(owners, never()).otherOwner(any(), anyBoolean());
    assertEquals(Optional.empty(), views.of(browser).noteId());
  }

  /** The user can open another note while the next owner still reads the first one. */
  @Test
  public void aBrowserThatHasOpenedAnotherNoteKeepsIt() throws Exception {
    LocalBrowser local = mock(LocalBrowser.class);
    when(notes.viewers("note")).thenReturn(List.of(local));
    when(owners.otherOwner(any(), anyBoolean()))
        .thenAnswer(
            call -> {
              looksAt("other", "next");
              when(notes.viewers("note")).thenReturn(List.of());
              return null;
            });
    reopener.moved("note", ++index);
    clock.run();
    verify(browser, never()).reopen(any());
    verify(local, never()).reopen(any());
    assertNoRetry();
  }

  @Test
  public void aChangeOfTheOwnerDuringAPauseIsHandledAfterIt() {
    reopener.whilePaused("note", () -> {});
    reopener.whilePaused(
        "note",
        () -> {
          reopener.moved("note", ++index);
          assertNoRetry();
        });
    clock.run();
    verify(browser).reopen("note");
  }

  @Test
  public void missedChangesAreSentOnlyWhileTheBrowserShowsTheNote() {
    View view = views.of(browser);
    reopener.missed("note", browser, view);
    clock.run();
    verify(browser).reopen("note");

    view.looksHere();
    reopener.missed("note", browser, view);
    clock.run();
    verify(browser).reopen("note");

    when(notes.viewers("note")).thenReturn(List.of(browser));
    reopener.missed("note", browser, view);
    clock.run();
    verify(browser, times(2)).reopen("note");
  }
}
