// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.nio.file.Path;
import java.util.Optional;

/** Where and how often the notes are pushed. Immutable. */
public final class MirrorSettings {

  final String url;
  final String branch;
  final String user;
  final String email;
  final Optional<Path> passwordFile;
  final Optional<Path> sshConfig;
  public final long intervalMillis;
  final long timeoutMillis;

  /**
   * @param url without a password
   * @param email of the committer, and of authors who have none
   * @param timeoutMillis longest silence of the remote
   */
  public MirrorSettings(
      String url,
      String branch,
      String user,
      String email,
      Optional<Path> passwordFile,
      Optional<Path> sshConfig,
      long intervalMillis,
      long timeoutMillis) {
    this.url = url;
    this.branch = branch;
    this.user = user;
    this.email = email;
    this.passwordFile = passwordFile;
    this.sshConfig = sshConfig;
    this.intervalMillis = intervalMillis;
    this.timeoutMillis = timeoutMillis;
  }
}
