// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.StoredRevisions;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.StoredText;

/** The disk of a stopped server, with real segments. Each text is in one segment. */
final class DiskNotes {

  final FakeNotes entries = new FakeNotes();
  final Path copy;
  private final Path directory;
  private final SegmentStore store;
  private final Map<String, ContentEntry> pointers = new HashMap<>();
  private final Map<String, List<StoredRevision>> revisions = new HashMap<>();
  private long number;

  DiskNotes(Path cluster) throws IOException {
    directory = cluster.resolve("notes");
    copy = cluster.resolve("notebook-copy");
    store = new SegmentStore(directory, 0);
  }

  /** Returns the file of the new segment. */
  Path save(String noteId, String path, String text) throws IOException {
    SegmentPointer segment = write(noteId, text.getBytes(UTF_8));
    pointers.computeIfAbsent(noteId, id -> new ContentEntry()).setNote(segment);
    entries.move(noteId, path);
    return commit(noteId, segment);
  }

  /** Makes the last text a revision. Returns the file with the list of revisions. */
  Path checkpoint(String noteId, String message, long millis) throws IOException {
    List<StoredRevision> list = revisions.computeIfAbsent(noteId, id -> new ArrayList<>());
    list.add(
        new StoredRevision(
            String.format("%040x", number),
            message,
            millis,
            pointers.get(noteId).getNote(),
            List.of()));
    SegmentPointer segment = write(noteId, Codec.encode(new StoredRevisions(list)));
    pointers.get(noteId).setRevisions(segment);
    return commit(noteId, segment);
  }

  private SegmentPointer write(String noteId, byte[] text) throws IOException {
    NewSegment segment =
        NewSegment.of(noteId, new SegmentId(1, ++number), StoredText.NONE, text).orElseThrow();
    store.write(noteId, segment);
    return Pointers.to(segment.ref());
  }

  private Path commit(String noteId, SegmentPointer segment) {
    entries.put(Keys.content(noteId), EntryValue.content(pointers.get(noteId).deepCopy()));
    return directory.resolve(noteId).resolve(Pointers.target(segment).id().toString());
  }

  DiskExport export() {
    return export(FileNames.PORTABLE);
  }

  DiskExport export(FileNames names) {
    return new DiskExport(entries.metadata.local(), directory, Optional.of(copy), names);
  }

  /** Brings the plain copy up to date, as a server does when it stops. */
  void writeCopy() {
    NoteExport.Texts texts = (noteId, pointer) -> export().stream(noteId, pointer);
    try (NoteExport export =
        new NoteExport(
            entries.metadata,
            new ExportDirectory(copy, 0, FileNames.PORTABLE, new DurableFiles()),
            texts,
            () -> 0,
            () -> 0)) {
      export.run();
    }
  }

  /** The checksums of all files below a directory, by name. */
  static Map<String, String> sums(Path top) throws IOException {
    Map<String, String> sums = new HashMap<>();
    for (Map.Entry<String, Path> file : NoteFiles.files(top).entrySet()) {
      sums.put(file.getKey(), NoteFiles.sum(Files.readAllBytes(file.getValue())));
    }
    return sums;
  }
}
