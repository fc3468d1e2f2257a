// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.migration.OldRows;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits the permissions of notes that are older than the cluster. Thread safe; blocks. */
public final class PermissionImport {

  private static final Logger LOGGER = LoggerFactory.getLogger(PermissionImport.class);
  private static final int BATCH = 200;

  private final Metadata metadata;
  private final Servers servers;

  public PermissionImport(Metadata metadata, Servers servers) {
    this.metadata = metadata;
    this.servers = servers;
  }

  /**
   * Commits the permissions that Zeppelin had without the cluster.
   *
   * @param listed the state in which the caller found the notes. Those with permissions there get
   *     none: if they lack them now, they were removed
   * @param noteIds all notes
   * @param before returns the permissions that Zeppelin had for a note
   * @throws IOException if not all permissions were imported
   */
  public void run(
      MetadataView listed, Iterable<String> noteIds, Function<String, Permission> before)
      throws IOException {
    try {
      MetadataView view = metadata.local();
      Map<String, Permission> batch = new LinkedHashMap<>();
      for (String noteId : noteIds) {

        if (NoteRows.permission(listed, noteId).isEmpty()
            && NoteRows.permission(view, noteId).isEmpty()) {
          batch.put(noteId, before.apply(noteId));
        }
        if (batch.size() == BATCH) {
          commit(listed, batch);
          batch.clear();
        }
      }
      commit(listed, batch);
    } catch (MetadataException e) {
      throw new IOException(
          "Permissions cannot be imported from this server's Zeppelin: " + e.getMessage(), e);
    }
  }

  /**
   * Like {@link #run}, for the notes that the storage has at the start of this server. After a
   * recovery, a storage that the cluster has shared can have private notes whose permissions were
   * on the lost disks. They are locked.
   *
   * @param returned for the state {@code listed}
   * @param others for a note that the file lacks
   * @param sharedWithLogins false if no note can be private without an entry
   */
  public void runFirst(
      MetadataView listed,
      Iterable<String> noteIds,
      FirstPermissions returned,
      FormerPermissions file,
      Permission others,
      boolean sharedWithLogins)
      throws IOException {
    try {
      MetadataView view = metadata.local();
      boolean recovered = sharedWithLogins && RecoveryMark.isUnchecked(view);
      run(
          listed,
          noteIds,
          noteId -> returned.atImport(noteId, file, recovered ? FormerPermissions.LOCKED : others));
      if (recovered) {
        // A conflict means that another server has done the same.
        Blocking.await(metadata.commit(RecoveryMark.checked(view)));
      }
    } catch (MetadataException e) {
      throw new IOException("Permissions cannot be imported: " + e.getMessage(), e);
    }
  }

  /**
   * Gives the notes that an import has locked the permissions that this server has for them.
   *
   * @return the notes whose committed permissions differ from an entry in the file of this server
   * @throws IOException if not all of the notes were unlocked
   */
  public List<String> unlock(Iterable<String> noteIds, FormerPermissions former)
      throws IOException {
    try {
      MetadataView view = metadata.local();
      List<String> different = new ArrayList<>();
      List<Command> batch = new ArrayList<>();
      for (String noteId : noteIds) {
        Optional<Row<PermissionEntry>> entry = NoteRows.permission(view, noteId);
        Optional<Permission> present = entry.map(e -> Permission.of(e.value()));
        if (present.filter(FormerPermissions.LOCKED::equals).isPresent()) {
          former
              .recorded(noteId)
              .filter(any -> !OldRows.isLockedAfterReturn(view, noteId))
              .map(p -> AccessCommands.replace(servers.requireSession(), view, noteId, p))
              .ifPresent(batch::addAll);
        } else if (present.isPresent()
            && former.recorded(noteId).filter(p -> !p.equals(present.get())).isPresent()) {
          different.add(noteId);
        }
        if (batch.size() >= BATCH) {
          replace(batch);
          batch = new ArrayList<>();
        }
      }
      replace(batch);
      return different;
    } catch (MetadataException e) {
      throw new IOException("Notes cannot be unlocked: " + e.getMessage(), e);
    }
  }

  /**
   * Gives all locked notes the permissions that an administrator has just supplied.
   *
   * @param supplied returns the first entry for these note ids; empty if the note stays locked
   */
  public void unlockAll(Function<List<String>, Optional<Permission>> supplied) throws IOException {
    MetadataView view = metadata.latest();
    List<List<Command>> changes = new ArrayList<>();
    for (String noteId : FormerPermissions.lockedNotes(view)) {
      Permission lock = Permission.of(NoteRows.permission(view, noteId).orElseThrow().value());
      supplied
          .apply(FirstPermissions.unlockedBy(noteId, lock))
          .map(p -> AccessCommands.replace(servers.requireSession(), view, noteId, p))
          .ifPresent(changes::add);
    }
    for (List<List<Command>> batch : Lists.partition(changes, BATCH / 2)) {
      replace(Lists.newArrayList(Iterables.concat(batch)));
      LOGGER.info("Notes unlocked by an administrator notes={}", batch.size());
    }
  }

  /** Locks a public note that is not in the tree yet. */
  public void lock(String noteId) throws IOException {
    MetadataView view = metadata.latest();
    Optional<Row<PermissionEntry>> entry = NoteRows.permission(view, noteId);
    if (view.notes().path(noteId).isEmpty()
        && entry.filter(e -> Permission.of(e.value()).equals(Permission.PUBLIC)).isPresent()) {
      replace(
          AccessCommands.replace(servers.requireSession(), view, noteId, FormerPermissions.LOCKED));
    }
  }

  private void replace(List<Command> batch) throws IOException {
    if (!batch.isEmpty()) {
      Result result = Blocking.await(metadata.commit(batch));
      if (result.getCode() != ResultCode.OK) {
        throw new IOException("Notes cannot be unlocked: " + result.getMessage());
      }
    }
  }

  private void commit(MetadataView listed, Map<String, Permission> batch) throws IOException {
    if (batch.isEmpty()) {
      return;
    }
    Result result =
        Blocking.await(
            metadata.commit(AccessCommands.first(servers.requireSession(), listed, batch)));
    if (result.getCode() == ResultCode.OK) {
      LOGGER.info("Permissions imported from this server's Zeppelin notes={}", batch.size());
    } else if (result.getCode() == ResultCode.CONFLICT && batch.size() > 1) {
      for (Map.Entry<String, Permission> each : new ArrayList<>(batch.entrySet())) {
        commit(listed, Map.of(each.getKey(), each.getValue()));
      }
    } else if (result.getCode() != ResultCode.CONFLICT) {
      throw new IOException(
          "Permissions cannot be imported from this server's Zeppelin: " + result.getMessage());
    }
  }
}
