// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.FileRules;
import org.apache.zeppelin.clustering.confinement.UserFiles;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;

/**
 * Finds the files of this server that a confined process must not read, or not change. Reads the
 * disk at each call. Thread-safe.
 */
@TouchesZeppelin("find the files that paragraphs must not reach")
public final class ServerFiles {

  /** Zeppelin's default. With Landlock, no process could create a file beside it. */
  public static final Path SHARED_INDEX = Path.of("/tmp/zeppelin-index");

  private static final List<ConfVars> CODE =
      List.of(
          ConfVars.ZEPPELIN_INTERPRETER_DIR,
          ConfVars.ZEPPELIN_PLUGINS_DIR,
          ConfVars.ZEPPELIN_DEP_LOCALREPO,
          ConfVars.ZEPPELIN_INTERPRETER_LOCALREPO,
          ConfVars.ZEPPELIN_WAR,
          ConfVars.ZEPPELIN_ANGULAR_WAR,
          ConfVars.ZEPPELIN_WAR_TEMPDIR);

  private static final List<String> VARIABLES_WITH_CODE =
      List.of(
          "PATH",
          "LD_LIBRARY_PATH",
          "JAVA_HOME",
          "HADOOP_HOME",
          "HADOOP_CONF_DIR",
          "SPARK_HOME",
          "ZEPPELIN_PID_DIR");

  private final ZeppelinConfiguration zeppelin;
  private final Config settings;

  public ServerFiles(ZeppelinConfiguration zeppelin, Config settings) {
    this.zeppelin = zeppelin;
    this.settings = settings;
  }

  /** The one list of private files, for uploads and for confinement. */
  public WithheldFiles withheld() {
    List<Path> paths = new ArrayList<>();
    local(zeppelin.getString(ConfVars.ZEPPELIN_NOTEBOOK_DIR)).ifPresent(paths::add);
    local(zeppelin.getString(ConfVars.ZEPPELIN_RECOVERY_DIR)).ifPresent(paths::add);
    local(zeppelin.getZeppelinSearchIndexPath()).filter(Files::exists).ifPresent(paths::add);
    // A paragraph can put a file or a link there.
    Optional.of(SHARED_INDEX)
        .filter(index -> Files.isDirectory(index, LinkOption.NOFOLLOW_LINKS))
        .filter(Files::isReadable)
        .ifPresent(paths::add);
    local(settings.get(Settings.MIRROR_URL)).filter(Files::isDirectory).ifPresent(paths::add);
    paths.add(logs());
    local(zeppelin.getKeyStorePath()).filter(Files::isRegularFile).ifPresent(paths::add);
    Stream.of(ConfVars.ZEPPELIN_SSL_PEM_KEY, ConfVars.ZEPPELIN_NOTEBOOK_GCS_CREDENTIALS_FILE)
        .forEach(file -> local(zeppelin.getString(file)).ifPresent(paths::add));
    property("zeppelin.audit.file").ifPresent(paths::add);
    // Zeppelin's script needs the server's keytab for Spark.
    Optional<Path> keytab =
        local(zeppelin.getString(ConfVars.ZEPPELIN_SERVER_KERBEROS_KEYTAB)).map(FileRules::real);
    local(zeppelin.getShiroPath()).stream()
        .flatMap(shiro -> WithheldFiles.ofLogins(shiro).stream())
        .filter(file -> !keytab.equals(Optional.of(FileRules.real(file))))
        .forEach(paths::add);
    return new WithheldFiles(settings, paths);
  }

  FileRules rules() {
    FileRules rules = new FileRules();
    hide(rules);
    Path home = FileRules.real(Path.of(zeppelin.getZeppelinHome()));
    UserFiles.protectCode(rules, home);
    accounts().forEach(account -> UserFiles.protectAccount(rules, account));
    Path working = FileRules.real(Path.of(""));
    for (Path directory : classPath()) {
      // Zeppelin's scripts leave empty entries, which mean the working directory.
      if (directory.equals(home) || directory.equals(working)) {
        UserFiles.protectCode(rules, directory);
      } else {
        protect(rules, directory);
      }
    }
    code().forEach(path -> protect(rules, path));
    return rules;
  }

  /**
   * Says why a folder cannot be given to paragraphs, such as "contains /etc/zeppelin/secret".
   *
   * @param real a path without links
   * @param confined whether the folder must also stay writable under the {@link #rules}
   */
  Optional<String> overlap(Path real, boolean confined) {
    List<Path> closed = new ArrayList<>(privateFiles());
    closed.add(conf());
    List<Path> frozen = new ArrayList<>(List.of(Path.of(zeppelin.getZeppelinHome())));
    if (confined) {
      closed.addAll(code());
      frozen.addAll(classPath());
      accounts().forEach(frozen::add);
    }
    return Stream.concat(
            closed.stream()
                .map(FileRules::real)
                .filter(real::startsWith)
                .map(path -> "is inside the server's own " + path),
            Stream.concat(closed.stream(), frozen.stream())
                .map(FileRules::real)
                .filter(path -> path.startsWith(real))
                .map(path -> "contains the server's own " + path))
        .findFirst();
  }

