// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognises the files with this server's secrets, keys and passwords. Zeppelin's YARN launcher
 * uploads all of {@code conf}, and every user of a node can read the upload. Thread-safe.
 */
public final class WithheldFiles {

  private static final Logger LOGGER = LoggerFactory.getLogger(WithheldFiles.class);

  private static final List<Setting<Optional<Path>>> NAMED =
      List.of(
          Settings.SECRET_FILE,
          Settings.TLS_KEY,
          Settings.TLS_KEYSTORE,
          Settings.TLS_PASSWORD_FILE,
          Settings.MIRROR_PASSWORD_FILE,
          Settings.RUNS_WEBHOOK_URL_FILE,
          Settings.BACKUP_DIR);

  /** With their copies. A process gets its configuration from its server, without the secrets. */
  private static final Predicate<String> OF_SERVER =
      Pattern.compile(
              "^(zeppelin-cluster\\.options|zeppelin-site\\.xml|shiro.*\\.ini"
                  + "|interpreter\\.json|credentials\\.json)")
          .asPredicate();

  private static final Pattern SSH_KEY =
      Pattern.compile("(?im)^\\s*IdentityFile[\\s=]+\"?(.+?)\"?\\s*$");

  private final Config settings;

  public WithheldFiles(Config settings) {
    this.settings = settings;
  }

  /** True if the file or folder must stay on this machine, under whichever path it is reached. */
  public boolean contains(Path file) {
    boolean withheld =
        OF_SERVER.test(String.valueOf(file.getFileName()))
            || secrets().anyMatch(secret -> isSame(file, secret) || isCopy(file, secret));
    if (withheld) {
      LOGGER.info("File not uploaded with an interpreter process file={}", file);
    }
    return withheld;
  }

  private Stream<Path> secrets() {
    return Stream.of(
            NAMED.stream().flatMap(setting -> settings.get(setting).stream()),
            Stream.of(settings.get(Settings.DIR)),
            settings.get(Settings.MIRROR_SSH_CONFIG_FILE).stream().flatMap(WithheldFiles::sshKeys))
        .flatMap(paths -> paths);
  }

  private static Stream<Path> sshKeys(Path config) {
    try {
      return SSH_KEY
          .matcher(new String(Files.readAllBytes(config), StandardCharsets.UTF_8))
          .results()
          .map(key -> key.group(1))
          .map(
              key ->
                  key.startsWith("~/") ? System.getProperty("user.home") + key.substring(1) : key)
          .map(Path::of);
    } catch (IOException e) {
      LOGGER.debug("Configuration of ssh not readable file={}", config, e);
      return Stream.empty();
    }
  }

  /** Such as {@code secret.old} or {@code secret~} beside {@code secret}. */
  private static boolean isCopy(Path file, Path secret) {
    return String.valueOf(file.getFileName())
            .matches(Pattern.quote(String.valueOf(secret.getFileName())) + "\\p{Punct}.*")
        && isSame(file.resolveSibling("."), secret.resolveSibling("."));
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException e) {
      // What does not exist, or is hidden from the server, cannot be uploaded.
      return false;
    }
  }
}
