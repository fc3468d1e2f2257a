// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;

/**
 * Derives metadata keys from session ids and tickets, so that these cannot be read from the log.
 * They are random, so a plain digest is sufficient.
 */
final class KeyDigest {

  private KeyDigest() {}

  static String of(String secret) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(sha256(secret));
  }

  /** The same as a UUID, which is the form of Zeppelin's own tickets. */
  static String asUuid(String secret) {
    ByteBuffer digest = ByteBuffer.wrap(sha256(secret));
    return new UUID(digest.getLong(), digest.getLong()).toString();
  }

  static byte[] sha256(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asBytes();
  }
}
