// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the interpreter processes of a cluster on this machine in /proc. */
final class Processes {

  private static final Path PROC = Path.of("/proc");
  private static final String MAIN =
      "org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer";

  private final String mark;

  /**
   * @param dir directory of the cluster, exactly as passed to {@code dev/cluster.sh}
   */
  Processes(Path dir) {
    this.mark = "-Dzeppelin.cluster.dev=" + dir;
  }

  /** Returns false if all threads of the process are stopped, or if it has ended. */
  static boolean runs(long pid) {
    try (Stream<Path> threads = Files.list(PROC.resolve(pid + "").resolve("task"))) {
      return threads.anyMatch(thread -> "TtZX ".indexOf(state(thread)) < 0);
    } catch (IOException | UncheckedIOException e) {
      return false;
    }
  }

  /** Returns the state letter of proc(5); a space if the process does not exist. */
  private static char state(Path process) {
    try {
      String stat = Files.readString(process.resolve("stat"));
      return stat.charAt(stat.lastIndexOf(')') + 2);
    } catch (IOException | StringIndexOutOfBoundsException e) {
      return ' ';
    }
  }

  /** Returns false for zombies, too, because they have ended. */
  static boolean alive(long pid) {
    return "ZX ".indexOf(state(PROC.resolve(pid + ""))) < 0;
  }

  /**
   * Returns the interpreter group of each running process by the pid that it has on its machine and
   * in the metadata.
   */
  Map<Long, String> interpreters() throws IOException {
    Map<Long, String> found = new TreeMap<>();
    onHost().forEach((pid, group) -> pidOnMachine(pid).ifPresent(own -> found.put(own, group)));
    return found;
  }

  /** Sends a signal to the process with this pid of {@link #interpreters}, if it runs. */
  void signal(String pid, String signal) throws IOException, InterruptedException {
    for (long each : onHost().keySet()) {
      if (pidOnMachine(each).equals(Optional.of(Long.valueOf(pid)))) {
        Shell.works("kill", "-" + signal, String.valueOf(each));
      }
    }
  }

  /** Empty if the process has ended. */
  private static Optional<Long> pidOnMachine(long pid) {
    return strings(PROC.resolve(pid + "/status")).stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith("Pid:") || line.startsWith("NSpid:"))
        .map(line -> Long.valueOf(line.substring(line.lastIndexOf('\t') + 1)))
        .reduce((outer, inner) -> inner)
        .filter(own -> own != 0);
  }

  private Map<Long, String> onHost() throws IOException {
    Map<Long, String> found = new TreeMap<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(PROC, "[1-9]*")) {
      for (Path each : all) {
        long pid = Long.parseLong(each.getFileName().toString());
        List<String> command = strings(each.resolve("cmdline"));
        int main = command.indexOf(MAIN);
        // The arguments are host and port of the event server, the interpreter group and the port
        // range.
        if (main >= 0 && command.size() > main + 3 && command.contains(mark) && alive(pid)) {
          found.put(pid, command.get(main + 3));
        }
      }
    }
    return found;
  }

  /**
   * Returns the groups of running processes that the server launched, also before its last restart,
   * by the host's pid.
   */
  Map<Long, String> launchedBy(String serverId) throws IOException {
    String variable = "ZEPPELIN_CLUSTER_LAUNCHED_BY=" + serverId;
    Map<Long, String> found = onHost();
    found.keySet().removeIf(pid -> !strings(PROC.resolve(pid + "/environ")).contains(variable));
    return found;
  }

  private static List<String> strings(Path file) {
    try {
      byte[] line = Files.readAllBytes(file);
      return Arrays.asList(new String(line, StandardCharsets.UTF_8).split("\0"));
    } catch (IOException e) {
      return List.of();
    }
  }
}
