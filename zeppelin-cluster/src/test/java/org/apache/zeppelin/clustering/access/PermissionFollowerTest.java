// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.junit.Test;

/** Counts how often Zeppelin's file with thousands of permissions is written. */
public class PermissionFollowerTest {

  private static final int NOTES = 5_000;

  private final AppliedLog log = new AppliedLog();
  private final ManualReconciler clock = new ManualReconciler(log.metadata());
  private final LocalPermissions local = mock(LocalPermissions.class);
  private final List<MetadataListener> listeners = new ArrayList<>();
  private int saves;
  private boolean besideCopy;

  private PermissionFollower start() throws IOException {
    Watch watch = mock(Watch.class);
    when(watch.start()).thenAnswer(call -> log.metadata().local());
    when(log.metadata().watch(any()))
        .thenAnswer(
            call -> {
              listeners.add(call.getArgument(0));
              return watch;
            });

    doAnswer(call -> saves++).when(local).save();
    PermissionFollower follower =
        new PermissionFollower(log.metadata(), clock.reconciler, local, () -> besideCopy);
    follower.start();
    clock.pass(5_000);
    return follower;
  }

  @Test
  public void aLargeFileWaitsForSeveralChangesOrTheStop() throws IOException {
    for (int i = 0; i < NOTES; i++) {
      log.permit("n" + i);
    }
    PermissionFollower follower = start();
    assertEquals(1, saves);

    for (int i = 0; i < 12; i++) {
      follow("n" + i);
    }
    assertEquals(3, saves);
    clock.runDuring(follower::close);
    assertEquals(4, saves);
  }

  /** A plain Zeppelin shows a note to everybody if the file lacks it. */
  @Test
  public void aLargeFileHasANewNoteBeforeItsPlainFileIsWritten() throws IOException {
    for (int i = 0; i < NOTES; i++) {
      log.permit("n" + i);
    }
    start();
    log.permit("new");
    follow("new");
    clock.pass(50_000);
    assertEquals(2, saves);
  }

  @Test
  public void onlyTheWriterOfACopySavesASharedFile() throws IOException {
    besideCopy = true;
    log.permit("note");
    PermissionFollower follower = start();
    assertEquals(0, saves);
    follower.flush(false);
    follower.flush(false);
    assertEquals(1, saves);
    follower.flush(true);
    assertEquals(2, saves);
    follow("note");
    clock.runDuring(follower::close);
    assertEquals(2, saves);
  }

  @Test
  public void theFileLocksARemovedNoteWhileTheCopyCanHaveItsFile() throws IOException {
    PermissionFollower follower = start();
    follower.flush(false);
    String removed = Keys.COPY_REMOVED_PREFIX + "note";
    log.commit(Commands.put(removed, EntryValue.lock(new LockEntry("copy", ""))));
    follower.flush(false);
    verify(local).follow("note", Optional.of(FirstPermissions.LOCKED));
    log.commit(Commands.delete(removed));
    follower.flush(false);
    verify(local).follow("note", Optional.empty());
  }

  private void follow(String noteId) {
    for (MetadataListener listener : listeners) {
      listener.changed(0, Keys.permission(noteId), Optional.empty(), Optional.empty());
    }
    clock.pass(5_000);
  }

  @Test
  public void theFirstPermissionsOfANoteSendNoSecondList() throws IOException {
    start();
    log.permit("new");
    log.commit(EntryCommands.found("new", 0, "/new"));
    follow("new");
    verify(local, never()).show();
    log.permit("new");
    follow("new");
    verify(local).show();
  }

  @Test
  public void aFileThatCannotBeWrittenIsReportedAndWrittenLater() throws IOException {
    start();
    doThrow(new IOException("No space left on device")).when(local).save();
    follow("note");
    clock.pass(30_000);
    assertEquals(List.of("permissions-file"), clock.reported());
    doAnswer(call -> saves++).when(local).save();
    clock.pass(15_000);
    assertEquals(1, saves);
    assertEquals(List.of(), clock.reported());
  }
}
