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
  public void adopt(String noteId, boolean hadPermissions) throws IOException {
    access.adoptNew(noteId, hadPermissions);
  }

  @Override
  public void permit(String noteId, Permission permission) throws IOException {
    access.permitNew(noteId, permission);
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
