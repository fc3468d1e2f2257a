// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.List;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.ClusterRecovery;
import org.apache.zeppelin.clustering.metadata.wire.Command;

/**
 * The entry that shows that the metadata come from one survivor. They can then be older than files
 * that the previous cluster has written elsewhere.
 */
public final class RecoveryMark {

  private RecoveryMark() {}

  /** Returns the command for a recovery. */
  public static Command set(MetadataView view, ClusterIdentity identity) {
    return put(view, new ClusterRecovery(identity.toString(), true));
  }

  /** Distinguishes backups from those of the previous cluster. Empty without a recovery. */
  public static String suffix(MetadataView view) {
    return view.value(Schema.RECOVERY).map(recovery -> "-" + recovery.identity()).orElse("");
  }

  /** True until an import has locked the notes whose permissions were on the lost disks. */
  public static boolean isUnchecked(MetadataView view) {
    return view.value(Schema.RECOVERY).filter(ClusterRecovery::isUnchecked).isPresent();
  }

  /** Returns the commands that end {@link #isUnchecked}. */
  public static List<Command> checked(MetadataView view) {
    return view.value(Schema.RECOVERY)
        .filter(ClusterRecovery::isUnchecked)
        .map(recovery -> List.of(put(view, new ClusterRecovery(recovery.identity(), false))))
        .orElse(List.of());
  }

  private static Command put(MetadataView view, ClusterRecovery recovery) {
    return Schema.RECOVERY.set(view.version(Schema.RECOVERY), recovery);
  }
}
