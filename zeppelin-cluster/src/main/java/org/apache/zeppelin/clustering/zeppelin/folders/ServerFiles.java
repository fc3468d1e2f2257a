// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.RealPath;
import org.apache.zeppelin.clustering.confinement.ServerPaths;
import org.apache.zeppelin.clustering.confinement.ServerPaths.Kind;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.storage.transfer.ImportMarker;
import org.apache.zeppelin.clustering.threads.TimeLimit;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the files that this server keeps private or executes, from its settings. Thread-safe. */
@TouchesZeppelin("find the files that paragraphs must not reach")
public final class ServerFiles {

  /** Names the directory that the server has left at its start. install.sh's script sets it. */
  private static final String STARTED_IN = "ZEPPELIN_STARTED_IN";

  private static final long MOUNT_SECONDS = 5;

  private static final Logger LOGGER = LoggerFactory.getLogger(ServerFiles.class);

  private static final List<Setting<Optional<Path>>> SECRETS =
      List.of(
          Settings.SECRET_FILE,
          Settings.TLS_KEY,
          Settings.TLS_KEYSTORE,
          Settings.TLS_PASSWORD_FILE,
          Settings.MIRROR_PASSWORD_FILE,
          Settings.RUNS_WEBHOOK_URL_FILE);

  /** These decide whom the server trusts. */
  private static final List<Setting<Optional<Path>>> TRUST =
      List.of(
          Settings.TLS_CERTIFICATE,
          Settings.TLS_AUTHORITY,
          Settings.TLS_TRUSTSTORE,
          Settings.MEMBERS_FILE,
          Settings.MIRROR_SSH_CONFIG_FILE);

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
          "ZEPPELIN_PID_DIR");

  private static final Pattern SSH_KEY =
      Pattern.compile("(?im)^\\s*IdentityFile[\\s=]+\"?(.+?)\"?\\s*$");

  /**
   * The keys for the tickets and cookies of Kerberos, and the stores with the passwords of realms.
   */
  private static final Pattern OF_LOGINS =
      Pattern.compile(
          "(?m)^\\s*\\w+\\.(?:keytab|signatureSecretFile|hadoopSecurityCredentialPath|keystorePath)"
              + "\\s*=\\s*(?:\\w*jceks://file)?(/.*?)\\s*$");

  private static final Pattern SOURCED =
      Pattern.compile("(?m)^(?:[^#\\n]*(?:[;&|{]|\\bthen|\\bdo))?[ \\t]*(?:\\.|source)[ \\t]+(.+)");

  private final ZeppelinConfiguration zeppelin;
  private final Config settings;
  private final Path conf;
  private final List<Path> accounts;
  private final List<String> classPath;

  /**
   * @param accounts the homes of the server's account
   * @param classPath of the server; empty in another program
   */
  public ServerFiles(
      ZeppelinConfiguration zeppelin,
      Config settings,
      Path conf,
      List<Path> accounts,
      List<String> classPath) {
    this.zeppelin = zeppelin;
    this.settings = settings;
    this.conf = conf.toAbsolutePath();
    this.accounts = List.copyOf(accounts);
    this.classPath = List.copyOf(classPath);
  }

  /** For the server that runs in this JVM. */
  public static ServerFiles ofThisServer(
      ZeppelinConfiguration zeppelin, Config settings, Path module) {
    // The jar of an agent is not in that property.
    String classPath = System.getProperty("java.class.path") + ":" + module;
    return new ServerFiles(
        zeppelin,
        settings,
        Path.of(zeppelin.getConfDir()),
        ownAccounts(),
        List.of(classPath.split(":", -1)));
  }

  /** The homes of the account of this JVM: HOME, and that of the list of users if it differs. */
  public static List<Path> ownAccounts() {
    return Stream.of(System.getenv("HOME"), System.getProperty("user.home"))
        .filter(home -> home != null && home.matches("/.+"))
        .map(Path::of)
        .distinct()
        .collect(Collectors.toList());
  }

  /** Empty unless the server has left the directory in which it was started. */
  public static Optional<Path> startedIn() {
    return Optional.ofNullable(System.getenv(STARTED_IN)).map(Path::of);
  }

  public WithheldFiles withheld() {
    return new WithheldFiles(
        Stream.of(privateFiles(), privateFolders(), onOtherDisks())
            .flatMap(paths -> paths)
            .collect(Collectors.toList()));
  }

  /** Reads the disk. */
  ServerPaths paths() {
    return paths(accounts, code());
  }

  /** As if the account had got another home, and the search paths had left the present one. */
  ServerPaths pathsAfterMove() {
    List<Path> left = searchedInAccount("PATH", "LD_LIBRARY_PATH");
    return paths(List.of(), code().filter(path -> !left.contains(path)));
  }

  /** The entries of these variables that are in the home of the account. */
  List<Path> searchedInAccount(String... variables) {
    return inVariables(List.of(variables))
        .filter(path -> accounts.stream().anyMatch(path::startsWith))
        .collect(Collectors.toList());
  }

  private ServerPaths paths(List<Path> homes, Stream<Path> code) {
    ServerPaths paths = new ServerPaths();
    paths.addFolder(Kind.INSTALLATION, RealPath.of(installation()));
    homes.forEach(home -> paths.addFolder(Kind.ACCOUNT, RealPath.of(home)));
    Stream.of(
            Stream.of(conf),
            local(ConfVars.ZEPPELIN_CONFIG_FS_DIR).stream(),
            homes.stream().map(home -> home.resolve(".ssh")),
            privateFolders())
        .flatMap(folders -> folders)
        .forEach(folder -> paths.addFolder(Kind.PRIVATE, RealPath.of(folder)));
    onOtherDisks()
        .map(
            folder -> TimeLimit.ask(MOUNT_SECONDS, () -> RealPath.of(folder).path()).orElse(folder))
        .forEach(folder -> paths.addFolder(Kind.PRIVATE, folder));
    privateFiles().forEach(file -> paths.addFile(Kind.PRIVATE, RealPath.of(file)));
    for (Path link : links(conf)) {
      add(paths, WithheldFiles.isOfServer(link) ? Kind.PRIVATE : Kind.EXECUTED, link);
    }
    code.forEach(path -> add(paths, Kind.EXECUTED, path));
    // Zeppelin's scripts leave empty entries, which mean the working directory.
    if (classPath.contains("") || classPath.contains(".")) {
      paths.addFolder(Kind.WORKING_DIRECTORY, RealPath.of(Path.of("")));
    }
    return paths;
  }

  private static void add(ServerPaths paths, Kind kind, Path path) {
    if (Files.isRegularFile(path)) {
      paths.addFile(kind, RealPath.of(path));
    } else {
      paths.addFolder(kind, RealPath.of(path));
    }
  }

  private Stream<Path> privateFiles() {
    // Zeppelin's script needs the server's keytab for Spark.
    Optional<Path> keytab = keytab().map(file -> RealPath.of(file).path());
    return Stream.of(
            SECRETS.stream().flatMap(setting -> settings.get(setting).stream()),
            settings.get(Settings.MIRROR_SSH_CONFIG_FILE).stream()
                .flatMap(config -> matches(config, SSH_KEY))
                .map(this::inHome),
            local(zeppelin.getKeyStorePath()).filter(Files::isRegularFile).stream(),
            local(ConfVars.ZEPPELIN_SSL_PEM_KEY).stream(),
            local(ConfVars.ZEPPELIN_NOTEBOOK_GCS_CREDENTIALS_FILE).stream(),
            property("zeppelin.audit.file").stream(),
            matches(conf.resolve("shiro.ini"), OF_LOGINS)
                .map(Path::of)
                .filter(file -> !keytab.equals(Optional.of(RealPath.of(file).path()))))
        .flatMap(files -> files);
  }

  private Stream<Path> privateFolders() {
    return Stream.of(
            Optional.of(settings.get(Settings.DIR)),
            Optional.of(logs()),
            notebook(),
            local(ConfVars.ZEPPELIN_RECOVERY_DIR),
            // A server with logins leaves Zeppelin's default.
            local(zeppelin.getZeppelinSearchIndexPath())
                .filter(index -> !index.equals(SearchIndex.SHARED)),
            local(settings.get(Settings.MIRROR_URL)).filter(Files::isDirectory))
        .flatMap(Optional::stream);
  }

  /** These are often mounts, and no process may wait for one that hangs. */
  private Stream<Path> onOtherDisks() {
    return Stream.of(Settings.BACKUP_DIR, Settings.NOTES_COPY_DIR)
        .flatMap(setting -> settings.get(setting).stream());
  }

  private Stream<Path> code() {
    return Stream.of(
            Stream.of("/etc", "/usr").map(Path::of),
            property("java.home").stream(),
            classPath.stream()
                .filter(entry -> !entry.matches("\\.?"))
                .map(entry -> Path.of(entry.replaceFirst("(^|/)[^/]*(\\*|\\.jar)$", "$1")))
                .distinct(),
            CODE.stream().flatMap(setting -> local(setting).stream()),
            inVariables(VARIABLES_WITH_CODE),
            TRUST.stream().flatMap(setting -> settings.get(setting).stream()),
            scripts().stream())
        .flatMap(paths -> paths);
  }

  static Stream<Path> inVariables(List<String> names) {
    return names.stream()
        .flatMap(name -> Stream.of(System.getenv().getOrDefault(name, "").split(":", -1)))
        .filter(path -> path.startsWith("/"))
        .map(Path::of);
  }

  /** zeppelin-env.sh and the files that it reads, for the server and for each process. */
  List<Path> scripts() {
    List<Path> scripts = new ArrayList<>();
    Stream.of("zeppelin-env.sh", "zeppelin-cluster-env.sh")
        .map(conf::resolve)
        .forEach(scripts::add);
    for (int i = 0; i < scripts.size(); i++) {
      matches(scripts.get(i), SOURCED)
          .map(this::sourced)
          .distinct()
          .filter(file -> !scripts.contains(file))
          .forEachOrdered(scripts::add);
    }
    scripts.removeIf(file -> !Files.isRegularFile(file));
    return scripts;
  }

  /** A path that only the shell can compute is taken for one in conf. */
  private Path sourced(String arguments) {
    String path =
        NamedPrograms.expand(
                arguments.replaceAll("\\$\\(.*\\)|`.*`", "?").replaceAll("[\"']", ""),
                System.getenv())
            .replaceFirst("[\\s;&|].*", "");
    return path.matches("~?/[^?$]*")
        ? inHome(path)
        : conf.resolve(path.substring(path.lastIndexOf('/') + 1));
  }

  private Path inHome(String path) {
    return path.startsWith("~/")
        ? account().orElse(installation()).resolve(path.substring(2))
        : Path.of(path);
  }

  /** The entries of a folder; none if it cannot be listed. Asks for none of their attributes. */
  static List<Path> entries(Path folder) {
    return Stream.ofNullable(folder.toFile().listFiles())
        .flatMap(Stream::of)
        .sorted()
        // The locale of the JVM can lack the characters of a name.
        .filter(entry -> entry.getName().indexOf('\ufffd') < 0)
        .map(File::toPath)
        .collect(Collectors.toList());
  }

  static List<Path> links(Path folder) {
    return entries(folder).stream().filter(Files::isSymbolicLink).collect(Collectors.toList());
  }

  /** The first group of each match in a file; none if it cannot be read. */
  static Stream<String> matches(Path file, Pattern line) {
    try {
      return line.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
          .results()
          .map(match -> match.group(1));
    } catch (IOException e) {
      LOGGER.debug("Configuration not readable file={}", file, e);
      return Stream.empty();
    }
  }

  public Path logs() {
    return property("zeppelin.log.file")
        .map(Path::getParent)
        .or(() -> local(System.getenv("ZEPPELIN_LOG_DIR")))
        .orElseGet(() -> installation().resolve("logs"));
  }

  /** The keytab with which Zeppelin's script logs in before it starts Spark. */
  public Optional<Path> keytab() {
    return local(ConfVars.ZEPPELIN_SERVER_KERBEROS_KEYTAB);
  }

  /** Whether Zeppelin's directory of notes has others than the tutorials, and than a cluster's. */
  public boolean hasOwnNotes() throws IOException {
    return !ownNotes().isEmpty();
  }

  /** The ids of those notes. */
  public Set<String> ownNotes() throws IOException {
    Optional<Path> directory = notebook().filter(it -> !new ImportMarker(it).exists());
    return directory.isEmpty()
        ? Set.of()
        : new NotebookDirectory(directory.orElseThrow()).without(FormerPermissions::isExample);
  }

  Optional<Path> notebook() {
    return local(ConfVars.ZEPPELIN_NOTEBOOK_DIR);
  }

  Optional<Path> account() {
    return accounts.stream().findFirst();
  }

  Path installation() {
    return Path.of(zeppelin.getZeppelinHome()).toAbsolutePath();
  }

  Path conf() {
    return conf;
  }

  private static Optional<Path> property(String name) {
    return Optional.ofNullable(System.getProperty(name))
        .filter(text -> !text.isBlank())
        .map(text -> Path.of(text).toAbsolutePath());
  }

  private Optional<Path> local(ConfVars setting) {
    return local(zeppelin.getString(setting));
  }

  /** Empty for a setting without a value, and for a remote storage. */
  private Optional<Path> local(String value) {
    return Optional.ofNullable(value)
        .map(text -> text.strip().replaceFirst("^file:", ""))
        .filter(text -> !text.isEmpty() && !text.contains("://"))
        .map(installation()::resolve);
  }
}
