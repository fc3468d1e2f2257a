// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.UserCases.assertHas;
import static org.apache.zeppelin.clustering.real.UsersIT.as;
import static org.apache.zeppelin.clustering.real.UsersIT.command;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.Test;

/** Server 2 gets other settings than server 1. Each case starts it anew. */
@SpoilsServers("server 2 has other settings")
public class DifferingServersCases {

  @ClassRule public static final SharedServers SHARED = UsersIT.SHARED;

  /**
   * @param shiro the text of its shiro.ini; null for a server without logins
   */
  private static void restartSecond(String shiro, String... variables) throws Exception {
    SHARED.cluster().script("kill", "2");
    Path file = SHARED.dir().resolve("n2/conf/shiro.ini");
    Files.deleteIfExists(file);
    if (shiro != null) {
      Files.writeString(file, shiro);
    }
    List<String> start = new ArrayList<>(List.of("start", "2"));
    for (String variable : variables) {
      start.addAll(List.of("--env", variable));
    }
    SHARED.cluster().script(start.toArray(new String[0]));
  }

  private static String shiro() throws Exception {
    return Files.readString(SHARED.dir().resolve("n1/conf/shiro.ini"));
  }

  @Test
  public void theStricterSettingApplies() throws Exception {
    restartSecond(
        shiro(),
        "ZEPPELIN_NOTEBOOK_PUBLIC=true",
        "ZEPPELIN_OWNER_ROLE=guest",
        "ZEPPELIN_CLUSTER_ADMIN_ROLE=guest",
        "ZEPPELIN_NOTEBOOK_CRON_FOLDERS=/allowed");
    SHARED.cluster().awaitOnline(UsersIT.SERVERS);
    RealCluster lee = as("lee");

    String note = lee.note(2, "private");
    lee.get(2, "/notebook/" + note);
    assertEquals(403, as("eve").call(2, "GET", "/notebook/" + note, null).statusCode());
    RealCluster guest = as("bob");
    assertEquals(403, guest.call(2, "GET", "/notebook/" + note, null).statusCode());
    assertEquals(403, guest.call(2, "GET", "/cluster/servers", null).statusCode());

    String elsewhere = lee.note(1, "elsewhere/nightly");
    String allowed = lee.note(1, "allowed/nightly");
    for (String scheduled : List.of(elsewhere, allowed)) {
      lee.post(1, "/notebook/cron/" + scheduled, Map.of("cron", "* * * * * ?"));
    }
    lee.await(
        "two runs",
        () -> lee.get(1, "/cluster/runs/" + allowed).getAsJsonObject().getAsJsonArray("history"),
        runs -> runs.size() > 1);
    assertFalse(lee.raw(1, "/cluster/runs/" + elsewhere).contains("succeeded"));
    for (String scheduled : List.of(elsewhere, allowed)) {
      lee.delete(1, "/notebook/" + scheduled);
    }

    assertHas(command("max", 1, "status"), "zeppelin.notebook.public", "stricter");
    assertHas(CommandLine.at(SHARED.dir(), 1, 1, "doctor"), "zeppelin.notebook.public is false");
  }

  @Test
  public void aServerWithoutLoginsServesNobody() throws Exception {
    RealCluster nobody = SHARED.cluster();
    restartSecond(null, "ZEPPELIN_CLUSTER_LABELS=open");
    RealCluster max = nobody.await("a login", () -> nobody.as(1, "max", "pw"), any -> true);
    max.awaitState(2, "ONLINE");
    String note = max.await("a note", () -> max.note(1, "secret" + System.nanoTime()), id -> true);

    for (String path : List.of("/notebook/" + note, "/cluster/status", "/security/ticket")) {
      assertHas(nobody.raw(2, path), "503 ", "shiro.ini");
    }
    nobody.awaitReadiness(2, 500, "shiro.ini");
    try (Browser browser = new Browser(nobody, nobody.url(2), "anonymous", "anonymous")) {
      browser.say("GET_NOTE", Map.of("id", note));
      nobody.await("an answer", browser::messages, heard -> !heard.isEmpty());
      assertEquals(List.of(), browser.heard("NOTE"));
    }
    max.awaitHealth(1, "shiro.ini");

    // It would not confine the process.
    max.sampleSetting("unconfined", Map.of("zeppelin.cluster.placement.labels", "open"));
    max.awaitSetting(1, "unconfined");
    try {
      String waits = max.note(1, "waits" + System.nanoTime(), "%unconfined pid");
      max.post(1, "/notebook/job/" + waits + "/" + max.paragraphIds(1, waits).get(0), null);
      max.awaitText(
          "the waiting start",
          () -> max.get(1, "/cluster/status").getAsJsonObject().get("waiting").toString(),
          "shiro.ini");
    } finally {
      max.delete(1, "/interpreter/setting/unconfined");
    }
  }

  @Test
  public void aLockOutEndsTheLoginsThatOnlyOneServerKnows() throws Exception {
    restartSecond(shiro().replaceAll("(?m)^.*[sS]essionDAO.*$", ""));
    SHARED.cluster().awaitOnline(UsersIT.SERVERS);
    RealCluster used = as("lee");
    RealCluster unused = as("lee");

    command("ann", 0, "lock-out", "lee");
    used.awaitCode(302, 2, "GET", "/notebook", null);
    command("ann", 0, "lock-out", "lee", "--lift");

    assertEquals(302, unused.call(2, "GET", "/notebook", null).statusCode());
    as("lee").get(2, "/notebook");
  }
}
