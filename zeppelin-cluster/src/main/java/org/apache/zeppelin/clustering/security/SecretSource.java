// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.regex.Pattern;

/** Derives credentials from a secret in a file. All servers have the same secret. */
final class SecretSource implements CredentialSource {

  /** Minimum length. Shorter secrets could be guessed: see {@link SecretAuthority}. */
  private static final int LEAST_CHARACTERS = 20;

  private static final Pattern STRAY =
      Pattern.compile("^[\"'\\p{Pi}]|[\\p{Cf}\\p{Cc}\\p{Z}&&[^ \n]]");

  private final Path file;
  private final String clusterName;
  private final String host;
  private final int iterations;

  /**
   * @param host name or address of this server in {@code zeppelin.cluster.addr}
   */
  SecretSource(Path file, String clusterName, String host, int iterations) {
    this.file = file;
    this.clusterName = clusterName;
    this.host = host;
    this.iterations = iterations;
  }

  static boolean hasStrayCharacters(Path file) {
    try {
      return STRAY.matcher(PrivateFile.read(file)).find();
    } catch (IOException e) {
      // The loading reports this.
      return false;
    }
  }

  @Override
  public Credentials load() throws IOException, GeneralSecurityException {
    String secret = PrivateFile.read(file);
    if (secret.length() < LEAST_CHARACTERS) {
      throw new GeneralSecurityException(
          file
              + " has fewer than "
              + LEAST_CHARACTERS
              + " characters and can be guessed: create a secret with 'openssl rand -base64 32'");
    }
    return new SecretAuthority(secret.toCharArray(), clusterName, iterations).certify(host);
  }

  @Override
  public List<Path> files() {
    return List.of(file);
  }
}
