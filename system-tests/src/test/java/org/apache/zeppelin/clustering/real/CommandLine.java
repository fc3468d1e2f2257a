// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line of the jar, which runs without Zeppelin's libraries. */
final class CommandLine {

  private CommandLine() {}

  /** Returns the output of a successful command. */
  static String run(RealCluster cluster, int server, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(RealCluster.FAST_START.split(" ")));
    command.addAll(List.of("-jar", System.getProperty("cluster.jar")));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--url", cluster.url(server)));
    return cluster.execute(command);
  }
}
