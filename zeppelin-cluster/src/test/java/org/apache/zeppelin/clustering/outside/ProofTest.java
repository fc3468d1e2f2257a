// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.spy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.SnapshotFile;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.outside.Moment.Relation;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The moments of a real state machine that is restarted, rolled back and upgraded. */
public class ProofTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);

  private static Moment change(InMemoryMetadata cluster) {
    cluster.setOwners("note");
    return Moment.of(cluster.local());
  }

  private static Optional<Proof> proof(Metadata cluster, String session) {
    return Proof.fromNow(cluster, () -> Optional.ofNullable(session));
  }

  private Proof proof() {
    return proof(metadata, InMemoryMetadata.SESSION).orElseThrow();
  }

  @Test
  public void aProofNeedsALeaseAnOpenSessionAndAMajority() {
    assertEquals(metadata.local().index(), proof().view().index());
    assertEquals(Optional.empty(), proof(metadata, null));
    assertEquals(Optional.empty(), proof(metadata, "ended"));
    Metadata cutOff = spy(metadata);
    doThrow(new MetadataException("no majority")).when(cutOff).latest();
    assertEquals(Optional.empty(), proof(cutOff, InMemoryMetadata.SESSION));
  }

  @Test
  public void aSessionWitnessesElectionsButNoRestart() {
    Moment first = change(metadata);
    assertEquals(Relation.THIS_LIFE, first.seenFrom(metadata.local()));
    metadata.elect();
    assertEquals(Relation.EARLIER_LIFE, first.seenFrom(metadata.local()));
    assertTrue(proof().hasWitnessed(first));
    metadata.startFrom(metadata.local());
    assertTrue(proof().covers(first));
    assertFalse(proof().hasWitnessed(first));
    assertEquals(Optional.of(first), Moment.at(metadata.local(), first.index()));
  }

  @Test
  public void aSessionOfAnEarlierFormatWitnessesOnlyWhatFollowsIt() {
    InMemoryMetadata former = new InMemoryMetadata(OldFormats.SITES);
    Moment before = change(former);
    former.startFrom(former.local());
    Moment after = change(former);
    former.apply(Commands.raise(OldFormats.LINEAGE, "test"));
    Proof proof = proof(former, InMemoryMetadata.SESSION).orElseThrow();
    assertFalse(proof.hasWitnessed(before));
    assertTrue(proof.hasWitnessed(after));
  }

  @Test
  public void nothingAfterTheSnapshotIsCoveredWhenTheIndexHasCaughtUp() {
    Moment shared = change(metadata);
    MetadataView disks = metadata.local();
    List<Moment> lost = new ArrayList<>(List.of(change(metadata), change(metadata)));
    metadata.elect();
    lost.add(change(metadata));

    metadata.startFrom(disks);
    assertEquals(Relation.LATER, lost.get(2).seenFrom(metadata.local()));
    while (change(metadata).index() < lost.get(2).index()) {
      assertFalse(proof().covers(lost.get(2)));
    }
    assertTrue(proof().covers(shared));
    lost.forEach(moment -> assertEquals(Relation.FOREIGN, moment.seenFrom(metadata.local())));
  }

  @Test
  public void twoStartsOfTheSameDisksAreForeignToEachOther() {
    MetadataView disks = metadata.local();
    metadata.startFrom(disks);
    Moment one = change(metadata);
    metadata.startFrom(disks);
    assertEquals(one.index(), change(metadata).index());
    assertEquals(Relation.FOREIGN, one.seenFrom(metadata.local()));
  }

  @Test
  public void anIndexOfTheFormerReleaseCountsUpToTheUpgrade() {
    InMemoryMetadata upgraded = new InMemoryMetadata(OldFormats.SITES);
    Moment before = change(upgraded);
    assertEquals(Long.toString(upgraded.local().index()), before.toString());
    assertEquals(Relation.THIS_LIFE, before.seenFrom(upgraded.local()));
    upgraded.apply(Commands.raise(OldFormats.LINEAGE, "test"));
    assertEquals(Relation.EARLIER_LIFE, before.seenFrom(upgraded.local()));
    Moment bare = Moment.parse(Long.toString(change(upgraded).index())).orElseThrow();
    assertEquals(Relation.FOREIGN, bare.seenFrom(upgraded.local()));
  }

  @Test
  public void aSnapshotHasTheLastThousandLives() throws IOException {
    Moment forgotten = change(metadata);
    metadata.elect();
    Moment oldest = change(metadata);
    for (int i = 0; i < 1_000; i++) {
      metadata.elect();
    }
    MetadataState state = (MetadataState) metadata.local();
    Path file = folder.newFile().toPath();
    SnapshotFile.write(state, 1, file);
    MetadataView read = SnapshotFile.read(file, 1, state.index(), Format.UNDERSTOOD);
    assertEquals(Moment.of(state), Moment.of(read));
    assertEquals(Relation.EARLIER_LIFE, oldest.seenFrom(read));
    assertEquals(Relation.FOREIGN, forgotten.seenFrom(read));
  }

  @Test
  public void theTextFitsIntoATag() {
    Moment moment = change(metadata);
    assertTrue(moment.toString(), moment.toString().matches("[0-9a-f]{12}-2"));
    assertEquals(Optional.of(moment), Moment.parse(moment.toString()));
    for (String text : List.of("", "-1", "abc-1", "9".repeat(19))) {
      assertEquals(Optional.empty(), Moment.parse(text));
    }
  }
}
