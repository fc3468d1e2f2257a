// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests that an interpreter process with user impersonation runs as its user on every server. */
public class ImpersonationCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  // Sets a variable instead of changing the user, because the machine has no account for the user.
  // Zeppelin 0.12.1 takes a property as one word, and passes the command line as one argument.
  static final String SCRIPT =
      "#!/bin/sh\nexport RUNS_AS=$ZEPPELIN_IMPERSONATE_USER\n"
          + "case $1 in *' -cp '*) exec bash -c \"$1\" ;; *) exec \"$@\" ;; esac\n";

  @ClassRule public static final GuardedServers SHARED = GuardedServers.THREE;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private JsonObject usualSetting;

  @Before
  public void keepSetting() throws Exception {
    usualSetting = SHARED.ann().setting(1, SETTING);
  }

  @After
  public void restoreSetting() throws Exception {
    SHARED.ann().put(1, "/interpreter/setting/" + SETTING, usualSetting);
  }

  @Test
  public void processesRunAsTheirUserOnEveryServer() throws Exception {
    Path script = Files.writeString(folder.newFile().toPath(), SCRIPT);
    assertTrue(script.toFile().setExecutable(true));
    RealCluster ann = SHARED.ann();
    ann.put(1, "/interpreter/setting/restart/" + SETTING, null);
    ann.await("no process left", () -> ann.processes(1), List::isEmpty);
    for (int server = 1; server <= SERVERS; server++) {
      impersonate(ann, server, script);
    }
    // Isolated per note: server 1 runs three notes, and the policy starts a process on each server.
    Set<String> managers = new HashSet<>();
    List<String> pids = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      pids.add(ann.run(1, "%sample pid").success());
    }
    for (JsonObject process : ann.processes(1)) {
      managers.add(process.get("server").getAsString());
    }
    assertEquals(managers.toString(), SERVERS, managers.size());
    for (String pid : pids) {
      String environment = Files.readString(Path.of("/proc", pid, "environ"));
      assertTrue("pid " + pid, environment.contains("RUNS_AS=ann\0"));
    }
  }

  @Test
  public void aConfParagraphChoosesNoProgramOfTheLaunch() throws Exception {
    Path script = Files.writeString(folder.newFile().toPath(), SCRIPT);
    assertTrue(script.toFile().setExecutable(true));
    Path ran = folder.getRoot().toPath().resolve("ran");
    Path chosen = Files.writeString(folder.newFile().toPath(), "touch " + ran);
    impersonate(SHARED.ann(), 1, script);
    RealCluster bob = SHARED.bob();
    String note = bob.note(1, "chooses");
    // After 0.12.1, Zeppelin itself refuses this paragraph.
    if (bob.runIn(1, note, "%sample.conf\nBASH_ENV " + chosen).code.equals("SUCCESS")) {
      Texts.assertHas(bob.runIn(1, note, "%sample pid").text, "may not set BASH_ENV");
    }
    assertFalse(Files.exists(ran));
  }

  private static void impersonate(RealCluster user, int server, Path script) throws Exception {
    JsonObject setting = user.get(server, "/interpreter/setting/" + SETTING).getAsJsonObject();
    JsonObject option = setting.getAsJsonObject("option");
    option.addProperty("perUser", "isolated");
    option.addProperty("perNote", "isolated");
    option.addProperty("isUserImpersonate", true);
    ZeppelinClient.setProperty(setting, "ZEPPELIN_IMPERSONATE_CMD", script.toString());
    // Zeppelin sets this variable, but does not export it.
    ZeppelinClient.setProperty(setting, "ZEPPELIN_IMPERSONATE_USER", "unset");
    user.put(server, "/interpreter/setting/" + SETTING, setting);
  }
}
