// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and changes the permissions of notes. Decisions use the latest committed permissions:
 *
 * <ul>
 *   <li>The owner of a note has applied everything that was committed before its claim.
 *   <li>Other servers use a read point, for each decision or for a whole list of notes.
 *   <li>A server that has no read point denies access.
 * </ul>
 *
 * <p>Thread safe. Calls block while the metadata is read or written.
 *
 * <p>The output of running paragraphs rests on the lease of the owner. So when the leader has ended
 * a session because it cannot connect, changes of permissions wait for the length of a lease. That
 * includes a crash, which looks like a firewall that refuses.
 */
public final class Permissions {

  private static final Logger LOGGER = LoggerFactory.getLogger(Permissions.class);

  private static final long FIRST_SESSION_MILLIS = 4_000;

  /** Why access to a note without committed permissions is denied. */
  public static final String MISSING =
      "the cluster has no permissions for this note; an administrator must reload the list of notes"
          + " from the storage";

  private final Metadata metadata;
  private final Servers servers;
  private final NoteOwners owners;

  private final Consumer<String> changed;
  private final ThreadLocal<Listing> listing = new ThreadLocal<>();

  /**
   * @param changed takes the id of a note whose permissions this server has changed, before the
   *     user gets the answer
   */
  public Permissions(
      Metadata metadata, Servers servers, NoteOwners owners, Consumer<String> changed) {

    this.changed = changed;
    this.metadata = metadata;
    this.servers = servers;
    this.owners = owners;
  }

  /**
   * Returns the permissions of a note.
   *
   * @return empty if the note has no permissions; a denial for that during a listing, and if this
   *     server cannot read them
   */
  public Optional<Permission> of(String noteId) {
    Listing all = listing.get();
    try {
      if (all != null) {
        // A list filters what was collected earlier, also of notes that were removed since.
        return all.of(noteId).or(() -> Optional.of(Permission.denied(MISSING)));
      }

      servers.requireSession(FIRST_SESSION_MILLIS);
      // In this order: once this server owns the note, it has applied all earlier changes.
      boolean mine = owners.owns(noteId);
      return read(
          mine
              ? metadata.local().row(Schema.PERMISSIONS, noteId)
              : Blocking.await(metadata.row(Schema.PERMISSIONS, noteId)));
    } catch (MetadataException e) {
      return Optional.of(
          Permission.denied("the permissions of the note cannot be read: " + e.getMessage()));
    }
  }

  private static Optional<Permission> read(Optional<Row<PermissionEntry>> entry) {
    return entry.map(Permissions::read);
  }

  private static Permission read(Row<PermissionEntry> entry) {
    return Permission.of(entry.value());
  }

  /**
   * Prepares the calling thread to read the permissions of many notes. Until {@link #endListing} it
   * reads this server's replica, which is not older than this call. Calls can be nested.
   *
   * @throws IOException if this server cannot read the permissions; the message is for the user
   */
  public void beginListing() throws IOException {
    beginListingLater();
    boolean read = false;
    try {
      listing.get().look();
      read = true;
    } catch (MetadataException e) {
      throw new IOException(
          "The notes cannot be listed: this server cannot read their permissions: "
              + e.getMessage(),
          e);
    } finally {
      if (!read) {
        endListing();
      }
    }
  }

  /**
   * Like {@link #beginListing}, but reads the state at the first use. If that fails, access is
   * denied.
   */
  public void beginListingLater() {
    if (listing.get() == null) {
      listing.set(new Listing());
    }
    listing.get().depth++;
  }

  public void endListing() {
    if (--listing.get().depth == 0) {
      listing.remove();
    }
  }

