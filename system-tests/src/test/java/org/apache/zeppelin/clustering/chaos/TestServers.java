// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.real.Launcher;
import org.apache.zeppelin.clustering.real.Logins;
import org.apache.zeppelin.clustering.real.RealCluster;

/**
 * The servers of a trial, with their files and signals. Each has an agent that gives access to its
 * metadata.
 */
final class TestServers {

  private static final int CONNECT_MILLIS = 1_000;
  private static final int AGENT_PORT = 7777;
  private static final int HTTP_PORT = 18080;
  static final int RAFT_PORT = HTTP_PORT + 1000;

  private final RealCluster cluster;
  private final Path dir;
  private final Options options;
  private final Set<Browser> browsers = ConcurrentHashMap.newKeySet();
  private final Network network;
  private final Processes processes;

  /** The servers that are unavailable because of a fault, or that have not recovered from one. */
  private final Set<Integer> away = ConcurrentHashMap.newKeySet();

  TestServers(Path dir, Options options, Network network) {
    this.dir = dir;
    this.options = options;
    this.network = network;
    this.processes = new Processes(dir);
    this.cluster = Launcher.USUAL.at(dir, network::address, HTTP_PORT, environment());
  }

  int count() {
    return options.servers;
  }

  List<Integer> all() {
    return IntStream.rangeClosed(1, count()).boxed().collect(Collectors.toList());
  }

  Path dir() {
    return dir;
  }

  /** Returns the directory that the tool and all servers have at the same path. */
  Path shared() {
    return dir.resolve("shared");
  }

  Set<Integer> away() {
    return away;
  }

  String url(int server) {
    return cluster.url(server);
  }

  /** Returns the id of the server in the cluster. */
  String id(int server) {
    return network.host(server) + ":" + (RAFT_PORT + server - 1);
  }

  /** Returns the address of the agent in the server. */
  InetSocketAddress agentAddress(int server) {
    return new InetSocketAddress(network.address(server), AGENT_PORT);
  }

  /** Returns true if the Raft port of the server accepts connections. */
  boolean listens(int server) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(network.address(server), RAFT_PORT + server - 1), CONNECT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the interpreter processes of all servers. */
  Processes processes() {
    return processes;
  }

  int number(String id) {
    return all().stream().filter(n -> id(n).equals(id)).findFirst().orElse(0);
  }

  /** Returns the number of notes that existed before the first start. */
  int existingNotes() {
    return options.notes;
  }

  /** Returns the directory that server 1 imports at its first start. */
  Path notebook() {
    return dir.resolve("n1/notebook");
  }

  /** Moves a server's copy of all notes away from its disk, which is lost when the tool ends. */
  Path takeNotebookCopy(int server) throws IOException, InterruptedException {
    Path kept = dir.resolve("n" + server).resolve("notebook-copy");
    Shell.run("mv", raftDir(server).resolve("notebook-copy").toString(), kept.toString());
    return kept;
  }

  /** Returns zeppelin.cluster.dir of the server, which contains all metadata. */
  Path raftDir(int server) {
    return dir.resolve("n" + server).resolve("raft");
  }

  Path changes(int server) {
    return dir.resolve("n" + server).resolve("changes");
  }

  /** Returns the file with the time for which the machine of the server was suspended. */
  Path suspended(int server) {
    return dir.resolve("n" + server).resolve("suspended");
  }

  Path log(int server) {
    return dir.resolve("n" + server).resolve("logs").resolve("zeppelin.log");
  }

  /**
   * Starts all servers, each with its own disk for the metadata, and waits until they are ready.
   *
   * @param older jar of the module for the last server; empty for the same as on the others
   */
  void up(String older, Disks disks) throws IOException, InterruptedException {
    AgentJar.write(Files.createDirectories(shared()));
    Path shiro = dir.resolve("shiro.ini");
    Logins.writeWithStore(shiro);
    List<String> logins = new ArrayList<>(Files.readAllLines(shiro));
    for (int user = 1; user <= options.organizers; user++) {
      String login = TreeClients.login(user) + " = " + TreeClients.PASSWORD + ", guest";
      logins.add(logins.indexOf("[users]") + 1, login);
    }
    Files.write(shiro, logins);
    for (int n : all()) {
      Files.createDirectories(raftDir(n));
      disks.make(raftDir(n));
    }
    List<String> command = new ArrayList<>(network.options());
    if (!command.contains("--machines")) {
      command.add("--hosts");
      command.add(all().stream().map(network::address).collect(Collectors.joining(",")));
      command.addAll(List.of("--set", Settings.SECRET_FILE.key() + "=" + secret()));
    }
    command.addAll(List.of("--shiro", shiro.toString()));
    for (String setting :
        List.of(
            "zeppelin.notebook.cron.enable=true",
            "zeppelin.jobmanager.enable=true",
            // The paragraphs write only shared files, so no run needs to wait for its home.
            "zeppelin.cluster.placement.policy=least-loaded",
            // By default, newer Zeppelin releases accept browsers from localhost only.
            "zeppelin.server.allowed.origins=*",
            // Frequent snapshots, so that faults occur during some of them. With many notes,
            // each takes seconds.
            "zeppelin.cluster.snapshot.threshold=" + Math.max(400, options.notes / 10),
            // Users change their servers after a few seconds.
            "zeppelin.cluster.note.move.ms=500",
            "zeppelin.cluster.note.idle.ms=20000")) {
      command.addAll(List.of("--set", setting));
    }
    if (options.organizers > 0) {
      // Their notes are private from the first moment.
      command.addAll(List.of("--set", "zeppelin.notebook.public=false"));
    }

    // The notes are on the same small disks as the metadata.
    String reserve = "zeppelin.cluster.notes.free.min.bytes=8000000";
    command.addAll(List.of("--set", reserve));

    for (int n = 1; n <= count() && !older.isEmpty(); n++) {
      command.addAll(List.of("--module", n + ":" + older));
    }
    cluster.launch(count(), command.toArray(new String[0]));
    network.started();
    if (!older.isEmpty()) {
      upgradeAllButTheLast();
    }
    if (!awaitOnline()) {
      throw new IOException("the servers did not form a cluster: see " + dir);
    }
  }

