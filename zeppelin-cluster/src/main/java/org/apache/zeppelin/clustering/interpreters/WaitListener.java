// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.function.BooleanSupplier;

/** Receives the reason why a start has to wait, to show it to the user. */
@FunctionalInterface
public interface WaitListener {

  void waiting(String reason);

  /** True if nobody needs the process any more. Asked only by the thread that has requested it. */
  default boolean isCancelled() {
    return false;
  }

  /** Returns a listener with these two parts. */
  static WaitListener of(WaitListener reasons, BooleanSupplier cancelled) {
    return new WaitListener() {
      @Override
      public void waiting(String reason) {
        reasons.waiting(reason);
      }

      @Override
      public boolean isCancelled() {
        return cancelled.getAsBoolean();
      }
    };
  }
}
