// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import com.google.common.base.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;

/** Derives credentials from a secret in a file. All servers have the same secret. */
final class SecretSource implements CredentialSource {

  /** Minimum length. Shorter secrets could be guessed: see {@link SecretAuthority}. */
  private static final int LEAST_CHARACTERS = 20;

  private final Path file;
  private final String clusterName;
  private final String host;

  /**
   * @param host name or address of this server in {@code zeppelin.cluster.addr}
   */
  SecretSource(Path file, String clusterName, String host) {
    this.file = file;
    this.clusterName = clusterName;
    this.host = host;
  }

  @Override
  public Credentials load() throws IOException, GeneralSecurityException {
    String secret = PrivateFile.read(file);
    byte[] content = Files.readAllBytes(file);
    if (Utf8.isWellFormed(content)) {
      // A byte order mark and the ends of lines are part of the secrets of running clusters.
      secret = new String(content, StandardCharsets.UTF_8).trim();
    }
    if (secret.length() < LEAST_CHARACTERS) {
      throw new GeneralSecurityException(
          file
              + " has fewer than "
              + LEAST_CHARACTERS
              + " characters and can be guessed: create a secret with 'openssl rand -base64 32'");
    }
    return new SecretAuthority(secret.toCharArray(), clusterName).certify(host);
  }

  @Override
  public List<Path> files() {
    return List.of(file);
  }
}
