// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.heap;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ref.WeakReference;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Decides which texts a heap can load, and lets a load wait until there is room for it. Large loads
 * must not be nested. Thread-safe.
 *
 * <p>One long result can need four times its length, so loads overlap only with that much room.
 * Other requests can still exhaust the heap, as in Zeppelin, if several read a note near the limit
 * at once.
 */
public final class HeapRoom {

  private static final long WAIT_MILLIS = 20_000;
  private static final long COLLECT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Smaller loads never wait: they take no more than other requests. */
  private static final long SMALL_BYTES = 1 << 20;

  /** A load holds the bytes and their string, and then the string and the note. */
  private static final int COPIES = 2;

  /** The most that a load needs: for one long result, the parser also has a buffer that doubles. */
  private static final int MOST_COPIES = 4;

  /** A load that has exhausted the heap is refused for this part of the longest wait. */
  private static final int PAUSE_PART = 4;

  private static final int LOADED_PART = 5;
  private static final int ACCEPTED_PART = 6;
  private static final int RESERVED_PART = 16;

  /** The heap of this JVM. */
  public static final HeapRoom OWN =
      new HeapRoom(Runtime.getRuntime().maxMemory(), new JvmUsage(), WAIT_MILLIS);

  private final long heapBytes;
  private final Usage usage;
  private final long waitMillis;
  private final ThreadFlag impatient = new ThreadFlag();

  /** What the loads in progress may still allocate. Guarded by this. */
  private long promised;

  /** Counts the ends of loads, each of which leaves garbage. Guarded by this. */
  private long ends;

  private long endsAtCollection = -1;
  private long collectedNanos;

  // The length of the last text that has exhausted the heap, and when. Guarded by this.
  private long exhaustingBytes;
  private long exhaustedNanos;

  /** Measures a heap. */
  interface Usage {
    /** Includes garbage. */
    long bytes();

    /** Collects the garbage. Returns false if the JVM ignores such requests. */
    boolean collect();
  }

  /** Reads and parses a text. */
  @FunctionalInterface
  public interface Load<T> {
    T run() throws IOException;
  }

  HeapRoom(long heapBytes, Usage usage, long waitMillis) {
    this.heapBytes = heapBytes;
    this.usage = usage;
    this.waitMillis = waitMillis;
  }

  /** The length of the longest text that this heap loads. */
  public long maxLoadedBytes() {
    return heapBytes / LOADED_PART;
  }

  /** The size up to which results may fill a note. The rest is for what users type. */
  public long maxAcceptedBytes() {
    return heapBytes / ACCEPTED_PART;
  }

  /** The length of the longest text of which a task may make copies without waiting for room. */
  public long maxCopiedBytes() {
    return heapBytes / RESERVED_PART / COPIES;
  }

  /**
   * Runs a load as soon as the heap has room for it.
   *
   * @param bytes the length of its text
   * @throws TooLargeException if there will never be room
   * @throws NoRoomException if a text of this length has just exhausted the heap
   * @throws IOException if there is no room in time, with a message for the user
   */
  public <T> T load(long bytes, Load<T> load) throws IOException {
    if (bytes <= SMALL_BYTES) {
      return load.run();
    }
    if (bytes > maxLoadedBytes()) {
      throw new TooLargeException(bytes, maxLoadedBytes());
    }
    enter(bytes);
    try {
      return load.run();
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      if (Throwables.getRootCause(e) instanceof OutOfMemoryError) {
        exhausted(bytes);
      }
      throw e;
    } finally {
      leave(bytes);
    }
  }

  /**
   * Runs work that can do without a note. Its loads wait only for other loads, and throw a {@link
   * NoRoomException} if there is no room.
   */
  public <T, E extends Exception> T withoutWaiting(ThreadFlag.Call<T, E> work) throws E {
    return impatient.call(work);
  }

  private synchronized void enter(long bytes) throws IOException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    while (!hasRoom(bytes) && !(promised == 0 && makesRoom(bytes))) {
      long left = end - System.nanoTime();
      if (impatient.isSet() && (promised == 0 || left <= 0)) {
        throw new NoRoomException(bytes);
      }
      if (left <= 0) {
        throw new IOException(
            "The server has no memory for a note of "
                + Words.size(bytes)
                + " now. Close other large notes and try again, or raise -Xmx in ZEPPELIN_MEM");
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, COLLECT_NANOS));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("The wait for memory was interrupted");
      }
    }
    // Each attempt would stall the server for seconds, and one request can make three.
    if (bytes == exhaustingBytes
        && System.nanoTime() - exhaustedNanos
            < TimeUnit.MILLISECONDS.toNanos(waitMillis / PAUSE_PART)) {
      throw new NoRoomException(bytes);
    }
    promised += MOST_COPIES * bytes;
  }

  private synchronized void exhausted(long bytes) {
    exhaustingBytes = bytes;
    exhaustedNanos = System.nanoTime();
  }

  /** A single load tries with the usual room. Loads that overlap must not make each other fail. */
  private boolean hasRoom(long bytes) {
    long needed = (promised == 0 ? COPIES : MOST_COPIES) * bytes;
    return usage.bytes() + promised + needed <= heapBytes - heapBytes / RESERVED_PART;
  }

  /** A collection pauses the server, so waiting loads share one. */
  private boolean makesRoom(long bytes) {
    if (ends == endsAtCollection && System.nanoTime() - collectedNanos < COLLECT_NANOS) {
      return false;
    }
    // Without a collection, garbage could keep all loads waiting. They then run one at a time.
    boolean room = !usage.collect() || hasRoom(bytes);
    endsAtCollection = ends;
    collectedNanos = System.nanoTime();
    return room;
  }

  private synchronized void leave(long bytes) {
    promised -= MOST_COPIES * bytes;
    ends++;
    notifyAll();
  }

  private static final class JvmUsage implements Usage {
    @Override
    public long bytes() {
      return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    @Override
    public boolean collect() {
      WeakReference<Object> garbage = new WeakReference<>(new Object());
      System.gc();
      return garbage.get() == null;
    }
  }
}
