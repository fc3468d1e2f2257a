// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.segments.TextReader;

/** Writes a backup from the disk of a stopped server, and changes nothing there. */
public final class DiskExport implements NoteSource {

  private final MetadataView metadata;
  private final SegmentStore store;
  private final Optional<Path> plainCopy;
  private final FileNames names;

  /**
   * @param segments the directory with the segments
   */
  public DiskExport(
      MetadataView metadata, Path segments, Optional<Path> plainCopy, FileNames names) {
    this.names = names;
    this.metadata = metadata;
    this.store = SegmentStore.readOnly(segments);
    this.plainCopy = plainCopy;
  }

  /**
   * @param known what the metadata lack, as clauses
   * @return what the disk lacks, as clauses
   * @throws IOException if the backup was not finished, with a message for the user
   */
  public List<String> write(Path target, CredentialsFile credentials, List<String> known)
      throws IOException {
    return new NoteBackup(this, names, any -> 0, System::currentTimeMillis)
        .write(target, credentials, known);
  }

  /** Reads all notes. Returns those that are not whole on this disk, as clauses. */
  public List<String> incomplete() {
    List<String> lacks = new ArrayList<>();
    new TreeMap<>(NotePaths.paths(metadata))
        .forEach(
            (noteId, path) -> {
              String part = "The last edits of ";
              try {
                ContentEntry content = metadata.value(Schema.CONTENTS, noteId).orElseThrow();
                stream(noteId, content).writeTo(OutputStream.nullOutputStream());
                part = "Revisions of ";
                if (content.isSetRevisions()) {
                  for (StoredRevision revision :
                      Pointers.revisions(read(noteId, content.getRevisions()))) {
                    inParts(noteId, revision.getNote()).writeTo(OutputStream.nullOutputStream());
                  }
                }
              } catch (IOException | NoSuchElementException e) {
                lacks.add(part + path + " (" + noteId + ")");
              }
            });
    return lacks;
  }

  @Override
  public MetadataView latest() {
    return metadata;
  }

  @Override
  public byte[] read(String noteId, SegmentPointer newest) throws IOException {
    return StoredText.read(store, noteId, Pointers.target(newest)).bytes();
  }

  @Override
  public TextReader reader(String noteId) {
    return TextReader.of(store, noteId);
  }

  @Override
  public boolean isStopped() {
    return true;
  }

  /** There is no other disk. */
  @Override
  public boolean isLost(IOException failure) {
    return true;
  }

  @Override
  public List<SegmentRef> segments(String noteId) throws IOException {
    return store.present(noteId);
  }

  @Override
  public Optional<Path> plainCopy() {
    return plainCopy;
  }
}
