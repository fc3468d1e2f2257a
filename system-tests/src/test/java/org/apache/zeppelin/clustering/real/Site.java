// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * The machines that the manual's procedures assume: {@code host1} and so on with Zeppelin in {@code
 * /opt/zeppelin}, and {@code admin}. They have systemd, ssh, and disks that outlive a reboot.
 * {@code dev/machine/site.sh} prepares them. Server N has the web port 8079 + N.
 */
final class Site implements Closeable {

  static final List<String> SERVERS = List.of("host1", "host2", "host3");

  private static final String ADMIN = "admin";
  private static final String JAVA = Launcher.JAVA;
  private static final String SCRIPT = Released.ROOT.resolve("dev/machine/site.sh").toString();
  private static final String ZEPPELIN = System.getProperty("cluster.zeppelin", "");

  /** For requests without a login. */
  final RealCluster cluster;

  private final Path top;
  private final String subnet;
  private final List<String> machines = new CopyOnWriteArrayList<>();

  /** What a test does on each of several machines. */
  interface Step {
    void on(String machine) throws Exception;
  }

  /** Has no machine yet. */
  Site(Path top) throws IOException, InterruptedException {
    this.top = top;
    Logins.writeWithStore(top.resolve("shiro.ini"));
    String shiro = Files.readString(top.resolve("shiro.ini"));
    Files.writeString(
        top.resolve("shiro.ini"), shiro.replace("[users]\n", "[users]\neva = summer, guest\n"));
    this.subnet = script("create", Manual.archive().toString()).strip();
    this.cluster = Launcher.USUAL.at(top, n -> "198.18." + subnet + "." + n, 8080, Map.of());
    StartedClusters.add(top, this);
    StartedClusters.CLUSTERS.incrementAndGet();
  }

  /** Boots the servers' machines and that of the administrator. Starts no server. */
  void addMachines() throws Exception {
    List<String> all = new ArrayList<>(SERVERS);
    all.add(ADMIN);
    onEach(all, this::add);
  }

  void add(String machine) throws IOException, InterruptedException {
    machines.add(machine);
    script("add", machine, ZEPPELIN.isEmpty() ? System.getProperty("zeppelin.home") : ZEPPELIN);
    script("boot", machine);
  }

  /** Cuts the power, and boots the machine. Does not start Zeppelin. */
  void reboot(String machine) throws IOException, InterruptedException {
    script("remove", machine);
    script("boot", machine);
  }

  /** For requests to one machine, as its server 1. */
  RealCluster at(String machine, int port) {
    String number = machine.equals(ADMIN) ? "9" : machine.substring("host".length());
    return Launcher.USUAL.at(top, any -> "198.18." + subnet + "." + number, port, Map.of());
  }

  /** A file in the folder {@code /shared} of all machines. */
  Path shared(String name) {
    return top.resolve("shared").resolve(name);
  }

  /**
   * Types a command of the manual, and compares its output if the page shows any. After the start
   * of all servers, waits until they are ready.
   *
   * @return the output
   */
  String type(Manual.Command command) throws Exception {
    String version = Manual.version();
    Manual.Command typed = command.with(text -> text.replace("VERSION", version));
    System.out.println(typed.machine + typed.prompt + " " + typed.text);
    StringBuffer all = new StringBuffer();
    Step step =
        machine -> {
          String printed = run(machine + typed.prompt, typed.text);
          System.out.print(printed);
          all.append(printed);
          assertTrue(
              typed + "but printed:\n" + printed, typed.shown.isEmpty() || typed.shows(printed));
        };
    if (!typed.machine.equals("all")) {
      step.on(typed.machine);
    } else if (typed.text.contains("systemctl start")) {
      StartedClusters.SERVERS.addAndGet(SERVERS.size());
      Turns.inTurn(
          () -> {
            onEach(SERVERS, step);
            cluster.awaitOnline(SERVERS.size());
          });
    } else if (typed.text.contains("systemctl stop")) {
      for (String machine : List.of("host3", "host2", "host1")) {
        step.on(machine);
      }
    } else {
      onEach(SERVERS, step);
    }
    return all.toString();
  }

  /** Does the step on these machines at the same time. */
  void onEach(List<String> names, Step step) throws InterruptedException {
    List<FutureTask<Void>> tasks = new ArrayList<>();
    for (String machine : names) {
      tasks.add(inBackground(machine, step));
    }
    ExecutionException failure = null;
    for (FutureTask<Void> task : tasks) {
      try {
        task.get();
      } catch (ExecutionException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw new AssertionError(failure.getCause());
    }
  }

  static FutureTask<Void> inBackground(String machine, Step step) {
    FutureTask<Void> task =
        new FutureTask<>(
            () -> {
              step.on(machine);
              return null;
            });
    DaemonThreads.start(machine, task);
    return task;
  }

  /**
   * Returns the output of a command that must succeed.
   *
   * @param prompt as in the manual, such as {@code host1#}
   */
  String run(String prompt, String text) throws IOException, InterruptedException {
    String machine = prompt.substring(0, prompt.length() - 1);
    return script(prompt.endsWith("#") ? "run-as-root" : "run", machine, text)
        .replaceAll("(?m)^Picked up JAVA_TOOL_OPTIONS.*\n", "");
  }

  private String script(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", SCRIPT, top.toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("JAVA_HOME", JAVA);
    builder.environment().put("FAST_START", RealCluster.FAST_START);
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(String.join(" ", arguments) + "\n" + printed, 0, process.waitFor());
    return printed;
  }

  @Override
  public void close() throws IOException {
    try {
      for (String machine : machines) {
        script("remove", machine);
      }
      script("delete");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while the machines were being removed", e);
    } finally {
      StartedClusters.remove(top);
    }
  }
}
