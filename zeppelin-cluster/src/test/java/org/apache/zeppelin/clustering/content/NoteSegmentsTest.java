// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.hash.HashCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.junit.Test;

public class NoteSegmentsTest {

  private final Map<SegmentRef, List<SegmentRef>> disk = new HashMap<>();
  private final AppliedLog log = new AppliedLog();

  private static SegmentRef segment(long claim, int number) {
    return new SegmentRef(new SegmentId(claim, number), 1, HashCode.fromBytes(new byte[32]));
  }

  private static SegmentPointer pointer(long claim, int number) {
    return Pointers.to(segment(claim, number));
  }

  private void save(ContentEntry content) {
    log.commit(Commands.put("content/n", EntryValue.content(content)));
  }

  private NoteSegments segments() {
    return new NoteSegments(log.state(), "n", segment -> Optional.ofNullable(disk.get(segment)));
  }

  @Test
  public void aServerNeedsWhatTheNoteAndItsRevisionsName() {
    save(new ContentEntry(pointer(1, 3)).setRevisions(pointer(1, 4)));
    assertEquals(Set.of(segment(1, 3), segment(1, 4)), segments().missing());
    disk.put(segment(1, 3), List.of(segment(1, 1)));
    disk.put(segment(1, 4), List.of(segment(1, 2)));
    assertEquals(Set.of(segment(1, 1), segment(1, 2)), segments().missing());
    disk.put(segment(1, 1), List.of());
    disk.put(segment(1, 2), List.of());
    assertEquals(Set.of(), segments().missing());
    for (int number = 1; number <= 4; number++) {
      assertFalse(segments().isGarbage(new SegmentId(1, number)));
    }
  }

  @Test
  public void aSegmentOfThePresentOwnerIsGarbageOnlyAfterALaterOneIsCommitted() {
    log.commit(Commands.put("note/n", "owner"));
    assertFalse(segments().isGarbage(new SegmentId(1, 1)));
    save(new ContentEntry(pointer(1, 2)));
    disk.put(segment(1, 2), List.of());
    assertTrue(segments().isGarbage(new SegmentId(1, 1)));
    assertFalse(segments().isGarbage(new SegmentId(1, 3)));
  }

  @Test
  public void aSegmentThatCanReplaceThePatchIsKeptWhoeverOwnsTheNote() {
    log.commit(Commands.put("note/n", "owner"));
    save(new ContentEntry(pointer(1, 1)).setPatch(new byte[1]));
    disk.put(segment(1, 1), List.of());
    SegmentId folded = new SegmentId(log.state().index(), 77);
    log.commit(Commands.delete("note/n"));
    assertFalse(segments().isGarbage(folded));
    log.commit(Commands.put("note/n", "next"));
    assertFalse(segments().isGarbage(folded));
    save(new ContentEntry(pointer(1, 1)).setPatch(new byte[2]));
    assertTrue(segments().isGarbage(folded));
  }

  @Test
  public void aSegmentOfAFormerOwnerIsGarbage() {
    log.commit(Commands.put("note/n", "owner"));
    save(new ContentEntry(pointer(1, 1)));
    disk.put(segment(1, 1), List.of());
    assertFalse(segments().isGarbage(new SegmentId(1, 2)));
    log.commit(Commands.delete("note/n"));
    assertTrue(segments().isGarbage(new SegmentId(1, 2)));
  }

  @Test
  public void aSegmentOfAnOwnerThatTheServerDoesNotKnowYetIsKept() {
    log.commit(Commands.put("note/n", "owner"));
    assertFalse(segments().isGarbage(new SegmentId(2, 1)));
    log.commit(Commands.put("note/other", "owner"));
    assertTrue(segments().isGarbage(new SegmentId(2, 1)));
  }

  @Test
  public void nothingIsGarbageWhileTheServerLacksTheSegmentThatNamesTheOthers() {
    disk.put(segment(1, 1), List.of());
    log.commit(Commands.put("note/other", "owner"));
    log.commit(Commands.put("note/other", "owner"));
    save(new ContentEntry(pointer(2, 1)));
    assertFalse(segments().isGarbage(new SegmentId(1, 1)));
    disk.put(segment(2, 1), List.of());
    assertTrue(segments().isGarbage(new SegmentId(1, 1)));
  }

  @Test
  public void allSegmentsOfARemovedNoteAreGarbage() {
    log.commit(Commands.put("note/n", "owner"));
    save(new ContentEntry(pointer(1, 1)));
    log.commit(Commands.delete("note/n"), Commands.delete("content/n"));
    assertTrue(segments().isGarbage(new SegmentId(1, 1)));
    assertEquals(Set.of(), segments().missing());
  }
}
