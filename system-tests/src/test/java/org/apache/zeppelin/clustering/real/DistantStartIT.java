// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.real.ZeppelinClient.Outcome;
import org.junit.After;
import org.junit.AfterClass;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests the address and the registration of interpreter processes that start on other machines or
 * in containers.
 */
public class DistantStartIT {

  private static final int SERVERS = 2;
  private static final String SETTING = "sample";

  /** Host name that only server 2 can resolve, such as that of a container. */
  private static final String CONTAINER = "container";

  /**
   * Script that simulates a cluster manager such as YARN: it starts the interpreter process in the
   * background and ends. The process registers with the other server, which the events file names,
   * and not with the one that launches it.
   */
  private static final String RUNNER =
      String.join(
          "\n",
          "#!/usr/bin/env bash",
          "set -euo pipefail",
          "runner=$ZEPPELIN_HOME/bin/interpreter.sh",
          "[[ -n ${ZEPPELIN_SPARK_YARN_CLUSTER:-} ]] || exec \"$runner\" \"$@\"",
          "arguments=(\"$@\")",
          "for i in \"${!arguments[@]}\"; do",
          "  case ${arguments[i]} in",
          "    -c) host=$((i + 1)) ;;",
          "    -p) port=$((i + 1)) ;;",
          "  esac",
          "done",
          "while read -r launcher other_host other_port; do",
          "  if [[ $launcher == \"${arguments[port]}\" ]]; then",
          "    arguments[host]=$other_host",
          "    arguments[port]=$other_port",
          "    break",
          "  fi",
          "done <\"$0.events\"",
          "unset ZEPPELIN_SPARK_YARN_CLUSTER ZEPPELIN_CLUSTER_LAUNCHED_BY",
          "setsid \"$runner\" \"${arguments[@]}\" </dev/null >/dev/null 2>&1 &",
          "");

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static RealCluster cluster;

  private JsonObject before;

  @BeforeClass
  public static void up() throws Exception {
    Path hosts = FOLDER.getRoot().toPath().resolve("hosts");
    String machine = Files.readString(Path.of("/proc/sys/kernel/hostname")).trim();
    String known = "127.0.0.1 localhost\n127.0.0.1 " + machine + "\n";
    Files.writeString(Path.of(hosts + "1"), known);
    Files.writeString(Path.of(hosts + "2"), known + "127.0.0.1 " + CONTAINER + "\n");
    Path runner = FOLDER.newFile("runner.sh").toPath();
    Files.writeString(runner, RUNNER);
    Files.setPosixFilePermissions(runner, PosixFilePermissions.fromString("rwxr-xr-x"));
    cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(
                FOLDER.newFolder("cluster").toPath(),
                SERVERS,
                Map.of(
                    "ZEPPELIN_JAVA_OPTS",
                    RealCluster.FAST_START + " -Djdk.net.hosts.file=" + hosts + "{n}"),
                "--set",
                "2:zeppelin.cluster.labels=second",
                "--set",
                "zeppelin.interpreter.remoterunner=" + runner);
    cluster.awaitOnline(SERVERS);
    List<String> events = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      MatchResult other = eventServer(SERVERS + 1 - server);
      events.add(eventServer(server).group(2) + " " + other.group(1) + " " + other.group(2));
    }
    Files.write(Path.of(runner + ".events"), events);
  }

  private static MatchResult eventServer(int server) throws Exception {
    return Pattern.compile("InterpreterEventServer is starting at ([^:\\s]+):([0-9]+)")
        .matcher(cluster.log(server))
        .results()
        .findFirst()
        .orElseThrow();
  }

  @AfterClass
  public static void down() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Before
  public void remember() throws Exception {
    before = cluster.setting(1, SETTING);
  }

  @After
  public void restore() throws Exception {
    cluster.put(1, "/interpreter/setting/" + SETTING, before);
    cluster.await("no process left", () -> cluster.processes(1), List::isEmpty);
  }

  private static void set(Map<String, String> properties) throws Exception {
    cluster.changeSetting(
        1,
        SETTING,
        setting ->
            properties.forEach((name, value) -> ZeppelinClient.setProperty(setting, name, value)));
  }

  private static void assertUnreachable(Outcome outcome) {
    assertEquals(outcome.toString(), "ERROR", outcome.code);
    for (String part :
        List.of(
            "registered the address " + CONTAINER + ":",
            "unknown host " + CONTAINER,
            "Set ZEPPELIN_LOCAL_IP")) {
      assertTrue(outcome.toString(), outcome.text.contains(part));
    }
  }

  @Test
  public void aServerThatCannotResolveTheAddressOfAProcessReportsAnError() throws Exception {
    set(Map.of("ZEPPELIN_LOCAL_IP", CONTAINER, "zeppelin.cluster.placement.labels", "second"));
    assertUnreachable(cluster.run(1, "%sample pid"));
    cluster.await("the end of the process", () -> cluster.processes(1), List::isEmpty);

    String pid = cluster.run(2, "%sample pid").success();
    assertUnreachable(cluster.run(1, "%sample pid"));
    assertEquals("server 2 must keep its process", pid, cluster.run(2, "%sample pid").success());
  }

  @Test
  public void aRegistrationIsForwardedToTheServerThatStartsTheProcess() throws Exception {
    set(Map.of("ZEPPELIN_SPARK_YARN_CLUSTER", "true"));
    String pid = cluster.run(1, "%sample pid").success();
    assertEquals(pid, cluster.run(2, "%sample pid").success());
    int launcher = cluster.numberOf(1, cluster.process(1, SETTING).get("server").getAsString());
    String passedOn = cluster.log(SERVERS + 1 - launcher);
    assertTrue(passedOn, passedOn.contains("Registration forwarded group=sample-"));
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals("line 1\nline 2\nline 3", cluster.run(server, "%sample stream 3 10").success());
    }
  }
}
