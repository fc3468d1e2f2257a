// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.fixtures.Statuses;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.storage.transfer.FakeNotes;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class StorageDutiesTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** The import of the others would wait for ever. */
  @Test
  public void theLeaderLeavesRemovedServersOutOfTheImport() throws Exception {
    FakeNotes notes = new FakeNotes();
    StoreEntry store = new StoreEntry("id", List.of("a:1")).setToImport(Map.of("a:1", 5, "b:1", 9));
    notes.put(Keys.NOTE_STORE, EntryValue.store(store));
    when(notes.metadata.status()).thenReturn(Statuses.leading("a:1", List.of("a:1")));
    duties(notes.metadata, new SegmentServers(folder.newFolder())).run();
    assertEquals(
        Map.of("a:1", 5),
        notes.metadata.local().get(Keys.NOTE_STORE).get().getValue().getStore().getToImport());
  }

  @Test
  public void theDutiesRestOnlyWhenTheDiskIsOpenAndTheVotersAreTheReplicas() throws Exception {
    FakeNotes notes = new FakeNotes();
    notes.put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("id", List.of("a:1"))));
    MetadataStatus status = mock(MetadataStatus.class);
    when(notes.metadata.status()).thenReturn(status);
    when(status.members()).thenReturn(Membership.of(List.of("a:1"), List.of()));
    SegmentServers servers = new SegmentServers(folder.newFolder());
    StorageDuties duties = duties(notes.metadata, servers);
    assertFalse(duties.run());

    when(servers.disk().isOpen()).thenReturn(true);
    assertTrue(duties.run());

    when(status.members()).thenReturn(Membership.of(List.of("a:1", "b:1"), List.of()));
    assertFalse(duties.run());
  }

  private static StorageDuties duties(Metadata metadata, SegmentServers servers) {
    return new StorageDuties(
        metadata,
        servers.disk(),
        mock(Peers.class),
        servers.transfer(),
        new SegmentRepair(servers.disk(), servers.transfer()),
        500);
  }

  /** It may have been offline, or not known yet, when this server started. */
  @Test
  public void aServerWithASharedStorageIsReportedAfterTheStart() throws Exception {
    Metadata metadata = new AppliedLog().metadata();
    when(metadata.status()).thenReturn(Statuses.following("b", List.of("a", "b")));
    when(metadata.serverId()).thenReturn("a");
    SegmentServers servers = new SegmentServers(folder.newFolder());
    StorageDuties duties = duties(metadata, servers);
    duties.run();
    assertEquals("", duties.problem());
    servers.shares("b");
    duties.run();
    assertTrue(duties.problem(), duties.problem().contains("does not support: b."));
  }

  /** After an outage, the others have deleted the text that this server's metadata still name. */
  @Test
  public void onlyTheLatestMetadataConfirmALoss() throws Exception {
    SegmentServers servers = new SegmentServers(folder.newFolder());
    NewSegment text =
        NewSegment.of("n", new SegmentId(1, 1), StoredText.NONE, new byte[1]).orElseThrow();
    servers.replicas("a", "b");
    servers.points("n", text);
    servers.joins("b");
    when(servers.disk().isOpen()).thenReturn(true);
    Metadata metadata = mock(Metadata.class);
    when(metadata.status()).thenReturn(Statuses.following("b", List.of("a", "b")));
    when(metadata.local()).thenReturn(servers.metadata());
    when(metadata.latest())
        .thenThrow(new MetadataException("behind"))
        .thenReturn(servers.metadata());
    SegmentRepair repair = new SegmentRepair(servers.disk(), servers.transfer());
    StorageDuties duties =
        new StorageDuties(
            metadata, servers.disk(), mock(Peers.class), servers.transfer(), repair, 500);

    Runnable wake = mock(Runnable.class);
    repair.onRecheck(wake);
    duties.run();
    verify(wake).run();
    assertFalse(duties.run());
    assertEquals(0, repair.state().getLostNotes());
    duties.run();
    assertEquals(1, repair.state().getLostNotes());
  }
}
