// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import com.google.common.io.Closer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life cycle of an object that consists of others. It builds and adds all of them first. They
 * start in the order of their addition, and close in the reverse order. Not thread safe.
 */
public final class Parts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Parts.class);

  private final Queue<Runnable> starts = new ArrayDeque<>();
  private final Closer closer = Closer.create();

  /** Adds a part that needs no start, and returns it. */
  public <T> T add(T part, Consumer<? super T> close) {
    onClose(() -> close.accept(part));
    return part;
  }

  /** Adds a part, and returns it. It is closed also if it was never started. */
  public <T> T add(T part, Consumer<? super T> start, Consumer<? super T> close) {
    onStart(() -> start.accept(part));
    return add(part, close);
  }

  /** Adds a step that runs after the start of the parts that were added so far. */
  public void onStart(Runnable step) {
    starts.add(step);
  }

  /** Adds a step that runs while the parts that were added so far are still open. */
  public void onClose(Runnable step) {
    closer.register(step::run);
  }

  /** Starts each part once. If one throws, the later ones do not start: call {@link #close}. */
  public void start() {
    while (!starts.isEmpty()) {
      starts.remove().run();
    }
  }

  /** Closes each part once, even if others throw. Logs their failures. */
  @Override
  public void close() {
    starts.clear();
    try {
      closer.close();
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("Part of the server not closed", e);
    }
  }
}
