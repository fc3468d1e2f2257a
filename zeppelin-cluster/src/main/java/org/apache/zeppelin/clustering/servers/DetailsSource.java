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
 * thread may call the public methods. Their arguments are called from the heartbeat thread and must
 * return quickly.
 */
public final class DetailsSource {

  private static final Logger LOG = LoggerFactory.getLogger(DetailsSource.class);
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final List<Consumer<ServerDetails>> parts = new CopyOnWriteArrayList<>();

  private volatile Supplier<List<WaitingStart>> waiting = List::of;
  private List<WaitingStart> lastWaiting = List.of();
  private final AtomicBoolean changed = new AtomicBoolean();
  private boolean sent;
  private long sentNanos;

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

  /**
   * Adds what is due.
   *
   * @param missing true if the leader has no details
   */
  void addTo(Heartbeat heartbeat, boolean missing, long nowNanos) {

    List<WaitingStart> starts = waiting.get();
    boolean due =
        changed.getAndSet(false) || !sent || missing || nowNanos - sentNanos >= INTERVAL_NANOS;
    if (due || !starts.equals(lastWaiting)) {
      lastWaiting = starts;
      heartbeat.setWaiting(starts);
    }
    if (due) {
      sent = true;
      sentNanos = nowNanos;
      heartbeat.setDetails(present());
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
