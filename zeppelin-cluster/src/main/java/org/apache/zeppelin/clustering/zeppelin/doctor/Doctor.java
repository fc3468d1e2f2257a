// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.zeppelin.check.StartCheck;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.ComparedSettings;
import org.apache.zeppelin.clustering.zeppelin.config.GivenSettings;
import org.apache.zeppelin.clustering.zeppelin.config.PlainStart;
import org.apache.zeppelin.clustering.zeppelin.config.StorageRefusedException;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Pods;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;

/** Entry point of the JVM that checks an installation. */
@TouchesZeppelin("check the settings without starting a server")
public final class Doctor {

  /** Prints the facts of this server instead of its problems. */
  public static final String FACTS = "facts";

  public static final String CHECK = "check";

  /** Prints the settings, and their problems. */
  public static final String SETTINGS = "settings";

  /** Checks the settings for install.sh. The keys that it is about to change follow. */
  public static final String TRIAL = "trial";

  /** The exit status of a {@link #TRIAL} after which install.sh must not even upgrade. */
  private static final int STORAGE_UNDECIDED = 3;

  private static final int PROBE_MILLIS = 3_000;
  private static final long FREE_MIN_BYTES = 1L << 30;

  private final Findings findings = new Findings();
  private final Probe probe = new ConnectProbe(PROBE_MILLIS);

  private int failure = 1;

  private Doctor() {}

  /**
   * Exit status: 0 if there is no problem, otherwise 1 or {@link #STORAGE_UNDECIDED}.
   *
   * <p>Reads the facts of other servers from the standard input, one server in each line.
   *
   * @param arguments {@link #FACTS}, {@link #CHECK}, {@link #SETTINGS} or {@link #TRIAL}
   */
  public static void main(String[] arguments) {
    PrintStream out = System.out;
    // Zeppelin's settings for its log can print to the console.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    Doctor doctor = new Doctor();
    doctor.run(arguments[0], List.of(arguments).subList(1, arguments.length), out);
    doctor.findings.print(out);
    if (arguments[0].equals(CHECK) && doctor.findings.problems().isEmpty()) {
      out.println("No problem found.");
    }
    out.flush();
    // Threads of Zeppelin's libraries could prevent the end of the JVM.
    System.exit(doctor.findings.problems().isEmpty() ? 0 : doctor.failure);
  }

  private void run(String task, List<String> keys, PrintStream out) {
    try {
      ZeppelinConfiguration configuration = Releases.present().configuration();
      if (task.equals(SETTINGS)) {
        SettingsCheck.show(configuration, out, findings);
      } else if (task.equals(TRIAL)) {
        SettingsCheck.trial(configuration, keys, findings);
      } else {
        examine(configuration, task.equals(CHECK))
            .filter(facts -> task.equals(FACTS))
            .ifPresent(facts -> out.println(new Gson().toJson(facts)));
      }
    } catch (IOException e) {
      findings.problem(
          "A file or directory cannot be used: " + e,
          "Run this command as Zeppelin's user, or correct the path");
    } catch (LinkageError e) {
      findings.problem(
          "The libraries of Zeppelin or of the module are incomplete: " + e,
          "Run 'zeppelin-cluster verify' to check whether the module supports this Zeppelin");
    } catch (IndexOutOfBoundsException e) {
      // Zeppelin fails so at an incomplete entry of zeppelin-site.xml.
      findings.problem(e);
      GivenSettings.problemsOfFiles().forEach(findings::problem);
    } catch (StorageRefusedException e) {
      findings.problem(e);
      failure = task.equals(TRIAL) ? STORAGE_UNDECIDED : 1;
    } catch (RuntimeException e) {
      // Messages of a refused start contain the remedy.
      findings.problem(e);
    }
  }

