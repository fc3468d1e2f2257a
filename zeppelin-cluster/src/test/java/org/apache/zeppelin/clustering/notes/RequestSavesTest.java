// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.common.util.concurrent.MoreExecutors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** Requests with the saves that follow them, at once or at a tick of {@link DelayedSaves}. */
public class RequestSavesTest {

  private static final String NOTE = "note";
  private static final int MINUTE_TICKS = 240;

  private final NoteOwners owners = mock(NoteOwners.class);
  private final LocalNotes notes = mock(LocalNotes.class);
  private final DelayedSaves delayed =
      new DelayedSaves(owners, notes, MoreExecutors.newDirectExecutorService());
  private final List<String> stored = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private String text = "";
  private final List<String> readNotes = new ArrayList<>();
  private final RequestSaves saves =
      new RequestSaves(owners, notes, delayed, noteId -> text, readNotes::add);
  private OwnerAction duringSave = () -> {};
  private int attempts;

  @Before
  public void own() throws IOException {
    when(owners.owns(NOTE)).thenReturn(true);
    when(owners.keeps(NOTE)).thenReturn(true);
    when(notes.listed(NOTE)).thenReturn(true);
    doAnswer(call -> save()).when(notes).save(NOTE);
  }

  @After
  public void close() {
    delayed.close();
  }

  private boolean save() throws IOException {
    attempts++;
    saves.saveBegins(NOTE, () -> text);
    String written = text;
    duringSave.run();
    saves.saveSucceeded(NOTE);
    return stored.add(written);
  }

  private void request(Change change, OwnerAction zeppelin) throws IOException {
    saves.begin(NOTE, change, "ann", Set::of);
    zeppelin.run();
    saves.complete(errors::add);
  }

  private void type(String more) throws IOException {
    request(Change.TYPING, () -> text += more);
  }

  private void ticks(int count) {
    for (int i = 0; i < count; i++) {
      delayed.tick();
    }
  }

  private void failSaves() {
    duringSave =
        () -> {
          throw new IOException("the disk is full");
        };
  }

  @Test
  public void aChangeThatZeppelinDoesNotSaveIsSaved() throws IOException {
    request(Change.NOTE, () -> text = "a");
    request(Change.RESULTS, () -> text = "b");
    assertEquals(List.of("a", "b"), stored);
  }

  @Test
  public void whatZeppelinHasSavedIsNotSavedAgain() throws IOException {
    for (Change change : Change.values()) {
      stored.clear();
      request(
          change,
          () -> {
            text = change.name();
            save();
          });
      ticks(1);
      assertEquals(List.of(change.name()), stored);
    }
  }

  @Test
  public void aChangeAfterZeppelinsSaveIsSaved() throws IOException {
    for (Change change : Change.values()) {
      request(
          change,
          () -> {
            save();
            text = change.name();
          });
      ticks(1);
      assertEquals(change.name(), stored.get(stored.size() - 1));
    }
  }

  @Test
  public void aNewNoteIsSavedAsItIsAtTheEnd() throws IOException {
    saves.begin();
    save();
    text = "paragraphs";
    saves.complete(errors::add);
    assertEquals(List.of("", "paragraphs"), stored);
  }

  @Test
  public void readsAndRemovalsSaveNothing() throws IOException {
    request(Change.NOTHING, () -> {});
    request(Change.NOTE, () -> when(notes.listed(NOTE)).thenReturn(false));
    ticks(1);
    assertEquals(List.of(), stored);
  }

  @Test
  public void keystrokesShareOneSaveAtTheNextTick() throws IOException {
    type("a");
    type("b");
    assertEquals(List.of(), stored);
    assertTrue(delayed.has(NOTE));
    ticks(1);
    assertFalse(delayed.has(NOTE));
    ticks(1);
    assertEquals(List.of("ab"), stored);
  }

  @Test
  public void aKeystrokeDuringASaveGetsTheNextOne() throws IOException {
    type("a");
    duringSave =
        () -> {
          duringSave = () -> {};
          type("b");
          ticks(1);
        };
    ticks(1);
    assertEquals(List.of("a"), stored);
    ticks(1);
    assertEquals(List.of("a", "ab"), stored);
  }

