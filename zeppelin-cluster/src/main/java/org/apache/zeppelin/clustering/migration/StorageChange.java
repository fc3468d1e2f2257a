// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.FileEntry;

/**
 * The state of a change from a shared storage to own storage, in the metadata.
 *
 * <ol>
 *   <li>Each server with the new setting reads all notes of the tree, and reports its obstacles.
 *       Nothing has changed yet, so servers can start with the earlier release again.
 *   <li>When no member has an obstacle, the leader raises the format. Each path then becomes an
 *       entry {@code file/}, which the import of the note deletes.
 *   <li>The import is complete when no note is {@link #awaited}.
 * </ol>
 */
public final class StorageChange {

  private StorageChange() {}

  /** True while the tree is that of a shared storage. */
  public static boolean isShared(MetadataView view) {
    return !hasUsableTree(view) && hadNotes(view);
  }

  /** Whether the tree has the paths of the notes on the disks of the servers, or none. */
  public static boolean hasUsableTree(MetadataView view) {
    return !OldFormats.hasSharedTree(view.format().number());
  }

  /** Whether the servers may begin to store notes. */
  public static boolean allowsStore(MetadataView view) {
    return OldFormats.hasOwnNotes(view.format().number());
  }

  /** Whether the notes of the import were in the cluster before, with permissions and homes. */
  public static boolean hadNotes(MetadataView view) {
    return view.has(Schema.STORAGE_LISTED);
  }

  /** The format that a server offers at its start. The change is a step of its own after that. */
  public static int firstOffer(MetadataView view, int understood) {
    return isShared(view) ? Math.min(understood, OldFormats.LAST_SHARED) : understood;
  }

  /** False if this format would give up a shared storage too early. */
  public static boolean permits(MetadataView view, Collection<String> members, int format) {
    return !OldFormats.hasOwnNotes(format)
        || !isShared(view)
        || members.stream().allMatch(id -> obstacles(view, id).equals(Optional.of(List.of())));
  }

  /** True if a running server has read the notes for a change. */
  public static boolean hasReports(MetadataView view) {
    return !view.rows(Schema.STORAGE_CHANGES).isEmpty();
  }

  /** The sentences that a server has reported; empty until it has read the notes. */
  static Optional<List<String>> obstacles(MetadataView view, String server) {
    return view.value(Schema.STORAGE_CHANGES, server);
  }

  /**
   * Commits this server's obstacles, unless they are unchanged.
   *
   * @param sentences a few short ones, without line breaks
   * @return whether they were new
   */
  static boolean report(Metadata metadata, String session, List<String> sentences) {
    MetadataView view = metadata.local();
    if (obstacles(view, metadata.serverId()).equals(Optional.of(sentences))) {
      return false;
    }
    long version = view.version(Schema.STORAGE_CHANGES, metadata.serverId());
    // After a conflict, the caller's next round repeats it.
    Blocking.await(
        metadata.commit(
            List.of(Schema.STORAGE_CHANGES.set(metadata.serverId(), version, sentences, session))));
    return true;
  }

  /**
   * The paths of the notes that the tree had in the shared storage, and that own storage lacks, by
   * id. Has no meaning after the import.
   */
  public static Map<String, String> awaited(MetadataView view) {
    Map<String, String> paths = new TreeMap<>();
    if (!allowsStore(view)) {
      view.notes().forEachStored(paths::put);
      return paths;
    }
    for (Row<FileEntry> entry : view.rows(Schema.FILES)) {
      String noteId = entry.id();
      // A removed note has no place.
      List<String> places = entry.value().getPlaces();
      if (!places.isEmpty() && view.notes().path(noteId).isEmpty()) {
        paths.put(noteId, places.get(0));
      }
    }
    return paths;
  }

  /** Whether a note without a path can still get one from its import. */
  public static boolean mayArrive(MetadataView view, String noteId) {
    return view.has(Schema.FILES, noteId);
  }

  /** The path that the tree had for a note until its import. Its file can have another one. */
  public static Optional<String> lastPath(MetadataView view, String noteId) {
    return view.value(Schema.FILES, noteId).flatMap(file -> file.getPlaces().stream().findFirst());
  }

  /** Whether a user has removed the note from the shared storage, whose file had not followed. */
  public static boolean wasRemoved(MetadataView view, String noteId) {
    return view.value(Schema.FILES, noteId).filter(file -> file.getPlaces().isEmpty()).isPresent();
  }

  /**
   * The request after which an {@link #awaited} note is no longer awaited. It keeps its
   * permissions, because its file can come back.
   */
  public static List<Command> givingUp(MetadataView view, String noteId) {
    List<Command> commands = new ArrayList<>();
    long path = view.version(Schema.PATHS, noteId);
    commands.add(Schema.PATHS.require(noteId, path));
    commands.add(Schema.FILES.remove(noteId));
    commands.add(EntryCommands.found(noteId, path, null));
    return commands;
  }
}
