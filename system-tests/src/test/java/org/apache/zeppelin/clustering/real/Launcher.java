// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.ports.FreePorts;

/**
 * Starts the real servers of tests, chaos, the comparison and benchmarks. Immutable.
 *
 * <p>With logins, machines with an odd number confine processes with bubblewrap, and the others
 * with Landlock.
 */
public final class Launcher {

  /** For servers with the defaults of the module. */
  public static final Launcher USUAL = with();

  /** Names the JDK of the servers for the scripts in {@code dev}. The default is JAVA_HOME. */
  static final String JAVA_VARIABLE = "SERVER_JAVA_HOME";

  /** The JDK of the servers, their interpreter processes and the command line. */
  static final String JAVA =
      Stream.of(JAVA_VARIABLE, "JAVA_HOME")
          .map(name -> System.getenv().getOrDefault(name, ""))
          .filter(home -> !home.isEmpty())
          .findFirst()
          .orElse(System.getProperty("java.home"));

  /** The Zeppelin to test, from {@code -Dcluster.zeppelin=DIR}. Empty for the one of the build. */
  private static final String ZEPPELIN = System.getProperty("cluster.zeppelin", "");

  /** Settings of all servers of this JVM, from {@code -Dcluster.settings=NAME=VALUE,...}. */
  private static final String SETTINGS = System.getProperty("cluster.settings", "");

  private final List<Unusual> exceptions;

  private Launcher(List<Unusual> exceptions) {
    this.exceptions = exceptions;
  }

  /** For servers with these exceptions. The settings of a test have precedence. */
  public static Launcher with(Unusual... exceptions) {
    return new Launcher(List.of(exceptions));
  }

  /** Starts servers with options of {@code cluster.sh up}, and waits until they are ready. */
  public RealCluster up(Path dir, int servers, String... options)
      throws IOException, InterruptedException {
    return up(dir, servers, Map.of(), options);
  }

  /** Starts servers with additional environment variables. */
  public RealCluster up(Path dir, int servers, Map<String, String> environment, String... options)
      throws IOException, InterruptedException {
    return plan(dir, servers, environment).up(servers, options);
  }

  /** Starts each server on its own machine. See {@link RealCluster#hasMachines}. */
  public RealCluster onMachines(Path dir, int servers, String... options)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(options));
    all.add("--machines");
    return up(dir, servers, all.toArray(new String[0]));
  }

  /** Chooses the ports, and starts nothing. */
  RealCluster plan(Path dir, int servers, Map<String, String> environment) throws IOException {
    return at(dir, server -> "localhost", freePorts(servers), environment);
  }

  /** For servers with given addresses. Starts nothing. */
  public RealCluster at(
      Path dir, IntFunction<String> hosts, int port, Map<String, String> environment) {
    return new RealCluster(this, dir, hosts, port, Map.of(), environment);
  }

  /** All options of {@code cluster.sh up} for a test with these. */
  List<String> options(String... own) {
    List<String> settings = new ArrayList<>(List.of(SETTINGS.split(",")));
    settings.remove("");
    exceptions.forEach(exception -> settings.addAll(exception.settings));
    List<String> all = new ArrayList<>();
    settings.forEach(setting -> all.addAll(List.of("--set", setting)));
    all.addAll(List.of(own));
    if (!ZEPPELIN.isEmpty() && !all.contains("--zeppelin")) {
      all.addAll(List.of("--zeppelin", ZEPPELIN));
    }
    return all;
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
}
