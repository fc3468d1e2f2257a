// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.ConfinedCommand;
import org.apache.zeppelin.clustering.confinement.FileRules;
import org.apache.zeppelin.clustering.confinement.Mechanism;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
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

  private static final Pattern SUDO = Pattern.compile("/\\S*/sudo\\s.*");
  private static final Pattern OF_SHELL = Pattern.compile("[\\s$`;&|<>()'\"\\\\]");
  private static final Pattern SCALA = Pattern.compile("Using Scala version (2\\.\\d+)");

  private final ZeppelinConfiguration zeppelin;
  private final Config settings;
  private final ServerFiles files;

  public ConfinedLaunches(ZeppelinConfiguration zeppelin, Config settings) {
    this.zeppelin = zeppelin;
    this.settings = settings;
    this.files = new ServerFiles(zeppelin, settings);
  }

  /** Whether interpreters are confined that have neither a property for it nor impersonation. */
  public boolean areUsual() {
    return hasLogins()
        && settings.get(Settings.INTERPRETER_CONFINE)
        && !SUDO.matcher(zeppelin.getInterpreterRemoteRunnerPath()).matches();
  }

  public WithheldFiles withheld() {
    return files.withheld();
  }

  /** See {@link ServerFiles#overlap}. */
  public Optional<String> overlap(Path real) {
    return files.overlap(real, areUsual());
  }

  /** Moves the search index out of /tmp, unless the site has chosen its place. */
  public void moveSearchIndex() {
    if (hasLogins()
        && ServerFiles.SHARED_INDEX.toString().equals(zeppelin.getZeppelinSearchIndexPath())) {
      System.setProperty(
          ConfVars.ZEPPELIN_SEARCH_INDEX_PATH.getVarName(),
          settings.get(Settings.DIR).resolve("search-index").toAbsolutePath().toString());
    }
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
   * Confines the script that starts the process.
   *
   * @throws IOException if this machine cannot do that
   */
  public ConfinedCommand script(
      ExecRemoteInterpreterProcess process, List<String> command, Map<String, String> environment)
      throws IOException {
    FileRules rules = files.rules();
    rules.protect(LaunchShortcuts.startupPath(settings.get(Settings.DIR)));
    Path libraries = Path.of(process.getLocalRepoDir());
    // The script creates it, and downloads into it. The server serves its own copies to all.
    if (libraries.toFile().mkdirs() || Files.isDirectory(libraries)) {
      Path served = Path.of(zeppelin.getAbsoluteDir(ConfVars.ZEPPELIN_DEP_LOCALREPO));
      if (!FileRules.real(libraries).startsWith(FileRules.real(served))) {
        rules.allow(libraries);
      }
    }
    Path logs = files.logsOf(process.getInterpreterGroupId());
    rules.allow(logs);
    Map<String, String> variables = new HashMap<>(environment);
    // The last one is for install.sh's part of zeppelin-env.sh, which can replace the others.
    List.of("ZEPPELIN_LOG_DIR", "ZEPPELIN_PID_DIR", "ZEPPELIN_CLUSTER_PROCESS_LOGS")
        .forEach(name -> variables.put(name, logs.toString()));
    // Otherwise the script searches hidden directories for these, and fails.
    List.of("ZEPPELIN_WAR", "ZEPPELIN_ANGULAR_WAR").forEach(name -> variables.put(name, "none"));
    return new ConfinedCommand(Mechanism.find(), rules, files.userFiles(), command, variables);
  }

  /** Prepares another program of a launch, which is confined if its process is. */
  ProcessBuilder program(List<String> command, Map<String, String> environment) throws IOException {
    if (!confines(environment)) {
      return SiteSettings.plain(command, environment);
    }
    return new ConfinedCommand(
            Mechanism.find(), files.rules(), files.userFiles(), command, environment)
        .builder();
  }

  /**
   * Asks a Spark that a user can have chosen for its Scala version. Zeppelin would do that as the
   * server.
   */
  public String scalaVersion(String sparkHome, Map<String, String> environment) throws IOException {
    String submit = sparkHome + File.separator + "bin/spark-submit";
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
