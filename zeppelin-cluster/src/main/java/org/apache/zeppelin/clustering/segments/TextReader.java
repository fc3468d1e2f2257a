// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.heap.Streamed;

/** Reads the stored texts of one note, whole or in parts. Checks each chunk. Thread-safe. */
public final class TextReader {

  private static final int PART_BYTES = 4 << 20;

  /** More than the segments of one text. */
  private static final int READS = 100;

  private final SegmentStore store;
  private final String noteId;
  private final Repair repair;

  /** Stores a copy of a missing or damaged segment, or fails. */
  @FunctionalInterface
  public interface Repair {
    void fetch(SegmentMissingException missing) throws IOException;
  }

  @FunctionalInterface
  private interface Read<T> {
    T run() throws IOException;
  }

  public TextReader(SegmentStore store, String noteId, Repair repair) {
    this.store = store;
    this.noteId = noteId;
    this.repair = repair;
  }

  /** A reader for a store that nothing can repair. */
  public static TextReader of(SegmentStore store, String noteId) {
    return new TextReader(
        store,
        noteId,
        missing -> {
          throw missing;
        });
  }

  /** See {@link StoredText#read(SegmentStore, String, SegmentRef, long)}. */
  public StoredText whole(SegmentRef newest, long maxBytes) throws IOException {
    return repairing(() -> StoredText.read(store, noteId, newest, maxBytes));
  }

  /** Reads only the length now. Each write of the result holds about 4 MiB of the text. */
  public Streamed inParts(SegmentRef newest) throws IOException {
    Manifest manifest = manifest(newest);
    List<SegmentRef> segments = new ArrayList<>(List.of(newest));
    segments.addAll(manifest.older());
    return Streamed.of(manifest.length(), out -> write(segments, manifest.runs(), out));
  }

  /** The segments that a text needs, the newest first. */
  public List<SegmentRef> segments(SegmentRef newest) throws IOException {
    List<SegmentRef> segments = new ArrayList<>(List.of(newest));
    segments.addAll(manifest(newest).older());
    return segments;
  }

  /** Copies the file of a segment to another store. */
  public void copy(SegmentRef segment, SegmentStore target) throws IOException {
    repairing(
        () -> {
          store.check(noteId, segment);
          try (SegmentWriter writer = target.write(noteId, segment)) {
            for (long offset = 0; offset < segment.length(); offset += PART_BYTES) {
              byte[] part = store.read(noteId, segment, offset, PART_BYTES);
              writer.write(part, 0, part.length);
            }
            writer.finish();
          }
          return null;
        });
  }

  private Manifest manifest(SegmentRef segment) throws IOException {
    return repairing(() -> store.read(noteId, segment, SegmentFile::manifest));
  }

  private void write(List<SegmentRef> segments, List<Run> runs, OutputStream out)
      throws IOException {
    List<List<StoredChunk>> chunks = new ArrayList<>();
    for (SegmentRef segment : segments) {
      chunks.add(manifest(segment).chunks());
    }
    List<Run> part = new ArrayList<>();
    int length = 0;
    for (Run run : runs) {
      for (int chunk = run.first(); chunk < run.first() + run.count(); chunk++) {
        Run one = new Run(run.segment(), chunk, 1, chunks.get(run.segment()).get(chunk).length());
        part.add(one);
        length += one.length();
        if (length >= PART_BYTES) {
          out.write(read(segments, part, length));
          part.clear();
          length = 0;
        }
      }
    }
    out.write(read(segments, part, length));
  }

  private byte[] read(List<SegmentRef> segments, List<Run> runs, int length) throws IOException {
    byte[] part = new byte[length];
    for (int segment : runs.stream().mapToInt(Run::segment).distinct().toArray()) {
      SegmentRef ref = segments.get(segment);
      repairing(() -> store.read(noteId, ref, file -> StoredText.copy(file, segment, runs, part)));
    }
    return part;
  }

  private <T> T repairing(Read<T> read) throws IOException {
    for (int i = 0; i < READS; i++) {
      try {
        return read.run();
      } catch (SegmentMissingException e) {
        repair.fetch(e);
      }
    }
    throw new IOException("parts of note " + noteId + " were damaged at each attempt to read them");
  }
}
