// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.zeppelin.clustering.probe.PortRange;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.security.ClusterTls;

/** Checks of the connection to another server, and of its clock. */
final class PeerChecks {

  private static final int TIMEOUT_MILLIS = 5_000;

  /** Logins of another server are refused if the clocks differ by more than 5 minutes. */
  private static final long MAX_CLOCK_MILLIS = 60_000;

  private static final String FIREWALL =
      "Allow connections from this machine to this port in the firewalls, and check the address";

  private static final String NO_TAKEOVER = ", so a takeover of interpreter processes would fail";

  private final Probe probe;
  private final Optional<ClusterTls> tls;
  private final LongSupplier wallClock;
  private final Findings findings;

  /**
   * @param wallClock milliseconds since 1970
   */
  PeerChecks(Probe probe, Optional<ClusterTls> tls, LongSupplier wallClock, Findings findings) {
    this.probe = probe;
    this.tls = tls;
    this.wallClock = wallClock;
    this.findings = findings;
  }

  /**
   * Checks the ports of the module. A server that is not running is no problem.
   *
   * @param raftPort port in zeppelin.cluster.addr
   */
  void ports(String host, int raftPort, int servicePort) {
    Probe.Outcome raft = probe.probe(host, raftPort);
    Probe.Outcome service = probe.probe(host, servicePort);
    if (raft == Probe.Outcome.REFUSED && service == Probe.Outcome.REFUSED) {
      findings.note(host + ":" + raftPort + " is not running, so its ports were not checked");
      return;
    }
    report(raft, host + ":" + raftPort);
    report(service, host + ":" + servicePort);
    if (service == Probe.Outcome.ANSWERS && tls.isPresent()) {
      handshake(tls.get(), host, servicePort);
    }
  }

  /**
   * Checks the ports that only a takeover uses. Assumes that all servers have the same ranges.
   *
   * @param events the range of Zeppelin's event port
   * @param processes the range of the interpreter processes; empty if they run in pods
   */
  void takeover(String host, int raftPort, int webPort, String events, Optional<String> processes)
      throws IOException {
    if (probe.probe(host, raftPort) == Probe.Outcome.SILENT) {
      // Already reported.
      return;
    }
    // Zeppelin takes the first free port, before it opens its web port.
    if (passes(host, PortRange.EVENTS, events)
        && probe.probe(host, webPort) == Probe.Outcome.ANSWERS) {
      PortRange.of(events)
          .filter(
              range ->
                  IntStream.rangeClosed(range.first(), range.last())
                      .allMatch(port -> probe.probe(host, port) == Probe.Outcome.REFUSED))
          .ifPresent(
              any ->
                  findings.note(
                      host
                          + " refuses all ports of "
                          + PortRange.EVENTS
                          + ". Restart it with this range, or open the range in the firewall"));
    }
    if (processes.isPresent()) {
      passes(host, PortRange.PROCESSES, processes.get());
    }
  }

  /** A machine refuses a connection to an unused port, unless a firewall drops the packets. */
  private boolean passes(String host, String setting, String value) throws IOException {
    Optional<PortRange> range = PortRange.of(value);
    for (int port :
        range.isPresent() ? List.of(range.get().first(), range.get().last()) : List.of(anyPort())) {
      if (probe.probe(host, port) == Probe.Outcome.SILENT) {
        findings.problem(
            host
                + ":"
                + port
                + " does not answer ("
                + setting
                + (range.isPresent() ? "" : " has no bounds")
                + ")"
                + NO_TAKEOVER,
            PortRange.OPEN);
        return false;
      }
    }
    return true;
  }

  /** One of the ports that Zeppelin gets from the system if no range is set. */
  private static int anyPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  private void report(Probe.Outcome outcome, String port) {
    if (outcome == Probe.Outcome.SILENT) {
      findings.problem(port + " does not answer", "Check that its machine runs. " + FIREWALL);
    } else if (outcome == Probe.Outcome.REFUSED) {
      findings.problem(
          port + " refuses connections, although another port of this server accepts them",
          FIREWALL + ", and zeppelin.cluster.service.port on that server");
    }
  }

  private void handshake(ClusterTls own, String host, int port) {
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      plain.setSoTimeout(TIMEOUT_MILLIS);
      try (SSLSocket socket =
          (SSLSocket) own.newContext().getSocketFactory().createSocket(plain, host, port, true)) {
        socket.startHandshake();
      }
    } catch (SSLException e) {
      findings.problem(
          host
              + ":"
              + port
              + " has no certificate that this server trusts ("
              + e.getMessage()
              + ")",
          "Use the same secret file, or certificates of the same authority, on both servers, and"
              + " the same zeppelin.cluster.name");
    } catch (IOException e) {
      findings.problem(host + ":" + port + " closes the connection", FIREWALL);
    }
  }

  /**
   * Compares the clocks.
   *
   * @param web URL of Zeppelin on the other server
   */
  void clock(String web) throws IOException {
    HttpURLConnection request = (HttpURLConnection) new URL(web + "/api/version").openConnection();
    request.setConnectTimeout(TIMEOUT_MILLIS);
    request.setReadTimeout(TIMEOUT_MILLIS);
    request.setInstanceFollowRedirects(false);
    // 0 without an answer.
    long theirs = request.getDate();
    request.disconnect();
    long ahead = theirs - wallClock.getAsLong();
    if (theirs == 0) {
      findings.note("Clock not compared: " + web + " does not answer");
    } else if (Math.abs(ahead) > MAX_CLOCK_MILLIS) {
      findings.problem(
          "The clock of "
              + web
              + " is "
              + Math.abs(ahead) / 1_000
              + " s "
              + (ahead > 0 ? "ahead of" : "behind")
              + " the clock of this server",
          "Run a time service such as chrony on all servers");
    }
  }
}
