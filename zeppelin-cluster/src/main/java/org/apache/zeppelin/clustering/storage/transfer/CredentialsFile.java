// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import org.apache.zeppelin.clustering.metadata.wire.CredentialEntry;

/** Uses the key with which this Zeppelin encrypts credentials.json, if it has one. */
public interface CredentialsFile {

  /**
   * Returns the JSON with the credentials of a user, by data source.
   *
   * @throws IOException if they have another key; the message is for the user
   */
  String open(String user, CredentialEntry entry) throws IOException;

  /** Returns the content of the file for this JSON. */
  String encrypt(String json) throws IOException;

  /** Returns the JSON in an encrypted file. With a wrong key, it returns garbage or fails. */
  String decrypt(String content) throws IOException;
}
