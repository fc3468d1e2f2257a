// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.collect.Lists;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.storage.RecycleBin;
import org.apache.zeppelin.clustering.threads.Action;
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
  private final List<String> audit = new ArrayList<>();

  /** The restore of a note fails once for each time that its id is here. */
  private final List<String> failing = new ArrayList<>();

  private Action<IOException> beforeRestore = () -> {};

  @Before
  public void removeNotes() throws IOException {
    when(notes.restore(any())).then(call -> restore(call.getArgument(0)));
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

  /** Notes of one call come back in any order; here in the reverse one. */
  private Map<String, IOException> restore(List<Row<RemovedEntry>> removed) throws IOException {
    beforeRestore.run();
    Map<String, IOException> failures = new HashMap<>();
    for (Row<RemovedEntry> note : Lists.reverse(removed)) {
      if (failing.remove(note.id())) {
        failures.put(note.id(), new IOException("a part is lost"));
      } else {
        metadata.apply(Schema.REMOVED_NOTES.remove(note.id()));
        metadata.addNote(note.id(), RecycleBin.path(note.value()));
      }
    }
    return failures;
  }

  private String restoreFolder(int status, String user, String folder) {
    return expect(
        status, user, "POST removed/restore", new Gson().toJson(Map.of("folder", folder)));
  }

  private String expect(int status, String user, String request) {
    return expect(status, user, request, "");
  }

  private String expect(int status, String user, String request, String body) {
    HistoryRequests history =
        new HistoryRequests(
            metadata,
            () -> notes,
            (right, ids, names) -> ids,
            names -> names.contains("chief"),
            (noteId, back) -> audit.add(noteId + " " + back));
    Rights rights = new Rights(() -> Set.of("admin"));
    RestAnswers answers =
        new RestAnswers(
            null, null, null, null, null, null, null, null, null, null, history, rights, "");
    String[] login = user.split(" ", -1);
    Asker asker = RightsTest.asker(true, !login[0].isEmpty(), login[1]);
    when(asker.name()).thenReturn(login[0]);
    String[] parts = (request + "?").split("[ ?]", -1);
    Answer answer = answers.answer(parts[0], parts[1], parts[2], body.getBytes(UTF_8), asker);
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
      assertEquals(
          restoreFolder(404, user, "/none").replace("none", "team"),
          restoreFolder(404, user, "/team"));
      for (String request : List.of("POST removed/ANNS/restore", "DELETE removed/ANNS")) {
        assertEquals(
            expect(404, user, request.replace("ANNS", "NONE")).replace("NONE", "ANNS"),
            expect(404, user, request));
      }
    }
    restoreFolder(401, " guest", "/");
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
    restoreFolder(404, "ann guest", "/");
  }

  @Test
  public void aFolderBringsBackOnlyTheOwnNotesBelowIt() {
    removed("DEEP", "/~Trash/team/q1/Costs", 4_000, "ann");
    removed("BESIDE", "/teams/Plan", 4_000, "ann");
    restoreFolder(400, "ann guest", " ");
    expect(400, "ann guest", "POST removed/restore");
    assertTrue(restoreFolder(200, "ann guest", "team/").contains("Restored 2 notes"));
    assertEquals(Map.of("ANNS", "/team/Plan", "DEEP", "/team/q1/Costs"), metadata.paths());
    assertEquals(List.of("DEEP true", "ANNS true"), audit);
    restoreFolder(200, "ann guest", "/");
    assertEquals(List.of("/team/Sales"), paths("dora chief", ""));
  }

  @Test
  public void theNoteThatWasRemovedLastGetsItsPath() {
    removed("OLDER", "/team/Plan", 1_000, "ann");
    String answer = restoreFolder(200, "ann guest", "/team");
    assertEquals(Map.of("ANNS", "/team/Plan", "OLDER", "/team/Plan_OLDER"), metadata.paths());
    assertTrue(
        answer,
        answer.contains(
            "\"Restored 2 notes. 1 note has its id appended, because the path was taken:"
                + " /team/Plan_OLDER\""));
  }

  @Test
  public void aNoteThatFailsStopsNoOtherAndIsNamed() {
    failing.addAll(List.of("OPEN", "ANNS", "ANNS"));
    String answer = restoreFolder(503, "dora chief", "/");
    assertTrue(answer, answer.contains("Restored 2 notes, but 1 note may not be back"));
    assertTrue(answer, answer.contains("/team/Plan: a part is lost"));
    assertEquals(
        List.of("OPEN false", "ANNS false", "TEAMS true", "OPEN true", "ANNS false"), audit);
    restoreFolder(200, "dora chief", "/");
    assertEquals(3, metadata.paths().size());
  }

  @Test
  public void aLossOfTheMajorityEndsTheRestoreWithWhatIsBack() throws IOException {
    for (int i = 0; i < 3 * FolderRestore.TOGETHER; i++) {
      removed("N" + i, "/many/" + i, i, "ann");
    }
    beforeRestore =
        () -> {
          if (!audit.isEmpty()) {
            throw new IOException("no majority");
          }
        };
    String answer = restoreFolder(503, "ann guest", "/many");
    assertTrue(answer, answer.matches("(?s).*Restored 8 notes, but 16 notes .*: no majority.*"));
    verify(notes, times(2)).restore(any());
  }

  @Test
  public void aNoteThatGetsOtherOwnersMeanwhileStaysRemoved() {
    for (int i = 0; i <= FolderRestore.TOGETHER; i++) {
      removed("N" + i, "/many/" + i, i, "ann");
    }
    beforeRestore = () -> removed("N0", "/many/0", 0, "bob");
    restoreFolder(200, "ann guest", "/many");
    assertEquals(List.of("/many/0"), paths("bob guest", "filter=many"));
  }

  @Test
  public void theListHasThePathThatANoteGetsIfItsOwnIsTaken() {
    metadata.addNote("NEW", "/team/Plan");
    JsonArray listed = list("ann guest", "").getAsJsonArray("notes");
    assertFalse(listed.get(0).getAsJsonObject().has("freePath"));
    assertEquals(
        "\"/team/Plan_ANNS\"", String.valueOf(listed.get(1).getAsJsonObject().get("freePath")));
    expect(200, "ann guest", "POST removed/ANNS/restore");
    assertEquals("/team/Plan_ANNS", metadata.paths().get("ANNS"));
  }

  @Test
  public void ofManyNewPathsTheMessageHasTheFirst() {
    for (int i = 0; i < 12; i++) {
      removed("OLD" + i, "/team/Plan", i, "ann");
    }
    String answer = restoreFolder(200, "ann guest", "/team");
    assertTrue(answer, answer.contains("12 notes have their id appended"));
    assertTrue(answer, answer.contains("/team/Plan_OLD2, and 2 more\""));
  }
}
