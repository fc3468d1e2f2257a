// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.Access;
import org.apache.zeppelin.clustering.confinement.ConfinedCommand;
import org.apache.zeppelin.clustering.confinement.Mechanism;
import org.apache.zeppelin.clustering.confinement.OpenFolders;
import org.apache.zeppelin.clustering.confinement.RealPath;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.zeppelin.folders.ClosedPaths;
import org.apache.zeppelin.clustering.zeppelin.folders.FolderDecision;
import org.apache.zeppelin.clustering.zeppelin.folders.NamedPrograms;
import org.apache.zeppelin.clustering.zeppelin.folders.ParagraphFolders;
import org.apache.zeppelin.clustering.zeppelin.folders.ParagraphFolders.Need;
import org.apache.zeppelin.clustering.zeppelin.folders.ServerFiles;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess;

/**
 * Decides which launches are confined, and confines each program that such a launch runs with the
 * variables of its user. Thread-safe.
 */
@TouchesZeppelin("keep paragraphs from the files of the server")
public final class ConfinedLaunches {

  /** Carries the decision through Zeppelin's launcher to the hooks. It overrides a %conf. */
  static final String VARIABLE = "ZEPPELIN_CLUSTER_CONFINED";

  /** Zeppelin's launchers that run their process, or its client, on this machine. */
  static final Set<String> LOCAL =
      Set.of("StandardInterpreterLauncher", "SparkInterpreterLauncher", "FlinkInterpreterLauncher");

  /** Carries the {@link NamedPrograms#lines} of the setting in the same way. */
  private static final String PROGRAMS = "ZEPPELIN_CLUSTER_PROGRAMS";

  private static final Pattern SUDO = Pattern.compile("/\\S*/sudo\\s.*");
  private static final Pattern OF_SHELL = Pattern.compile("[\\s$`;&|<>()'\"\\\\]");
  private static final Pattern SCALA = Pattern.compile("Using Scala version (2\\.\\d+)");

  private final ZeppelinConfiguration zeppelin;
  private final Config settings;
  private final ParagraphFolders folders;
  private final FolderDecision decision;

  public ConfinedLaunches(ZeppelinConfiguration zeppelin, Config settings, ServerFiles files) {
    this.zeppelin = zeppelin;
    this.settings = settings;
    this.folders = new ParagraphFolders(settings, files);
    this.decision = new FolderDecision(settings, folders);
  }

  /** For the server that runs in this JVM. */
  public static ConfinedLaunches ofThisServer(ZeppelinConfiguration zeppelin, Config settings) {
    return new ConfinedLaunches(
        zeppelin, settings, ServerFiles.ofThisServer(zeppelin, settings, ProcessJars.module()));
  }

  /** Whether interpreters are confined that have neither a property for it nor impersonation. */
  public boolean areUsual() {
    return hasLogins()
        && settings.get(Settings.INTERPRETER_CONFINE)
        && !SUDO.matcher(zeppelin.getInterpreterRemoteRunnerPath()).matches();
  }

  /** Whether such interpreters start on this machine. Processes in pods need nothing of it. */
  public boolean areUsualHere() {
    return areUsual() && zeppelin.getRunMode() != ZeppelinConfiguration.RUN_MODE.K8S;
  }

  public ParagraphFolders folders() {
    return folders;
  }

  public FolderDecision decision() {
    return decision;
  }

  /** See {@link ParagraphFolders#conflict}. */
  public Optional<String> overlap(Path real) {
    return folders.conflict(real, areUsual());
  }

  /** See {@link ParagraphFolders#requireClosed}. Without confinement, no place is closed. */
  public Path requireClosed(Path target) {
    return areUsualHere() ? folders.requireClosed(target) : target;
  }

  /**
   * Tries what a start needs, and returns the name of the mechanism. Changes no file.
   *
   * @throws IOException if processes with local files cannot start, with the reason
   */
  public String check() throws IOException {
    return Mechanism.find(folders.open(Need.LOCAL, "")).name();
  }

  /**
   * The step of a background task that runs after the start of the server. Health reports its
   * failure, so the administrators know before a user does.
   */
  public boolean prepare(Metadata metadata) throws IOException {
    if (!areUsualHere()) {
      return true;
    }
    if (!decision.record(metadata)) {
      return false;
    }
    decision.require(metadata);
    check();
    return decision.removeUnusedLinks();
  }

