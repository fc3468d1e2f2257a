// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.shaded.thrift.TApplicationException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls other servers by their id. Thread-safe; a call blocks its thread. */
public final class Peers {

  private static final Logger LOGGER = LoggerFactory.getLogger(Peers.class);
  private static final long RETRY_PAUSE_MILLIS = 100;

  private final Metadata metadata;
  private final RpcClients clients;

  public Peers(Metadata metadata, RpcClients clients) {
    this.metadata = metadata;
    this.clients = clients;
  }

  /**
   * Calls the server with this id.
   *
   * @throws UnavailableException if the server is not online
   * @throws TException if the call itself throws it, or the server cannot be reached
   */
  public <R> R call(String serverId, long timeoutMillis, RpcCall<R> call) throws TException {
    ServerEntry server = entry(serverId);
    return clients.call(server.getHost(), server.getServicePort(), timeoutMillis, call);
  }

  /**
   * Like {@link #call}, for calls that can safely run twice. They are retried if the connection was
   * broken.
   */
  public <R> R callIdempotent(String serverId, long timeoutMillis, RpcCall<R> call)
      throws TException {
    ServerEntry server = entry(serverId);
    return clients.callIdempotent(server.getHost(), server.getServicePort(), timeoutMillis, call);
  }

  /**
   * Like {@link #callIdempotent}, but retries until the server answers.
   *
   * @param what the content of the call, for the log
   * @param needed returns false when no attempt must follow
   * @param call must not return null
   * @return empty if the server has not answered before the call was no longer needed
   * @throws TException {@link RefusedException} or {@link TApplicationException}: the server
   *     refuses the call, and would refuse it again
   */
  public <R> Optional<R> callUntilAnswered(
      String serverId, long timeoutMillis, String what, BooleanSupplier needed, RpcCall<R> call)
      throws TException {
    boolean reported = false;
    while (needed.getAsBoolean()) {
      try {
        return Optional.of(callIdempotent(serverId, timeoutMillis, call));
      } catch (RefusedException | TApplicationException e) {
        throw e;
      } catch (TException e) {
        if (!reported) {
          LOGGER.warn("{} not delivered, retrying server={}", what, serverId, e);
          reported = true;
        }
      }
      try {
        TimeUnit.MILLISECONDS.sleep(RETRY_PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /**
   * Calls all other servers at the same time. Returns when each has answered or failed, so that a
   * server that does not answer costs the timeout once.
   *
   * @param serverId id of this server
   * @param failed receives the id of each server that did not answer, and why; called from any
   *     thread
   * @return the answers by server id
   */
  public <R> Map<String, R> callOthers(
      String serverId, long timeoutMillis, RpcCall<R> call, BiConsumer<String, TException> failed) {
    Map<String, R> answers = Collections.synchronizedMap(new TreeMap<>());
    DaemonThreads.forEach(
        "cluster-calls",
        others(serverId),
        server -> {
          try {
            answers.put(server, callIdempotent(server, timeoutMillis, call));
          } catch (TException e) {
            failed.accept(server, e);
          }
        });
    return answers;
  }

  /** Returns the server's entry in the local copy of the metadata. */
  public ServerEntry entry(String serverId) throws UnavailableException {
    return metadata
        .local()
        .value(Schema.SERVERS, serverId)
        .orElseThrow(() -> new UnavailableException("server " + serverId + " is not online"));
  }

  /**
   * Returns whether the server has a session, according to the local copy of the metadata. It may
   * be a new session: the server may have restarted.
   */
  public boolean isListed(String serverId) {
    return metadata.local().has(Schema.SERVERS, serverId);
  }

  /** Returns the ids of all servers that are online, except this one. */
  public List<String> others(String serverId) {
    return metadata.local().rows(Schema.SERVERS).stream()
        .map(Row::id)
        .filter(id -> !id.equals(serverId))
        .collect(Collectors.toList());
  }

  /** Returns whether the session is open and its server is not being drained. */
  public boolean online(String session) {
    return metadata
        .local()
        .session(session)
        .flatMap(open -> metadata.local().row(Schema.SERVERS, open.getOwner()))
        .filter(entry -> entry.value().getState() == ServerState.ONLINE)
        .isPresent();
  }

  /** Returns whether the session is open, according to the local copy of the metadata. */
  public boolean sessionOpen(String session) {
    return metadata.local().session(session).isPresent();
  }
}
