// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.apache.zeppelin.clustering.real.UsersIT.as;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import com.google.gson.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * What needs an administrator although [urls] is open, and what Zeppelin's user does without one.
 */
public class AdministratorCases {

  @ClassRule public static final SharedServers SHARED = UsersIT.SHARED;

  @Test
  public void onlyAdministratorsChangeWhatAServerLaunches() throws Exception {
    RealCluster ann = as("ann");
    RealCluster bob = as("bob");
    ann.sampleSetting("guarded", Map.of());
    JsonObject setting = bob.setting(1, "guarded");
    ZeppelinClient.setProperty(setting, "zeppelin.cluster.interpreter.confine", "false");

    assertRefused(bob.call(1, "PUT", "/interpreter/setting/guarded", setting));
    assertRefused(bob.call(2, "PUT", "/%69nterpreter/setting/guarded/", setting));
    assertRefused(bob.call(2, "DELETE", "/interpreter/setting/guarded", null));
    setting.addProperty("name", "copied");
    assertRefused(bob.call(1, "POST", "/interpreter/setting", setting));
    assertRefused(bob.call(1, "DELETE", "/interpreter/repository/missing", null));
    assertRefused(bob.call(1, "POST", "/helium/enable/missing", Map.of()));

    assertFalse(ann.raw(1, "/interpreter/setting").contains("\"copied\""));
    bob.run(1, "%guarded pid").success();
    assertEquals(true, ann.statusOfProcess("guarded").get("confined").getAsBoolean());
    bob.put(2, "/interpreter/setting/restart/guarded", null);
    ann.delete(2, "/interpreter/setting/guarded");
  }

  private static void assertRefused(HttpResponse<String> answer) {
    assertEquals(answer.body(), 403, answer.statusCode());
    assertHas(answer.body(), "zeppelin.cluster.admin.role");
  }

  @Test
  public void zeppelinsUserDrainsAndBacksUpWithoutALogin() throws Exception {
    RealCluster ann = as("ann");
    String note = ann.note(2, "saved without a login", "%md text");
    try {
      assertHas(local(0, "drain", "--wait"), ann.id(2) + " is drained.");
      assertEquals("DRAINING", ann.server(1, 2).get("state").getAsString());
      local(0, "undrain");
      ann.awaitState(2, "ONLINE");
    } finally {
      ann.call(1, "DELETE", "/cluster/servers/" + ann.id(2) + "/drain", null);
    }

    Path backup = ClosedFolder.at(SHARED.dir().resolve("backup-without-a-login")).toRealPath();
    local(0, "backup", backup.toString());
    assertHas(Shell.run("find", backup.toString(), "-name", "*.zpln"), note);
    assertHas(local(5, "backup", "relative"), "absolute");
    assertHas(AuditCases.file(SHARED.dir(), 2).toString(), backup.toString());
  }

  private static String local(int status, String... command) throws Exception {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--local", CommandLine.zeppelinHome()));
    return CommandLine.at(SHARED.dir(), 2, status, all.toArray(new String[0]));
  }
}
