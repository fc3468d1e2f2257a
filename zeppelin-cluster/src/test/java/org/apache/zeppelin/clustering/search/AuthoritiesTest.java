// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.search;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.junit.Before;
import org.junit.Test;
import org.mockito.ArgumentCaptor;

public class AuthoritiesTest {

  private static final String KEY = "note/n";

  private final Metadata metadata = mock(Metadata.class);
  private final MetadataView view = mock(MetadataView.class);
  private final Watch watch = mock(Watch.class);
  private final List<String> removed = new ArrayList<>();
  private final Authorities authorities =
      new Authorities(metadata, removed::add, 60_000, System::nanoTime);
  private MetadataListener log;
  private Optional<Entry> present = Optional.empty();
  private long index;

  @Before
  public void start() {
    when(metadata.serverId()).thenReturn("here");
    when(metadata.local()).thenReturn(view);
    when(metadata.watch(any())).thenReturn(watch);
    authorities.start();
    ArgumentCaptor<MetadataListener> listener = ArgumentCaptor.forClass(MetadataListener.class);
    verify(metadata).watch(listener.capture());
    log = listener.getValue();
  }

  private void owner(String server) {
    long version = ++index;
    long epoch = present.map(Entry::getEpoch).orElse(version);
    Optional<Entry> after =
        Optional.ofNullable(server)
            .map(owner -> new Entry(KEY, Commands.note(owner), version, epoch, 0));
    log.changed(version, KEY, present, after);
    log.completed(version);
    present = after;
    when(view.row(Schema.NOTE_CLAIMS, "n")).thenReturn(after.map(Schema.NOTE_CLAIMS::row));
  }

  @Test
  public void thereIsNoAuthorityBeforeTheFirstOwner() {
    assertEquals(Optional.empty(), authorities.of("n"));
  }

  @Test
  public void theLastOwnerStaysTheAuthority() {
    owner("there");
    assertEquals(Optional.of("there"), authorities.of("n"));
    owner(null);
    assertEquals(Optional.of("there"), authorities.of("n"));
    owner("here");
    assertEquals(Optional.of("here"), authorities.of("n"));
  }

  @Test
  public void aNoteIsTakenOverFromAnotherServerOnly() {
    owner("here");
    assertTrue(authorities.takeOver("n"));
    owner(null);
    owner("here");
    assertFalse(authorities.takeOver("n"));
    owner(null);
    owner("there");
    owner(null);
    owner("here");
    assertTrue(authorities.takeOver("n"));
  }

  /** The result of a claim can be lost. The server then claims the note again. */
  @Test
  public void aRepeatedClaimIsATakeoverToo() {
    owner("there");
    owner(null);
    owner("here");
    owner("here");
    assertTrue(authorities.takeOver("n"));
  }

  @Test
  public void aClaimThatOnlyLocksTheNoteDoesNotHideATakeover() {
    owner("there");
    owner(null);
    owner("here");
    owner(null);
    owner("here");
    assertTrue(authorities.takeOver("n"));
    assertFalse(authorities.takeOver("n"));
  }

  @Test
  public void anOwnerThatASnapshotHidesIsAssumed() {
    owner("here");
    owner(null);
    log.skippedTo(++index);
    owner("here");
    assertTrue(authorities.takeOver("n"));
  }

  @Test
  public void aRemovedNoteIsForgotten() {
    owner("there");
    owner(null);
    assertEquals(List.of(), removed);
    log.noteRemoved(++index, "n");
    assertEquals(Optional.empty(), authorities.of("n"));
    assertEquals(List.of("n"), removed);
  }

  @Test
  public void otherKeysAreIgnored() {
    log.changed(1, "process/n", Optional.empty(), Optional.empty());
    assertEquals(Optional.empty(), authorities.of("n"));
  }

  @Test
  public void closingEndsTheWatch() {
    authorities.close();
    verify(watch).close();
  }
}
