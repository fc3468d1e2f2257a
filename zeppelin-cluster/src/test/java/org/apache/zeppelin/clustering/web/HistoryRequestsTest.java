// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.storage.RecycleBin;
import org.junit.Before;
import org.junit.Test;

/**
 * Who finds, restores and purges removed notes. A user is written as a name and a role. Eve could
 * read, run and edit all notes. The role "chief" owns all notes, and "admin" administers.
 */
public class HistoryRequestsTest {
  private final HistoryRequests.Notes notes = mock(HistoryRequests.Notes.class);
  private final RecycleBin bin = mock(RecycleBin.class);
  private InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);

  @Before
  public void removeNotes() {
    when(notes.recycleBin()).thenReturn(bin);
    when(bin.keptMillis()).thenReturn(60_000L);
    when(bin.purge(any())).thenReturn(true);
    removed("ANNS", "/~Trash/team/Plan", 2_000, "ann");
    removed("TEAMS", "/team/Sales", 1_000, "team");
    removed("OPEN", "/Open", 3_000);
  }

  private void removed(String id, String path, long millis, String... owners) {
    List<String> eve = List.of("eve");
    PermissionEntry rights = new PermissionEntry(eve, eve, eve, eve).setOwners(List.of(owners));
    ContentEntry text = new ContentEntry(new SegmentPointer(1, 1, 1, ByteBuffer.allocate(32)));
    metadata.apply(Schema.REMOVED_NOTES.put(id, new RemovedEntry(path, rights, text, millis)));
  }

  private String expect(int status, String user, String request) {
    HistoryRequests history =
        new HistoryRequests(
            metadata, () -> notes, (right, ids, names) -> ids, names -> names.contains("chief"));
    Rights rights = new Rights(() -> Set.of("admin"));
    RestAnswers answers =
        new RestAnswers(
            null, null, null, null, null, null, null, null, null, null, history, rights, "");
    String[] login = user.split(" ", -1);
    Asker asker = RightsTest.asker(true, !login[0].isEmpty(), login[1]);
    when(asker.name()).thenReturn(login[0]);
    String[] parts = (request + "?").split("[ ?]", -1);
    Answer answer = answers.answer(parts[0], parts[1], parts[2], new byte[0], asker);
    assertEquals(request + ": " + answer.json(), status, answer.status());
    return answer.json();
  }

  private JsonObject list(String user, String query) {
    return new Gson()
        .fromJson(expect(200, user, "GET removed?" + query), JsonObject.class)
        .getAsJsonObject("body");
  }

  private List<String> paths(String user, String query) {
    List<String> paths = new ArrayList<>();
    list(user, query)
        .getAsJsonArray("notes")
        .forEach(note -> paths.add(note.getAsJsonObject().get("path").getAsString()));
    return paths;
  }

  @Test
  public void ownersFindTheirNotesByNameOrRoleWithTheNewestFirst() {
    assertEquals(List.of("/Open", "/team/Plan"), paths("ann guest", ""));
    assertEquals(List.of("/Open", "/team/Sales"), paths("bob team", ""));
    assertEquals(List.of("/Open", "/team/Plan", "/team/Sales"), paths("dora chief", ""));
    assertEquals(List.of("/team/Plan"), paths("ann team", "filter=TEAM&limit=1"));
    assertEquals(2, list("ann team", "filter=TEAM&limit=1").get("matching").getAsInt());
  }

  @Test
  public void writersAndAdministratorsLearnNothingOfANoteAndChangeNothing() throws IOException {
    for (String user : List.of("eve guest", "root admin")) {
      assertEquals(List.of("/Open"), paths(user, ""));
      assertEquals(0, list(user, "filter=team").get("matching").getAsInt());
      for (String request : List.of("POST removed/ANNS/restore", "DELETE removed/ANNS")) {
        assertEquals(
            expect(404, user, request.replace("ANNS", "NONE")).replace("NONE", "ANNS"),
            expect(404, user, request));
      }
    }
    expect(401, " guest", "GET removed");
    expect(401, " guest", "DELETE removed/OPEN");
    verify(notes, never()).restore(any());
    verify(bin, never()).purge(any());
  }

  @Test
  public void aLimitOfZeroHidesTheNotesBeforeTheyAreDeleted() {
    when(bin.keptMillis()).thenReturn(0L);
    assertEquals(List.of(), paths("ann guest", ""));
    expect(404, "ann guest", "POST removed/ANNS/restore");
  }
}
