// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.retry.RetryQueue;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.NoteManager;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** A user has changed the schedule of a note while the servers elect a leader. */
public class ScheduledNotesTest {

  private static final String NOTE = "note-id";

  private final ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
  private final RetryQueue writes = services.retries();
  private final ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
  private final OpenNotes open = mock(OpenNotes.class, RETURNS_DEEP_STUBS);
  private final NoteOwners owners = open.owners();
  private ScheduledNotes scheduled;

  @Before
  public void up() throws IOException {
    when(services.servers().id()).thenReturn("host1:6000");
    when(services.settings().cronRuns()).thenReturn(1);
    when(writes.submit(anyString(), any()))
        .thenReturn(CompletableFuture.completedFuture(new Result()));
    when(zeppelin.withNote(any(NoteManager.class), eq(NOTE), eq(false), any()))
        .thenReturn("0 0 5 * * ?");
    scheduled =
        new ScheduledNotes(
            services, zeppelin, null, mock(NoteManager.class), null, open, new QuartzJobs(), null);
  }

  @After
  public void down() {
    scheduled.close();
  }

  @Test
  public void theOwnerPublishesAScheduleAlsoBeforeItsLeaseIsRenewed() throws IOException {
    when(owners.owns(NOTE)).thenReturn(false);
    when(owners.owned()).thenReturn(List.of(NOTE));
    scheduled.refreshed(NOTE);
    verify(writes).submit(eq("schedule/" + NOTE), any());
  }

  @Test
  public void otherServersDoNotPublishASchedule() throws IOException {
    when(owners.owned()).thenReturn(List.of());
    scheduled.refreshed(NOTE);
    verify(writes, never()).submit(anyString(), any());
  }
}
