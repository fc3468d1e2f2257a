// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/** Runs an update for each present entry below a prefix, and again after each change of one. */
final class EntryFollower implements MetadataListener {

  private final String prefix;
  private final ExecutorService executor;
  private final Consumer<String> update;

  private EntryFollower(String prefix, ExecutorService executor, Consumer<String> update) {
    this.prefix = prefix;
    this.executor = executor;
    this.update = update;
  }

  /**
   * @param update gets the key without the prefix. It must read the committed value itself, so that
   *     the order of updates is irrelevant
   */
  static Watch start(
      Metadata metadata, String prefix, ExecutorService executor, Consumer<String> update) {
    EntryFollower follower = new EntryFollower(prefix, executor, update);
    Watch watch = metadata.watch(follower);
    watch.start().versions(prefix).keySet().forEach(name -> follower.schedule(prefix + name));
    return watch;
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    schedule(key);
  }

  private void schedule(String key) {
    if (key.startsWith(prefix) && !executor.isShutdown()) {
      executor.execute(() -> update.accept(key.substring(prefix.length())));
    }
  }
}
