// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each {@link UnsavedText} of this server in a private file, from its stop until the note has
 * the text as a version. Any thread may call; methods block.
 */
public final class UnsavedFiles {
  private static final Logger LOG = LoggerFactory.getLogger(UnsavedFiles.class);
  private static final String SUFFIX = ".zpln";

  private final Metadata metadata;
  private final NoteVersions versions;
  private final Path directory;
  private final DurableFiles disk = new DurableFiles();

  /** Reaches the owner of a note. */
  @FunctionalInterface
  public interface Owners {
    /** Returns when the owner has executed {@link NoteVersions#addUnsaved} for the file. */
    void offer(String noteId, byte[] file) throws IOException;
  }

  UnsavedFiles(Metadata metadata, NoteVersions versions, Path directory) {
    this.metadata = metadata;
    this.versions = versions;
    this.directory = directory;
  }

  /** Writes the text that an owned note has in memory, unless it is saved. Needs no majority. */
  public void keep(String noteId, byte[] text) throws IOException {
    Optional<UnsavedText> unsaved = versions.unsaved(noteId, text);
    if (unsaved.isPresent()) {
      Path file = directory.resolve(unsaved.get().id() + "_" + noteId + SUFFIX);
      disk.createDirectory(directory);
      disk.replace(file, unsaved.get().toFile());
      LOG.warn(
          "Changes not saved, they become a version when this server starts again note={} file={}",
          noteId,
          file);
    }
  }

  /** Returns the names of the files, and deletes unfinished ones. Call this at the start. */
  public List<String> waiting() {
    List<String> names = new ArrayList<>();
    try (Stream<Path> all = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
      for (Path file : all.sorted().collect(Collectors.toList())) {
        String name = file.getFileName().toString();
        if (name.startsWith(DurableFiles.UNFINISHED)) {
          Files.delete(file);
        } else if (name.endsWith(SUFFIX)) {
          names.add(name);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return names;
  }

  /** Offers one of the {@link #waiting} files to the owner of its note, and deletes it. */
  public void settle(String name, Owners owners) throws IOException {
    Path file = directory.resolve(name);
    if (!Files.exists(file)) {
      return;
    }
    MetadataView view = metadata.latest();
    String noteId = name.substring(name.indexOf('_') + 1, name.length() - SUFFIX.length());
    byte[] content = HeapRoom.OWN.load(Files.size(file), () -> Files.readAllBytes(file));
    UnsavedText text = UnsavedText.parse(content);
    if (!text.isOfLineage(view)) {
      LOG.warn("Unsaved changes stay in their file, they are from another history file={}", file);
      return;
    }
    if (text.isDeleted(view, noteId)) {
      LOG.info("Unsaved changes deleted, their note was removed or purged note={}", noteId);
    } else {
      owners.offer(noteId, content);
    }
    Files.delete(file);
    disk.flushNames(directory);
  }
}
