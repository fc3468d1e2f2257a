// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.Author;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.LoadedNote;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.RefusalException;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNote;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.Note;

/** Gives the requests of users their notes, and passes on what they have read or missed. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberRequests implements RequestContexts.Server {
  private final ClusterServices services;
  private final ZeppelinNotes localNotes;
  private final Browsers browsers;
  private final ScheduledNotes cron;
  private final NoteSaver saver;
  private final NoteRights rights;

  MemberRequests(
      ClusterServices services,
      ZeppelinNotes localNotes,
      Browsers browsers,
      ScheduledNotes cron,
      NoteSaver saver,
      NoteRights rights) {
    this.services = services;
    this.localNotes = localNotes;
    this.browsers = browsers;
    this.cron = cron;
    this.saver = saver;
    this.rights = rights;
  }

  @Override
  public Optional<LoadedNote> loaded(String noteId) throws IOException {
    return localNotes.inMemory(noteId).map(ZeppelinNote::new);
  }

  @Override
  public Runnable edits(Requester editor) throws IOException {
    String noteId = editor.noteId();
    boolean named = isNamed(editor);
    boolean replaces = editor.change() == Change.NOTE;
    Optional<Note> note =
        named && !(replaces && rights.hasLogins()) ? Optional.empty() : localNotes.inMemory(noteId);
    if (note.isEmpty()) {
      return () -> {};
    }
    Runnable end = CodeAuthors.edits(note.get(), editor.user(), named, replaces);
    if (note.get().isRemoved()) {
      // A revision has just replaced the object.
      end.run();
      return localNotes
          .inMemory(noteId)
          .map(next -> CodeAuthors.edits(next, editor.user(), named, replaces))
          .orElse(() -> {});
    }
    return end;
  }

  /** See {@link NoteRights#isNamed}. Can block. */
  boolean isNamed(Requester login) {
    return rights.isNamed(login.noteId(), Set.of(login.user()))
        || rights.isNamed(login.noteId(), login.names());
  }

  @Override
  public void admitStarts(String noteId, int count) throws IOException {
    int limit = services.settings().config().get(Settings.JOBS_WAITING_MAX);
    Optional<JobList> jobs = localNotes.inMemory(noteId).flatMap(StoredJobs::of);
    if (count > limit || (jobs.isPresent() && jobs.get().hasMoreWaiting(limit - count))) {
      throw RefusalException.tooManyStarts(limit);
    }
  }

  @Override
  public boolean hasSession() {
    return services.servers().session().isPresent();
  }

  @Override
  public void pagesOutdated(String noteId) {
    browsers.outdated(noteId);
  }

  /** A save publishes a schedule that has come from the storage. */
  @Override
  public void wasRead(String noteId) {
    if (cron.needsSave(noteId)) {
      saver.changed(noteId);
    }
  }

  @Override
  public Runnable announce(String noteId, VersionCause cause, Author author) {
    return services.storage().history().announce(noteId, cause, author);
  }

  @Override
  public boolean endangersUnsaved(String noteId, Author author) {
    return services.storage().history().endangersUnsaved(noteId, author);
  }
}
