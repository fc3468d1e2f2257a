// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.GuardedServers.SERVERS;
import static org.apache.zeppelin.clustering.real.GuardedServers.others;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that changed permissions apply at once on all servers. */
public class RevocationCases {

  private static final List<String> NOBODY_ELSE = List.of("ann");
  private static final List<String> BOTH = List.of("ann", "bob");

  @ClassRule public static final GuardedServers SHARED = GuardedServers.THREE;

  private final RealCluster cluster = SHARED.cluster();
  private final RealCluster ann = SHARED.ann();
  private final RealCluster bob = SHARED.bob();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Browser> browsers = new ArrayList<>();
  private String number;
  private String note;
  private String paragraph;

  @Before
  public void make() throws Exception {
    number = String.valueOf(System.nanoTime());
    note = ann.note(1, "secret-" + number);
    paragraph = ann.paragraph(1, note, "%sample echo treasure");
  }

  @After
  public void close() {
    browsers.forEach(Browser::close);
    threads.shutdownNow();
  }

  /** The REST calls for a note: method, path and body. They succeed while bob has all rights. */
  private List<Object[]> calls() {
    String base = "/notebook/" + note;
    String one = base + "/paragraph/" + paragraph;
    Map<String, Object> text = Map.of("title", "", "text", "%sample echo by bob");
    Map<String, Object> everybody =
        Map.of("owners", BOTH, "readers", BOTH, "writers", BOTH, "runners", BOTH);
    return Arrays.asList(
        new Object[][] {
          {"GET", base, null},
          {"GET", "/notebook/export/" + note, null},
          {"GET", one, null},
          {"GET", base + "/permissions", null},
          {"GET", "/notebook/job/" + note, null},
          {"GET", "/notebook/job/" + note + "/" + paragraph, null},
          {"POST", base, Map.of("name", "mine", "notePath", "/mine")},
          {"POST", base + "/paragraph", text},
          {"PUT", one, text},
          {"PUT", one + "/config", Map.of("a", "b")},
          {"POST", one + "/move/0", null},
          {"PUT", base + "/clear", null},
          {"PUT", base + "/rename", Map.of("name", "mine")},
          {"PUT", base + "/permissions", everybody},
          {"POST", "/notebook/job/" + note, null},
          {"POST", "/notebook/job/" + note + "/" + paragraph, null},
          {"POST", "/notebook/run/" + note + "/" + paragraph, null},
          {"DELETE", "/notebook/job/" + note, null},
          {"DELETE", "/notebook/job/" + note + "/" + paragraph, null},
          {"DELETE", one, null},
          {"DELETE", base, null},
        });
  }

  @Test
  public void otherServersRefuseEveryCallRightAfterARevocation() throws Exception {
    int revoking = 0;
    for (Object[] call : calls()) {
      revoking = revoking % SERVERS + 1;
      ann.permit(revoking, note, BOTH);
      for (int server : others(revoking)) {
        assertEquals(200, bob.call(server, "GET", "/notebook/" + note, null).statusCode());
      }
      ann.permit(revoking, note, NOBODY_ELSE);
      List<Callable<HttpResponse<String>>> work = new ArrayList<>();
      for (int server : others(revoking)) {
        work.add(() -> bob.call(server, (String) call[0], (String) call[1], call[2]));
      }
      for (Future<HttpResponse<String>> each : threads.invokeAll(work)) {
        String what = call[0] + " " + call[1] + ": " + each.get().body();
        assertEquals(what, 403, each.get().statusCode());
        assertFalse(what, what.contains("treasure"));
      }
    }
    assertEquals(List.of(paragraph), ann.paragraphIds(1, note));
    assertEquals(
        "%sample echo treasure", ann.paragraphOf(2, note, paragraph).get("text").getAsString());
  }

  @Test
  public void otherServersRefuseEveryMessageRightAfterARevocation() throws Exception {
    ann.permit(1, note, BOTH);
    for (int server = 1; server <= SERVERS; server++) {
      browsers.add(Browser.open(bob, server, note));
    }
    Map<String, Object> edit =
        new HashMap<>(Map.of("id", paragraph, "noteId", note, "title", "", "paragraph", "stolen"));
    edit.put("params", Map.of());
    edit.put("config", Map.of());
    Map<String, Object> messages =
        Map.of(
            "COMMIT_PARAGRAPH",
            edit,
            "RUN_PARAGRAPH",
            edit,
            "INSERT_PARAGRAPH",
            Map.of("index", 0),
            "PARAGRAPH_REMOVE",
            Map.of("id", paragraph),
            "NOTE_RENAME",
            Map.of("id", note, "name", "mine"),
            "MOVE_NOTE_TO_TRASH",
            Map.of("id", note),
            "DEL_NOTE",
            Map.of("id", note),
            "GET_NOTE",
            Map.of("id", note));
    int revoking = 0;
    for (Map.Entry<String, Object> message : messages.entrySet()) {
      revoking = revoking % SERVERS + 1;
      ann.permit(revoking, note, BOTH);
      ann.permit(revoking, note, NOBODY_ELSE);
      for (int server : others(revoking)) {
        Browser browser = browsers.get(server - 1);
        int before = browser.heard("AUTH_INFO").size();
        browser.say(message.getKey(), message.getValue());
        cluster.await(
            message.getKey() + " is refused on " + server,
            () -> browser.heard("AUTH_INFO").size(),
            now -> now > before);
      }
    }
    assertEquals(List.of(paragraph), ann.paragraphIds(3, note));
    assertEquals(
        "%sample echo treasure", ann.paragraphOf(3, note, paragraph).get("text").getAsString());
  }

