// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.web.NoteRename;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Replaces the name of a user in a note that this server owns. Can be repeated. Thread-safe. */
@TouchesZeppelin("give a user another name")
final class RenamedUsers {

  private final ZeppelinNotes notes;
  private final ScheduledNotes cron;
  private final MemberHistory history;
  private final MemberAccess access;
  private final Function<String, Set<String>> roles;

  RenamedUsers(
      ZeppelinNotes notes,
      ScheduledNotes cron,
      MemberHistory history,
      MemberAccess access,
      Function<String, Set<String>> roles) {
    this.notes = notes;
    this.cron = cron;
    this.history = history;
    this.access = access;
    this.roles = roles;
  }

  /** The permissions come last: a colleague must not get a note that still runs as the leaver. */
  void apply(NoteRename rename) throws IOException {
    String noteId = rename.noteId;
    Optional<Note> note = notes.inMemory(noteId);
    if (note.isPresent()) {
      Set<String> newRoles = roles.apply(rename.to);
      boolean ran = renameInParagraphs(note.get(), rename, newRoles);
      boolean scheduled = cron.renameUser(note.get(), rename.from, rename.to, newRoles);
      boolean edited = !rename.handOver && CodeAuthors.rename(note.get(), rename.from, rename.to);
      if (ran || scheduled || edited || rename.stored) {
        // Saves the note, and tells the other servers of its schedule.
        cron.refreshed(noteId);
      }
    }
    notes.users().forget(noteId, rename.from);

    Optional<String> successor = Optional.of(rename.to).filter(any -> !rename.handOver);
    history.changeReaders(
        noteId, version -> VersionReaders.rename(version, rename.from, successor));
    access.permissions().change(noteId, present -> present.renamed(rename.from, rename.to));
  }

  private static boolean renameInParagraphs(Note note, NoteRename rename, Set<String> newRoles) {
    boolean changed = false;
    for (Paragraph paragraph : ZeppelinRuns.paragraphs(note)) {
      AuthenticationInfo user = new AuthenticationInfo(rename.to, new HashSet<>(newRoles), "");
      if (rename.from.equals(paragraph.getUser())) {
        paragraph.setAuthenticationInfo(rename.handOver ? AuthenticationInfo.ANONYMOUS : user);
        changed = true;
      }
      Map<String, Paragraph> copies = paragraph.getUserParagraphMap();
      if (!rename.handOver && copies.containsKey(rename.from) && !copies.containsKey(rename.to)) {
        Paragraph own = copies.remove(rename.from);
        own.setAuthenticationInfo(user);
        copies.put(rename.to, own);
        changed = true;
      }
    }
    return changed;
  }
}
