// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.heap;

import java.io.IOException;
import org.apache.zeppelin.clustering.words.Words;

/** A load was left out without a wait, because the heap is full. The message is a clause. */
public final class NoRoomException extends IOException {

  private static final long serialVersionUID = 1;

  NoRoomException(long bytes) {
    super("this server has no memory for its " + Words.size(bytes) + " now");
  }
}
