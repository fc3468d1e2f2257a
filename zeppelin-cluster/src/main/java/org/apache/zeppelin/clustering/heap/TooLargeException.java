// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.heap;

import java.io.IOException;
import org.apache.zeppelin.clustering.words.Words;

/** A text was not read, because the heap is too small for it. The message is a clause. */
public final class TooLargeException extends IOException {

  private static final long serialVersionUID = 1;

  public TooLargeException(long bytes, long maxBytes) {
    super(
        "it has "
            + Words.size(bytes)
            + ", and the heap of this server allows "
            + Words.size(maxBytes));
  }
}
