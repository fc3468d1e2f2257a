// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.rpc.KeepAlive;
import org.apache.zeppelin.clustering.rpc.TunnelClients;
import org.apache.zeppelin.clustering.rpc.TunnelRefusedException;
import org.apache.zeppelin.clustering.rpc.TunnelRefusedException.Reason;
import org.apache.zeppelin.clustering.rpc.TunnelRequest;
import org.apache.zeppelin.clustering.rpc.TunnelTargets;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects this server to interpreter processes on other machines, over TLS through a server there.
 * Also decides to which processes on this machine other servers may connect. Thread-safe.
 */
public final class ProcessConnector implements TunnelTargets, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessConnector.class);
  private static final int CONNECT_TIMEOUT_MILLIS = 4_000;
  private static final long PAUSE_MILLIS = 50;
  private static final long APPLY_MILLIS = 1_000;

  /** How long to wait for a server on the process's machine if unencrypted calls are forbidden. */
  private static final long RETURN_MILLIS = 60_000;

  private final String serverId;
  private final Machine machine;
  private final Supplier<MetadataView> metadata;
  private final ProcessTls tls;
  private final TunnelClients tunnels;
  private final long patienceMillis;
  private final LongSupplier nanoTicker;

  /**
   * @param metadata the metadata as this server has applied them
   * @param patienceMillis how long to try servers that can forward the connection; must be longer
   *     than it takes until a lost server's session ends
   */
  public ProcessConnector(
      String serverId,
      Machine machine,
      Supplier<MetadataView> metadata,
      ProcessTls tls,
      TunnelClients tunnels,
      long patienceMillis,
      LongSupplier nanoTicker) {
    this.serverId = serverId;
    this.machine = machine;
    this.metadata = metadata;
    this.tls = tls;
    this.tunnels = tunnels;
    this.patienceMillis = patienceMillis;
    this.nanoTicker = nanoTicker;
  }

  /** True if calls to a process on that host must use {@link #connect}. */
  public boolean handles(String processHost) {
    return tls != ProcessTls.OFF && !machine.has(processHost);
  }

  /**
   * Connects to the group's process at the given address.
   *
   * @param wanted false when the connection is no longer needed
   * @throws IOException when no connection is possible; the message is for the user
   */
  public ProcessConnection connect(
      String interpreterGroupId, String host, int port, BooleanSupplier wanted) throws IOException {
    long begin = nanoTicker.getAsLong();
    Row<ProcessEntry> process = process(interpreterGroupId, host, port, wanted);
    while (true) {
      IOException failure = null;
      for (ServerEntry carrier : carriers(process.value())) {
        try {
          return ProcessConnection.over(
              tunnels.open(
                  carrier.getId(),
                  carrier.getHost(),
                  carrier.getServicePort(),
                  new TunnelRequest(serverId, interpreterGroupId, process.epoch())));
        } catch (TunnelRefusedException e) {
          if (e.reason() == Reason.SILENT) {
            throw e;
          }
          failure = e.reason() == Reason.ELSEWHERE ? failure : e;
        } catch (IOException e) {
          LOGGER.debug("Tunnel not opened server={}", carrier.getId(), e);
          failure = e;
        }
      }
      boolean nobodyThere = failure == null;
      if (nobodyThere && tls == ProcessTls.PREFER) {
        return inClear(host, port);
      }
      long patience = nobodyThere ? RETURN_MILLIS : patienceMillis;
      long waited = TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - begin);
      if (!wanted.getAsBoolean() || waited >= patience) {
        throw nobodyThere ? forbidden(host) : failure;
      }
      pause();
      process = process(interpreterGroupId, host, port, wanted);
    }
  }

  private static IOException forbidden(String host) {
    return new IOException(
        "no server of the cluster runs on "
            + host
            + ", and unencrypted calls are forbidden (zeppelin.cluster.interpreter.tls): start a "
            + "server on that machine");
  }

  /**
   * Returns the entry of the process. Waits briefly for a new process, because this server may not
   * have applied the log up to its start.
   */
  private Row<ProcessEntry> process(
      String interpreterGroupId, String host, int port, BooleanSupplier wanted) throws IOException {
    long end = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(APPLY_MILLIS);
    while (true) {
      Optional<Row<ProcessEntry>> process =
          entry(interpreterGroupId).filter(e -> isAt(e.value(), host, port));
      if (process.isPresent()) {
        return process.get();
      }
      if (!wanted.getAsBoolean() || end - nanoTicker.getAsLong() <= 0) {
        throw new IOException("the process has ended");
      }
      pause();
    }
  }

  /** Closes the connections through a server whose session has ended. */
  public void cut(String carrier) {
    tunnels.cut(carrier);
  }

  /** Closes all connections through other servers. */
  @Override
  public void close() {
    tunnels.close();
  }

  /** Connects directly, without TLS. */
  public static ProcessConnection inClear(String host, int port) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      // A run sends nothing while it waits, and a firewall can reset only the other side.
      KeepAlive.set(socket);
      socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
      return ProcessConnection.inClear(socket);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Servers that can forward a connection to the process. Those whose host has an address in common
   * with the process come first. Then comes its manager, which may run on the same machine under
   * another address.
   */
  private List<ServerEntry> carriers(ProcessEntry process) {
    List<ServerEntry> others =
        metadata.get().rows(Schema.SERVERS).stream()
            .map(Row::value)
            .filter(server -> !server.getId().equals(serverId))
            .collect(Collectors.toList());
    return Stream.concat(
            others.stream().filter(server -> Machine.same(server.getHost(), process.getHost())),
            others.stream().filter(server -> server.getId().equals(process.getManager())))
        .distinct()
        .collect(Collectors.toList());
  }

  private Optional<Row<ProcessEntry>> entry(String interpreterGroupId) {
    return metadata.get().row(Schema.PROCESSES, interpreterGroupId);
  }

  private static boolean isAt(ProcessEntry process, String host, int port) {
    return process.isSetHost() && process.getHost().equals(host) && process.getPort() == port;
  }

  private static void pause() throws IOException {
    Pause.of(PAUSE_MILLIS, "Interrupted while connecting to an interpreter process");
  }

  @Override
  public InetSocketAddress addressOf(TunnelRequest request) throws TunnelRefusedException {
    ProcessEntry process =
        entry(request.interpreterGroupId())
            .filter(entry -> entry.epoch() == request.epoch())
            .map(Row::value)
            .filter(ProcessEntry::isSetHost)
            .orElseThrow(
                () ->
                    new TunnelRefusedException(
                        Reason.UNKNOWN,
                        serverId + " has no metadata entry for interpreter process " + request));
    if (!machine.has(process.getHost())) {
      throw new TunnelRefusedException(
          Reason.ELSEWHERE,
          "the interpreter process "
              + request
              + " runs on "
              + process.getHost()
              + ", which is another machine");
    }
    return new InetSocketAddress(process.getHost(), process.getPort());
  }
}
