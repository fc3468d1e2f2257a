// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.NoteClaimer;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.notes.OutsideNotes;

/** Connects the copy in a remote storage with the owners, permissions and schedules of notes. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberCopy implements OutsideNotes.Member {

  private final MemberNotes notes;
  private final MemberAccess access;
  private final ScheduledNotes cron;

  MemberCopy(MemberNotes notes, MemberAccess access, ScheduledNotes cron) {
    this.notes = notes;
    this.access = access;
    this.cron = cron;
  }

  @Override
  public NoteClaimer claimer() {
    return notes.open.claimer();
  }

  @Override
  public Permission ofFile(String noteId, boolean hadPermissions) {
    return access.ofCopiedFile(noteId, hadPermissions);
  }

  @Override
  public Permission ofSecondText(String noteId, String original, boolean locked) {
    return access.firstPermissions().ofSecondText(noteId, original, locked);
  }

  @Override
  public void schedule(String noteId) throws IOException {
    notes.follower.catchUp();
    cron.importedLater(noteId);
  }

  @Override
  public void savePermissions(boolean doubted) throws IOException {
    access.savePermissions(doubted);
  }
}