  @Test
  public void noListContainsTheNoteRightAfterARevocation() throws Exception {
    try (Browser browser = Browser.connect(bob, 1)) {
      for (int revoking = 1; revoking <= SERVERS; revoking++) {
        ann.permit(revoking, note, BOTH);
        for (int server = 1; server <= SERVERS; server++) {
          assertTrue(listed(server));
        }
        ann.permit(revoking, note, NOBODY_ELSE);
        for (int server : others(revoking)) {
          assertFalse("listed on " + server, listed(server));
        }
        assertFalse(browser.ask("LIST_NOTES", Map.of(), "NOTES_INFO").toString().contains(note));
      }
    }
  }

  private boolean listed(int server) throws IOException, InterruptedException {
    return bob.get(server, "/notebook").toString().contains(note);
  }

  @Test
  public void searchDoesNotFindTheNoteRightAfterARevocation() throws Exception {
    ann.permit(2, note, BOTH);
    // The name of the note contains the number.
    String search = "/notebook/search?q=" + number;
    cluster.await("the search result", () -> found(search), found -> found.contains(note));
    for (int revoking = 2; revoking <= SERVERS; revoking++) {
      ann.permit(revoking, note, BOTH);
      assertTrue(found(search).contains(note));
      ann.permit(revoking, note, NOBODY_ELSE);
      assertFalse(found(search).contains(note));
    }
  }

  /** Searches on server 1, because the test revokes the permissions on the others. */
  private String found(String search) throws IOException, InterruptedException {
    return bob.get(1, search).toString();
  }

  @Test
  public void newNoteHasItsPermissionsOnAllServers() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      String made = ann.note(server, "new-" + System.nanoTime());
      for (int other : others(server)) {
        JsonElement permissions = ann.get(other, "/notebook/" + made + "/permissions");
        assertEquals("[\"ann\"]", permissions.getAsJsonObject().get("owners").toString());
        assertEquals(403, bob.call(other, "DELETE", "/notebook/" + made, null).statusCode());
      }
    }
  }

  @Test
  public void resumedServerAppliesARevocationMadeDuringItsPause() throws Exception {
    ann.permit(3, note, BOTH);
    assertEquals(200, bob.call(3, "GET", "/notebook/" + note, null).statusCode());
    long paused = ann.pid(3);
    BadLuckCases.signal("STOP", paused);
    List<Future<HttpResponse<String>>> answers = new ArrayList<>();
    try {
      // Server 1 owns the note, so the pause of server 3 does not change the owner.
      ann.permit(1, note, NOBODY_ELSE);
      for (String path : List.of("/notebook/" + note, "/notebook/export/" + note, "/notebook")) {
        answers.add(threads.submit(() -> bob.call(3, "GET", path, null)));
      }
    } finally {
      BadLuckCases.signal("CONT", paused);
    }
    for (Future<HttpResponse<String>> each : answers) {
      String said = each.get().statusCode() + ": " + each.get().body();
      assertFalse(said, said.contains("treasure") || said.contains("secret-" + number));
    }
    ann.awaitOnline(SERVERS);
  }

  @Test
  public void serverWithoutMajorityDeniesAllAccess() throws Exception {
    ann.permit(1, note, BOTH);
    List<Long> paused = List.of(ann.pid(2), ann.pid(3));
    for (long pid : paused) {
      BadLuckCases.signal("STOP", pid);
    }
    try {
      cluster.await(
          "server 1 refuses to serve the note",
          () -> bob.call(1, "GET", "/notebook/" + note, null).statusCode(),
          status -> status != 200);
      for (Object[] call : calls()) {
        HttpResponse<String> answer = bob.call(1, (String) call[0], (String) call[1], call[2]);
        assertNotEquals(
            call[0] + " " + call[1] + ": " + answer.body(), 2, answer.statusCode() / 100);
      }
      assertNotEquals(200, bob.call(1, "GET", "/notebook", null).statusCode());
      assertNotEquals(200, bob.call(1, "GET", "/notebook/search?q=treasure", null).statusCode());
    } finally {
      for (long pid : paused) {
        BadLuckCases.signal("CONT", pid);
      }
    }
    ann.awaitOnline(SERVERS);
    bob.awaitCode(200, 1, "GET", "/notebook/" + note, null);
  }
}