  /**
   * Returns the properties that carry a decision to the hooks of the launch.
   *
   * @param ofSetting the properties of the setting, which no %conf has changed
   * @throws IOException if no confined process may start
   */
  Map<String, String> overrides(
      boolean confined, String launcher, Map<String, String> ofSetting, Metadata metadata)
      throws IOException {
    if (!confined || !LOCAL.contains(launcher)) {
      return Map.of(VARIABLE, String.valueOf(confined));
    }
    decision.require(metadata);
    // Zeppelin drops an empty property, so the text always has a line.
    return Map.of(VARIABLE, "true", PROGRAMS, "-\n" + NamedPrograms.lines(ofSetting));
  }

  /**
   * Returns whether the launch is confined; empty without logins.
   *
   * @param ofSetting the properties of the setting, which only administrators change
   * @throws IOException if a %conf paragraph asks for what would get around the confinement
   */
  Optional<Boolean> decide(
      InterpreterSetting setting, Map<String, String> ofSetting, GroupRequest request)
      throws IOException {
    if (!hasLogins()) {
      return Optional.empty();
    }
    if (setting.getOption().isExistingProcess()
        || !settings.get(Settings.INTERPRETER_CONFINE, ofSetting)) {
      return Optional.of(false);
    }
    Properties properties = new Properties();
    properties.putAll(request.properties());
    String launcher = setting.getLauncherPlugin(properties);
    ConfEnvironment.requireConfinable(
        ofSetting, request.properties(), request.userName(), launcher.startsWith("Yarn"));
    if (LOCAL.contains(launcher) && changesUser(setting, request.userName())) {
      // A confined program cannot change its user. Until it has, the launch runs as the server.
      ConfEnvironment.requireUnchanged(
          ofSetting, request.properties(), request.userName(), "the process runs as another user");
      // Zeppelin's script gives this id to eval, and users choose the id of a client session.
      String id = request.interpreterGroupId();
      if (OF_SHELL.matcher(id.replace(request.userName(), "")).find()) {
        throw new IOException(
            "The process "
                + id
                + " would run as another user, so its name may contain neither spaces nor"
                + " characters of a shell. Use a plain name for the interpreter or the session");
      }
      return Optional.of(false);
    }
    return Optional.of(true);
  }

  private boolean changesUser(InterpreterSetting setting, String user) {
    String runner =
        setting.getInterpreterRunner() == null
            ? zeppelin.getInterpreterRemoteRunnerPath()
            : setting.getInterpreterRunner().getPath();
    // With a proxy user, Spark's driver stays with the server's user.
    boolean proxy =
        setting.getGroup().equals("spark") && zeppelin.getZeppelinImpersonateSparkProxyUser();
    return SUDO.matcher(runner).matches()
        || (setting.getOption().isUserImpersonate()
            && !proxy
            && !List.of("anonymous", System.getProperty("user.name")).contains(user));
  }

  /** True unless {@link #decide} has exempted the launch with this environment. */
  public boolean confines(Map<String, String> environment) {
    return hasLogins() && !"false".equals(environment.get(VARIABLE));
  }

  /**
   * Returns the command that starts a process in its working directory, confined if it must be.
   *
   * @param variables are changed to those of the returned command
   * @throws IOException if this machine cannot confine it
   */
  public List<String> command(
      ExecRemoteInterpreterProcess process, List<String> command, Map<String, String> variables)
      throws IOException {
    Need need = LaunchDirectory.need(variables);
    Optional<Path> shared =
        settings.get(Settings.WORKING_DIR).filter(any -> LaunchDirectory.isInShared(variables));
    if (!confines(variables)) {
      // The files of the site are in a named home, for the interpreters that are exempt too.
      return shared
          .or(() -> folders.namedHome().filter(any -> areUsual() && need != Need.NONE))
          .or(() -> ServerFiles.startedIn().filter(any -> need != Need.NONE))
          .map(
              folder ->
                  LaunchDirectory.enter(
                      folder, shared.isPresent(), command, variables, hasLogins()))
          .orElse(command);
    }
    Path logs = logsOf(process.getInterpreterGroupId());
    Path home = need == Need.NONE ? logs : folders.createHome();
    OpenFolders open = folders.open(need, variables.getOrDefault(PROGRAMS, ""));
    variables.remove(PROGRAMS);
    openOwn(process, Path.of(command.get(0)), open);
    open.grant(logs, Access.WRITABLE);
    setPlaces(variables, home, logs);
    ConfinedCommand confined =
        new ConfinedCommand(
            Mechanism.find(open),
            open,
            LaunchDirectory.enter(
                shared.orElse(home), shared.isPresent(), command, variables, false),
            variables);
    variables.clear();
    variables.putAll(confined.environment());
    return confined.words();
  }

