// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.RealPath;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.SharedFolder;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;

/** Checks the shared working directory of interpreter processes, also if its file system hangs. */
@TouchesZeppelin("check the settings without starting a server")
final class FolderCheck {

  private static final long TIMEOUT_SECONDS = 10;
  private static final String MOUNT =
      "Mount the same folder there on all servers, and let Zeppelin's user write to it";

  private final ClusterSettings settings;
  private final SharedFolder folder;
  private final Findings findings;
  private final String subject;
  private boolean failed;

  private FolderCheck(ClusterSettings settings, Path path, Findings findings) {
    this.settings = settings;
    this.folder = new SharedFolder(path, settings.config().get(Settings.DIR));
    this.findings = findings;
    this.subject = "The working directory " + path + " (" + Settings.WORKING_DIR + ") ";
  }

  /** Empty if the cluster has no such directory. */
  static Optional<FolderCheck> of(ClusterSettings settings, Findings findings) {
    return settings
        .config()
        .get(Settings.WORKING_DIR)
        .map(path -> new FolderCheck(settings, path, findings));
  }

  /**
   * For install.sh. Changes no file.
   *
   * @param typed whether the setting is new; otherwise a failed mount must not prevent an upgrade
   */
  void trial(boolean typed) {
    Findings ofMount = typed ? findings : new Findings();
    ask(ofMount, () -> RealPath.of(folder.path()).path())
        .flatMap(new ConfinementCheck(settings).launches()::overlap)
        .ifPresent(
            why -> {
              failed = true;
              findings.problem(subject + why, "Use a folder that has only the files of users");
            });
    require(ofMount, () -> Files.isDirectory(folder.path()), "is missing");
    require(ofMount, () -> Files.isWritable(folder.path()), "is not writable");
    if (!typed) {
      ofMount.problems().forEach(findings::noteSentences);
    }
  }

  /** For doctor. Changes no file. */
  void check() {
    trial(true);
    require(
        findings,
        () -> folder.isMarked() || !folder.wasMarked(),
        "is not mounted, or has lost its file " + SharedFolder.MARK);
  }

  /** Leaves a new file for {@link #compare} on other servers. Returns its name, or no text. */
  String probe() {
    check();
    return ask(findings, () -> folder.addProbe("doctor")).orElse("");
  }

  /** Looks for the probe of another server. One without a probe has another setting. */
  void compare(Facts other) {
    if (other.probe != null && !other.probe.isEmpty()) {
      ask(findings, () -> folder.hasProbe(other.probe))
          .ifPresent(
              found -> {
                if (found) {
                  findings.note("The working directory is the same as that of " + other.server);
                } else {
                  findings.problem(subject + "is not the same as that of " + other.server, MOUNT);
                }
              });
    }
  }

  private void require(Findings to, Callable<Boolean> condition, String otherwise) {
    if (!ask(to, condition).orElse(true)) {
      fail(to, otherwise);
    }
  }

  /** Empty after a failure, also an earlier one. */
  private <T> Optional<T> ask(Findings to, Callable<T> question) {
    if (failed) {
      return Optional.empty();
    }
    FutureTask<T> answer = new FutureTask<>(question);
    DaemonThreads.start("cluster-folder-check", answer);
    try {
      return Optional.of(answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    } catch (ExecutionException e) {
      fail(to, "cannot be used: " + e.getCause());
    } catch (TimeoutException e) {
      fail(to, "does not answer");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      fail(to, "was not checked");
    }
    return Optional.empty();
  }

  private void fail(Findings to, String why) {
    failed = true;
    to.problem(subject + why, MOUNT);
  }
}
