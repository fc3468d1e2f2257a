// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anySet;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.service.ServiceContext;
import org.apache.zeppelin.service.SimpleServiceCallback;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Test;

public class JobPagesTest {

  private static final String JOBS =
      "{\"op\":\"LIST_UPDATE_NOTE_JOBS\",\"data\":{\"noteRunningJobs\":{\"jobs\":"
          + "[{\"noteId\":\"hers\"},{\"noteId\":\"his\"}]}}}";

  private final NoteRights rights = mock(NoteRights.class);

  @Test
  public void pageShowsOnlyJobsOfNotesThatItsUserOwns() throws IOException {
    when(rights.allowed(eq(Right.OWN), any(), any())).thenReturn(List.of("hers"));
    assertEquals(Optional.of(JOBS.replace(",{\"noteId\":\"his\"}", "")), shown(JOBS));
    when(rights.allowed(eq(Right.OWN), any(), any())).thenReturn(List.of());
    assertEquals(Optional.empty(), shown(JOBS));
    when(rights.allowed(eq(Right.OWN), any(), any())).thenThrow(new IOException("no majority"));
    assertEquals(Optional.empty(), shown(JOBS));
  }

  @Test
  public void aMessageWithoutJobsReachesEveryPage() {
    for (String message :
        new String[] {
          "{\"op\":\"COLLABORATIVE_MODE_STATUS\",\"data\":{\"status\":false}}",
          "{\"op\":\"LIST_UPDATE_NOTE_JOBS\",\"data\":{\"noteRunningJobs\":{\"jobs\":[]}}}"
        }) {
      assertEquals(Optional.of(message), shown(message));
    }
  }

  /** Nobody owns the note any more, and the message has only its id. */
  @Test
  public void theRemovalOfANoteReachesEveryPage() {
    String removal =
        JOBS.replace(",{\"noteId\":\"his\"}", "").replace("}]", ",\"isRemoved\":true}]");
    assertEquals(Optional.of(removal), shown(removal));
  }

  @Test
  public void listLeavesOutANoteThatWasRemovedAfterItsJobWasRead() throws IOException {
    InMemoryMetadata metadata = new InMemoryMetadata(OldFormats.TREE);
    metadata.addNote("kept", "/a");
    ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
    when(services.config()).thenReturn(Config.DEFAULTS);
    when(services.settings().zeppelin().isJobManagerEnabled()).thenReturn(true);
    when(services.metadata()).thenReturn(metadata);
    NoteManager notes = mock(NoteManager.class);
    when(notes.getNotesInfo()).thenReturn(Map.of("kept", "/a", "gone", "/b"));
    NoteOwners owners = mock(NoteOwners.class);
    when(owners.owned()).thenReturn(List.of("kept", "gone"));
    ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
    when(zeppelin.withNote(any(), any(), anyBoolean(), any()))
        .thenAnswer(
            call ->
                new Gson()
                    .fromJson(
                        "{unixTimeLastRun: 2, noteId: " + call.getArgument(1) + "}",
                        JsonObject.class));
    // The answer for a note that does not exist.
    AuthorizationService permissions = mock(AuthorizationService.class);
    when(permissions.isOwner(anySet(), anyString())).thenReturn(true);
    try (JobPages pages = new JobPages(services, zeppelin, notes, null, owners, rights, null)) {
      ServiceContext ann = new ServiceContext(new AuthenticationInfo("ann"), Set.of("ann"));
      String jobs =
          new Gson().toJson(pages.list(permissions, 1, ann, new SimpleServiceCallback<>()));
      assertEquals(
          jobs, List.of(true, false), List.of(jobs.contains("kept"), jobs.contains("gone")));
    }
  }

  @Test
  public void listReadsOnlyNotesThatTheUserOwns() throws IOException {
    ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
    when(services.config()).thenReturn(Config.DEFAULTS);
    when(services.settings().zeppelin().isJobManagerEnabled()).thenReturn(true);
    when(services.metadata().local()).thenReturn(mock(MetadataView.class));
    NoteManager notes = mock(NoteManager.class);
    when(notes.getNotesInfo()).thenReturn(Map.of("hers", "/a", "his", "/b"));
    ZeppelinNotes storage = mock(ZeppelinNotes.class);
    when(storage.storedWithJobs(any())).thenThrow(new StackOverflowError("must not end the list"));
    Set<String> ann = Set.of("ann");
    when(rights.allowed(Right.OWN, Set.of("hers", "his"), ann)).thenReturn(List.of("hers"));
    try (JobPages pages =
        new JobPages(services, null, notes, storage, mock(NoteOwners.class), rights, null)) {
      pages.list(
          mock(AuthorizationService.class),
          0,
          new ServiceContext(new AuthenticationInfo("ann"), ann),
          new SimpleServiceCallback<>());
    }
    verify(storage).storedWithJobs("hers");
    verifyNoMoreInteractions(storage);
  }

  private Optional<String> shown(String message) {
    Subscriptions subscriptions = mock(Subscriptions.class);
    Optional<?>[] shown = {Optional.of("no message was sent")};
    doAnswer(
            call -> {
              Function<Set<String>, Optional<String>> text = call.getArgument(1);
              shown[0] = text.apply(Set.of("ann"));
              return null;
            })
        .when(subscriptions)
        .tell(anyString(), any());
    try (JobPages pages =
        new JobPages(
            mock(ClusterServices.class, RETURNS_DEEP_STUBS),
            null,
            null,
            null,
            null,
            rights,
            subscriptions)) {
      pages.jobsChanged(message);
    }
    return shown[0].map(String.class::cast);
  }
}