  /** Opens the script, the interpreter and the libraries of one process. */
  private void openOwn(ExecRemoteInterpreterProcess process, Path script, OpenFolders open) {
    Stream.concat(
            Stream.of(script.toAbsolutePath(), ProcessJars.module()), ProcessJars.small().stream())
        .forEach(file -> NamedPrograms.openBeside(file, open));
    NamedPrograms.openWithLinks(Path.of(process.getInterpreterDir()), open);
    open.grant(LaunchShortcuts.startupPath(settings.get(Settings.DIR)), Access.READ_ONLY);
    Path libraries = Path.of(process.getLocalRepoDir());
    // The script creates it, and downloads into it. The server serves its own copies to all.
    if (libraries.toFile().mkdirs() || Files.isDirectory(libraries)) {
      Path served = Path.of(zeppelin.getAbsoluteDir(ConfVars.ZEPPELIN_DEP_LOCALREPO));
      boolean own = !RealPath.of(libraries).path().startsWith(RealPath.of(served).path());
      open.grant(libraries, own ? Access.WRITABLE : Access.READ_ONLY);
    }
  }

  private static void setPlaces(Map<String, String> variables, Path home, Path logs) {
    // The last one is for install.sh's part of zeppelin-env.sh, which can replace the others.
    List.of("ZEPPELIN_LOG_DIR", "ZEPPELIN_PID_DIR", "ZEPPELIN_CLUSTER_PROCESS_LOGS")
        .forEach(name -> variables.put(name, logs.toString()));
    // Otherwise the script searches closed directories for these, and fails.
    List.of("ZEPPELIN_WAR", "ZEPPELIN_ANGULAR_WAR").forEach(name -> variables.put(name, "none"));
    // An interpreter's property can name another home.
    if (variables.getOrDefault("HOME", "").equals(System.getenv().getOrDefault("HOME", ""))) {
      variables.put("HOME", home.toString());
    }
    // Java takes the home from the list of users.
    String option = " -Duser.home=" + home;
    variables.merge("SPARK_SUBMIT_OPTS", option, String::concat);
    // Spark sends the options of the process to a driver on another machine, but not its own.
    if (!variables.containsKey("ZEPPELIN_SPARK_CONF")) {
      variables.merge("ZEPPELIN_INTP_JAVA_OPTS", option, String::concat);
      // In case zeppelin-env.sh replaces the former.
      variables.put("ZEPPELIN_CLUSTER_PROCESS_OPTS", option);
    }
  }

  /** Creates the only directory of logs that the process of this group can use. */
  Path logsOf(String interpreterGroupId) throws IOException {
    String name = interpreterGroupId.replaceAll("[^\\w@-]", "_");
    name = name.substring(0, Math.min(name.length(), 200));
    if (!name.equals(interpreterGroupId)) {
      name += "." + UUID.nameUUIDFromBytes(interpreterGroupId.getBytes(StandardCharsets.UTF_8));
    }
    return Files.createDirectories(folders.files().logs().resolve("confined").resolve(name));
  }

  /** Prepares another program of a launch, which is confined if its process is. */
  ProcessBuilder program(List<String> command, Map<String, String> environment) throws IOException {
    if (!confines(environment)) {
      return SiteSettings.plain(command, environment);
    }
    OpenFolders open =
        folders.open(LaunchDirectory.need(environment), environment.getOrDefault(PROGRAMS, ""));
    return new ConfinedCommand(Mechanism.find(open), open, command, environment).builder();
  }

  /** See {@link ClosedPaths#explain}. */
  public Optional<String> explain(String code, InterpreterSetting setting) {
    return ClosedPaths.explain(
        code,
        folders,
        SettingScopes.usesFiles(setting),
        NamedPrograms.lines(InterpreterProcessProvider.strings(setting.getJavaProperties())));
  }

  /**
   * Asks a Spark that a user can have chosen for its Scala version. Zeppelin would do that as the
   * server.
   */
  public String scalaVersion(String sparkHome, Map<String, String> environment) throws IOException {
    String submit = new File(sparkHome, "bin/spark-submit").getAbsolutePath();
    Process process =
        program(List.of(submit, "--version"), environment).redirectErrorStream(true).start();
    try {
      String output =
          new String(process.getInputStream().readNBytes(1 << 16), StandardCharsets.UTF_8);
      Matcher version = SCALA.matcher(output);
      if (!version.find()) {
        throw new IOException(submit + " --version reports no version of Scala: " + output.strip());
      }
      return version.group(1);
    } finally {
      ProcessTermination.terminate(process.toHandle());
    }
  }

  public boolean hasLogins() {
    return !zeppelin.getShiroPath().isBlank();
  }
}
