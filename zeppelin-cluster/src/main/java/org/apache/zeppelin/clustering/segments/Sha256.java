// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import com.google.common.io.BaseEncoding;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** A SHA-256 checksum. Immutable. */
public final class Sha256 {

  static final int BYTES = 32;
  private static final int BUFFER_BYTES = 64 * 1024;

  private final byte[] sum;

  private Sha256(byte[] sum) {
    this.sum = sum;
  }

  /**
   * @param sum 32 bytes
   */
  public static Sha256 of(byte[] sum) {
    if (sum.length != BYTES) {
      throw new IllegalArgumentException("a SHA-256 has 32 bytes, not " + sum.length);
    }
    return new Sha256(sum.clone());
  }

  static MessageDigest digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java runtime has SHA-256", e);
    }
  }

  /** Returns the checksum of the bytes since the last call, and resets the digest. */
  static Sha256 finish(MessageDigest digest) {
    return new Sha256(digest.digest());
  }

  /** Reads a file. */
  static Sha256 of(Path file) throws IOException {
    MessageDigest digest = digest();
    byte[] buffer = new byte[BUFFER_BYTES];
    // Not Files.newInputStream, which fails if the thread is interrupted.
    try (InputStream in = new FileInputStream(file.toFile())) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        digest.update(buffer, 0, count);
      }
    }
    return finish(digest);
  }

  static Sha256 read(ByteBuffer in) {
    byte[] sum = new byte[BYTES];
    in.get(sum);
    return new Sha256(sum);
  }

  void write(ByteBuffer out) {
    out.put(sum);
  }

  public byte[] toBytes() {
    return sum.clone();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Sha256 && Arrays.equals(sum, ((Sha256) other).sum);
  }

  @Override
  public int hashCode() {
    return ByteBuffer.wrap(sum).getInt();
  }

  /** 64 hex digits, as {@code sha256sum} prints them. */
  @Override
  public String toString() {
    return BaseEncoding.base16().lowerCase().encode(sum);
  }
}
