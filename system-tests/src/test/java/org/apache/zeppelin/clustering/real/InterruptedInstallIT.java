// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Test;

/** Tests scripts that are interrupted. In turn, each call of a tool by the script fails once. */
public class InterruptedInstallIT extends InstallScripts {

  private void noShims() throws IOException {
    environment.remove("PATH");
    try (Stream<Path> files = Files.list(top.resolve("shims"))) {
      for (Path file : files.collect(Collectors.toList())) {
        Files.delete(file);
      }
    }
    Files.deleteIfExists(top.resolve("calls"));
  }

  /** Replaces the n-th call of the tool by other commands. */
  private void atCall(int n, String tool, String instead) throws IOException {
    Path calls = top.resolve("calls");
    shim(
        tool,
        "echo >>'" + calls + "'",
        "if [ $(wc -l <'" + calls + "') -eq " + n + " ]; then",
        instead,
        "fi",
        "PATH=${PATH#*:} exec " + tool + " \"$@\"");
  }

  @Test
  public void aFailedInstallationRestoresThePreviousState() throws Exception {
    for (boolean upgrade : List.of(false, true)) {
      for (String tool : List.of("mv", "cp", "chmod", "cat")) {
        home = makeHome(top.resolve(tool + upgrade));
        usersEnv(USERS_ENV);
        if (upgrade) {
          install(module("1.0"), "--set", "zeppelin.cluster.addr=a:1");
        }
        Map<String, String> before = digest(home);
        List<String> command =
            installing(home, module("2.0"), "--set", "zeppelin.cluster.addr=b:1");
        int n = 1;
        atCall(n, tool, "echo no room >&2; exit 1");
        Outcome outcome = run(command);
        while (outcome.status != 0) {
          assertTrue(outcome.said, outcome.said.contains("as it was before"));
          assertEquals(tool + " " + n, before, digest(home));
          noShims();
          atCall(++n, tool, "echo no room >&2; exit 1");
          outcome = run(command);
        }
        noShims();
        assertTrue(tool + " is not used", n > 1 || upgrade);
        assertEquals("b:1", start(home).get("cluster"));
      }
    }
  }

  @Test
  public void aKilledInstallationCanBeRepeatedOrRemoved() throws Exception {
    for (boolean upgrade : List.of(false, true)) {
      for (String tool : List.of("mv", "cp", "rm", "ln")) {
        for (String next : List.of("install", "uninstall")) {
          aKilledInstallationCanBeRepeatedOrRemoved(upgrade, tool, next);
        }
      }
    }
  }

  private void aKilledInstallationCanBeRepeatedOrRemoved(boolean upgrade, String tool, String next)
      throws Exception {
    for (int n = 1, status = 1; status != 0; n++) {
      String name = String.join("-", tool, String.valueOf(upgrade), next, String.valueOf(n));
      home = makeHome(top.resolve(name));
      usersEnv(USERS_ENV);
      Map<String, String> before = digest(home);
      if (upgrade) {
        install(module("1.0"));
      }
      List<String> command = installing(home, module("2.0"));
      atCall(n, tool, "kill -KILL $PPID; exit 1");
      status = run(command).status;
      noShims();
      if (next.equals("install")) {
        install(module("3.0"));
        assertEquals(name, List.of("zeppelin-cluster-3.0.jar"), modules());
        assertEquals(name, 1, count(start(home).get("server"), AGENT));
      }
      uninstall();
      assertEquals(name, before, digest(home));
    }
  }

  @Test
  public void aKilledUninstallationCanBeRepeated() throws Exception {
    for (String tool : List.of("mv", "rm")) {
      for (int n = 1, status = 1; status != 0; n++) {
        home = makeHome(top.resolve(tool + n));
        usersEnv(USERS_ENV);
        Map<String, String> before = digest(home);
        install(module("1.0"));
        atCall(n, tool, "kill -KILL $PPID; exit 1");
        status = run(command(BIN.resolve("uninstall.sh"), home)).status;
        noShims();
        uninstall();
        assertEquals(tool + n, before, digest(home));
      }
    }
  }
}
