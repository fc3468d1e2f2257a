// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** The pause between two attempts of a blocking operation. */
public final class Pause {
  private Pause() {}

  /**
   * @throws IOException with this message if the thread is interrupted; it stays interrupted
   */
  public static void of(long millis, String ifInterrupted) throws IOException {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(ifInterrupted, e);
    }
  }
}