  private List<Path> privateFiles() {
    List<Path> folders = new ArrayList<>(List.of(conf()));
    local(zeppelin.getString(ConfVars.ZEPPELIN_CONFIG_FS_DIR)).ifPresent(folders::add);
    return withheld().all(folders);
  }

  /** The directories of the class path, and those of its jars. */
  private static List<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(":", -1))
        .map(entry -> FileRules.real(Path.of(entry.replaceFirst("\\*$", ""))))
        .map(path -> Files.isRegularFile(path) ? path.getParent() : path)
        .distinct()
        .collect(Collectors.toList());
  }

  private static void protect(FileRules rules, Path path) {
    // The libraries of processes can be in the cluster's directory, but so can its settings.
    if (Files.isDirectory(path) || !rules.hides(path)) {
      rules.protect(path);
    }
  }

  private void hide(FileRules rules) {
    // While it is missing, the directory above it would have to be frozen.
    settings.get(Settings.BACKUP_DIR).ifPresent(backups -> backups.toFile().mkdir());
    List<Path> hidden = new ArrayList<>(privateFiles());
    // A key can be good for the account itself, and the login is that of an administrator.
    accounts()
        .filter(Files::isWritable)
        .flatMap(account -> Stream.of(".ssh", ".zeppelin-login").map(account::resolve))
        .forEach(hidden::add);
    // The account's systemd starts any program on request.
    FileRules.entries(Path.of("/run/user")).stream()
        .flatMap(session -> Stream.of(session.resolve("systemd"), session.resolve("bus")))
        .filter(Files::isWritable)
        .forEach(hidden::add);
    hidden.stream().map(FileRules::real).sorted().forEach(rules::hide);
  }

  /** What the server executes or loads, and the files that decide whom it trusts. */
  private List<Path> code() {
    List<Path> paths = new ArrayList<>(List.of(conf(), ProcessJars.module()));
    Stream.of("/etc", "/usr", "/lib").map(Path::of).forEach(paths::add);
    paths.addAll(FileRules.entries(conf()));
    property("java.home").ifPresent(paths::add);
    CODE.forEach(setting -> local(zeppelin.getString(setting)).ifPresent(paths::add));
    VARIABLES_WITH_CODE.stream()
        .flatMap(name -> Stream.of(System.getenv().getOrDefault(name, "").split(":", -1)))
        .filter(path -> path.startsWith("/"))
        .forEach(path -> paths.add(Path.of(path)));
    Stream.of(
            Settings.TLS_CERTIFICATE,
            Settings.TLS_AUTHORITY,
            Settings.TLS_TRUSTSTORE,
            Settings.MEMBERS_FILE,
            Settings.MIRROR_SSH_CONFIG_FILE)
        .forEach(file -> settings.get(file).ifPresent(paths::add));
    return paths.stream().map(FileRules::real).sorted().collect(Collectors.toList());
  }

  /** In the home of the account if possible, because Zeppelin searches its own at each start. */
  UserFiles userFiles() {
    Path home = accounts().findFirst().orElse(Path.of("/"));
    Path usual =
        Files.isWritable(home)
            ? home.resolve("paragraphs")
            : settings.get(Settings.DIR).resolveSibling("paragraphs");
    return new UserFiles(usual, home, Path.of(""));
  }

  /** Creates the only directory of logs that the process of this group can use. */
  Path logsOf(String interpreterGroupId) throws IOException {
    String name = interpreterGroupId.replaceAll("[^\\w@-]", "_");
    name = name.substring(0, Math.min(name.length(), 200));
    if (!name.equals(interpreterGroupId)) {
      name += "." + UUID.nameUUIDFromBytes(interpreterGroupId.getBytes(StandardCharsets.UTF_8));
    }
    return Files.createDirectories(logs().resolve("confined").resolve(name));
  }

  private Path logs() {
    return property("zeppelin.log.file")
        .map(Path::getParent)
        .or(() -> local(System.getenv("ZEPPELIN_LOG_DIR")))
        .orElseGet(() -> Path.of(zeppelin.getAbsoluteDir("logs")));
  }

  private Path conf() {
    return Path.of(zeppelin.getConfDir());
  }

  private static Stream<Path> accounts() {
    return Stream.of(System.getenv("HOME"), System.getProperty("user.home"))
        .filter(home -> home != null && home.startsWith("/"))
        .map(Path::of)
        .distinct();
  }

  private static Optional<Path> property(String name) {
    return Optional.ofNullable(System.getProperty(name))
        .filter(text -> !text.isBlank())
        .map(text -> Path.of(text).toAbsolutePath());
  }

  /** Empty for a setting without a value, and for a remote storage. */
  private Optional<Path> local(String value) {
    return Optional.ofNullable(value)
        .map(text -> text.strip().replaceFirst("^file:", ""))
        .filter(text -> !text.isEmpty() && !text.contains("://"))
        .map(text -> Path.of(zeppelin.getZeppelinHome()).resolve(text));
  }
}
