// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/** Performs the steps of {@link RaftRestarts} on the {@link RaftNode}, its files and its port. */
final class RestartableRaft implements RaftRestarts.Raft {
  /** Tests set 0, to let the writes of Ratis fail as under a quota. */
  static final Setting<Integer> LEAST_FREE_BYTES = Setting.fixed(1 << 20);

  private static final long CLOSE_SECONDS = 25;
  private static final long TELL_SECONDS = 60;

  /** For a file of the log, in addition to the largest entry. */
  private static final long SPARE_BYTES = 4 << 20;

  private final RaftNode node;
  private final UnwritableNotice notice;
  private final long roomBytes;
  private final long leastBytes;
  private final BooleanSupplier diskAnswers;
  private final BooleanSupplier dispensable;
  private final Runnable start;
  private final Consumer<String> giveUp;

  /**
   * @param dispensable true if the other servers are a majority with working disks
   * @param start starts the node with a new state machine
   */
  RestartableRaft(
      Config settings,
      RaftNode node,
      RaftChannels channels,
      BooleanSupplier diskAnswers,
      BooleanSupplier dispensable,
      Runnable start,
      Consumer<String> giveUp) {
    this.node = node;
    this.notice = new UnwritableNotice(settings, channels, node.directory());
    this.roomBytes = settings.get(Settings.MESSAGE_MAX_BYTES) + SPARE_BYTES;
    this.diskAnswers = diskAnswers;
    this.dispensable = dispensable;
    this.leastBytes = settings.get(LEAST_FREE_BYTES);
    this.start = start;
    this.giveUp = giveUp;
  }

  /**
   * Before the first start in this JVM, waits without a timeout while the disk with the log is
   * full.
   *
   * @param told gets a message for people at once and every minute
   */
  void awaitRoom(Consumer<String> told) {
    try {
      for (long waited = 0; node.files().isBlocked(roomBytes); waited++) {
        if (waited % TELL_SECONDS == 0) {
          notice.show();
          told.accept(
              "The disk with "
                  + node.directory()
                  + " is full or fails. This server starts when it can write there");
        }
        TimeUnit.SECONDS.sleep(1);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MetadataException("This server was stopped before it joined the cluster", e);
    } finally {
      notice.hide();
    }
  }

  @Override
  public void check() throws IOException {
    // The log has reserved some space, but this server can no longer fetch the parts of a note.
    if (node.files().lacks(leastBytes) && dispensable.getAsBoolean()) {
      throw new IOException("No space left on device");
    }
    node.check(diskAnswers.getAsBoolean());
  }

  @Override
  public void stop() {
    // Ratis waits for its threads without a timeout.
    CompletableFuture.runAsync(node::close, work -> DaemonThreads.start("metadata-close", work))
        .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
        .join();
    notice.show();
  }

  @Override
  public void prepare() throws IOException {
    node.files().requireRoom(roomBytes);
    node.files().rewriteOpenLog();
  }

  @Override
  public void start() {
    notice.hide();
    start.run();
  }

  @Override
  public void giveUp(String why) {
    giveUp.accept(why);
  }

  void close() {
    notice.hide();
  }
}
