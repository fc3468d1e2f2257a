// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.content.NoteSave.Step;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.junit.Test;

public class NoteSaveTest {

  private static final long CLAIM = 10;
  private static final ContentEntry CONTENT = new ContentEntry(segment(CLAIM, 2));

  private final NoteSave save = new NoteSave("n", CLAIM, 12, CONTENT, replicas(7, "a", "b", "c"));

  private static SegmentPointer segment(long claim, int number) {
    return new SegmentPointer(claim, number, 1, ByteBuffer.allocate(0));
  }

  private static Entry store(long version, String... servers) {
    StoreEntry store = new StoreEntry("id", List.of(servers));
    return new Entry(Keys.NOTE_STORE, EntryValue.store(store), version, 1, 1);
  }

  private static Replicas replicas(long version, String... servers) {
    return new Replicas(Schema.NOTE_STORE.row(store(version, servers)));
  }

  /** The result if the command found another entry. */
  private static Result conflict(int command, Entry current) {
    return new Result(ResultCode.CONFLICT, 20).setFailedCommand(command).setCurrent(current);
  }

  private static Result otherContent(ContentEntry content) {
    return conflict(0, new Entry("content/n", EntryValue.content(content), 15, 1, 1));
  }

  private void storedBy(String... servers) {
    for (String server : servers) {
      save.stored(server, save.replicasVersion());
    }
  }

  private Step after(Result result) {
    storedBy("a", "b");
    save.committed(result);
    return save.step();
  }

  @Test
  public void theUserIsAnsweredAfterAMajorityHasTheSegmentAndThePointerIsCommitted() {
    assertEquals(Step.SEND, save.step());
    storedBy("a");
    assertEquals(Step.SEND, save.step());
    assertEquals(Set.of("b", "c"), save.missing());
    storedBy("c");
    assertEquals(Step.COMMIT, save.step());
    assertEquals(Step.SAVED, after(new Result(ResultCode.OK, 20)));
  }

  @Test
  public void theReplicasAreAskedAgainIfTheyHaveChanged() {
    long former = save.replicasVersion();
    assertEquals(Step.SEND, after(conflict(2, store(18, "b", "c", "d"))));
    assertEquals(Set.of("b", "c", "d"), save.missing());
    save.stored("b", former);
    save.stored("c", former);
    assertEquals("answers from before the change do not count", Step.SEND, save.step());
    storedBy("b", "c");
    assertEquals(Step.COMMIT, save.step());
    assertEquals(18, save.commands().get(2).getRequireEntry().getVersion());
  }

  @Test
  public void aRepeatedCommitShowsThatTheFirstOneHadSucceeded() {
    assertEquals(Step.SAVED, after(otherContent(CONTENT)));
  }

  @Test
  public void aSaveIsRepeatedIfAnEarlierOneOfTheSameOwnerWasCommittedLate() {
    assertEquals(Step.REBASE, after(otherContent(new ContentEntry(segment(CLAIM, 1)))));
  }

  @Test
  public void anUnchangedTextIsCommittedAgainWithoutTheReplicas() {
    NoteSave unchanged = NoteSave.unchanged("n", CLAIM, 12, CONTENT);
    assertEquals(Step.COMMIT, unchanged.step());
    assertEquals(12, unchanged.commands().get(0).getCompareAndSet().getExpectedVersion());
    assertEquals(CLAIM, unchanged.commands().get(1).getRequireEntry().getVersion());
    unchanged.committed(otherContent(new ContentEntry(segment(CLAIM, 3))));
    assertEquals(Step.REBASE, unchanged.step());
  }

  /** A later save, built on the newer version of the pointer, could still be committed. */
  @Test
  public void anUnchangedTextIsCommittedAgainIfItsPointerHasANewerVersion() {
    NoteSave unchanged = NoteSave.unchanged("n", CLAIM, 12, CONTENT);
    unchanged.committed(otherContent(CONTENT));
    assertEquals(Step.REBASE, unchanged.step());
  }

  @Test
  public void aFormerOwnerCannotSave() {
    assertEquals(Step.NOT_OWNER, after(conflict(1, null)));
  }

  @Test
  public void aSaveEndsIfALaterOwnerHasSavedTheNote() {
    ContentEntry later = new ContentEntry(segment(3, 1)).setRevisions(segment(CLAIM + 1, 1));
    assertEquals(Step.NOT_OWNER, after(otherContent(later)));
  }

  @Test
  public void aSaveEndsIfTheNoteWasRemoved() {
    assertEquals(Step.NOT_OWNER, after(conflict(0, null)));
  }

  @Test
  public void aRefusalIsReportedWithItsReason() {
    Result refused = new Result(ResultCode.REFUSED, 20).setMessage("the reason");
    MetadataException e = assertThrows(MetadataException.class, () -> save.committed(refused));
    assertEquals("Note n was not saved: the reason", e.getMessage());
  }
}
