// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.Access;
import org.apache.zeppelin.clustering.confinement.RealPath;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.threads.TimeLimit;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.folders.Exposures;
import org.apache.zeppelin.clustering.zeppelin.folders.FolderDecision;
import org.apache.zeppelin.clustering.zeppelin.folders.FolderProposal;
import org.apache.zeppelin.clustering.zeppelin.folders.ParagraphFolders;
import org.apache.zeppelin.clustering.zeppelin.folders.ServerAccount;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ConfinedLaunches;

/** Tries whether confined processes can start on this machine, and would find their files. */
@TouchesZeppelin("check the settings without starting a server")
final class ConfinementCheck {

  /** install.sh looks for these words, and then changes nothing. */
  private static final String BLOCKED = "Paragraphs would not run, or not find their files.";

  private static final List<String> OPTIONS =
      List.of("-XX:+DisableAttachMechanism", "-XX:+PerfDisableSharedMem");

  private static final long PROPOSAL_SECONDS = 120;

  private final Config settings;
  private final ServerAccount account;
  private final ConfinedLaunches launches;
  private final FolderProposal proposal;
  private final boolean remoteNotes;

  /** In a build with -Pcluster, this script gives the server the options. */
  private final Path serverScript;

  ConfinementCheck(ClusterSettings server) {
    this.settings = server.config();
    this.account = ServerAccount.of(server.zeppelin(), settings);
    this.launches = new ConfinedLaunches(server.zeppelin(), settings, account.files());
    this.proposal = new FolderProposal(settings, account.files());
    this.remoteNotes = server.storage().isRemote();
    this.serverScript =
        Path.of(server.zeppelin().getZeppelinHome(), "bin/zeppelin-cluster-server.sh");
  }

  ConfinedLaunches launches() {
    return launches;
  }

  /**
   * @param keys the settings that install.sh is about to change
   */
  void check(List<String> keys, Findings findings) throws IOException {
    if (!launches.areUsualHere()) {
      return;
    }
    int before = findings.problems().size();
    boolean undecided = launches.decision().isMissing(remoteNotes);
    if (undecided) {
      findings.problem(FolderDecision.UNDECIDED + ".", proposal());
    } else {
      launches.decision().filesOfLinkedHomes().forEach(left -> findings.problem(left + "."));
    }
    try {
      findings.note("Interpreter processes are confined with " + launches.check());
      folders(keys, findings);
    } catch (ParagraphFolders.RefusedFolder e) {
      findings.problem(
          e.getMessage() + ".",
          undecided ? List.of() : proposal.remedy(e.folder(), account.name()));
    } catch (IOException e) {
      findings.problem(e.getMessage() + ".");
    }
    if (findings.problems().size() > before) {
      findings.noteSentences(BLOCKED);
    }
    // The script that starts this JVM passes on these options of the server.
    if (!ManagementFactory.getRuntimeMXBean().getInputArguments().containsAll(OPTIONS)
        && !Files.exists(serverScript)) {
      findings.note(
          "Paragraphs can attach to the server's JVM. Add "
              + String.join(" ", OPTIONS)
              + " to ZEPPELIN_JAVA_OPTS");
    }
  }

  private List<String> proposal() {
    return TimeLimit.ask(PROPOSAL_SECONDS, this::readProposal)
        .orElse(List.of("No values are proposed: the notes or a mount took too long to read."));
  }

  private List<String> readProposal() {
    try {
      return proposal.lines(account.name());
    } catch (IOException e) {
      return List.of("No values are proposed: " + e.getMessage());
    }
  }

  /** What does not keep a process from starting. It is a problem only when it is typed. */
  private void folders(List<String> keys, Findings findings) throws IOException {
    ParagraphFolders folders = launches.folders();
    Findings doubts = new Findings();
    for (Path folder : folders.named().keySet()) {
      if (!Files.isDirectory(folder)) {
        doubts.problem(
            "The folder " + folder + " (" + Settings.INTERPRETER_FOLDERS + ") is missing",
            "Create or mount it, or correct the setting");
      }
    }
    Exposures.of(folders).forEach(sentences -> doubts.problem(sentences + "."));
    if (keys.contains(Settings.INTERPRETER_FOLDERS.key())
        || keys.contains(Settings.INTERPRETER_HOME.key())) {
      doubts.problems().forEach(findings::problem);
    } else {
      doubts.problems().forEach(findings::noteSentences);
    }
    Optional<Path> keytab = account.files().keytab().map(file -> RealPath.of(file).path());
    if (keytab.isPresent()
        && Files.exists(keytab.get())
        && folders.open(ParagraphFolders.Need.LOCAL, "").access(keytab.get()) == Access.CLOSED) {
      findings.problem(
          "Spark needs the keytab " + keytab.get() + ", but its folder has files of the server",
          "Move it to a folder of its own, and change zeppelin.server.kerberos.keytab");
    }
  }
}
