// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.content.NoteSave;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.junit.Test;

public class NoteCommitterTest {

  private static final int REPLICAS_COMMAND = 2;

  private long version = 1;

  private Entry replicas() {
    StoreEntry store = new StoreEntry("id", List.of("a"));
    return new Entry(Keys.NOTE_STORE, EntryValue.store(store), version, 1, 0);
  }

  /** A disk that loses its data in each save. */
  @Test(timeout = 60_000)
  public void aSaveEndsAlthoughTheReplicasChangeEachTime() throws Exception {
    MetadataView view = mock(MetadataView.class);
    when(view.row(Schema.NOTE_STORE))
        .thenAnswer(call -> Optional.of(Schema.NOTE_STORE.row(replicas())));
    Metadata metadata = mock(Metadata.class);
    when(metadata.local()).thenReturn(view);
    when(metadata.commit(any()))
        .thenAnswer(
            call -> {
              version++;
              Result conflict = new Result(ResultCode.CONFLICT, version);
              return CompletableFuture.completedFuture(
                  conflict.setFailedCommand(REPLICAS_COMMAND).setCurrent(replicas()));
            });
    SegmentReplication replication = mock(SegmentReplication.class);
    doAnswer(
            call -> {
              NoteSave save = call.getArgument(0);
              save.stored("a", save.replicasVersion());
              return null;
            })
        .when(replication)
        .send(any(), any(), any());

    NoteCommitter saves = new NoteCommitter(metadata, replication, new NoteTextCache(0));
    NewSegment segment =
        NewSegment.of("n", saves.next("n", 1), StoredText.NONE, new byte[0]).orElseThrow();
    CommittedNote next =
        new CommittedNote(0, new ContentEntry(Pointers.to(segment.ref())), segment.text());
    assertThrows(IOException.class, () -> saves.save("n", 1, next, segment, List.of()));
  }

  @Test
  public void anUnchangedTextIsCommittedWhileAnEarlierSaveCanReplaceIt() {
    NewSegment segment =
        NewSegment.of("n", new SegmentId(1, 1), StoredText.NONE, new byte[0]).orElseThrow();
    CommittedNote last =
        new CommittedNote(1, new ContentEntry(Pointers.to(segment.ref())), segment.text());
    // The claim and the pointer both have version 1.
    Entry claim = new Entry("note/n", EntryValue.note(new NoteEntry("a", "s")), 1, 1, 1);
    Metadata metadata = mock(Metadata.class, RETURNS_DEEP_STUBS);
    when(metadata.local().version(Schema.CONTENTS, "n")).thenReturn(1L);
    when(metadata.row(Schema.NOTE_CLAIMS, "n"))
        .thenReturn(CompletableFuture.completedFuture(Optional.of(Schema.NOTE_CLAIMS.row(claim))));
    when(metadata.commit(any()))
        .thenReturn(CompletableFuture.failedFuture(new MetadataException("no answer")))
        .thenReturn(CompletableFuture.completedFuture(new Result(ResultCode.OK, 2)));
    NoteCommitter saves = new NoteCommitter(metadata, null, new NoteTextCache(0));
    List<Command> path = List.of(Commands.delete(Keys.path("n")));
    assertThrows(MetadataException.class, () -> saves.confirm("n", 1, last, path));

    assertEquals(NoteSave.Step.SAVED, saves.confirm("n", 1, last, List.of()));
    verify(metadata, times(2)).commit(any());

    assertEquals(NoteSave.Step.SAVED, saves.confirm("n", 1, last, List.of()));
    verify(metadata, times(2)).commit(any());
  }
}
