// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A real Docker or Kubernetes of {@code dev/rig.sh}, with the substitute for Zeppelin's image and
 * the unpacked archive of the module. Scripts run in that archive. {@link #close} removes all.
 *
 * <p>Without cgroup v1, {@code RIG_DOCKER_SOCKET=/var/run/docker.sock} in the environment selects a
 * Docker that already runs. {@code DockerIT} then needs the ports 8081 to 8083. The output of all
 * pods, also of deleted ones, is in {@code DIR/log/kept}.
 */
final class Rig implements AutoCloseable {

  private static final String SCRIPT = Released.ROOT.resolve("dev/rig.sh").toString();

  /** Of a Docker that already runs, for machines that cannot run the box; usually empty. */
  private static final String SOCKET = System.getenv().getOrDefault("RIG_DOCKER_SOCKET", "");

  /** For each command. The first start installs the packages. */
  private static final long LIMIT_MINUTES = 15;

  private final Path dir;
  private final Map<String, String> variables = new ConcurrentHashMap<>();

  private Rig(Path dir) {
    this.dir = dir;
  }

  /** Starts Docker, or skips the test if this machine cannot run it. */
  static Rig docker() throws IOException, InterruptedException {
    return SOCKET.isEmpty() ? inBox() : start("--docker", SOCKET);
  }

  /** Starts Docker and Kubernetes, or skips the test if this machine cannot run them. */
  static Rig kubernetes() throws IOException, InterruptedException {
    return inBox("--kubernetes");
  }

  private static Rig inBox(String... options) throws IOException, InterruptedException {
    Result check = execute(List.of(SCRIPT, "check"), null);
    assumeTrue(check.output.strip(), check.status == 0);
    return start(options);
  }

  private static Rig start(String... options) throws IOException, InterruptedException {
    long pid = ProcessHandle.current().pid();
    // The usual temporary directory can be a tmpfs, which is too small for images.
    Rig rig = new Rig(Path.of("/var/tmp", "rig-" + pid + "-" + System.nanoTime()));
    List<String> up = rig.command("up", options);
    up.addAll(List.of("--owner", String.valueOf(pid)));
    execute(up, null).success();
    StartedClusters.add(rig.dir, rig::close);
    String release = System.getProperty("cluster.zeppelin", "");
    String zeppelin = release.isEmpty() ? System.getProperty("zeppelin.home") : release;
    execute(rig.command("base", zeppelin), null).success();
    rig.unpack("archive", "022");
    return rig;
  }

  /** The unpacked archive. It has the same path for the test and for scripts. */
  Path archive() {
    return dir.resolve("work/archive");
  }

  /** Unpacks the archive of the build into a new folder beside {@link #archive}. */
  void unpack(String folder, String umask) throws IOException, InterruptedException {
    String jar = Path.of(System.getProperty("cluster.jar")).getFileName().toString();
    Path file = Released.ROOT.resolve("distribution/target/" + jar.replace(".jar", "-bin.tar.gz"));
    String script = "umask $1; mkdir \"$0\"; tar -xz --strip-components=1 -C \"$0\"";
    execute(command("run", "sh", "-ec", script, folder, umask), file).success();
  }

  /** Copies a file of this machine. A relative target is in the archive. */
  void copy(Path source, String target) throws IOException, InterruptedException {
    String path = archive().resolve(target).toString();
    execute(command("run", "sh", "-c", "cat >\"$0\"", path), source).success();
  }

  /** Creates or replaces a file. A relative path is in the archive. */
  void write(String target, String text) throws IOException, InterruptedException {
    Path file = Files.createTempFile("rig", ".txt");
    try {
      copy(Files.writeString(file, text), target);
    } finally {
      Files.delete(file);
    }
  }

  /** Sets a variable for all later scripts. */
  void export(String name, String value) {
    variables.put(name, value);
  }

  /** Runs a script as the user 1000, and returns its output. Fails if one of its commands fails. */
  String sh(String script) throws IOException, InterruptedException {
    return bash("run", "-ec", script).success();
  }

  String shAsRoot(String script) throws IOException, InterruptedException {
    return bash("run-as-root", "-ec", script).success();
  }

  /** Runs a script as the shell of a person does, which goes on after a failed command. */
  Result attempt(String script) throws IOException, InterruptedException {
    return bash("run", "-c", script);
  }

  private Result bash(String action, String options, String script)
      throws IOException, InterruptedException {
    List<String> command = command(action, "env", "--chdir=" + archive());
    variables.forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(List.of("bash", options, script));
    return execute(command, null);
  }

  /** Relays a port of a loopback address of this machine to {@code ADDRESS:PORT} in the rig. */
  void forward(String host, int port, String target) throws IOException, InterruptedException {
    execute(command("forward", host + ":" + port, target), null).success();
  }

  /** A client for the servers at these {@code ADDRESS:PORT}s in the rig. Needs no closing. */
  RealCluster cluster(List<String> servers) throws IOException, InterruptedException {
    RealCluster cluster = Launcher.USUAL.plan(dir, servers.size(), Map.of());
    for (int n = 0; n < servers.size(); n++) {
      forward("127.0.0.1", cluster.port + n, servers.get(n));
    }
    return cluster;
  }

  /** A client for the servers that {@link #docker} publishes at this port and the next ones. */
  RealCluster published(int port, int servers) throws IOException, InterruptedException {
    if (!SOCKET.isEmpty()) {
      return Launcher.USUAL.at(dir, server -> "localhost", port, Map.of());
    }
    List<String> addresses = new ArrayList<>();
    for (int n = 0; n < servers; n++) {
      addresses.add("127.0.0.1:" + (port + n));
    }
    return cluster(addresses);
  }

  @Override
  public void close() throws IOException {
    try {
      StartedClusters.remove(dir);
      execute(command("down"), null).success();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while the rig was being removed", e);
    }
  }

  private List<String> command(String action, String... arguments) {
    List<String> command = new ArrayList<>(List.of(SCRIPT, action, dir.toString()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** The output goes to a file, because a process in the background would keep a pipe open. */
  private static Result execute(List<String> command, Path input)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("rig", ".out");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectInput((input == null ? Path.of("/dev/null") : input).toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
        process.destroyForcibly();
      }
      int status = process.waitFor();
      return new Result(
          command, status, new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
    } finally {
      Files.delete(output);
    }
  }

  /** The exit status of a script, and both its streams of output. */
  static final class Result {
    final int status;
    final String output;
    private final List<String> command;

    private Result(List<String> command, int status, String output) {
      this.command = command;
      this.status = status;
      this.output = output;
    }

    /** The output. Fails unless the status is 0. */
    String success() {
      if (status != 0) {
        throw new AssertionError(this);
      }
      return output;
    }

    @Override
    public String toString() {
      return String.join(" ", command) + "\nended with " + status + ":\n" + output;
    }
  }
}
