// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.FileRules;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognises the files with this server's secrets, passwords and notes. They are hidden from
 * confined processes, and stay out of launches: Zeppelin's YARN launcher uploads all of {@code
 * conf}, and every user of a node can read the upload. Thread-safe.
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
          Settings.BACKUP_DIR,
          Settings.NOTES_COPY_DIR);

  /**
   * With their copies, also those that a restore has moved aside. A process gets its configuration
   * from its server, without the secrets.
   */
  private static final Predicate<String> OF_SERVER =
      Pattern.compile(
              "^(zeppelin-cluster\\.options|zeppelin-site\\.xml|shiro.*\\.ini"
                  + "|interpreter\\.json|credentials\\.json|notebook-authorization\\.json|"
                  + Pattern.quote(NoteFiles.ASIDE)
                  + ")")
          .asPredicate();

  private static final Pattern SSH_KEY =
      Pattern.compile("(?im)^\\s*IdentityFile[\\s=]+\"?(.+?)\"?\\s*$");

  /**
   * The keys for the tickets and cookies of Kerberos, and the stores with the passwords of realms.
   */
  private static final Pattern OF_LOGINS =
      Pattern.compile(
          "(?m)^\\s*\\w+\\.(?:keytab|signatureSecretFile|hadoopSecurityCredentialPath|keystorePath)"
              + "\\s*=\\s*(?:\\w*jceks://file)?(/.*?)\\s*$");

  private final Config settings;
  private final List<Path> ofZeppelin;

  /**
   * @param ofZeppelin the private paths that Zeppelin's own settings name
   */
  WithheldFiles(Config settings, List<Path> ofZeppelin) {
    this.settings = settings;
    this.ofZeppelin = List.copyOf(ofZeppelin);
  }

  /**
   * Lists the private paths, which need not exist, with their present copies.
   *
   * @param folders those with Zeppelin's settings
   */
  List<Path> all(List<Path> folders) {
    List<Path> all = new ArrayList<>();
    for (Path folder : folders) {
      // Zeppelin can create it later.
      all.add(folder.resolve("credentials.json"));
      FileRules.entries(folder).stream()
          .filter(file -> OF_SERVER.test(file.getFileName().toString()))
          .forEach(all::add);
    }
    for (Path secret : secrets().map(Path::toAbsolutePath).collect(Collectors.toList())) {
      all.add(secret);
      FileRules.entries(secret.resolveSibling(".").normalize()).stream()
          // Beside the directory "logs", "logs.csv" is a file of a user.
          .filter(
              file -> isCopy(file, secret) && Files.isDirectory(file) == Files.isDirectory(secret))
          .forEach(all::add);
    }
    return all;
  }

  /** True if the file or folder must stay on this machine, under whichever path it is reached. */
  public boolean contains(Path file) {
    boolean withheld =
        OF_SERVER.test(String.valueOf(file.getFileName()))
            || secrets().anyMatch(secret -> isSame(file, secret) || isCopy(file, secret))
            || (Files.isSymbolicLink(file) && leadsToSecret(file));
    if (withheld) {
      LOGGER.info("File not uploaded with an interpreter process file={}", file);
    }
    return withheld;
  }

  /** A process can put a link among its libraries, which a later launch uploads. */
  private boolean leadsToSecret(Path link) {
    Path target = FileRules.real(link);
    return OF_SERVER.test(String.valueOf(target.getFileName()))
        || secrets().map(FileRules::real).anyMatch(target::startsWith);
  }

  private Stream<Path> secrets() {
    return Stream.of(
            NAMED.stream().flatMap(setting -> settings.get(setting).stream()),
            Stream.of(settings.get(Settings.DIR)),
            ofZeppelin.stream(),
            settings.get(Settings.MIRROR_SSH_CONFIG_FILE).stream().flatMap(WithheldFiles::sshKeys))
        .flatMap(paths -> paths);
  }

  static List<Path> ofLogins(Path shiro) {
    return named(shiro, OF_LOGINS).collect(Collectors.toList());
  }

  private static Stream<Path> sshKeys(Path config) {
    return named(config, SSH_KEY);
  }

  private static Stream<Path> named(Path config, Pattern line) {
    try {
      return line.matcher(new String(Files.readAllBytes(config), StandardCharsets.UTF_8))
          .results()
          .map(key -> key.group(1))
          .map(
              key ->
                  key.startsWith("~/") ? System.getProperty("user.home") + key.substring(1) : key)
          .map(Path::of);
    } catch (IOException e) {
      LOGGER.debug("Configuration not readable file={}", config, e);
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
