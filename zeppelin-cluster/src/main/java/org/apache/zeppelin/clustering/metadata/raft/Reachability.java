// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the other servers, so that a server without a majority can name those that are missing. In
 * a small cluster each server is polled once a second. The request is answered by Ratis, because a
 * paused process still accepts connections.
 */
final class Reachability {

  private static final int ASK_EVERY_MILLIS = 1_000;

  /** The time in which a server that answers again normally opens its session. */
  private static final long RETURN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final Logger LOG = LoggerFactory.getLogger(Reachability.class);

  /** A field, because Java's logging forgets a logger that nothing refers to, and its filter. */
  private static final java.util.logging.Logger CHANNELS =
      java.util.logging.Logger.getLogger(
          "org.apache.ratis.thirdparty.io.grpc.internal.ManagedChannelImpl");

  static {
    // gRPC would write this to the console at each poll. This class logs it once.
    CHANNELS.setFilter(line -> !String.valueOf(line.getMessage()).contains("Failed to resolve"));
  }

  private final String self;
  private final Supplier<List<String>> others;
  private final Supplier<? extends Collection<String>> voters;
  private final PollingSchedule turns = new PollingSchedule();
  private final PeerStatusClient statusClient;
  private final Consumer<PeerStatus> told;
  private final Consumer<String> back;

  /** Servers that do not answer. The value is true if the TLS handshake failed. */
  private final Map<String, Boolean> faults = new ConcurrentHashMap<>();

  /** When each server answered again or was added, if it has not failed since. */
  private final Map<String, Long> returnNanos = new ConcurrentHashMap<>();

  /** When each server has answered last. */
  private final Map<String, Long> answerNanos = new ConcurrentHashMap<>();

  /** When each of them failed first, if it has not answered since. */
  private final Map<String, Long> failureNanos = new ConcurrentHashMap<>();

  /** The servers to poll in the last round. */
  private volatile List<String> known = List.of();

  private final Set<String> being = ConcurrentHashMap.newKeySet();
  private final ExecutorService askers = DaemonThreads.pool("metadata-reach-ask");
  private final ScheduledExecutorService clock = DaemonThreads.scheduler("metadata-reach");
  private volatile boolean closed;

  /**
   * @param self this server
   * @param others the servers to poll; may change
   * @param voters the voters of the cluster
   * @param told gets each answer, on threads of this object
   * @param back gets each server that answers again, on threads of this object
   */
  Reachability(
      String self,
      Supplier<List<String>> others,
      Supplier<? extends Collection<String>> voters,
      PeerStatusClient statusClient,
      Consumer<PeerStatus> told,
      Consumer<String> back) {
    this.self = self;
    this.others = others;
    this.voters = voters;
    this.statusClient = statusClient;
    this.told = told;
    this.back = back;
  }

  void start() {
    known = List.copyOf(others.get());
    DaemonThreads.repeat(clock, this::askAll, 0, ASK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Servers that did not answer the last poll, in order. */
  List<String> missing() {
    return others.get().stream().filter(faults::containsKey).collect(Collectors.toList());
  }

  /** Servers that were added in the last minute, or have begun to answer again. */
  List<String> returned() {
    Set<String> returned = new TreeSet<>(added(others.get()));
    returned.addAll(returnNanos.keySet());
    return List.copyOf(returned);
  }

  /** A server must answer to be added. */
  private List<String> added(List<String> present) {
    List<String> former = known;
    return present.stream().filter(it -> !former.contains(it)).collect(Collectors.toList());
  }

  /** For how long the {@link #missing} servers have failed, if that is known. */
  Map<String, Duration> silences() {
    long now = System.nanoTime();
    return Map.copyOf(Maps.transformValues(failureNanos, since -> Duration.ofNanos(now - since)));
  }

  void close() {
    closed = true;
    clock.shutdownNow();
    askers.shutdownNow();
    statusClient.close();
    DaemonThreads.await(askers);
  }

  private void askAll() {
    Collection<String> voting = voters.get();
    List<String> present = others.get();
    // A removed server is not polled any more, and would count as unreachable for ever.
    faults.keySet().retainAll(present);
    failureNanos.keySet().retainAll(present);
    answerNanos.keySet().retainAll(present);
    added(present).forEach(server -> returnNanos.put(server, System.nanoTime()));
    known = List.copyOf(present);
    returnNanos.values().removeIf(since -> System.nanoTime() - since > RETURN_NANOS);
    for (String server : turns.take(present, voting, voting.contains(self), faults.isEmpty())) {
      // One request at a time: a paused server would accumulate them.
      if (being.add(server)) {
        DaemonThreads.offer(askers, () -> ask(server));
      }
    }
  }

  private void ask(String server) {
    long askedNanos = System.nanoTime();
    try {
      told.accept(statusClient.ask(server));
      answerNanos.put(server, System.nanoTime());
      failureNanos.remove(server);
      if (faults.containsKey(server)) {
        returnNanos.put(server, System.nanoTime());
        faults.remove(server);
        LOG.info("Server answers again server={}", server);
        back.accept(server);
      }
    } catch (IOException | RuntimeException e) {
      if (closed) {
        return;
      }
      returnNanos.remove(server);
      // After a longer gap, such as a freeze of this server, the time of the failure is unknown.
      Long answered = answerNanos.get(server);
      if (answered != null && askedNanos - answered < GAP_NANOS) {
        failureNanos.putIfAbsent(server, askedNanos);
      }
      boolean handshake = isHandshake(e);
      if (!Objects.equals(faults.put(server, handshake), handshake)) {
        LOG.warn("Server does not answer server={} reason={}", server, reason(e));
      }
      statusClient.failed(server, e);
    } finally {
      being.remove(server);
    }
  }

  private static boolean isHandshake(Throwable failure) {
    return Throwables.getCausalChain(failure).stream().anyMatch(SSLException.class::isInstance);
  }

  /**
   * The reason for people. The message of gRPC is only "io exception"; its cause has the details.
   */
  static String reason(Throwable failure) {
    Throwable deepest = Throwables.getRootCause(failure);
    if (isHandshake(failure)) {
      return "the servers do not accept each other's certificates ("
          + deepest
          + "): configure both with the same "
          + Settings.SECRET_FILE
          + ", or with certificates of an authority that both list in "
          + Settings.TLS_AUTHORITY;
    }
    // The other lines of gRPC's message describe its channel pipeline.
    String first = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    return deepest == failure ? first : first + ": " + deepest;
  }
}
