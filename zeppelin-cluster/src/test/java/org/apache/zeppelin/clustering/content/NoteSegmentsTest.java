// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.Sha256;
import org.junit.Test;

public class NoteSegmentsTest {

  private final Map<SegmentRef, List<SegmentRef>> disk = new HashMap<>();
  private MetadataState state = MetadataState.empty();

  private static SegmentRef segment(long claim, int number) {
    return new SegmentRef(new SegmentId(claim, number), 1, Sha256.of(new byte[32]));
  }

  private static SegmentPointer pointer(long claim, int number) {
    return Pointers.to(segment(claim, number));
  }

  private void commit(Command... commands) {
    long index = state.index() + 1;
    RequestId id = new RequestId("client", index, index);
    LogRecord record = new LogRecord(new Request(id, List.of(commands)), 0);
    state = state.apply(record, 1, index).state();
  }

  private void save(ContentEntry content) {
    commit(Command.put(new PutCommand("content/n", EntryValue.content(content))));
  }

  private NoteSegments segments() {
    return new NoteSegments(state, "n", segment -> Optional.ofNullable(disk.get(segment)));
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
    commit(Commands.put("note/n", "owner"));
    assertFalse(segments().isGarbage(new SegmentId(1, 1)));
    save(new ContentEntry(pointer(1, 2)));
    disk.put(segment(1, 2), List.of());
    assertTrue(segments().isGarbage(new SegmentId(1, 1)));
    assertFalse(segments().isGarbage(new SegmentId(1, 3)));
  }

  @Test
  public void aSegmentThatCanReplaceThePatchIsKeptWhoeverOwnsTheNote() {
    commit(Commands.put("note/n", "owner"));
    save(new ContentEntry(pointer(1, 1)).setPatch(new byte[1]));
    disk.put(segment(1, 1), List.of());
    SegmentId folded = new SegmentId(state.index(), 77);
    commit(Commands.delete("note/n"));
    assertFalse(segments().isGarbage(folded));
    commit(Commands.put("note/n", "next"));
    assertFalse(segments().isGarbage(folded));
    save(new ContentEntry(pointer(1, 1)).setPatch(new byte[2]));
    assertTrue(segments().isGarbage(folded));
  }

  @Test
  public void aSegmentOfAFormerOwnerIsGarbage() {
    commit(Commands.put("note/n", "owner"));
    save(new ContentEntry(pointer(1, 1)));
    disk.put(segment(1, 1), List.of());
    assertFalse(segments().isGarbage(new SegmentId(1, 2)));
    commit(Commands.delete("note/n"));
    assertTrue(segments().isGarbage(new SegmentId(1, 2)));
  }

  @Test
  public void aSegmentOfAnOwnerThatTheServerDoesNotKnowYetIsKept() {
    commit(Commands.put("note/n", "owner"));
    assertFalse(segments().isGarbage(new SegmentId(2, 1)));
    commit(Commands.put("note/other", "owner"));
    assertTrue(segments().isGarbage(new SegmentId(2, 1)));
  }

  @Test
  public void nothingIsGarbageWhileTheServerLacksTheSegmentThatNamesTheOthers() {
    disk.put(segment(1, 1), List.of());
    commit(Commands.put("note/other", "owner"));
    commit(Commands.put("note/other", "owner"));
    save(new ContentEntry(pointer(2, 1)));
    assertFalse(segments().isGarbage(new SegmentId(1, 1)));
    disk.put(segment(2, 1), List.of());
    assertTrue(segments().isGarbage(new SegmentId(1, 1)));
  }

  @Test
  public void allSegmentsOfARemovedNoteAreGarbage() {
    commit(Commands.put("note/n", "owner"));
    save(new ContentEntry(pointer(1, 1)));
    commit(Commands.delete("note/n"), Commands.delete("content/n"));
    assertTrue(segments().isGarbage(new SegmentId(1, 1)));
    assertEquals(Set.of(), segments().missing());
  }
}
