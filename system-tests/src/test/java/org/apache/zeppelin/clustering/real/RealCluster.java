// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.zeppelin.clustering.chaos.Shell;

/**
 * Real Zeppelin servers of {@code dev/cluster.sh}, each in its own JVM, from a {@link Launcher}.
 * {@link #close} kills them.
 */
public final class RealCluster extends ZeppelinClient implements AutoCloseable {

  /**
   * A file that {@code dev/cluster.sh} locks for each start, from {@code -Dcluster.turns=FILE}. A
   * start uses all processors. Several at once could delay the heartbeats of the servers of other
   * tests until their leases end.
   */
  private static final String TURNS = System.getProperty("cluster.turns", "");

  /**
   * JVM options for test servers and their processes. They spend most of their time starting, which
   * takes half as long without the C2 compiler. A test with options of its own adds these.
   */
  static final String FAST_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  /** For benchmarks: starts JVMs without the options that make test servers start faster. */
  static final Map<String, String> USUAL_JVMS =
      Map.of("ZEPPELIN_JAVA_OPTS", "", "ZEPPELIN_INTP_JAVA_OPTS", "");

  /** More than the time for which an import keeps a server from being ready. */
  private static final long READY_SECONDS = Long.getLong("cluster.ready.seconds", 90);

  private final Launcher launcher;
  private final Path dir;
  private final Map<String, String> environment;
  private volatile IntFunction<String> hosts;

  RealCluster(
      Launcher launcher,
      Path dir,
      IntFunction<String> hosts,
      int port,
      Map<Integer, String> cookies,
      Map<String, String> environment) {
    super(port, cookies, () -> LogExcerpts.of(dir));
    this.launcher = launcher;
    this.dir = dir;
    this.hosts = hosts;
    this.environment = Map.copyOf(environment);
  }

  /** True if this user can create machines on this host, which needs root. */
  public static boolean hasMachines() {
    try {
      return Shell.works(machineScript(), "check");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted during the check for machines", e);
    }
  }

  /** The path of {@code dev/machine.sh}. */
  public static String machineScript() {
    return Path.of(System.getProperty("cluster.script")).resolveSibling("machine.sh").toString();
  }

  @Override
  public String url(int server) {
    return "http://" + host(server) + ":" + (port + server - 1);
  }

  /** The id of the server in the cluster. Not for servers with {@code --hosts}. */
  public String id(int server) {
    return host(server) + ":" + raftPort(server);
  }

  /** The address of the server's machine, or localhost. */
  String host(int server) {
    return hosts.apply(server);
  }

  int raftPort(int server) {
    return port + 1_000 + server - 1;
  }

  /**
   * Starts all servers, and waits until they are ready. After {@link #close}, they start with their
   * former files and ports.
   */
  RealCluster up(int servers, String... options) throws IOException, InterruptedException {
    launch(servers, options);
    try {
      if (!List.of(options).contains("--plain")) {
        awaitOnline(servers);
      }
    } catch (AssertionError | InterruptedException e) {
      close();
      throw e;
    }
    return this;
  }

