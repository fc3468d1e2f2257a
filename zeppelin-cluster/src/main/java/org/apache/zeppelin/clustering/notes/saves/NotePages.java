// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The ledger and the locks that the pages of one note share. Each method takes a lock, and returns
 * what the same thread must run to release it.
 */
final class NotePages {
  /** A request that hangs, as in an interpreter, delays the other pages of its note so long. */
  private static final long TURN_MILLIS = 1_000;

  final PageLedger ledger;

  private final Lock turn = new ReentrantLock(true);
  private final ReadWriteLock content = new ReentrantReadWriteLock();

  NotePages(String receipts) {
    ledger = new PageLedger(receipts);
  }

  /** Pages take turns, so that all of them receive the changes in the order of execution. */
  Runnable takeTurn() {
    return tryLock(turn);
  }

  /** From the start of a change until its number is in the note. */
  Runnable excludeSaves() {
    Lock shared = content.readLock();
    shared.lock();
    return shared::unlock;
  }

  /** While a save reads the note. */
  Runnable excludeChanges() {
    return tryLock(content.writeLock());
  }

  private static Runnable tryLock(Lock lock) {
    try {
      if (lock.tryLock(TURN_MILLIS, TimeUnit.MILLISECONDS)) {
        return lock::unlock;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return () -> {};
  }
}
