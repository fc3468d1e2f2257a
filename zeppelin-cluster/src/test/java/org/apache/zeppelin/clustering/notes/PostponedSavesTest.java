// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.common.util.concurrent.MoreExecutors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.Before;
import org.junit.Test;

/** Pages wait for a postponed save until it has succeeded, or until its author knows otherwise. */
public class PostponedSavesTest {

  private static final String NOTE = "note";

  private final NoteOwners owners = mock(NoteOwners.class);
  private final LocalNotes notes = mock(LocalNotes.class);
  private final ScheduledExecutorService timer = mock(ScheduledExecutorService.class);
  private final List<Runnable> timers = new ArrayList<>();
  private final DelayedSaves delayed =
      new DelayedSaves(owners, notes, MoreExecutors.newDirectExecutorService(), timer);
  private final List<String> events = new ArrayList<>();
  private final PostponedSaves saves =
      new PostponedSaves(
          delayed,
          (noteId, until) -> until.thenAccept(kept -> events.add(kept ? "shown" : "lost")));
  private OwnerAction duringWrite = () -> {};

  @Before
  public void own() throws IOException {
    when(owners.owns(NOTE)).thenReturn(true);
    when(owners.keeps(NOTE)).thenReturn(true);
    when(notes.listed(NOTE)).thenReturn(true);
    doAnswer(call -> save()).when(notes).save(NOTE);
    when(timer.schedule(any(Runnable.class), anyLong(), any()))
        .then(
            call -> {
              timers.add(call.getArgument(0));
              return null;
            });
  }

  /** As the hooks on a save do. */
  private boolean save() throws IOException {
    Runnable settle = delayed.saveBegins(NOTE);
    if (saves.postpones(NOTE)) {
      return false;
    }
    duringWrite.run();
    events.add("written");
    settle.run();
    return true;
  }

  private void postpone() throws IOException {
    saves.allow(NOTE);
    assertFalse(save());
  }

  private void timePasses() {
    timers.forEach(Runnable::run);
    timers.clear();
  }

  @Test
  public void theNextSaveTakesThePlaceOfThePostponedOne() throws IOException {
    postpone();
    delayed.tick();
    assertEquals(List.of(), events);
    assertTrue("a reload must not discard the text", delayed.has(NOTE));

    save();
    timePasses();
    delayed.tick();

    assertEquals(List.of("written", "shown"), events);
  }

  @Test
  public void withoutAnotherSaveTheNoteIsSavedInAMoment() throws IOException {
    postpone();
    timePasses();
    assertEquals(List.of("written", "shown"), events);
  }

  @Test
  public void aSaveThatHasBegunEarlierShowsNothing() throws IOException {
    delayed.changed(NOTE);
    duringWrite =
        () ->
            CompletableFuture.runAsync(
                    () -> {
                      saves.allow(NOTE);
                      assertTrue(saves.postpones(NOTE));
                    })
                .join();
    save();
    assertEquals(List.of("written"), events);

    duringWrite = () -> {};
    timePasses();
    assertEquals(List.of("written", "written", "shown"), events);
  }

  @Test
  public void theAuthorLearnsOfAFailureFirstAndTheNextSaveIsNotPostponed() throws IOException {
    delayed.changed(NOTE, sentence -> events.add("error"));
    postpone();
    duringWrite =
        () -> {
          throw new IOException("no majority");
        };
    assertThrows(IOException.class, this::save);
    assertEquals(List.of(), events);

    timePasses();
    assertEquals(List.of("error", "shown"), events);
    assertTrue(delayed.has(NOTE));

    saves.allow(NOTE);
    assertThrows(IOException.class, this::save);
  }

  @Test
  public void pagesDoNotWaitForALapsedLease() throws IOException {
    delayed.changed(NOTE, sentence -> events.add("error"));
    postpone();
    when(owners.owns(NOTE)).thenReturn(false);
    timePasses();
    assertEquals(List.of("error", "shown"), events);
    assertTrue(delayed.has(NOTE));
  }

  @Test
  public void aLostNoteIsNotShown() throws IOException {
    postpone();
    when(owners.keeps(NOTE)).thenReturn(false);
    timePasses();
    assertEquals(List.of("lost"), events);
  }

  @Test
  public void aPermitIsForOneSaveOfOneNote() throws IOException {
    saves.allow("another");
    assertTrue(save());
    saves.allow(NOTE);
    saves.forbid();
    assertTrue(save());
    postpone();
    assertTrue(save());
  }
}
