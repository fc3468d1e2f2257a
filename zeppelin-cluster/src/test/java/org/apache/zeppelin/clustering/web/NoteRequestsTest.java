// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.junit.Test;

public class NoteRequestsTest {

  private static Optional<String> noteOf(String path, String body) {
    return NoteRequests.noteId(
        path,
        body.getBytes(StandardCharsets.UTF_8),
        at -> at.equals("/a") ? Optional.of("N") : Optional.empty());
  }

  @Test
  public void routesWithTheStateOfOneServerAreNotSupported() {
    assertFalse(NoteRequests.supports("/notes/{noteId}/conversations/"));
    assertFalse(NoteRequests.supports("/interpreter/status/"));
    assertTrue(NoteRequests.supports("/helium/suggest/{noteId}/{paragraphId}"));
    assertTrue(NoteRequests.supports("/configurations/client"));
  }

  @Test
  public void theNoteIdIsFoundInThePath() {
    for (String path :
        List.of(
            "notebook/N",
            "notebook/N?reload=true",
            "notebook/N/permissions",
            "notebook/N/paragraph/p/move/1",
            "notebook/N/revision/r",
            "notebook/export/N",
            "notebook/job/N",
            "notebook/job/N/p?blocking=true",
            "notebook/run/N/p",
            "notebook/cron/N",
            "helium/load/N/p",
            "helium/suggest/N/p",
            // Encoded paths name the same note.
            "notebook/%4E",
            "%6eotebook/N",
            "notebook/N;x=1",
            "notebook//N",
            "/notebook/N",
            "notebook/job/%4e;v=1/p")) {
      assertTrue(path, NoteRequests.possible(path));
      assertEquals(path, Optional.of("N"), noteOf(path, ""));
    }
  }

  @Test
  public void eachCallNeedsARight() {
    assertRight(Right.READ, "GET notebook/N", "GET notebook/N/permissions", "POST notebook/N");
    assertRight(Right.READ, "GET notebook/export/N", "GET notebook/cron/N", "GET notebook/job/N/p");
    assertRight(Right.READ, "POST notebook/getByPath", "GET helium/suggest/N/p", "HEAD notebook/N");
    assertRight(
        Right.RUN, "POST notebook/job/N", "DELETE notebook/job/N/p", "POST notebook/run/N/p");
    assertRight(Right.RUN, "POST notebook/cron/N", "POST helium/load/N/p");
    assertRight(Right.RUN, "PUT interpreter/setting/restart/md");
    assertRight(Right.WRITE, "POST notebook/N/paragraph", "PUT notebook/N/clear");
    assertRight(Right.WRITE, "DELETE notebook/N/paragraph/p", "PUT notebook/N/revision/r");
    assertRight(Right.WRITE, "POST notebook/N/what-a-later-release-has");
    assertRight(
        Right.OWN, "DELETE notebook/N", "PUT notebook/N/permissions", "PUT notebook/N/rename");
    assertRight(Right.OWN, "DELETE notebook/cron/N", "PUT notebook/%4E/%70ermissions;a=b?c=d");
  }

  private static void assertRight(Right right, String... calls) {
    for (String call : calls) {
      String[] parts = call.split(" ");
      assertEquals(call, right, NoteRequests.right(parts[0], parts[1]));
    }
  }

  @Test
  public void aRestartNamesItsNoteInTheBody() {
    String path = "interpreter/setting/restart/md";
    assertTrue(NoteRequests.possible(path));
    assertEquals(Optional.of("N"), noteOf(path, "{\"noteId\":\"N\"}"));
    assertEquals(Optional.empty(), noteOf(path, ""));
    assertEquals(Optional.empty(), noteOf(path, "{}"));
    assertEquals(Optional.empty(), noteOf(path, "{\"noteId\":null}"));
    assertEquals(Optional.empty(), noteOf(path, "no json"));
    assertEquals(Optional.empty(), noteOf(path, "[1]"));
  }

  @Test
  public void aNoteMayBeNamedByItsPathInTheTree() {
    String path = "notebook/getByPath";
    assertTrue(NoteRequests.possible(path));
    assertEquals(Optional.of("N"), noteOf(path, "{\"notePath\":\"/a\"}"));
    assertEquals(Optional.empty(), noteOf(path, "{\"notePath\":\"/b\"}"));
    assertEquals(Optional.empty(), noteOf(path, ""));
  }

  @Test
  public void otherCallsReferToNoNote() {
    for (String path :
        List.of(
            "",
            "notebook",
            "notebook/",
            "notebook?x=y",
            "notebook/import",
            "notebook/search?q=x",
            "notebook/jobmanager/",
            "notebook/jobmanager/12/",
            "notebook/capabilities",
            "notebook/job",
            "interpreter/setting",
            "interpreter/setting/md",
            "helium/package",
            "version",
            "login")) {
      assertFalse(path, NoteRequests.possible(path));
      assertEquals(path, Optional.empty(), noteOf(path, ""));
    }
  }

  @Test
  public void emptyPathsReferToNoNote() {
    for (String path : new String[] {"", "/", "///", "/?x=/notebook/n", "?"}) {
      assertFalse(path, NoteRequests.possible(path));
      assertEquals(path, Optional.empty(), NoteRequests.noteId(path, new byte[0], Optional::of));
    }
  }

  /** {@code OperationsPageTest} checks the table of calls, which has one row for all runs. */
  @Test
  public void eachCallSaysWhatItChanges() {
    assertChange(Change.NOTHING, "GET notebook/N/revision", "POST notebook/getByPath");
    assertChange(Change.NOTHING, "PUT interpreter/setting/restart/md");
    assertChange(Change.RUN, "POST notebook/job/N", "POST notebook/job/N/P");
    assertChange(Change.RUN, "DELETE notebook/job/N");
    assertChange(Change.RESULTS, "POST notebook/run/N/P", "POST notebook/job/N?blocking=True");
    assertChange(Change.NOTE, "PUT notebook/N/unknown");
  }

  private static void assertChange(Change change, String... calls) {
    for (String call : calls) {
      String[] parts = call.split(" ", 2);
      assertEquals(call, change, NoteRequests.change(parts[0], parts[1]));
    }
  }

  @Test
  public void onlyASynchronousRunOutsideASessionAwaitsItsParagraph() {
    assertTrue(NoteRequests.awaitsParagraph("POST", "notebook/run/N/P"));
    for (String path :
        new String[] {"notebook/job/N/P", "notebook/run/N", "notebook/run/N/P?sessionId=s"}) {
      assertFalse(path, NoteRequests.awaitsParagraph("POST", path));
      assertEquals(path, path.contains("sessionId"), NoteRequests.awaitsJob("POST", path));
    }
  }

  @Test
  public void callsThatDestroyMuchAlwaysKeepAVersion() {
    assertEquals(
        Optional.of(VersionCause.DELETE_PARAGRAPH),
        NoteRequests.cause("DELETE", "notebook/N/paragraph/P"));
    assertEquals(
        Optional.of(VersionCause.CLEAR_OUTPUT), NoteRequests.cause("PUT", "notebook/N/clear"));
    assertEquals(
        Optional.of(VersionCause.SET_REVISION), NoteRequests.cause("PUT", "notebook/N/revision/R"));
    assertEquals(
        Optional.of(VersionCause.EDIT), NoteRequests.cause("PUT", "notebook/N/paragraph/P"));
    assertEquals(Optional.empty(), NoteRequests.cause("POST", "notebook/job/N"));
    assertEquals(Optional.empty(), NoteRequests.cause("DELETE", "notebook/N"));
  }
}
