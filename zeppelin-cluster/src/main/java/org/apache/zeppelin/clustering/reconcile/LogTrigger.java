// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.reconcile;

import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Watch;

/**
 * Reports only the next entry of the log, so that the saves after it wake no thread. Thread-safe.
 */
final class LogTrigger implements MetadataListener {

  private final Metadata metadata;
  private final Runnable advanced;
  private Watch watch;

  LogTrigger(Metadata metadata, Runnable advanced) {
    this.metadata = metadata;
    this.advanced = advanced;
  }

  synchronized void arm() {
    if (watch == null) {
      watch = metadata.watch(this);
    }
  }

  synchronized void disarm() {
    if (watch != null) {
      watch.close();
      watch = null;
    }
  }

  @Override
  public void completed(long index) {
    disarm();
    advanced.run();
  }
}
