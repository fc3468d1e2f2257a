// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.util.List;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;

/**
 * The state of a cluster after {@code restore --rehearsal}: no schedule fires, the webhook reports
 * nothing, and no {@link Place} is written. The entry is committed before the first restored note.
 */
public final class Rehearsal {

  private Rehearsal() {}

  /** Whether acting outside is paused. Does not block. */
  public static boolean isOn(MetadataView view) {
    return view.has(Schema.REHEARSAL);
  }

  /** Returns false if there was no rehearsal. Blocks. */
  public static boolean end(Metadata metadata) {
    return metadata
        .update(
            Schema.REHEARSAL,
            metadata.latest().row(Schema.REHEARSAL),
            entry ->
                entry.isEmpty()
                    ? List.of()
                    : List.of(Schema.REHEARSAL.remove(entry.get().version())))
        .isPresent();
  }
}
