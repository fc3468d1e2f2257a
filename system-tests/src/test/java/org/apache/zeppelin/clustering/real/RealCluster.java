// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.ports.FreePorts;

/**
 * Starts real Zeppelin servers with {@code dev/cluster.sh}, each in its own JVM. {@link #close}
 * kills them.
 */
public final class RealCluster extends ZeppelinClient implements AutoCloseable {

  /** The Zeppelin to test, from {@code -Dcluster.zeppelin=DIR}. Empty for the one of the build. */
  private static final String ZEPPELIN = System.getProperty("cluster.zeppelin", "");

  /**
   * A file that {@code dev/cluster.sh} locks for each start, from {@code -Dcluster.turns=FILE}. A
   * start uses all processors. Several at once could delay the heartbeats of the servers of other
   * tests until their leases end.
   */
  private static final String TURNS = System.getProperty("cluster.turns", "");

  /**
   * Settings of all test servers, from {@code -Dcluster.settings=NAME=VALUE,...}. Those of a test
   * have precedence. Tests count processes, so none is warmed. They choose the owners of notes, so
   * none moves to its page. Benchmarks do not set the property.
   */
  private static final String SETTINGS =
      System.getProperties().containsKey("cluster.settings")
          ? "zeppelin.cluster.warm=false,zeppelin.cluster.note.move.ms=0,"
              + System.getProperty("cluster.settings")
          : "";

  /**
   * JVM options for test servers and their processes. They spend most of their time starting, which
   * takes half as long without the C2 compiler. A test with options of its own adds these.
   */
  static final String FAST_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  /** For benchmarks: starts JVMs without the options that make test servers start faster. */
  static final Map<String, String> USUAL_JVMS =
      Map.of("ZEPPELIN_JAVA_OPTS", "", "ZEPPELIN_INTP_JAVA_OPTS", "");

  /** The setting for servers that share the directory {@code notebook} of the cluster. */
  public static final String SHARED_STORAGE = "zeppelin.cluster.notes.storage=shared";

  /** The setting for benchmarks that choose the owner of a note: it does not move to its page. */
  static final String FIXED_OWNERS = "zeppelin.cluster.note.move.ms=0";

  private final Path dir;
  private final Map<String, String> environment;

  /** The address of a machine without its last number; empty for servers without machines. */
  private volatile String subnet = "";

  private RealCluster(
      Path dir, int port, Map<Integer, String> cookies, Map<String, String> environment) {
    super(port, cookies, () -> LogExcerpts.of(dir));
    this.environment = Map.copyOf(environment);
    this.dir = dir;
  }

  /** Starts servers with options of {@code cluster.sh up}, and waits until they answer. */
  public static RealCluster up(Path dir, int servers, String... options)
      throws IOException, InterruptedException {
    return up(dir, servers, Map.of(), options);
  }

  /** Starts servers with additional environment variables. */
  public static RealCluster up(
      Path dir, int servers, Map<String, String> environment, String... options)
      throws IOException, InterruptedException {
    return plan(dir, servers, environment).up(servers, options);
  }

  /** Starts each server on its own machine, with {@code --machines}. See {@link #hasMachines}. */
  public static RealCluster onMachines(Path dir, int servers, String... options)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(options));
    all.add("--machines");
    return up(dir, servers, all.toArray(new String[0]));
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
    return subnet.isEmpty() ? "localhost" : subnet + server;
  }

  /** Chooses the ports, and starts nothing. */
  static RealCluster plan(Path dir, int servers, Map<String, String> environment)
      throws IOException {
    return new RealCluster(dir, freePorts(servers), Map.of(), environment);
  }

  /** For servers whose stored data contain their addresses. Starts nothing. */
  static RealCluster at(Path dir, int port, Map<String, String> environment) {
    return new RealCluster(dir, port, Map.of(), environment);
  }

  int raftPort(int server) {
    return port + 1_000 + server - 1;
  }

  /** Starts all servers. After {@link #close}, they start with their former files and ports. */
  RealCluster up(int servers, String... options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.addAll(
        List.of("up", "--servers", String.valueOf(servers), "--port", String.valueOf(port)));
    for (String setting : SETTINGS.split(",")) {
      if (!setting.isEmpty()) {
        command.addAll(List.of("--set", setting));
      }
    }
    command.addAll(List.of(options));
    if (!ZEPPELIN.isEmpty() && !command.contains("--zeppelin")) {
      command.addAll(List.of("--zeppelin", ZEPPELIN));
    }
    StartedClusters.add(dir, this::close);
    StartedClusters.CLUSTERS.incrementAndGet();
    StartedClusters.SERVERS.addAndGet(servers);
    try {
      script(command.toArray(new String[0]));
      if (command.contains("--machines")) {
        String first = URI.create(status(1).get("url").getAsString()).getHost();
        subnet = first.substring(0, first.lastIndexOf('.') + 1);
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

  /** Zeppelin's directory of notes on server 1, for a test that works with both storages. */
  static Path notebook(Path dir) {
    return (hasOwnStorageByDefault() ? dir.resolve("n1") : dir).resolve("notebook");
  }

  /** False with {@code -Dtest.storage=shared}. */
  public static boolean hasOwnStorageByDefault() {
    return !SETTINGS.contains(SHARED_STORAGE);
  }

  /**
   * Finds a port P for which P.., P+1000.. (Raft) and P+2000.. (service ports) are free, and
   * reserves the first of each, so that no other test JVM chooses them.
   */
  private static int freePorts(int servers) throws IOException {
    Random random = new Random();
    for (int attempt = 0; attempt < 1_000; attempt++) {
      int port = 20_000 + 10 * random.nextInt(900);
      boolean free = true;
      for (int offset = 0; free && offset < 3_000; offset += 1_000) {
        free = FreePorts.reserve(port + offset);
        for (int n = 1; free && n < servers; n++) {
          free = FreePorts.isFree(port + offset + n);
        }
      }
      if (free) {
        return port;
      }
    }
    throw new IOException("No free ports between 20000 and 32000");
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

  /** Like {@link #as}, but repeats the login until servers that have just started accept it. */
  RealCluster asSoonAsPossible(int servers, String userName, String password)
      throws IOException, InterruptedException {
    return await("login of " + userName, () -> as(servers, userName, password), user -> true);
  }

  /** Logs a user in at the first servers. The returned object sends its requests as this user. */
  RealCluster as(int servers, String userName, String password)
      throws IOException, InterruptedException {
    RealCluster user = new RealCluster(dir, port, logIn(servers, userName, password), environment);
    user.subnet = subnet;
    return user;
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
   * Waits until the cluster has this number of servers, all are online, and their notes are
   * imported. Before that, no note can be removed.
   */
  public void awaitOnline(int servers) throws IOException, InterruptedException {
    awaitSessions(servers);
    if (sharesStorage()) {
      for (int server = 1; server <= servers; server++) {
        int asked = server;
        await(
            "the first listing on server " + server,
            () -> health(asked, "readiness").body(),
            body -> !body.contains("The storage of notes is not ready"));
      }
    } else {
      await(
          "the end of the import",
          () -> servers(1),
          all -> all.stream().allMatch(NoteBackups::isImported));
    }
  }

  private boolean sharesStorage() throws IOException {
    return Files.readString(dir.resolve("n1/conf/zeppelin-site.xml")).contains(">shared<");
  }

  /** A directory with the files of all saved notes. The server opens no note for this. */
  Path storedNotes(int server) throws IOException, InterruptedException {
    if (sharesStorage()) {
      return dir.resolve("notebook");
    }
    Path backup = dir.resolve("backup-" + server);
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
