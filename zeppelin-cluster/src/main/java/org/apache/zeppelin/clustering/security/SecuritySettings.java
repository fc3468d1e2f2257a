// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import java.nio.file.Path;
import java.util.Optional;

/** How the servers of the cluster authenticate each other. Immutable. */
public final class SecuritySettings {

  /** What a server must present to the others. */
  public enum Kind {
    /** Nothing. */
    NONE,
    /** A certificate from its administrator. */
    TLS,
    /** A certificate derived from the shared secret. */
    SECRET
  }

  private final Kind kind;
  private final Optional<CredentialSource> source;
  private final Optional<Path> keyFile;
  private final long reloadMillis;

  SecuritySettings(Kind kind, CredentialSource source, Path keyFile, long reloadMillis) {
    this.kind = kind;
    this.source = Optional.ofNullable(source);
    this.keyFile = Optional.ofNullable(keyFile);
    this.reloadMillis = reloadMillis;
  }

  public static SecuritySettings none() {
    return new SecuritySettings(Kind.NONE, null, null, 0);
  }

  /**
   * Mutual TLS with PEM files.
   *
   * @param password file with the password of the key; empty if the key is not encrypted
   * @param reloadMillis interval of the checks for changed files
   */
  public static SecuritySettings pem(
      Path certificate, Path key, Path authority, Optional<Path> password, long reloadMillis) {
    return new SecuritySettings(
        Kind.TLS, new PemSource(certificate, key, authority, password), key, reloadMillis);
  }

  /** Mutual TLS with Java key stores. */
  public static SecuritySettings keyStores(
      Path keys, Path trusted, Path password, long reloadMillis) {
    return new SecuritySettings(
        Kind.TLS, new KeyStoreSource(keys, trusted, password), keys, reloadMillis);
  }

  /**
   * Mutual TLS with certificates that the servers derive from a shared secret.
   *
   * @param host name or address that other servers connect to
   */
  public static SecuritySettings secret(
      Path file, String clusterName, String host, long reloadMillis) {
    SecretSource source = new SecretSource(file, clusterName, host, SecretAuthority.ITERATIONS);
    return new SecuritySettings(Kind.SECRET, source, file, reloadMillis);
  }

  /**
   * Returns settings that also require the certificate to be valid for this host, and now.
   *
   * @param host name or address that other servers connect to
   */
  public SecuritySettings on(String host) {
    return new SecuritySettings(
        kind,
        source.map(each -> new OwnCertificate(each, host)).orElse(null),
        keyFile.orElse(null),
        reloadMillis);
  }

  public Kind kind() {
    return kind;
  }

  /** The file with the shared secret or the private key; empty without authentication. */
  public Optional<Path> keyFile() {
    return keyFile;
  }

  /** Says if the secret has characters that an editor has added. No final full stop. */
  public Optional<String> warning() {
    return keyFile
        .filter(file -> kind == Kind.SECRET && SecretSource.hasStrayCharacters(file))
        .map(
            file ->
                file
                    + " has quotes or invisible characters, which are part of the"
                    + " secret. Give all servers an exact copy, or, for a new cluster, remove them");
  }

  Optional<CredentialSource> source() {
    return source;
  }

  long reloadMillis() {
    return reloadMillis;
  }
}
