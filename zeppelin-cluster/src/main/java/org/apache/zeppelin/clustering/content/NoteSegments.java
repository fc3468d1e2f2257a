// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;

/**
 * The segments of a note that a server needs, lacks and may delete, at the log index that the
 * server has applied. Immutable.
 */
public final class NoteSegments {

  private final Map<SegmentId, SegmentRef> needed = new HashMap<>();
  private final Set<SegmentRef> read = new HashSet<>();
  private final Set<SegmentRef> missing;
  private final long index;

  /** Log index of the present owner's claim; 0 if nobody owns the note. */
  private final long claim;

  /** Version of the pointer if it has a patch, otherwise -1. */
  private final long patched;

  /** The last segment of the present owner that was committed; 0 if there is none. */
  private long committed;

  /** False if this server lacks a segment that names others. */
  private boolean known = true;

  /**
   * @param view the metadata that this server has applied
   * @param older returns the older segments that a segment names as needed; empty if this server
   *     does not have the segment. A list names the segments of all its revisions or versions.
   */
  public NoteSegments(
      MetadataView view,
      String noteId,
      Function<SegmentRef, Optional<? extends Collection<SegmentRef>>> older) {
    index = view.index();
    claim = view.version(Schema.NOTE_CLAIMS, noteId);
    Optional<ContentEntry> content = view.value(Schema.CONTENTS, noteId);
    patched =
        content.filter(ContentEntry::isSetPatch).isPresent()
            ? view.version(Schema.CONTENTS, noteId)
            : -1;
    Pointers.kept(view, noteId)
        .map(Pointers::heads)
        .ifPresent(heads -> heads.forEach(head -> add(head, older)));
    missing =
        needed.values().stream()
            .filter(segment -> !read.contains(segment) && older.apply(segment).isEmpty())
            .collect(Collectors.toUnmodifiableSet());
  }

  private void add(
      SegmentRef segment, Function<SegmentRef, Optional<? extends Collection<SegmentRef>>> older) {
    needed.put(segment.id(), segment);
    if (segment.id().claim() == claim) {
      committed = Math.max(committed, segment.id().number());
    }
    Optional<? extends Collection<SegmentRef>> named = older.apply(segment);
    known &= named.isPresent();
    named.ifPresent(all -> read.add(segment));
    named.ifPresent(all -> all.forEach(one -> needed.put(one.id(), one)));
  }

  /**
   * The segments to fetch from other servers. If a fetched segment names older ones, there can be
   * more.
   */
  public Set<SegmentRef> missing() {
    return missing;
  }

  /**
   * All segments that the pointer needs. Some can be absent while {@link #missing} is not empty.
   */
  public Collection<SegmentRef> needed() {
    return Collections.unmodifiableCollection(needed.values());
  }

  /** Returns whether the pointer needs the segment at this log index. */
  public boolean needs(SegmentId segment) {
    return needed.containsKey(segment);
  }

  /**
   * Returns whether no pointer needs the segment, at this log index or a later one. A later pointer
   * needs only its own segments and what the pointer before it needs.
   */
  public boolean isGarbage(SegmentId segment) {
    if (!known || needed.containsKey(segment) || segment.claim() > index) {
      return false;
    }
    if (segment.claim() == patched) {
      // A leader may still commit this in place of the patch.
      return false;
    }
    // The owner may still commit its last segments.
    return segment.claim() != claim || segment.number() <= committed;
  }
}
