// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import org.apache.zeppelin.clustering.metadata.records.Rename;
import org.apache.zeppelin.clustering.metadata.records.TokenRefusal;

/** The released encodings of the records about users. */
final class UserCodecs {
  static final ValueCodec<TokenRefusal> TOKEN_REFUSAL =
      ValueCodec.texts(TokenRefusal::new, TokenRefusal::user, TokenRefusal::server);

  static final ValueCodec<Rename> RENAME =
      ValueCodec.texts(
          (name, handOver) -> new Rename(name, Boolean.parseBoolean(handOver)),
          Rename::newName,
          rename -> Boolean.toString(rename.isHandOver()));

  private UserCodecs() {}
}
