// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that an interpreter process with user impersonation runs as its user on every server. */
public class ImpersonationCases {

  private static final int SERVERS = 3;
  private static final String SETTING = "sample";
  // Sets a variable instead of changing the user, because the machine has no account for the user.
  private static final String COMMAND = "env RUNS_AS=${ZEPPELIN_IMPERSONATE_USER} bash -c";

  @ClassRule public static final GuardedServers SHARED = GuardedServers.THREE;

  @Test
  public void processesRunAsTheirUserOnEveryServer() throws Exception {
    RealCluster ann = SHARED.ann();
    ann.put(1, "/interpreter/setting/restart/" + SETTING, null);
    ann.await("no process left", () -> ann.processes(1), List::isEmpty);
    for (int server = 1; server <= SERVERS; server++) {
      impersonate(ann, server);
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

  private static void impersonate(RealCluster user, int server) throws Exception {
    JsonObject setting = user.get(server, "/interpreter/setting/" + SETTING).getAsJsonObject();
    JsonObject option = setting.getAsJsonObject("option");
    option.addProperty("perUser", "isolated");
    option.addProperty("perNote", "isolated");
    option.addProperty("isUserImpersonate", true);
    ZeppelinClient.setProperty(setting, "ZEPPELIN_IMPERSONATE_CMD", COMMAND);
    user.put(server, "/interpreter/setting/" + SETTING, setting);
  }
}
