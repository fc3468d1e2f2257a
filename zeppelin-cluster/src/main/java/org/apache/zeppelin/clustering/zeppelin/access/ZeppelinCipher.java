// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.user.Encryptor;

/**
 * Encrypts credentials with the same key and algorithm as Zeppelin's credentials file. Thread safe,
 * unlike Zeppelin's {@link Encryptor}.
 */
@TouchesZeppelin("encrypt credentials as Zeppelin does")
public final class ZeppelinCipher {

  public static final String KEY = "zeppelin.credentials.encryptKey";

  private final Encryptor encryptor;

  private ZeppelinCipher(Encryptor encryptor) {
    this.encryptor = encryptor;
  }

  /**
   * @param key value of the setting {@link #KEY}
   * @return empty if the key is blank; Zeppelin then encrypts nothing
   */
  public static Optional<ZeppelinCipher> of(String key) {
    return key == null || key.trim().isEmpty()
        ? Optional.empty()
        : Optional.of(new ZeppelinCipher(new Encryptor(key)));
  }

  public synchronized String encrypt(String text) throws IOException {
    return encryptor.encrypt(text);
  }

  /** With a wrong key, this returns garbage or throws an exception of any type. */
  public synchronized String decrypt(String encrypted) throws IOException {
    return encryptor.decrypt(encrypted);
  }
}