  /** Like {@link #up}, for servers that are not expected to be ready. Waits until they answer. */
  public RealCluster launch(int servers, String... options)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of("up", "--servers", String.valueOf(servers), "--port", String.valueOf(port)));
    command.addAll(launcher.options(options));
    StartedClusters.add(dir, this::close);
    StartedClusters.CLUSTERS.incrementAndGet();
    StartedClusters.SERVERS.addAndGet(servers);
    try {
      script(command.toArray(new String[0]));
      if (command.contains("--machines")) {
        String first = URI.create(status(1).get("url").getAsString()).getHost();
        hosts = server -> first.substring(0, first.lastIndexOf('.') + 1) + server;
      }
    } catch (IOException e) {
      try {
        close();
      } catch (IOException notStopped) {
        // There is nothing to stop if no server was started.
        e.addSuppressed(notStopped);
      }
      throw e;
    }
    return this;
  }

  /** Zeppelin's directory of notes on server 1. */
  static Path notebook(Path dir) {
    return dir.resolve("n1/notebook");
  }

  /** Runs {@code dev/cluster.sh} and returns its output. An exception contains it, too. */
  public String script(String... arguments) throws IOException, InterruptedException {
    if (arguments[0].matches("start|boot|add")) {
      StartedClusters.SERVERS.incrementAndGet();
    }
    List<String> command = new ArrayList<>();
    command.add(System.getProperty("cluster.script"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--dir", dir.toString()));
    return execute(command);
  }

  /** Runs a command that may start servers of this cluster, and returns its output. */
  String execute(List<String> command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectErrorStream(true);
    // Changes the behaviour of Zeppelin's scripts.
    builder.environment().remove("CI");
    for (String variable : List.of("ZEPPELIN_JAVA_OPTS", "ZEPPELIN_INTP_JAVA_OPTS")) {
      builder.environment().putIfAbsent(variable, FAST_START);
    }
    builder.environment().put("CLUSTER_TURNS", TURNS);
    builder.environment().putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + ":\n" + output);
    }
    return output;
  }

  /** Logs a user in at the first servers. The returned object sends its requests as this user. */
  RealCluster as(int servers, String userName, String password)
      throws IOException, InterruptedException {
    // Zeppelin ends the session whose cookie comes with a login.
    RealCluster nobody = launcher.at(dir, hosts, port, environment);
    return new RealCluster(
        launcher, dir, hosts, port, nobody.logIn(servers, userName, password), environment);
  }

  /** The process id of the server. */
  long pid(int server) throws IOException, InterruptedException {
    return status(server).get("pid").getAsLong();
  }

  /** The entry of the server in {@code cluster.sh status --json}. */
  JsonObject status(int server) throws IOException, InterruptedException {
    JsonArray servers = new Gson().fromJson(script("status", "--json"), JsonArray.class);
    return servers.get(server - 1).getAsJsonObject();
  }

  /** The note files that the process of the server has open. Linux only. */
  List<String> openNoteFiles(int server) throws IOException, InterruptedException {
    List<String> open = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Path.of("/proc", String.valueOf(pid(server)), "fd"))) {
      for (Path file : files) {
        try {
          String target = Files.readSymbolicLink(file).toString();
          if (target.contains(".zpln")) {
            open.add(target);
          }
        } catch (NoSuchFileException e) {
          // The file was closed after the directory was listed.
          continue;
        }
      }
    }
    return open;
  }

  /** The content of the log file of the server. */
  String log(int server) throws IOException {
    return Files.readString(dir.resolve("n" + server).resolve("logs").resolve("zeppelin.log"));
  }

  /**
   * Waits until each of the first servers says that it is ready: it has a valid lease, is not being
   * drained, and can save and remove notes. Needs no login. Call this after a fault.
   */
  public void awaitOnline(int servers) throws IOException, InterruptedException {
    await(
        servers + " ready servers",
        READY_SECONDS,
        LAST_POLL_MILLIS,
        () -> obstacle(servers),
        String::isEmpty);
  }

  /** The answer of the first server that is not ready; empty if all are. */
  private String obstacle(int servers) throws IOException, InterruptedException {
    for (int server = 1; server <= servers; server++) {
      HttpResponse<String> answer = health(server, "readiness");
      if (answer.statusCode() != 200) {
        return "server " + server + ": " + answer.statusCode() + " " + answer.body();
      }
    }
    return "";
  }

  /** A directory with the files of all saved notes. The server opens no note for this. */
  Path storedNotes(int server) throws IOException, InterruptedException {
    Path backup = dir.resolve("backup-" + server);
    if (Files.exists(dir.resolve("n1/conf/shiro.ini"))) {
      ClosedFolder.at(backup);
    }
    post(server, "/cluster/backup", Map.of("directory", backup.toString()));
    return backup.resolve("notebook");
  }

  @Override
  public void close() throws IOException {
    try {
      // Nobody uses the files of the servers afterwards, so they need no orderly end.
      script("down", "--kill");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while the servers were being stopped", e);
    } finally {
      StartedClusters.remove(dir);
    }
  }
}
