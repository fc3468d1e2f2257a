// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.io.IOException;
import org.apache.zeppelin.clustering.words.Words;

/** A file in the storage is not the JSON of a note. */
final class DamagedFileException extends IOException {

  private static final long serialVersionUID = 1L;

  DamagedFileException(String place) {
    super("the file of " + Words.printable(place) + " is not the JSON of a note");
  }
}
