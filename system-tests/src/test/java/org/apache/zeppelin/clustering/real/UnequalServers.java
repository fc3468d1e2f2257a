// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.rules.TemporaryFolder;

/**
 * Shared servers that differ. Processes prefer server 2, which has the label "second". They have
 * Spark, and room for large notes.
 */
final class UnequalServers extends SharedServers {

  static final UnequalServers THREE = new UnequalServers();

  /** Host name that only server 2 can resolve, such as that of a container. */
  static final String CONTAINER = "container";

  /**
   * Script that simulates a cluster manager such as YARN: it starts the interpreter process in the
   * background and ends. The process registers with the next server, which the events file names,
   * and not with the one that launches it. With the variable BROKEN, it prints that and fails.
   */
  private static final String RUNNER =
      String.join(
          "\n",
          "#!/usr/bin/env bash",
          "set -euo pipefail",
          "[[ -z ${BROKEN:-} ]] || { echo \"$BROKEN\" >&2; exit 3; }",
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

  private Path runner;

  private UnequalServers() {
    super(
        // The cases count processes, and choose the owners of their notes.
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS),
        "zeppelin.jobmanager.enable=true",
        "zeppelin.websocket.max.text.message.size=100000000",
        "zeppelin.interpreter.output.limit=100000000",
        "2:zeppelin.cluster.labels=second",
        "2:zeppelin.cluster.weight=1000",
        // DependencyCases waits for this limit.
        "zeppelin.cluster.placement.wait.ms=10000");
  }

  @Override
  Map<String, String> environment(TemporaryFolder files) throws IOException {
    Path hosts = files.getRoot().toPath().resolve("hosts");
    String machine = Files.readString(Path.of("/proc/sys/kernel/hostname")).trim();
    String known = "127.0.0.1 localhost\n127.0.0.1 " + machine + "\n";
    Files.writeString(Path.of(hosts + "1"), known);
    Files.writeString(Path.of(hosts + "2"), known + "127.0.0.1 " + CONTAINER + "\n");
    Files.writeString(Path.of(hosts + "3"), known);
    return Map.of(
        "SPARK_HOME",
        SparkCases.HOME,
        "ZEPPELIN_MEM",
        "-Xmx1g",
        "ZEPPELIN_INTP_MEM",
        "-Xmx512m",
        "ZEPPELIN_JAVA_OPTS",
        RealCluster.FAST_START + " -Djdk.net.hosts.file=" + hosts + "{n}");
  }

  @Override
  String[] options(TemporaryFolder files) throws IOException {
    runner = Files.writeString(files.newFile("runner.sh").toPath(), RUNNER);
    Files.setPosixFilePermissions(runner, PosixFilePermissions.fromString("rwxr-xr-x"));
    return settingsAnd(
        "--interpreter",
        SparkCases.INTERPRETER,
        "--set",
        "zeppelin.interpreter.remoterunner=" + runner);
  }

  @Override
  void begin() throws IOException, InterruptedException {
    super.begin();
    List<String> events = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      MatchResult next = eventServer(server % SERVERS + 1);
      events.add(eventServer(server).group(2) + " " + next.group(1) + " " + next.group(2));
    }
    Files.write(Path.of(runner + ".events"), events);
  }

  private MatchResult eventServer(int server) throws IOException {
    return Pattern.compile("InterpreterEventServer is starting at ([^:\\s]+):([0-9]+)")
        .matcher(cluster().log(server))
        .results()
        .findFirst()
        .orElseThrow();
  }
}
