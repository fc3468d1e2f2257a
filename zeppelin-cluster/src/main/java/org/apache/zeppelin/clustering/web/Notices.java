// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.servers.CallFailure;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The notice of the administrators to all users. Each server has a copy in memory, so the notice
 * disappears when all servers stop. Thread-safe.
 */
public final class Notices {

  private static final Logger LOGGER = LoggerFactory.getLogger(Notices.class);
  private static final int MAX_CHARS = 1_000;
  private static final String NONE = "";

  private final String serverId;
  private final Peers peers;
  private final ClusterService.Iface here;
  private final long callTimeoutMillis;
  private final LongSupplier wallClock;
  private final AtomicReference<Notice> latest = new AtomicReference<>(new Notice(NONE, 0));

  /**
   * @param serverId id of this server
   * @param here handles the calls that other servers send to this one
   * @param wallClock milliseconds since 1970, for people to read
   */
  public Notices(
      String serverId,
      Peers peers,
      ClusterService.Iface here,
      long callTimeoutMillis,
      LongSupplier wallClock) {
    this.serverId = serverId;
    this.peers = peers;
    this.here = here;
    this.callTimeoutMillis = callTimeoutMillis;
    this.wallClock = wallClock;
  }

  /** Returns the notice; empty if there is none. Does not block. */
  public Optional<Notice> current() {
    return Optional.of(latest.get()).filter(notice -> !notice.text.equals(NONE));
  }

  /**
   * Stores a notice that any server has sent.
   *
   * @param text empty if the notice was removed
   * @return false if this server has the same or a newer one
   */
  public boolean receive(String text, long sinceMillis) {
    Notice received = new Notice(text, sinceMillis);
    return received.isAfter(latest.getAndUpdate(old -> received.isAfter(old) ? received : old));
  }

  /** Sends the notice, or its removal, to a server that has joined or returned. Blocks. */
  public void sendToJoined(String server) {
    Notice notice = latest.get();
    if (notice.sinceMillis == 0) {
      return;
    }
    try {
      peers.callUntilAnswered(
          server,
          callTimeoutMillis,
          "Notice",
          () -> peers.isListed(server),
          client -> client.showNotice(notice.text, notice.sinceMillis));
    } catch (TException e) {
      LOGGER.info("Notice not sent: {}", CallFailure.reason(server, e));
    }
  }

  /**
   * Shows a notice on all servers, in place of the last one. Blocks.
   *
   * @param who the administrator, for the log
   * @throws IllegalArgumentException if the text is empty or too long
   */
  Outcome show(String text, String who) {
    String shown = text.trim();
    if (shown.isEmpty() || shown.length() > MAX_CHARS) {
      throw new IllegalArgumentException(
          "The text of a notice must have 1 to "
              + MAX_CHARS
              + " characters, not "
              + shown.length());
    }
    Sent sent = send(shown);
    LOGGER.info(
        "Notice shown by=\"{}\" servers={} browsers={} failed={} text=\"{}\"",
        who,
        sent.servers,
        sent.browsers,
        sent.failed.keySet(),
        Words.printable(shown));
    return Outcome.done(
        "Shown in " + sent.browsers + " browsers on " + sent.servers() + sent.failures(), sent);
  }

  /** Removes the notice on all servers. Blocks. */
  Outcome remove(String who) {
    Sent sent = send(NONE);
    LOGGER.info(
        "Notice removed by=\"{}\" servers={} failed={}", who, sent.servers, sent.failed.keySet());
    return Outcome.done("Removed on " + sent.servers() + sent.failures(), sent);
  }

  /** Calls all servers at the same time, so that one that does not answer delays no other. */
  private Sent send(String text) {
    // Later than the last notice, also if the clock of the server that sent it is ahead.
    long since = Math.max(wallClock.getAsLong(), latest.get().sinceMillis + 1);
    Map<String, String> failed = new ConcurrentSkipListMap<>();
    Map<String, Integer> browsers =
        peers.callOthers(
            serverId,
            callTimeoutMillis,
            client -> client.showNotice(text, since),
            (server, e) -> failed.put(server, CallFailure.reason(server, e)));
    try {
      browsers.put(serverId, here.showNotice(text, since));
    } catch (TException e) {
      failed.put(serverId, e.getMessage());
    }
    int sum = browsers.values().stream().mapToInt(Integer::intValue).sum();
    return new Sent(browsers.size(), sum, failed);
  }

  /** A notice. Its fields are written as JSON. Immutable. */
  public static final class Notice {
    private final String text;
    private final String since;
    private final transient long sinceMillis;

    private Notice(String text, long sinceMillis) {
      this.text = text;
      this.since = Instant.ofEpochMilli(sinceMillis).toString();
      this.sinceMillis = sinceMillis;
    }

    public String text() {
      return text;
    }

    private boolean isAfter(Notice other) {
      return sinceMillis > other.sinceMillis;
    }
  }

  /** Which servers have received a notice. The fields are written as JSON. */
  private static final class Sent {
    final int servers;
    final int browsers;

    /** Why a server has not received it, by server. */
    final Map<String, String> failed;

    Sent(int servers, int browsers, Map<String, String> failed) {
      this.servers = servers;
      this.browsers = browsers;
      this.failed = Map.copyOf(failed);
    }

    String servers() {
      return servers + " of " + (servers + failed.size()) + " servers";
    }

    String failures() {
      return failed.isEmpty() ? "" : ". Failed: " + String.join("; ", failed.values());
    }
  }
}
