// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.storage.transfer.MirrorSettings;

/** Reads the settings of the Git mirror. */
final class MirrorReader {

  private static final String URL = "zeppelin.cluster.mirror.url";
  private static final String BRANCH = "zeppelin.cluster.mirror.branch";
  private static final String PASSWORD = "zeppelin.cluster.mirror.password.file";

  /** A password or token can only be before an @, or in a query. SSH needs the name of a user. */
  private static final Pattern WITHOUT_SECRET =
      Pattern.compile("((ssh://)?[\\w.-]+@)?[^@?]+|(file:|/).*");

  private MirrorReader() {}

  /**
   * @param own false if the servers share a storage
   * @return empty if there is no mirror
   * @throws InvalidSettingException if a setting is invalid; the message does not have the URL
   */
  static Optional<MirrorSettings> read(SettingReader reader, Path home, boolean own) {
    String url = reader.text(URL, "");
    String branch = reader.text(BRANCH, "zeppelin-cluster");
    MirrorSettings settings =
        new MirrorSettings(
            url,
            branch,
            reader.text("zeppelin.cluster.mirror.user", "git"),
            reader.text("zeppelin.cluster.mirror.email", "zeppelin@cluster.invalid"),
            reader.optional(PASSWORD).map(home::resolve),
            reader.optional("zeppelin.cluster.mirror.ssh.config.file").map(home::resolve),
            reader.number("zeppelin.cluster.mirror.interval.ms", 60_000, 100),
            reader.number("zeppelin.cluster.mirror.timeout.ms", 60_000, 1_000));
    if (url.isEmpty()) {
      return Optional.empty();
    }
    if (!WITHOUT_SECRET.matcher(url).matches()) {
      throw new InvalidSettingException(
          URL,
          "...",
          "Zeppelin shows its settings to users, so the URL must not have a login or a query",
          "use " + PASSWORD);
    }
    if (!own) {
      throw new InvalidSettingException(
          URL, "...", "the servers share a storage", "remove the setting, and push that storage");
    }
    if (!branch.matches("\\w[\\w-]*([./]\\w[\\w-]*)*")) {
      throw SettingReader.wrong(BRANCH, branch, "a name such as main");
    }
    return Optional.of(settings);
  }
}
