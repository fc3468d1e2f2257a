// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each open note one owner. The first server that needs a note claims it, and only the owner
 * reads or changes the note. The claim ends with the owner's session. The owner's lease can last
 * longer, so {@link #owns} proves nothing: see {@link #requireConfirmed}.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Any thread may call.
 *
 * <p>The notes of an owner stay in its memory, because a run in a dropped note is lost. A note is
 * never released during a write, which could replace edits of the next owner. A note that cannot be
 * saved stays, also after the time limit of a drain: only this server has its changes.
 */
public final class NoteOwners implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteOwners.class);
  private static final long FIRST_SESSION_MILLIS = 4_000;

  private final Metadata metadata;
  private final Servers servers;
  private final LocalNotes notes;
  private final NoteClaims claims;
  private final NoteClaimer claimer;
  private final NoteTakers takers;
  private final BooleanSupplier takesNone;
  private final List<ObjLongConsumer<String>> listeners = new CopyOnWriteArrayList<>();
  private Watch watch;

  /**
   * @param takesNone true while this server claims no notes, so that other servers own them
   */
  public NoteOwners(
      Metadata metadata,
      Servers servers,
      LocalNotes notes,
      NoteClaims claims,
      NoteClaimer claimer,
      NoteTakers takers,
      BooleanSupplier takesNone) {
    this.metadata = metadata;
    this.servers = servers;
    this.notes = notes;
    this.claims = claims;
    this.claimer = claimer;
    this.takers = takers;
    this.takesNone = takesNone;
  }

  /** Starts to follow the log. */
  public void start() {
    watch = metadata.watch(new Follower());
    servers.addListener(
        new SessionListener() {
          @Override
          public void onSessionLost(String session) {
            claims.sessionLost(session);
          }
        });
  }

  /**
   * Adds a listener that is called when a note has a new owner or no owner. It gets the id of the
   * note and the log index of the change, in the order of the log. It must return quickly.
   */
  public void addListener(ObjLongConsumer<String> moved) {
    listeners.add(moved);
  }

  /** Id of this server. */
  public String self() {
    return servers.id();
  }

  /** True while this server, and no other, may change the note. */
  public boolean owns(String noteId) {
    return claims.owns(noteId);
  }

  /**
   * True while this server has claimed the note, or has begun to read or create it. This is also
   * true while the lease has lapsed: if the session is renewed, this server's copy is still
   * current.
   */
  public boolean keeps(String noteId) {
    return claims.keeps(noteId);
  }

  /** A lapsed lease, or a release of the note that fails, is no loss. */
  public boolean hasLost(String noteId) {
    return !keeps(noteId)
        && (servers.session().isEmpty() || known(noteId).filter(self()::equals).isEmpty());
  }

  /** Ids of the notes that this server has claimed. */
  public List<String> owned() {
    return claims.notes();
  }

  /** The owner of the note, as far as this server has applied the log. */
  public Optional<String> known(String noteId) {
    return metadata.local().row(Schema.NOTE_CLAIMS, noteId).map(entry -> entry.value().getOwner());
  }

  /**
   * Returns the other server that owns the note. Empty if this server owns it, or if the note does
   * not exist. This server claims a note that has no owner. While this server claims no notes,
   * another server does.
   *
   * @param certain true to read the latest committed owner, false to use this server's replica
   * @throws IOException if the owner cannot be determined, with a message for the user
   */
  public Optional<String> otherOwner(String noteId, boolean certain) throws IOException {
    return find(noteId, certain, takesNone.getAsBoolean());
  }

  /**
   * Claims the note if it has no owner, and returns the id of its owner. For calls from a server
   * that claims no notes itself.
   */
  public String take(String noteId) throws IOException {
    if (takesNone.getAsBoolean()) {
      throw new IOException(
          servers.id() + " claims no notes now: it is being drained or is stopping");
    }
    return find(noteId, true, false).orElse(servers.id());
  }

  private Optional<String> find(String noteId, boolean certain, boolean byAnother)
      throws IOException {
    try {
      servers.requireSession(FIRST_SESSION_MILLIS);
      if (owns(noteId) || !notes.exists(noteId)) {
        return Optional.empty();
      }
      Optional<Row<NoteEntry>> entry =
          certain
              ? Blocking.await(metadata.row(Schema.NOTE_CLAIMS, noteId))
              : metadata.local().row(Schema.NOTE_CLAIMS, noteId);
      Optional<String> other =
          entry.isEmpty() && byAnother
              ? takers.taken(noteId)
              : NoteClaimer.otherOwner(entry, servers.id());
      return other.isPresent() ? other : claimer.claim(noteId, entry);
    } catch (MetadataException e) {
      throw new IOException("The note cannot be used now: " + e.getMessage(), e);
    }
  }

  /**
   * Runs an action that only the owner of the note may take. The note is not released meanwhile.
   * What the action commits under this server's session precedes the claim of another server.
   *
   * @throws IOException if this server does not own the note, with a message for the user
   */
  public void whileOwned(String noteId, OwnerAction action) throws IOException {
    synchronized (claims.monitor(noteId)) {
      requireOwned(noteId, "nothing was changed. Try again");
      action.run();
    }
  }

  /**
   * Checks that this server may write the note.
   *
   * @throws IOException if this server does not own the note, with a message for the user
   */
  public void requireOwned(String noteId) throws IOException {
    requireOwned(noteId, "the note was not saved. Reload the page to see what is saved");
  }

  /**
   * Checks that this server, and no other, may use the note.
   *
   * @param consequence end of the message: what was not done, and what the user can do
   * @throws IOException if this server does not own the note, with a message for the user
   */
  public void requireOwned(String noteId, String consequence) throws IOException {
    if (!ownsRenewed(noteId)) {
      throw new IOException(
          "This server does not own note " + noteId + whyNotOwned(noteId) + ": " + consequence);
    }
  }

  /**
   * Checks this server's claim against the latest commit, because a lease can outlast its session.
   *
   * @throws IOException if the claim has ended or cannot be checked, with a message for the user
   */
  public void requireConfirmed(String noteId) throws IOException {
    if (!isConfirmed(noteId)) {
      throw new IOException("The note is moving to another server");
    }
  }

  /**
   * True if this server has not learnt yet that it has lost the note, as when its machine was
   * suspended. Takes a round trip to the leader if this server {@link #owns} the note.
   */
  public boolean isOutdated(String noteId) throws IOException {
    return owns(noteId) && !isConfirmed(noteId);
  }

  private boolean isConfirmed(String noteId) throws IOException {
    Optional<Long> claim = claims.get(noteId).map(NoteClaims.Claim::version);
    try {
      return claim.isPresent()
          && claim.equals(
              Blocking.await(metadata.row(Schema.NOTE_CLAIMS, noteId)).map(Row::version));
    } catch (MetadataException e) {
      throw new IOException("The note cannot be used now: " + e.getMessage(), e);
    }
  }

  private String whyNotOwned(String noteId) {
    if (servers.session().isEmpty()) {
      return " while it has no connection to the cluster";
    }
    return known(noteId).map(other -> " (owner: " + other + ")").orElse("");
  }

  /** Like {@link #owns}, but waits if this server's lease has lapsed and can be renewed. */
  public boolean ownsRenewed(String noteId) {
    if (owns(noteId) || claims.get(noteId).isEmpty()) {
      return owns(noteId);
    }
    try {
      servers.requireSession();
      return owns(noteId);
    } catch (MetadataException e) {
      LOGGER.debug("No session, this server owns no notes", e);
      return false;
    }
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    claims.clear();
  }

  private final class Follower implements MetadataListener {
    @Override
    public void changed(RowChange change) {
      if (!change.isIn(Schema.NOTE_CLAIMS)) {
        return;
      }
      String noteId = change.id(Schema.NOTE_CLAIMS).orElseThrow();
      claims.changed(noteId, change.index());
      listeners.forEach(listener -> listener.accept(noteId, change.index()));
    }
  }
}
