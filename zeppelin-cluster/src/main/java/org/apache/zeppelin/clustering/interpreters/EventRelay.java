// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards an event of an interpreter process to the server that runs the paragraph, and waits for
 * the answer. The process waits too, so that the events of a paragraph keep their order. A retried
 * event has the same sender and number, and is handled once. A sender has one event at a time in
 * transit, so the other server needs to keep only one answer for each sender.
 *
 * <p>Messages for browsers need no answers. {@code BrowserOutbox} therefore joins, reorders and, if
 * there are too many, drops them.
 */
public final class EventRelay {

  private static final Logger LOGGER = LoggerFactory.getLogger(EventRelay.class);

  private final Peers peers;
  private final String serverId;
  private final long callTimeoutMillis;

  /** Senders without an event in transit; the one that was used last is first. */
  private final Deque<Sender> idle = new ConcurrentLinkedDeque<>();

  private volatile boolean closed;

  /** Numbers the events that are sent one after another. Used by one thread at a time. */
  private static final class Sender {
    /** Unique, because the numbers start again after a restart of this server. */
    private final String id;

    private long sequence;

    Sender(String serverId) {
      this.id = serverId + "/" + UUID.randomUUID();
    }
  }

  /**
   * @param serverId id of this server
   */
  EventRelay(Peers peers, String serverId, long callTimeoutMillis) {
    this.peers = peers;
    this.serverId = serverId;
    this.callTimeoutMillis = callTimeoutMillis;
  }

  /** Returns the id of the server that has forwarded the call. */
  public static String serverOf(EventCall call) {
    return call.getSender().split("/", 2)[0];
  }

  /**
   * Delivers the call and returns the answer. Retries while the server is a member.
   *
   * @param call gets its sender and number here
   * @throws IOException when the server has left the cluster or refuses the call
   */
  public byte[] deliver(String server, EventCall call) throws IOException {
    Sender sender = Optional.ofNullable(idle.pollFirst()).orElseGet(() -> new Sender(serverId));
    try {
      return send(server, call.setSender(sender.id).setSequence(++sender.sequence));
    } finally {
      idle.addFirst(sender);
    }
  }

  private byte[] send(String server, EventCall call) throws IOException {
    String interpreterGroupId = call.getInterpreterGroupId();
    try {
      ByteBuffer answer =
          peers
              .callUntilAnswered(
                  server,
                  callTimeoutMillis,
                  "Event of " + interpreterGroupId,
                  () -> !closed && peers.isListed(server),
                  client -> client.deliverEvent(call))
              .orElseThrow(() -> lost(server, interpreterGroupId));
      byte[] bytes = new byte[answer.remaining()];
      answer.get(bytes);
      return bytes;
    } catch (TException e) {
      throw new IOException(
          server + " refused an event of " + interpreterGroupId + ": " + e.getMessage(), e);
    }
  }

  private IOException lost(String server, String interpreterGroupId) {
    return new IOException(
        peers.isListed(server)
            ? "An event of " + interpreterGroupId + " was lost: this server is stopping"
            : server + " left the cluster before it answered an event of " + interpreterGroupId);
  }

  /**
   * Delivers the call to all other servers in parallel. Returns when each of them has answered or
   * left.
   */
  public void deliverToAll(String interpreterGroupId, byte[] message) {
    DaemonThreads.forEach(
        "cluster-events",
        peers.others(serverId),
        server -> deliver(server, interpreterGroupId, message));
  }

  private void deliver(String server, String interpreterGroupId, byte[] message) {
    try {
      deliver(
          server,
          new EventCall()
              .setInterpreterGroupId(interpreterGroupId)
              .setMessage(ByteBuffer.wrap(message)));
    } catch (IOException e) {
      LOGGER.warn("Event not delivered server={} process={}", server, interpreterGroupId, e);
    }
  }

  void close() {
    closed = true;
  }
}
