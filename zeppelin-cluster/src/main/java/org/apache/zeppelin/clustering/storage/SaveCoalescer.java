// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Serializes the saves of each note, and combines the waiting ones into one write, which contains
 * the edits of all of them. Any thread may call.
 */
final class SaveCoalescer {

  /** Reads the content of a note and saves it. */
  @FunctionalInterface
  interface Write {
    void run() throws IOException;
  }

  private final Map<String, Savers> notes = new HashMap<>();

  /** The threads that save one note. A thread holds the monitor while it writes. */
  private static final class Savers {
    // Guarded by notes.
    private int threads;
    private long arrived;

    // Guarded by this. The last write had the edits of all threads up to this one.
    private long covered;
    private Object source;
    private IOException failure;
  }

  /**
   * Returns when a write that began after this call has ended.
   *
   * @param source the object that the write reads; only writes of the same object are shared
   * @throws IOException that the write has thrown, on this thread or another one
   */
  void write(String noteId, Object source, Write write) throws IOException {
    Savers savers;
    long own;
    synchronized (notes) {
      savers = notes.computeIfAbsent(noteId, id -> new Savers());
      savers.threads++;
      own = ++savers.arrived;
    }
    try {
      synchronized (savers) {
        if (savers.covered >= own && savers.source == source) {
          if (savers.failure != null) {
            throw new IOException(savers.failure.getMessage(), savers.failure);
          }
          return;
        }
        run(savers, source, write);
      }
    } finally {
      synchronized (notes) {
        savers.threads--;
        if (savers.threads == 0) {
          notes.remove(noteId);
        }
      }
    }
  }

  private void run(Savers savers, Object source, Write write) throws IOException {
    long arrived;
    synchronized (notes) {
      arrived = savers.arrived;
    }
    IOException failure = null;
    try {
      write.run();
    } catch (IOException e) {
      failure = e;
    }
    // Not reached after other exceptions: then each thread writes by itself.
    savers.failure = failure;
    savers.source = source;
    savers.covered = arrived;
    if (failure != null) {
      throw failure;
    }
  }
}
