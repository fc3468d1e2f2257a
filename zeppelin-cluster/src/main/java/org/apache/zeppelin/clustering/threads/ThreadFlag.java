// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

/**
 * Marks a thread while it runs an action. When the module calls a method of Zeppelin, the hook in
 * that method uses this to recognise the call. Actions can be nested. Thread-safe.
 */
public final class ThreadFlag {

  private final ThreadLocal<Boolean> set = new ThreadLocal<>();

  /** An action with a result. */
  @FunctionalInterface
  public interface Call<T, E extends Exception> {
    T call() throws E;
  }

  /** True while the calling thread is in {@link #run} or {@link #call}. */
  public boolean isSet() {
    return set.get() != null;
  }

  public <E extends Exception> void run(Action<E> action) throws E {
    call(
        () -> {
          action.run();
          return null;
        });
  }

  public <T, E extends Exception> T call(Call<T, E> action) throws E {
    if (isSet()) {
      return action.call();
    }
    set.set(true);
    try {
      return action.call();
    } finally {
      set.remove();
    }
  }
}