  /**
   * Passes id and path of the notes that a user may see, in the order of the paths. Paths and
   * permissions are those of one log index.
   *
   * @param allowed decides by the permissions of the note alone; asked once for equal permissions
   * @throws IOException if this server cannot read the permissions; the message is for the user
   */
  public void forEachAllowed(Predicate<String> allowed, BiConsumer<String, String> note)
      throws IOException {
    beginListing();
    Listing all = listing.get();
    try {
      MetadataView view = all.hold();
      Map<PermissionEntry, Boolean> decided = new HashMap<>();
      view.notes()
          .forEachStored(
              (noteId, path) -> {
                Function<Row<PermissionEntry>, Boolean> decide =
                    entry -> decided.computeIfAbsent(entry.value(), same -> allowed.test(noteId));
                if (view.row(Schema.PERMISSIONS, noteId).map(decide).orElse(false)) {
                  note.accept(noteId, path);
                }
              });
    } finally {
      all.held = false;
      endListing();
    }
  }

  /**
   * Changes the permissions of a note in one step.
   *
   * @param change computes the new permissions from the committed ones; called again if another
   *     change was committed meanwhile
   * @throws IOException if they were not changed; the message is for the user
   */
  public void change(String noteId, UnaryOperator<Permission> change) throws IOException {
    // A disconnected former owner sends output by the old permissions until its lease ends.
    Pause.of(
        servers.formerLeaseMillis(),
        "The note's permissions were not changed: this server is stopping");
    write(
        noteId,
        present -> {
          if (present.isEmpty()) {
            throw new IOException("There are no permissions for note " + noteId);
          }
          return change.apply(present.get());
        });
  }

  private void write(String noteId, Change change) throws IOException {
    AtomicBoolean written = new AtomicBoolean();
    owners.whileOwned(noteId, () -> written.set(writeOwned(noteId, change)));
    if (written.get()) {
      // After the note was unlocked: the check of its viewers can wait for a directory server.
      changed.accept(noteId);
    }
  }

  /** Returns false if the permissions were already as wanted. */
  private boolean writeOwned(String noteId, Change change) throws IOException {

    String session = session();
    try {
      OptionalLong index =
          metadata.update(
              Schema.PERMISSIONS,
              metadata.local().row(Schema.PERMISSIONS, noteId),
              entry -> {
                Permission wanted = change.from(read(entry));
                return read(entry).filter(wanted::equals).isPresent()
                    ? List.of()
                    : AccessCommands.permission(session, noteId, entry, wanted);
              });
      if (index.isPresent()) {
        MetadataView view = Blocking.await(metadata.applied(index.getAsLong()));
        read(view.row(Schema.PERMISSIONS, noteId))
            .ifPresent(
                now -> LOGGER.info("Permissions changed note={} permissions={}", noteId, now));
      }
      return index.isPresent();
    } catch (MetadataUnavailableException e) {
      throw new IOException(
          "The note's permissions may have been changed. Reload the page to check: "
              + e.getMessage(),
          e);
    } catch (MetadataException e) {
      throw unchanged(e.getMessage());
    }
  }

  private String session() throws IOException {
    try {
      return servers.requireSession();
    } catch (MetadataException e) {
      throw unchanged(e.getMessage());
    }
  }

  private static IOException unchanged(String why) {
    return new IOException("The note's permissions were not changed: " + why);
  }

  /** Computes the new permissions from the committed ones. */
  @FunctionalInterface
  private interface Change {
    Permission from(Optional<Permission> present) throws IOException;
  }

  /**
   * The permissions of many notes, after one request to the leader. Follows this server's replica,
   * because the names of the listed notes do so too. Used by one thread.
   */
  private final class Listing {
    private final Map<String, Optional<Permission>> seen = new HashMap<>();
    private MetadataView view;
    private int depth;
    private boolean held;

    private void look() {
      if (view == null) {
        servers.requireSession(FIRST_SESSION_MILLIS);
        Blocking.await(metadata.row(Schema.SERVERS, servers.id()));
        view = metadata.local();
      }
    }

    /** Stays at the present state. */
    private MetadataView hold() {
      follow();
      held = true;
      return view;
    }

    private void follow() {
      MetadataView present = metadata.local();
      if (!held && present.index() != view.index()) {
        view = present;
        seen.clear();
      }
    }

    private Optional<Permission> of(String noteId) {
      look();
      follow();
      return seen.computeIfAbsent(
          noteId, id -> view.row(Schema.PERMISSIONS, id).map(Permissions::read));
    }
  }
}
