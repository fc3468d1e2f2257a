// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.StoredRevisions;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.TextReader;

/** Converts references to segments between the metadata and the files. */
public final class Pointers {

  private Pointers() {}

  public static SegmentPointer to(SegmentRef segment) {
    return new SegmentPointer(
        segment.id().claim(),
        segment.id().number(),
        segment.length(),
        ByteBuffer.wrap(segment.sum().asBytes()));
  }

  /**
   * @throws IllegalArgumentException if no segment can have these properties
   */
  public static SegmentRef target(SegmentPointer pointer) {
    // Thrift's getDigest() would write to the pointer, which other threads read.
    return new SegmentRef(
        new SegmentId(pointer.getClaim(), pointer.getNumber()),
        pointer.getLength(),
        HashCode.fromBytes(pointer.bufferForDigest().array()));
  }

  /**
   * Returns the present text of a note.
   *
   * @param base the text in the segments that the pointer names
   */
  public static byte[] text(ContentEntry pointer, byte[] base) throws IOException {
    return pointer.isSetPatch() ? Patch.apply(base, pointer.deepCopy().getPatch()) : base;
  }

  /** Returns a pointer to the same segments, without the patch. */
  public static ContentEntry segments(ContentEntry pointer) {
    return withLists(pointer.getNote().deepCopy(), pointer);
  }

  /**
   * Returns a pointer to another text, with the same revisions and versions.
   *
   * @param former null for a new note
   */
  public static ContentEntry withLists(SegmentPointer text, ContentEntry former) {
    ContentEntry pointer = new ContentEntry(text);
    return former == null
        ? pointer
        : pointer
            .setRevisions(former.isSetRevisions() ? former.getRevisions().deepCopy() : null)
            .setHistory(former.isSetHistory() ? former.getHistory().deepCopy() : null);
  }

  /** The pointer whose segments all servers keep: that of the note, or that of its removal. */
  public static Optional<ContentEntry> kept(MetadataView view, String noteId) {
    return view.value(Schema.CONTENTS, noteId)
        .or(() -> view.value(Schema.REMOVED_NOTES, noteId).map(RemovedEntry::getContent));
  }

  /** The version of the row that has the {@link #kept} pointer; 0 if there is none. */
  public static long keptVersion(MetadataView view, String noteId) {
    long version = view.version(Schema.CONTENTS, noteId);
    return version == 0 ? view.version(Schema.REMOVED_NOTES, noteId) : version;
  }

  /** Each {@link #keptVersion}, by note id. */
  public static Map<String, Long> keptVersions(MetadataView view) {
    Map<String, Long> versions = view.versions(Schema.CONTENTS);
    view.versions(Schema.REMOVED_NOTES).forEach(versions::putIfAbsent);
    return versions;
  }

  /** The newest segments of the lists of revisions and of versions, as far as the note has any. */
  public static List<SegmentRef> lists(ContentEntry pointer) {
    return Stream.of(
            pointer.getRevisions(),
            pointer.isSetHistory() ? pointer.getHistory().getVersions() : null)
        .filter(Objects::nonNull)
        .map(Pointers::target)
        .collect(Collectors.toList());
  }

  /** The newest segments of the text and of the {@link #lists}. They name all others. */
  public static List<SegmentRef> heads(ContentEntry pointer) {
    List<SegmentRef> heads = new ArrayList<>(List.of(target(pointer.getNote())));
    heads.addAll(lists(pointer));
    return heads;
  }

  /** The segments that the texts of revisions or versions need. */
  public static Set<SegmentRef> neededBy(List<StoredRevision> revisions) {
    Set<SegmentRef> segments = new HashSet<>();
    for (StoredRevision revision : revisions) {
      segments.add(target(revision.getNote()));
      revision.getOlder().forEach(older -> segments.add(target(older)));
    }
    return segments;
  }

  /**
   * Returns a copy of a revision or version that names another text, without a patch.
   *
   * @param segments the newest first
   */
  public static StoredRevision withText(StoredRevision name, List<SegmentRef> segments) {
    StoredRevision revision = name.deepCopy().setNote(to(segments.get(0)));
    revision.unsetPatch();
    return revision.setOlder(
        segments.stream().skip(1).map(Pointers::to).collect(Collectors.toList()));
  }

  /** The text to which a pointer refers. Without a patch, it is read when it is used. */
  public static Streamed read(TextReader reader, ContentEntry pointer) throws IOException {
    Streamed base = reader.inParts(target(pointer.getNote()));
    return pointer.isSetPatch() ? Streamed.of(text(pointer, base.whole())) : base;
  }

  /** The same for a revision or version. */
  public static Streamed read(TextReader reader, StoredRevision revision) throws IOException {
    return read(reader, of(revision));
  }

  /** Returns a pointer to the text of a revision or version. */
  public static ContentEntry of(StoredRevision revision) {
    return new ContentEntry(revision.getNote()).setPatch(revision.bufferForPatch());
  }

  /** Reads the revisions and versions of a note, the newest last. */
  public static List<StoredRevision> readLists(TextReader reader, ContentEntry pointer)
      throws IOException {
    List<StoredRevision> all = new ArrayList<>();
    for (SegmentRef list : lists(pointer)) {
      // Each list keeps its order, also if its times do not rise.
      int at = 0;
      for (StoredRevision each : revisions(reader.inParts(list).whole())) {
        while (at < all.size() && all.get(at).getTimeMillis() <= each.getTimeMillis()) {
          at++;
        }
        all.add(at++, each);
      }
    }
    return all;
  }

  /** Decodes the list of a note's revisions, each of which is a former pointer to the note. */
  public static List<StoredRevision> revisions(byte[] list) {
    return list.length == 0
        ? new ArrayList<>()
        : Codec.decode(list, new StoredRevisions()).getRevisions();
  }

  /** Reads which segments a pointer needs for its lists, and for its text if it has one. */
  public static Set<SegmentRef> needed(TextReader reader, ContentEntry pointer) throws IOException {
    Set<SegmentRef> needed = neededBy(readLists(reader, pointer));
    for (SegmentRef head : pointer.isSetNote() ? heads(pointer) : lists(pointer)) {
      needed.addAll(reader.segments(head));
    }
    return needed;
  }
}