  /** Returns false, and prints the reason, if a server does not become ready. */
  boolean awaitOnline() throws IOException, InterruptedException {
    try {
      cluster.awaitOnline(count());
      return true;
    } catch (AssertionError e) {
      System.err.println(e.getMessage());
      return false;
    }
  }

  /** A new cluster needs the same release on all its servers. */
  private void upgradeAllButTheLast() throws IOException, InterruptedException {
    for (int n = 1; n < count(); n++) {
      Path member = raftDir(n).resolve("member");
      // The older release raises the format after the first heartbeats of all servers.
      Shell.run(
          "timeout",
          "60",
          "sh",
          "-c",
          "until grep -q ^format= \"$0\"; do sleep 0.2; done",
          member.toString());
      command("kill", n);
      Files.delete(dir.resolve("module/" + n + "/zeppelin-cluster.jar"));
      start(n);
    }
  }

  /** The browsers of all clients that are connected to the servers. */
  Set<Browser> browsers() {
    return browsers;
  }

  private Map<String, String> environment() {
    String jvm = " " + String.join(" ", network.jvmOptions());
    return Map.of(
        "ZEPPELIN_MEM",
        options.heap(),
        "ZEPPELIN_JAVA_OPTS",
        options.jvm()
            + jvm
            // For FootprintWatch. On machines, install.sh has disabled it.
            + " -XX:-DisableAttachMechanism -javaagent:"
            + AgentJar.in(shared())
            + "="
            + AGENT_PORT
            + ",changes,suspended",
        "ZEPPELIN_INTP_MEM",
        "-Xmx256m",
        "ZEPPELIN_INTP_JAVA_OPTS",
        "-XX:+UseSerialGC -XX:TieredStopAtLevel=1" + jvm);
  }

  /**
   * Creates the shared secret. With it, the servers encrypt their connections, as in production.
   * Machines get one from dev/cluster.sh.
   */
  private Path secret() throws IOException {
    Path keys = Files.createDirectories(dir.resolve("keys"));
    return TestFiles.writePrivate(keys.resolve("secret"), UUID.randomUUID().toString());
  }

  /**
   * Starts the server again and waits until it answers. If it ends instead, the exception contains
   * its log.
   */
  void start(int server) throws IOException, InterruptedException {
    command("start", server);
  }

  /** Runs a command of {@code dev/cluster.sh} for one server or its machine. */
  void command(String name, int server, String... values) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(name, String.valueOf(server)));
    command.addAll(List.of(values));
    cluster.script(command.toArray(new String[0]));
  }

  /** Returns the folder in which {@code dev/machine.sh} has the state of the server's machine. */
  Path machine(int server) {
    return dir.resolve("machines/" + server);
  }

  /** Returns the pid of the server; 0 if it does not run. */
  long pid(int server) {
    try {
      Path file = dir.resolve("n" + server).resolve("pid");
      long pid = Long.parseLong(Files.readString(file).split(" ")[0]);
      return Processes.alive(pid) ? pid : 0;
    } catch (IOException e) {
      return 0;
    }
  }

  /** Sends a signal to the server if it runs. */
  void signal(int server, String signal) throws InterruptedException {
    long pid = pid(server);
    if (pid != 0) {
      Shell.works("kill", "-" + signal, String.valueOf(pid));
    }
  }

  /** Kills the server and waits until it has ended. */
  void kill(int server) throws InterruptedException {
    signal(server, "KILL");
    awaitEnd(server, 10);
  }

  void killAll() throws InterruptedException {
    for (int n : all()) {
      signal(n, "KILL");
    }
  }

  /** Ends all servers by SIGTERM. Returns false if one still runs after the time limit. */
  boolean stopAll(int seconds) throws InterruptedException {
    for (int n : all()) {
      signal(n, "TERM");
    }
    return Health.await(seconds, () -> all().stream().allMatch(n -> pid(n) == 0));
  }

  boolean awaitEnd(int server, int seconds) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (pid(server) != 0) {
      if (end - System.nanoTime() < 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
    return true;
  }

  /** Deletes all data in zeppelin.cluster.dir of the server. */
  void wipe(int server) throws IOException {
    Path top = raftDir(server);
    List<Path> all;
    try (Stream<Path> files = Files.walk(top)) {
      all = files.sorted(Comparator.reverseOrder()).collect(Collectors.toList());
    }
    for (Path each : all) {
      if (!each.equals(top)) {
        Files.delete(each);
      }
    }
  }

  /** Returns the log of the server from this position on. */
  String logSince(int server, long position) throws IOException {
    byte[] bytes = Files.readAllBytes(log(server));
    int from = (int) Math.min(position, bytes.length);
    return new String(bytes, from, bytes.length - from, UTF_8);
  }

  long logLength(int server) throws IOException {
    return Files.exists(log(server)) ? Files.size(log(server)) : 0;
  }
}
