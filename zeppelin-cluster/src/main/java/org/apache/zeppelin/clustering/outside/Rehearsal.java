// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.util.List;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;

/**
 * The state of a cluster after {@code restore --rehearsal}: no schedule fires, the webhook reports
 * nothing, and no {@link Place} is written. The entry is committed before the first restored note.
 */
public final class Rehearsal {

  private static final String KEY = Keys.LOCK_PREFIX + "rehearsal";

  private Rehearsal() {}

  /** Whether acting outside is paused. Does not block. */
  public static boolean isOn(MetadataView view) {
    return view.version(KEY) != 0;
  }

  /** Returns false if there was no rehearsal. Blocks. */
  public static boolean end(Metadata metadata) {
    return metadata
        .update(
            metadata.latest().get(KEY),
            entry ->
                entry.isEmpty()
                    ? List.of()
                    : List.of(EntryCommands.remove(KEY, entry.get().getVersion())))
        .isPresent();
  }
}
