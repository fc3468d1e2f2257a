// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the Raft server of this JVM after a failure, as soon as its disk can be written. Ratis
 * itself never writes its log again. One thread calls {@link #run} every second; the other methods
 * are thread safe and do not block.
 *
 * <p>The new state machine publishes nothing until it has passed the former one. The JVM exits if
 * Ratis keeps failing on a writable disk, or does not close.
 */
final class RaftRestarts implements Runnable {
  /** Failures in a row that the disk does not explain, after which only a new JVM can help. */
  static final int MOST_FAILURES = 5;

  /** Good checks after which earlier failures no longer count. */
  static final int STABLE_CHECKS = 60;

  private static final Logger LOG = LoggerFactory.getLogger(RaftRestarts.class);

  /** The Raft server. An {@link IOException} means that the disk cannot be written. */
  interface Raft {
    /** Throws if the running server has failed. */
    void check() throws IOException;

    /** Closes the server; throws if it stays open. */
    void stop();

    /** Prepares the disk for a start. */
    void prepare() throws IOException;

    /** Starts a new server from the disk. */
    void start();

    /** No call follows this one. */
    void giveUp(String why);
  }

  private enum State {
    RUNNING,
    STOPPED,
    ENDED
  }

  private final Raft raft;
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile State state = State.RUNNING;
  private int failures;
  private int goodChecks;

  RaftRestarts(Raft raft) {
    this.raft = raft;
  }

  /** Reports a failure of the present Raft server. */
  void failed(Throwable cause) {
    failure.compareAndSet(null, cause);
  }

  /** True from a failure until a new Raft server runs. */
  boolean isDown() {
    return failure.get() != null || state != State.RUNNING;
  }

  @Override
  public void run() {
    try {
      if (state == State.STOPPED) {
        start();
      } else if (state == State.RUNNING) {
        check();
      }
      if (state == State.RUNNING && failure.get() != null) {
        LOG.error(
            "Metadata log stopped, check the disk. This server resumes by itself reason={}",
            reason(failure.get()));
        state = State.STOPPED;
        goodChecks = 0;
        failures++;
        raft.stop();
      }
    } catch (RuntimeException | Error e) {
      giveUp(e);
    }
  }

  private void check() {
    try {
      if (failure.get() == null) {
        raft.check();
        failures = ++goodChecks < STABLE_CHECKS ? failures : 0;
      }
    } catch (IOException | RuntimeException e) {
      failed(e);
    } catch (OutOfMemoryError e) {
      // The heap is full for a moment, which says nothing about Ratis.
      goodChecks = 0;
    }
  }

  private void start() {
    try {
      raft.prepare();
    } catch (IOException | OutOfMemoryError e) {
      LOG.debug("Metadata log cannot be written yet", e);
      failures = 0;
      return;
    }
    if (failures >= MOST_FAILURES) {
      giveUp(failure.get());
      return;
    }
    failure.set(null);
    try {
      raft.start();
      LOG.info("Metadata log resumed");
    } catch (RuntimeException e) {
      failed(e);
    }
    state = State.RUNNING;
  }

  private void giveUp(Throwable cause) {
    state = State.ENDED;
    raft.giveUp("The metadata log cannot be resumed in this process (" + reason(cause) + ")");
  }

  private static String reason(Throwable cause) {
    return cause instanceof MetadataException
        ? cause.getMessage()
        : Throwables.getRootCause(cause).toString();
  }
}
