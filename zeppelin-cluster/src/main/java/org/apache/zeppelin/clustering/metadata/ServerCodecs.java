// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.records.ClusterRecovery;

/** The released encodings of the records about servers. */
final class ServerCodecs {
  private static final String UNCHECKED = "unchecked";

  static final ValueCodec<ClusterRecovery> RECOVERY =
      ValueCodec.texts(
          (identity, state) -> new ClusterRecovery(identity, state.equals(UNCHECKED)),
          ClusterRecovery::identity,
          recovery -> recovery.isUnchecked() ? UNCHECKED : "");

  /** Sentences without line breaks. */
  static final ValueCodec<List<String>> OBSTACLES =
      ValueCodec.texts(
          (none, text) -> text.lines().collect(Collectors.toUnmodifiableList()),
          any -> "",
          sentences -> String.join("\n", sentences));

  private ServerCodecs() {}
}