  /** Returns empty if the settings are so wrong that nothing else can be checked. */
  private Optional<Facts> examine(ZeppelinConfiguration configuration, boolean check)
      throws IOException {
    if (!ClusterSettings.wanted(configuration)) {
      Optional<String> refusal = PlainStart.refusal(configuration);
      if (refusal.isPresent()) {
        findings.problem(refusal.get());
        return Optional.empty();
      }
      new GivenSettings(configuration).problems().forEach(findings::problem);
      findings.problem(
          "zeppelin.cluster.addr is not set, so this Zeppelin runs without a cluster",
          "Set it to the host:port of all servers, separated by commas");
      return Optional.empty();
    }
    ClusterSettings settings = ClusterSettings.read(configuration);
    Optional<ClusterTls> tls = ClusterTls.open(settings.security());
    ComparedSettings compared = new ComparedSettings(configuration);
    Optional<FolderCheck> folder = FolderCheck.of(settings, findings);
    if (check) {
      StartCheck.require(Releases.presentVersion(), ZeppelinConfiguration.class.getClassLoader());
      settings.warnings().forEach(findings::note);
      settings.problems().forEach(findings::problem);
      MetadataServer.checkStored(settings.config());
      settings.unresolvedNames().forEach(name -> findings.problem(name + "."));
      directories(settings);
      folder.ifPresent(FolderCheck::check);
      installation(settings);
      ScheduleCheck.check(settings.config().get(Settings.DIR), findings);
      NoteCheck.check(settings.config().get(Settings.DIR), findings);
      StricterSettings.lastDifferences(settings.config().get(Settings.DIR))
          .forEach(
              line ->
                  findings.problem("When this server ran last, " + line, StricterSettings.REMEDY));
      secret(settings);
      new ConfinementCheck(settings).check(List.of(), findings);
      new LoginFiles(Path.of(configuration.getShiroPath())).check(findings);
      HadoopCheck.check(findings);
      new ApplicationCheck(configuration, findings).run();
      Pods.shortcomings(configuration, settings.config().get(Settings.PODS_OWNER))
          .forEach(findings::noteSentences);
    }
    Facts facts =
        new FactReader(settings, compared, tls)
            .read(
                Releases.presentVersion(),
                Path.of(configuration.getShiroPath()),
                check ? "" : folder.map(FolderCheck::probe).orElse(""));
    if (check) {
      new OwnChecks(findings).addresses(facts.addresses);
      ports(settings, new PeerChecks(probe, tls, System::currentTimeMillis, findings));
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .map(line -> new Gson().fromJson(line, Facts.class))
          .forEach(
              other -> {
                FactComparison.compare(facts, other, findings);
                folder.ifPresent(own -> own.compare(other));
              });
    }
    return Optional.of(facts);
  }

  private void directories(ClusterSettings settings) throws IOException {
    OwnChecks checks = new OwnChecks(findings);
    checks.directory("metadata", settings.config().get(Settings.DIR), FREE_MIN_BYTES);
    Optional<Path> notes = settings.storage().copyDirectory();
    if (notes.isPresent()) {
      checks.directory("notes", notes.get(), FREE_MIN_BYTES);
    }
  }

  private void installation(ClusterSettings settings) throws IOException {
    OwnChecks checks = new OwnChecks(findings);
    Optional<Path> notes = settings.storage().formerDirectory();
    if (notes.isPresent()) {
      ZeppelinConfiguration configuration = settings.zeppelin();
      boolean needed =
          !configuration.getShiroPath().isBlank()
              && configuration
                  .getString(ConfVars.ZEPPELIN_CONFIG_STORAGE_CLASS)
                  .endsWith(".LocalConfigStorage");
      checks.notes(
          notes.get(),
          needed
              ? Optional.of(Path.of(configuration.getNotebookAuthorizationPath(true)))
              : Optional.empty());
    }
    checks.report(new InstallReport(new OriginalFiles(settings.config().get(Settings.DIR))));
  }

  /** Adds only a note, because a team whose members trust each other needs no remedy. */
  private void secret(ClusterSettings settings) {
    Optional<Path> file = settings.security().keyFile();
    if (file.isPresent()
        && !settings.zeppelin().getShiroPath().isBlank()
        && !new ConfinementCheck(settings).launches().areUsual()) {
      String runner = System.getenv().getOrDefault(SecretCheck.RUNNER, "");
      new SecretCheck(SecretCheck::execute)
          .warning(file.get(), runner, settings.config().get(Settings.INTERPRETER_CONF_ENVIRONMENT))
          .ifPresent(findings::note);
    }
  }

  private void ports(ClusterSettings settings, PeerChecks peers) throws IOException {
    OwnChecks own = new OwnChecks(findings);
    int offset = settings.servicePort() - Membership.port(settings.self());
    String scheme = settings.zeppelin().useSsl() ? "https://" : "http://";
    Optional<String> processPorts =
        Optional.of(settings.ports().processes())
            .filter(any -> settings.zeppelin().getRunMode() != ZeppelinConfiguration.RUN_MODE.K8S);
    for (String server : settings.servers()) {
      String host = Membership.host(server);
      if (server.equals(settings.self())) {
        own.port(probe, settings.bind(), Membership.port(server));
        own.port(probe, settings.bind(), settings.servicePort());
      } else if (settings.resolvedServers().contains(server)) {
        peers.ports(host, Membership.port(server), Membership.port(server) + offset);
        if (!new Machine(settings.ownHost()).has(host)) {
          peers.takeover(
              host,
              Membership.port(server),
              settings.webPort(),
              settings.ports().events(),
              processPorts);
        }
        peers.clock(scheme + host + ":" + settings.webPort());
      }
    }
  }
}
