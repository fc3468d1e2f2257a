// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the import does in addition if the cluster had a shared storage: this server's part of a
 * {@link StorageChange}. For one thread.
 */
public final class SharedImport {

  /** The storage that Zeppelin's settings name, and the disk to which its notes go. */
  public interface Source {
    /** The id under which the cluster stores a note of the tree. */
    String storedId(String noteId);

    /** Returns the stored ids of the notes that have a file. */
    Set<String> list() throws IOException;

    /** Puts back a file that an interrupted save has left under another name. */
    void finishSave(String noteId, String path) throws IOException;

    /** Selects the file with this path, if a note has several. */
    void prefer(String storedId, String path) throws IOException;

    /**
     * Reads a note of the last list.
     *
     * @param length gets its bytes
     * @return why it cannot be read
     */
    Optional<String> read(String storedId, String path, LongConsumer length);

    long freeBytes();
  }

  private static final Logger LOGGER = LoggerFactory.getLogger(SharedImport.class);

  private static final int SHOWN_NOTES = 20;
  private static final int SENTENCE_CHARS = 500;

  private final Metadata metadata;
  private final Supplier<String> session;
  private final Source source;

  /** The lengths of the notes that this server has read, by id. */
  private final Map<String, Long> read = new HashMap<>();

  /**
   * @param session of this server; throws if it has none
   */
  public SharedImport(Metadata metadata, Supplier<String> session, Source source) {
    this.metadata = metadata;
    this.session = session;
    this.source = source;
  }

  /** Reads the notes of the tree and reports the obstacles, while the storage is still shared. */
  public void check() {
    MetadataView view = metadata.local();
    if (!StorageChange.isShared(view)) {
      return;
    }
    List<String> obstacles = new ArrayList<>();
    try {
      obstacles.addAll(unread(view));
    } catch (IOException | RuntimeException e) {
      obstacles.add("The storage cannot be listed: " + Throwables.getRootCause(e));
    }
    long bytes = read.values().stream().mapToLong(Long::longValue).sum();
    if (bytes > source.freeBytes()) {
      obstacles.add("The disk of zeppelin.cluster.dir has no room for " + Words.size(bytes) + ".");
    }
    obstacles.replaceAll(SharedImport::line);
    if (StorageChange.report(metadata, session.get(), obstacles)) {
      LOGGER.info("Notes read for the change to own storage obstacles={}", obstacles);
    }
  }

  /** Half of a code point would change in the metadata, and be committed for ever. */
  private static String line(String sentence) {
    return Words.printable(sentence.substring(0, Math.min(sentence.length(), SENTENCE_CHARS)))
        .replaceAll("\\p{Cs}", "?");
  }

  private List<String> unread(MetadataView view) throws IOException {
    Map<String, String> paths = StorageChange.awaited(view);
    read.keySet().retainAll(paths.keySet());
    paths.keySet().removeAll(read.keySet());
    if (paths.isEmpty()) {
      return List.of();
    }
    Set<String> listed = source.list();
    List<String> sentences = new ArrayList<>();
    for (Map.Entry<String, String> note : paths.entrySet()) {
      if (sentences.size() == SHOWN_NOTES) {
        sentences.add("Further notes were not tried yet.");
        break;
      }
      String storedId = source.storedId(note.getKey());
      boolean found = listed.contains(storedId);
      if (!found && view.version(Schema.NOTE_CLAIMS, note.getKey()) == 0) {
        // The next round finds the file.
        source.finishSave(note.getKey(), note.getValue());
      }
      Optional<String> obstacle =
          found
              ? source.read(storedId, note.getValue(), bytes -> read.put(note.getKey(), bytes))
              : Optional.of("the storage has no file of it");
      obstacle.ifPresent(why -> sentences.add("Note " + name(note) + ": " + why + "."));
    }
    return List.copyOf(sentences);
  }

  private static String name(Map.Entry<String, String> note) {
    return note.getValue() + " (" + note.getKey() + ")";
  }

  /**
   * Call this after each list of the former notes, and before they get permissions.
   *
   * @return the notes that must not stay behind, by their new ids
   */
  public Set<String> prepare(List<String> listed) throws IOException {
    MetadataView view = metadata.local();
    Set<String> present = new HashSet<>(listed);
    Set<String> awaited = new HashSet<>();
    for (Map.Entry<String, String> note : StorageChange.awaited(view).entrySet()) {
      String noteId = source.storedId(note.getKey());
      awaited.add(noteId);
      if (present.contains(noteId)) {
        source.prefer(noteId, note.getValue());
      }
      // A file such as "Plan_2A94M5J1Z (1).zpln" gets a new id, and must not become public.
      Optional<Row<PermissionEntry>> permission = NoteRows.permission(view, note.getKey());
      if (permission.isPresent() && NoteRows.permission(view, noteId).isEmpty()) {
        Blocking.await(
            metadata.commit(
                List.of(
                    NoteRows.permissionTable(view, noteId)
                        .set(noteId, 0, permission.get().value()))));
      }
    }
    return awaited;
  }

  /** Fails until each note of the shared tree has arrived, or was given up. */
  public void requireArrived() throws IOException {
    MetadataView view = metadata.latest();
    List<String> missing =
        StorageChange.awaited(view).entrySet().stream()
            .filter(note -> view.notes().path(source.storedId(note.getKey())).isEmpty())
            .map(SharedImport::name)
            .collect(Collectors.toList());
    if (!missing.isEmpty()) {
      throw new IOException(
          "The change to own storage lacks "
              + Words.count(missing.size(), "note")
              + ", first "
              + missing.get(0)
              + ". Repair its file, or run 'zeppelin-cluster give-up' with its id");
    }
  }
}
