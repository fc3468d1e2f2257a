// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.Set;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;

/** No server could send a segment. The message is a clause. */
final class NoCopyException extends IOException {

  private final Set<String> lacking;

  /**
   * @param lacking the servers that do not have the segment, or only a damaged copy. The others did
   *     not answer
   */
  NoCopyException(Set<String> lacking, String message) {
    super(message);
    this.lacking = Set.copyOf(lacking);
  }

  Set<String> lacking() {
    return lacking;
  }

  /** Whether so many replicas lack the segment that waiting is futile. */
  boolean isLoss(MetadataView view) {
    return view.row(Schema.NOTE_STORE)
        .filter(store -> new Replicas(store).isLost(lacking()))
        .isPresent();
  }
}
