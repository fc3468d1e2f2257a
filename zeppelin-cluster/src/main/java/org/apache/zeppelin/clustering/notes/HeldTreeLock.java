// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;

/** What one thread does while it holds the lock of the tree of notes. Used by that thread. */
final class HeldTreeLock {

  private final String session;
  private final long version;
  private final long acquiredNanos;
  private final List<TreeChange> changes = new ArrayList<>();
  private final List<Runnable> whenPublished = new ArrayList<>();
  private int depth = 1;

  /**
   * @param session to which the lock is tied
   * @param version log index at which the lock was acquired
   */
  HeldTreeLock(String session, long version, long acquiredNanos) {
    this.session = session;
    this.version = version;
    this.acquiredNanos = acquiredNanos;
  }

  long heldMillis(long nowNanos) {
    return TimeUnit.NANOSECONDS.toMillis(nowNanos - acquiredNanos);
  }

  String session() {
    return session;
  }

  long version() {
    return version;
  }

  /** The changes to publish. */
  List<TreeChange> changes() {
    return changes;
  }

  void did(TreeChange change) {
    changes.add(change);
  }

  /** Adds an action for {@link #committed}. */
  void whenPublished(Runnable action) {
    whenPublished.add(action);
  }

  void enter() {
    depth++;
  }

  /** Returns true at the outermost call. */
  boolean exit() {
    depth--;
    return depth == 0;
  }

  /**
   * Runs the actions, unless the session had ended before the changes were published. After a
   * conflict, an earlier attempt was committed. Any thread may call, but only one.
   */
  void committed(Result result) {
    if (result.getCode() != ResultCode.NO_SESSION) {
      whenPublished.forEach(Runnable::run);
    }
  }
}
