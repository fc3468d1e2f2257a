// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.RpcSockets;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;

/**
 * Entry point of the JVM through which the command line calls the service port of the server on
 * this machine. It uses the secret or key of that server, as another server would.
 */
@TouchesZeppelin("find the address of the server on this machine")
public final class ServiceRelay {

  private static final long ANSWER_MILLIS = 15_000;
  private static final Gson GSON = new Gson();

  private ServiceRelay() {}

  /**
   * Prints a line of JSON with the server's {@code id} and web {@code port}. Then reads requests
   * from the standard input, and prints a line with the answer to each. Any line can have a {@code
   * problem} instead.
   *
   * <p>A request is a line with an encoded path below {@code /api/cluster/} to inspect, or with
   * {@code METHOD PATH SECONDS BODY} to administer. The seconds limit the wait.
   */
  public static void main(String[] arguments) throws IOException {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    // Zeppelin's settings for its log can print to the console.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    try {
      relay(ClusterSettings.read(Releases.present().configuration()), out);
    } catch (RuntimeException e) {
      out.println(problem("Cannot use the settings of the server: " + e.getMessage()));
    } finally {
      // Threads of Zeppelin's libraries could prevent the end of the JVM.
      System.exit(0);
    }
  }

  private static void relay(ClusterSettings settings, PrintStream out) throws IOException {
    // A server that has just been started may have no identity yet.
    Supplier<ClusterIdentity> identity = () -> MetadataServer.storedIdentity(settings.config());
    RpcSockets sockets =
        ClusterTls.open(settings.security())
            .map(tls -> RpcSockets.tls(tls, caller -> false))
            .orElseGet(RpcSockets::plain)
            .of(identity, caller -> false);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (RpcClients clients = new RpcClients(settings.config(), sockets, System::nanoTime)) {
      out.println(GSON.toJson(Map.of("id", settings.self(), "port", settings.webPort())));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        out.println(ask(clients, settings, line.split(" ", 4)));
      }
    }
  }

  private static String ask(RpcClients clients, ClusterSettings settings, String[] words) {
    boolean inspects = words.length == 1;
    URI request = URI.create("/" + words[inspects ? 0 : 1]);
    String path = request.getPath().substring(1);
    String query = Objects.requireNonNullElse(request.getRawQuery(), "");
    String host = settings.ownHost();
    int port = settings.servicePort();
    try {
      if (inspects) {
        return clients.callIdempotent(
            host, port, ANSWER_MILLIS, server -> server.inspect(path, query));
      }
      long millis = Duration.ofSeconds(Long.parseLong(words[2])).toMillis();
      return clients.call(
          host, port, millis, server -> server.administer(words[0], path, words[3]));
    } catch (TException e) {
      return problem(
          "Cannot ask "
              + settings.self()
              + " on this machine: "
              + e.getMessage()
              + ". Check that Zeppelin runs, and read its log");
    }
  }

  private static String problem(String sentence) {
    return GSON.toJson(Map.of("problem", sentence));
  }
}
