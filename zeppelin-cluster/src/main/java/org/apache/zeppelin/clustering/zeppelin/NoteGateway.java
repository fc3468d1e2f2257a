// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import org.apache.zeppelin.clustering.hooks.ClusterNotes;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.PostponedSaves;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteFinder;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteState;
import org.apache.zeppelin.clustering.zeppelin.notes.RecoveringRead;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Handles the calls of the hooks on notes and the tree of notes. */
@TouchesZeppelin("pass on what woven code asks")
final class NoteGateway implements ClusterNotes {

  private final NoteFinder finder;
  private final RecoveringRead reading;
  private final JoinedMember joined;
  private final OwnNotes own;

  NoteGateway(NoteFinder finder, RecoveringRead reading, JoinedMember joined, OwnNotes own) {
    this.finder = finder;
    this.reading = reading;
    this.joined = joined;
    this.own = own;
  }

  @Override
  public void findNote(NoteManager known, NotebookRepo storage, String noteId) throws IOException {
    finder.find(known, storage, noteId);
  }

  @Override
  public boolean mayReload(String noteId) {
    // The module itself reloads a note when this server becomes its owner.
    return reading.inThisThread()
        || joined
            .present()
            .filter(member -> member.openNotes().owners().keeps(noteId))
            .filter(
                member -> member.delayedSaves().has(noteId) || !member.localNotes().idle(noteId))
            .isEmpty();
  }

  @Override
  public boolean isListed(String noteId) {
    return joined.present().filter(member -> member.tree().local().has(noteId)).isPresent();
  }

  @Override
  public boolean treeChangeBegins(String method, Object[] arguments) throws IOException {
    if (method.equals("checkpoint") && own.enabled()) {
      // Only a Git storage needs the lock of the tree, because it has one index for all notes.
      return false;
    }
    // Waits for the join: before it, this server cannot publish the change.
    ClusterMember member = joined.await();
    if (member.tree().local().following()) {
      return false;
    }
    member.treeChanges().begin(method, arguments);
    return true;
  }

  @Override
  public void treeChangeEnds(String method, Object[] arguments, Throwable failure) {
    joined.await().treeChanges().end(method, arguments, failure);
  }

  @Override
  public void moveFolder(String from, String to, AuthenticationInfo subject) throws IOException {
    joined.await().tree().folders().move(from, to, subject);
  }

  @Override
  public boolean saveBegins(Note note, AuthenticationInfo subject) throws IOException {
    if (storageIsAhead()) {
      // When this server follows a renamed note, Zeppelin 0.13 also saves it. The path stays locked
      // until this thread has finished.
      return false;
    }
    joined.await().saves().saveBegins(note.getId(), () -> NoteState.of(note));
    joined.await().tree().saves().begin(note, subject);
    joined.await().postponedSaves().saveBegins(note.getId());
    own.saveBegins(note);
    return true;
  }

  @Override
  public void saveEnds(Note note, boolean completed) throws IOException {
    MemberTree tree = joined.await().tree();
    PostponedSaves postponed = joined.await().postponedSaves();
    boolean written = false;
    try {
      // Zeppelin sends a personalised paragraph also to the other pages of its user.
      boolean later =
          completed
              && own.enabled()
              && !note.isPersonalizedMode()
              && postponed.postpones(note.getId());
      own.saveEnds(note, completed && !later);
      written = completed && !later;
      if (completed) {
        tree.local().saved(note.getId());
        joined.await().saves().saveSucceeded(note.getId());
      }
    } finally {
      tree.saves().end(note);
      postponed.saveEnds(written);
    }
  }

  @Override
  public void requireTree() throws IOException {
    joined.await().tree().shared().requireRight();
  }

  @Override
  public boolean storageIsAhead() {
    return joined.present().filter(member -> member.tree().local().following()).isPresent();
  }

  @Override
  public void requireOwned(String noteId) throws IOException {
    joined.await().openNotes().owners().requireOwned(noteId);
    joined.await().openNotes().writer().confirm(noteId);
  }

  @Override
  public boolean keepsLoaded(String noteId) {
    return joined.await().openNotes().owners().keeps(noteId);
  }
}
