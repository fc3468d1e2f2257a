// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.storage.transfer.ImportMarker;
import org.apache.zeppelin.clustering.zeppelin.notes.GitHistory;

/** Checks of what the cluster takes over from this server. They change no file. */
final class InstallChecks {

  private final Findings findings;

  InstallChecks(Findings findings) {
    this.findings = findings;
  }

  /**
   * Predicts what the import leaves behind, unless the directory was imported.
   *
   * @param permissions Zeppelin's file; empty if there are no logins, or it is on another machine
   */
  void notes(Path directory, Optional<Path> permissions) throws IOException {
    if (new ImportMarker(directory).exists()) {
      return;
    }
    NotebookDirectory files = new NotebookDirectory(directory);
    files.damaged().forEach(findings::problem);
    files.unlisted(Set.of()).forEach(findings::problem);
    GitHistory.check(directory, files.byId()).forEach(findings::problem);
    if (permissions.isPresent()
        && !Files.exists(permissions.get())
        && !files.all().stream().allMatch(file -> FormerPermissions.isExample("/" + file))) {
      findings.problem(
          permissions.get() + " does not exist, so the notes in " + directory + " will be locked",
          "Copy the file of the former server there, or set zeppelin.config.fs.dir");
    }
  }

  /** Repeats what the cluster did not take over. */
  void report(InstallReport report) throws IOException {
    List<String> lines = report.lines();
    lines.forEach(findings::problem);
    if (!lines.isEmpty()) {
      findings.note("When these problems are dealt with, rename " + report.file());
    }
  }
}
