// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests what administrators do with the processes and users of three real servers. */
public class AdministrationCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  private static final String PROCESS = "/cluster/processes/sample-shared_process";

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private static final String NOTICE = "Message from an administrator: <\u2060b>Stop<\u2060/b>";

  private final RealCluster cluster = SHARED.cluster();

  @Before
  public void withoutProcesses() throws Exception {
    cluster.put(1, "/interpreter/setting/restart/" + SETTING, null);
    cluster.await("no process left", () -> cluster.processes(2), List::isEmpty);
  }

  private String post(String action, Object body) throws Exception {
    HttpResponse<String> response = cluster.call(3, "POST", PROCESS + action, body);
    assertEquals(response.body(), 200, response.statusCode());
    return response.body();
  }

  @Test
  public void aParagraphOfAStoppedProcessSaysWhoStoppedIt() throws Exception {
    String note = cluster.note(1, "stopped", "%sample sleep 60000");
    String paragraph = cluster.paragraphIds(1, note).get(0);
    cluster.start(1, note, paragraph);
    cluster.awaitStatus(1, note, paragraph, "RUNNING");
    post("/stop", null);
    JsonObject ended = cluster.awaitStatus(1, note, paragraph, "ERROR|ABORT");
    assertTrue(ended.toString(), ended.toString().contains("an administrator has stopped"));
    assertEquals(0, SHARED.liveProcesses("sample-shared_process"));
    assertEquals(404, cluster.call(3, "POST", PROCESS + "/stop", null).statusCode());
  }

  @Test
  public void aRestartStartsTheNextProcessWithoutAParagraph() throws Exception {
    String before = cluster.run(1, "%sample pid").success();
    post("/restart", null);
    JsonObject next =
        cluster.await(
            "the next process",
            () -> cluster.process(3, SETTING),
            p -> p.get("state").getAsString().equals("RUNNING"));
    assertNotEquals(before, next.get("pid").getAsString());
    assertEquals(next.get("pid").getAsString(), cluster.run(1, "%sample pid").success());
  }

  @Test
  public void aMovedProcessKeepsItsVariablesAndItsLog() throws Exception {
    cluster.run(1, "%sample set colour green").success();
    JsonObject process = cluster.process(1, SETTING);
    int manager = cluster.numberOf(1, process.get("server").getAsString());
    String next = cluster.server(1, 1 + manager % SERVERS).get("id").getAsString();
    post("/move", Map.of("server", next));
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      JsonObject moved =
          cluster.await(
              "the new manager",
              () -> cluster.process(asked, SETTING),
              p -> p.get("server").getAsString().equals(next));
      assertEquals(process.get("pid"), moved.get("pid"));
      assertEquals("green", cluster.run(server, "%sample get colour").success());
      String log = log(server, PROCESS + "/log?from=0").get("text").getAsString();
      assertTrue(log, log.contains("RemoteInterpreterServer"));
    }
  }

  private JsonObject log(int server, String path) throws Exception {
    return cluster.get(server, path).getAsJsonObject();
  }

  @Test
  public void everyServerShowsTheLogsOfAll() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      String id = cluster.server(1, server).get("id").getAsString();
      JsonObject begin = log(2, "/cluster/servers/" + id + "/log?from=0");
      assertTrue(cluster.log(server).startsWith(begin.get("text").getAsString()));
      JsonObject end = log(3, "/cluster/servers/" + id + "/log");
      assertEquals(end.get("end"), end.get("next"));
    }
  }

  @Test
  public void aNoticeReachesTheBrowsersOfAllServers() throws Exception {
    String note = cluster.note(1, "notice");
    try (Browser first = Browser.open(cluster, 1, note);
        Browser second = Browser.connect(cluster, 2);
        Browser third = Browser.open(cluster, 3, note)) {
      second.say("LIST_NOTES", new JsonObject());
      second.awaitFirst("NOTES_INFO");
      JsonObject shown =
          cluster.post(2, "/cluster/notice", Map.of("text", "<b>Stop</b>")).getAsJsonObject();
      assertEquals(SERVERS, shown.get("servers").getAsInt());
      for (Browser browser : List.of(first, second, third)) {
        assertEquals(NOTICE, browser.awaitFirst("ERROR_INFO").get("info").getAsString());
      }
      try (Browser later = Browser.open(cluster, 1, note)) {
        later.awaitFirst("ERROR_INFO");
      }
    } finally {
      assertEquals(200, cluster.call(3, "DELETE", "/cluster/notice", null).statusCode());
    }
    try (Browser last = Browser.open(cluster, 1, note)) {
      assertEquals(List.of(), last.heard("ERROR_INFO"));
    }
  }

  @Test
  public void webAddressOfAProcessIsShownOnAllServers() throws Exception {
    String page = "http://localhost:4040";
    JsonObject session = cluster.post(1, "/session?interpreter=sample", null).getAsJsonObject();
    String id = session.get("sessionId").getAsString();
    String note = session.get("noteId").getAsString();
    String paragraph = cluster.paragraph(1, note, "%sample url " + page);
    cluster.run(1, note, paragraph + "?sessionId=" + id).success();
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      cluster.await(
          "the session has the web address of its process",
          () -> cluster.get(asked, "/session/" + id).getAsJsonObject(),
          shown -> shown.has("weburl") && page.equals(shown.get("weburl").getAsString()));
      assertEquals(
          1,
          cluster.processes(server).stream()
              .filter(p -> p.get("interpreterGroupId").getAsString().equals(id))
              .filter(p -> page.equals(p.get("webUrl").getAsString()))
              .count());
    }
  }
}