  @Test
  public void typedTextIsSavedBeforeARevisionAndOnDemand() throws IOException {
    type("a");
    request(Change.REVISION, () -> assertEquals(List.of("a"), stored));
    type("b");
    delayed.flushAll(Long.MAX_VALUE);
    assertEquals(List.of("a", "ab"), stored);
  }

  @Test
  public void aFailureIsReportedOnceAndRepeatedWithPauses() throws IOException {
    failSaves();
    type("a");
    ticks(MINUTE_TICKS);
    assertEquals(6, attempts);
    assertEquals(1, errors.size());
    assertTrue(errors.get(0), errors.get(0).endsWith("the disk is full"));
    duringSave = () -> {};
    ticks(MINUTE_TICKS);
    assertEquals(List.of("a"), stored);
  }

  @Test
  public void aRequestFailsIfItsChangeIsNotSaved() {
    failSaves();
    assertThrows(IOException.class, () -> request(Change.NOTE, () -> text = "a"));
    // Zeppelin ignores some failures.
    assertThrows(
        IOException.class,
        () -> request(Change.NOTE, () -> assertThrows(IOException.class, this::save)));
    duringSave = () -> {};
    ticks(1);
    assertEquals(List.of("a"), stored);
  }

  @Test
  public void aChangeByAnotherThreadDoesNotFailTheSave() throws IOException {
    duringSave =
        () -> {
          duringSave = () -> {};
          throw new ConcurrentModificationException();
        };
    request(Change.NOTE, () -> text = "a");
    assertEquals(List.of("a"), stored);
  }

  @Test
  public void typedTextWaitsForTheRenewalOfTheLease() throws IOException {
    type("a");
    when(owners.owns(NOTE)).thenReturn(false);
    ticks(1);
    assertEquals(List.of(), stored);
    when(owners.owns(NOTE)).thenReturn(true);
    ticks(1);
    assertEquals(List.of("a"), stored);
  }

  @Test
  public void aFormerOwnerSavesNeitherTypedTextNorResults() throws IOException {
    type("a");
    when(owners.owns(NOTE)).thenReturn(false);
    when(owners.keeps(NOTE)).thenReturn(false);
    request(Change.RESULTS, () -> text = "b");
    ticks(1);
    assertEquals(List.of(), stored);
    assertFalse(delayed.has(NOTE));
  }

  @Test
  public void aReadIsReportedAndItsLoginEndsWithTheRequest() throws IOException {
    request(Change.NOTHING, () -> assertEquals("ann", saves.requester().orElseThrow().user()));
    assertEquals(List.of(NOTE), readNotes);
    assertFalse(saves.requester().isPresent());
  }

  private void saveWithoutState() {
    saves.saveBegins(
        NOTE,
        () -> {
          throw new AssertionError("the note was converted for a comparison");
        });
    saves.saveSucceeded(NOTE);
  }

  @Test
  public void anEditIsNeitherComparedNorSavedAgain() throws IOException {
    request(
        Change.NOTE,
        () -> {
          saves.endsWithSave();
          saveWithoutState();
        });
    assertEquals(0, attempts);
  }

  @Test
  public void aRunFollowsOnlyTheFirstSaveAndCountsAsAChange() throws IOException {
    request(
        Change.RUN,
        () -> {
          saves.runsParagraph("p");
          assertEquals(Optional.empty(), saves.paragraphToRun("another"));
          assertEquals(Optional.of("p"), saves.paragraphToRun(NOTE));
          saveWithoutState();
          assertEquals(Optional.empty(), saves.paragraphToRun(NOTE));
        });
    assertTrue(delayed.has(NOTE));
  }

  @Test
  public void aFormerOwnerDoesNotConfirmARunOfWhichNothingIsSaved() throws IOException {
    saves.begin(NOTE, Change.RESULTS, "ann", Set::of);
    saves.runsParagraph("p");
    saveWithoutState();
    saves.savePostponed();
    when(owners.keeps(NOTE)).thenReturn(false);
    failSaves();
    assertThrows(IOException.class, () -> saves.complete(errors::add));
  }
}
