// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.WaitingStart;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds data that only people read to a heartbeat every 15 s, so that the others stay small. Any
 * thread may call the public methods. Their arguments are called in the background. While one
 * blocks, the leader keeps the last details.
 */
public final class DetailsSource {

  private static final Logger LOG = LoggerFactory.getLogger(DetailsSource.class);
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final List<Consumer<ServerDetails>> parts = new CopyOnWriteArrayList<>();

  private volatile Supplier<List<WaitingStart>> waiting = List::of;
  private final AtomicBoolean changed = new AtomicBoolean();

  // Written by collect. The details are null before its first result.
  private volatile List<WaitingStart> readyWaiting = List.of();
  private volatile ServerDetails ready;
  private long readyNanos;

  // Used only by the thread of the heartbeats.
  private List<WaitingStart> sentWaiting = List.of();
  private ServerDetails sent;

  /**
   * @param part fills in some of the fields
   */
  public void add(Consumer<ServerDetails> part) {
    parts.add(part);
  }

  /**
   * Sets the source of the starts of processes that wait for a server. Changes are sent at once.
   */
  public void reportWaiting(Supplier<List<WaitingStart>> source) {
    waiting = source;
  }

  /** Sends the details with the next heartbeat. */
  public void changed() {
    changed.set(true);
  }

  /** Reads what is due. Blocks as long as the sources do. For one thread at a time. */
  void collect(long nowNanos) {
    readyWaiting = waiting.get();
    if (changed.getAndSet(false) || ready == null || nowNanos - readyNanos >= INTERVAL_NANOS) {
      readyNanos = nowNanos;
      ready = present();
    }
  }

  /**
   * Adds what was collected since the last heartbeat. Does not block.
   *
   * @param missing true if the leader has no details
   */
  @SuppressWarnings(
      "ReferenceEquality") // Equal details are repeated, because a heartbeat can fail.
  void addTo(Heartbeat heartbeat, boolean missing) {
    List<WaitingStart> starts = readyWaiting;
    ServerDetails details = ready;
    boolean due = missing || details != sent;
    if (due || !starts.equals(sentWaiting)) {
      sentWaiting = starts;
      heartbeat.setWaiting(starts);
    }
    if (due) {
      sent = details;
      heartbeat.setDetails(details);
    }
  }

  /** What a heartbeat would carry now. */
  public ServerDetails present() {
    ServerDetails details = new ServerDetails();
    for (Consumer<ServerDetails> part : parts) {
      try {
        part.accept(details);
      } catch (RuntimeException e) {
        LOG.debug("A part of this server's status is not known now", e);
      }
    }
    return details;
  }
}
