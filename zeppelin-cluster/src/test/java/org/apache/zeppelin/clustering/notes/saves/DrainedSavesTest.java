// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.common.util.concurrent.MoreExecutors;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.notes.AnyNotes;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteClaims;
import org.apache.zeppelin.clustering.notes.NoteMoves;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.NoteReleaser;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.notes.NoteWriter;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** Which notes a drain keeps while the storage is down. */
public class DrainedSavesTest {

  private static final String NOTE = "note";
  private static final List<String> KEPT = List.of(NOTE);

  private final NoteOwners owners = mock(NoteOwners.class);
  private final ThreadFlag again = new ThreadFlag();
  private final LocalNotes notes =
      new AnyNotes() {
        @Override
        public void save(String noteId) throws IOException {
          again.run(DrainedSavesTest.this::save);
        }

        @Override
        public boolean savesAgain() {
          return again.isSet();
        }

        @Override
        public boolean idle(String noteId) {
          return !running;
        }
      };
  private final NoteSaver saver =
      new NoteSaver(
          owners, notes, MoreExecutors.newDirectExecutorService(), new Operations(() -> 0));
  private final NoteReleaser releaser =
      new NoteReleaser(
          mock(Metadata.class),
          notes,
          new NoteClaims(Optional::empty),
          mock(NoteWriter.class),
          mock(RetryingWriter.class));
  private final NoteMoves moves =
      new NoteMoves(owners, releaser, new NoteUses(() -> 0), notes, 100, () -> 0);
  private Runnable duringSave = () -> {};
  private boolean down = true;
  private boolean running;
  private String text = "former";
  private String stored = text;

  @Before
  public void own() {
    when(owners.owned()).thenReturn(List.of(NOTE));
    when(owners.owns(any())).thenReturn(true);
    when(owners.keeps(any())).thenReturn(true);
    moves.followSaves(saver::isUnchanged);
  }

  @After
  public void close() {
    saver.close();
  }

  private void save() throws IOException {
    saver.save(
        NOTE,
        this,
        () -> {
          duringSave.run();
          if (down) {
            throw new IOException("Connection refused");
          }
          stored = text;
        });
  }

  private void assertKeptUntilItIsSaved() {
    text = "changed";
    assertEquals(KEPT, moves.giveAway(true));
    down = false;
    assertEquals(List.of(), moves.giveAway(true));
    assertEquals("changed", stored);
  }

  @Test
  public void anUnchangedNoteMovesAfterTheTimeLimit() {
    assertEquals(KEPT, moves.giveAway(false));
    for (int tick = 0; tick < 20; tick++) {
      saver.tick();
    }
    assertEquals(List.of(), moves.giveAway(true));
  }

  @Test
  public void aNoteWithTypedTextStays() {
    saver.changed(NOTE);
    assertKeptUntilItIsSaved();
  }

  @Test
  public void aNoteThatZeppelinCouldNotSaveStays() {
    assertEquals(KEPT, moves.giveAway(false));
    assertThrows(IOException.class, this::save);
    assertKeptUntilItIsSaved();
  }

  @Test
  public void aNoteInWhichSomethingRunsStays() {
    running = true;
    assertKeptUntilItIsSaved();
  }

  @Test
  public void aNoteIsUnchangedOnlyAfterItsWriteHasEnded() throws IOException {
    down = false;
    duringSave = () -> assertFalse(saver.isUnchanged(NOTE));
    save();
    notes.save(NOTE);
    assertTrue(saver.isUnchanged(NOTE));
  }
}
