// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.CredentialEntry;
import org.apache.zeppelin.clustering.storage.transfer.CredentialsFile;

/** Encrypts the credentials in a backup if Zeppelin encrypts its own file. Thread safe. */
public final class ZeppelinCredentialsFile implements CredentialsFile {

  private final Optional<ZeppelinCipher> cipher;

  /**
   * @param key value of zeppelin.credentials.encryptKey; null if it is not set
   */
  public ZeppelinCredentialsFile(String key) {
    this.cipher = ZeppelinCipher.of(key);
  }

  @Override
  public String open(String user, CredentialEntry entry) throws IOException {
    return CredentialJson.text(new ZeppelinSeal(cipher).open(user, entry));
  }

  @Override
  public String encrypt(String json) throws IOException {
    return cipher.isEmpty() ? json : cipher.get().encrypt(json);
  }

  @Override
  public String decrypt(String content) throws IOException {
    return cipher.isEmpty() ? content : cipher.get().decrypt(content);
  }
}
