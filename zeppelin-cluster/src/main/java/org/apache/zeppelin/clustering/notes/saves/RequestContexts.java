// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import com.google.common.collect.MapMaker;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.Author;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;

/**
 * The border to Zeppelin: finds the request of the calling thread, and has what all requests share.
 * Any thread may call.
 */
public final class RequestContexts {
  final NoteOwners owners;
  final LocalNotes notes;
  final NoteSaver saver;
  final Server server;
  final OpenReads reads = new OpenReads();

  private final ThreadLocal<RequestContext> current = new ThreadLocal<>();

  /** By {@link LoadedNote#identity}: a note that is read again has no rounds. */
  private final Map<Object, NotePages> pages = new MapMaker().weakKeys().makeMap();

  /** The other parts of this server. */
  public interface Server {
    /** Returns a note that this server owns; empty if it is damaged or was removed. */
    Optional<LoadedNote> loaded(String noteId) throws IOException;

    boolean hasSession();

    /** Lets the storage keep a version before a change. Returns what withdraws the change. */
    Runnable announce(String noteId, VersionCause cause, Author author);

    /** True if a change by this author could replace work of others that is not saved yet. */
    boolean endangersUnsaved(String noteId, Author author);

    /** Called before a request that can change code. Returns what must be run after that. */
    Runnable edits(Requester editor) throws IOException;

    /** See {@link RequestContexts#admitStarts}. */
    void admitStarts(String noteId, int count) throws IOException;

    /** Called at the end of a request that has read or reloaded the note. */
    void wasRead(String noteId);

    /** Called if the pages of the note may have missed a change. */
    void pagesOutdated(String noteId);
  }

  public RequestContexts(NoteOwners owners, LocalNotes notes, NoteSaver saver, Server server) {
    this.owners = owners;
    this.notes = notes;
    this.saver = saver;
    this.server = server;
  }

  /**
   * Call this before a request that starts paragraphs changes anything. Reserves nothing, so
   * requests at the same moment can pass the limit together.
   *
   * @throws RefusalException if too many jobs would wait in the note
   */
  public void admitStarts(String noteId, int count) throws IOException {
    server.admitStarts(noteId, count);
  }

  /** Begins the request of the calling thread. {@link #end} must follow. */
  public RequestContext begin() {
    end();
    RequestContext request = new RequestContext(this);
    current.set(request);
    return request;
  }

  /** The request of the calling thread. Without one, a context that saves and sends nothing. */
  public RequestContext current() {
    RequestContext request = current.get();
    return request == null ? new RequestContext(this) : request;
  }

  /** Ends the request of the calling thread, without a receipt. Only a postponed save follows. */
  public void end() {
    reads.end(current());
    current().endEdit();
    current().endStart();
    current().endAnnouncement();
    current().endDrafts();
    current().turn().discard();
    current.remove();
  }

  /**
   * Call this after a change of the note's permissions, before it is acknowledged. A request that
   * has passed the previous check must not get what is written afterwards.
   *
   * @param millis a client that does not receive its answer must not hold up the change
   * @return false if such a request has not ended in this time
   */
  public boolean awaitReads(String noteId, long millis) {
    return reads.await(noteId, millis);
  }

  /**
   * Call this before a note is converted to JSON, on any thread. The text then has exactly the
   * changes whose numbers it has.
   *
   * @return must be run afterwards
   */
  public Runnable serializes(LoadedNote note) {
    NotePages present = pages.get(note.identity());
    return present == null ? () -> {} : present.excludeChanges();
  }

  /** The open rounds of a note, for a next owner that gets all its changes. */
  public String rounds(String noteId) throws IOException {
    return server.loaded(noteId).map(note -> pagesOf(note).ledger.rounds()).orElse("");
  }

  /** Lets pages continue the {@link #rounds} of the previous owner, without opening the note. */
  public void continueRounds(String noteId, String rounds) throws IOException {
    server.loaded(noteId).ifPresent(note -> pagesOf(note).ledger.continueRounds(rounds));
  }

  NotePages pagesOf(LoadedNote note) {
    return pages.computeIfAbsent(note.identity(), any -> new NotePages(note.receipts()));
  }
}
