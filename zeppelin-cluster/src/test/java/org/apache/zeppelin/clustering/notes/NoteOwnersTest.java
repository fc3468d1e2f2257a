// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Before;
import org.junit.Test;

/** The server has claimed the note, and its lease lapses before it changes the note. */
public class NoteOwnersTest {

  private static final String NOTE = "n";

  private final Metadata metadata = mock(Metadata.class);
  private final Servers servers =
      when(mock(Servers.class).operations()).thenReturn(new Operations(() -> 0)).getMock();
  private final NoteClaims claims = new NoteClaims(servers::session);
  private final NoteOwners owners =
      new NoteOwners(metadata, servers, mock(LocalNotes.class), claims, null, null, () -> false);

  @Before
  public void lapse() {
    when(metadata.local()).thenReturn(MetadataState.empty());
    when(servers.session()).thenReturn(Optional.empty());
    claims.put(NOTE, new NoteClaims.Claim("s", 1));
  }

  @Test
  public void aChangeWaitsForTheRenewalOfTheLease() throws IOException {
    when(servers.requireSession())
        .thenAnswer(
            call -> {
              when(servers.session()).thenReturn(Optional.of("s"));
              return "s";
            });
    owners.requireOwned(NOTE);
  }

  @Test
  public void aChangeFailsIfTheLeaseIsNotRenewed() {
    when(servers.requireSession())
        .thenThrow(new MetadataUnavailableException("lapsed", List.of(), null));
    assertThrows(IOException.class, () -> owners.requireOwned(NOTE));
  }

  @Test
  public void aClaimIsConfirmedOnlyIfTheLeaderHasItsVersion() throws IOException {
    when(servers.session()).thenReturn(Optional.of("s"));
    leaderHas(Optional.of(new Entry().setKey("note/" + NOTE).setVersion(1)));
    owners.requireConfirmed(NOTE);
    assertFalse(owners.isOutdated(NOTE));
    leaderHas(Optional.of(new Entry().setKey("note/" + NOTE).setVersion(2)));
    assertTrue(owners.isOutdated(NOTE));
    assertThrows(IOException.class, () -> owners.requireConfirmed(NOTE));
    leaderHas(Optional.empty());
    assertThrows(IOException.class, () -> owners.requireConfirmed(NOTE));
  }

  private void leaderHas(Optional<Entry> entry) {
    when(metadata.row(Schema.NOTE_CLAIMS, NOTE))
        .thenReturn(CompletableFuture.completedFuture(entry.map(Schema.NOTE_CLAIMS::row)));
  }
}
