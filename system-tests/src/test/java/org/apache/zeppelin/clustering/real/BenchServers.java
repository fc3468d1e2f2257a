// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts the servers of a benchmark as a team has them: with logins, and with the secret. */
final class BenchServers {

  /** The number of users besides the administrator. */
  static final int PEOPLE = 60;

  private static final String PASSWORD = "summer";

  private BenchServers() {}

  /**
   * @param servers 1 for a plain Zeppelin
   * @param jvmOptions of the servers; those in ZEPPELIN_JAVA_OPTS follow them
   */
  static RealCluster up(Path dir, int servers, String jvmOptions, List<String> options)
      throws IOException, InterruptedException {
    return up(dir, servers, servers == 1, jvmOptions, options);
  }

  /** Can also start a cluster of one server. */
  static RealCluster up(
      Path dir, int servers, boolean plain, String jvmOptions, List<String> options)
      throws IOException, InterruptedException {
    Path shiro = Files.createDirectories(dir).resolve("shiro.ini");
    List<String> all = new ArrayList<>(options);
    all.addAll(List.of("--shiro", shiro.toString()));
    if (plain) {
      Logins.write(shiro);
      all.add("--plain");
    } else {
      Logins.writeWithStore(shiro);
      // Machines have a secret of their own, and cannot see this one.
      if (!options.contains("--machines")) {
        all.addAll(
            List.of("--set", "zeppelin.cluster.secret.file=" + System.getProperty("bench.secret")));
      }
      String module = System.getProperty("bench.module", "");
      for (int server = 1; !module.isEmpty() && server <= servers; server++) {
        all.addAll(List.of("--module", server + ":" + module));
      }
    }
    List<String> lines = new ArrayList<>(Files.readAllLines(shiro));
    for (int i = 0; i < PEOPLE; i++) {
      lines.add(lines.indexOf("[users]") + 1, "user" + i + " = " + PASSWORD + ", guest");
    }
    Files.write(shiro, lines);
    Map<String, String> environment = new HashMap<>(RealCluster.USUAL_JVMS);
    environment.put(
        "ZEPPELIN_JAVA_OPTS",
        jvmOptions + " " + System.getenv().getOrDefault("ZEPPELIN_JAVA_OPTS", ""));
    return Launcher.USUAL.up(dir, servers, environment, all.toArray(new String[0]));
  }

  static RealCluster administrator(RealCluster cluster, int servers)
      throws IOException, InterruptedException {
    return cluster.as(servers, "ann", "spring");
  }

  static RealCluster user(RealCluster cluster, int servers, int index)
      throws IOException, InterruptedException {
    return cluster.as(servers, "user" + index, PASSWORD);
  }

  /** Python outlives a killed interpreter, and would take processor time from the next servers. */
  static void endCode(RealCluster cluster) throws IOException, InterruptedException {
    administrator(cluster, 1)
        .put(1, "/interpreter/setting/restart/" + ShortText.CODE.setting, null);
  }

  /** Waits until the servers can run {@link ShortText#CODE}, and returns the administrator. */
  static RealCluster prepare(RealCluster cluster, int servers)
      throws IOException, InterruptedException {
    RealCluster admin = administrator(cluster, servers);
    if (ShortText.CODE == ShortText.PYTHON) {
      String gateway = "zeppelin.python.gatewayserver_address";
      admin.changeSetting(
          1,
          "python",
          setting -> {
            // Otherwise the figures depend on the packages and the name of the machine.
            ZeppelinClient.setProperty(setting, "zeppelin.python.useIPython", "false");
            ZeppelinClient.setProperty(setting, gateway, "127.0.0.1");
          });
      for (int server = 2; server <= servers; server++) {
        int asked = server;
        admin.await(
            "the changed setting on server " + server,
            () -> admin.setting(asked, "python").getAsJsonObject("properties"),
            properties -> properties.has(gateway));
      }
    }
    return admin;
  }
}
