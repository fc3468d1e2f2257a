// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.GivenSettings;
import org.apache.zeppelin.clustering.zeppelin.config.PlainStart;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** Entry point of the JVM that shows the settings, or checks them for install.sh. */
@TouchesZeppelin("check the settings without starting a server")
public final class SettingsCheck {

  /** The first argument for a check. The keys that install.sh is about to change follow. */
  public static final String CHECK = "check";

  private SettingsCheck() {}

  /** Exit status: 0 if there is no problem, otherwise 1. */
  public static void main(String[] arguments) {
    PrintStream out = System.out;
    // Zeppelin's settings for its log can print to the console.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    Findings findings = new Findings();
    try {
      ZeppelinConfiguration zeppelin = Releases.present().configuration();
      GivenSettings given = new GivenSettings(zeppelin);
      given.invalid().forEach(findings::problem);
      if (arguments.length == 0) {
        given
            .changed()
            .forEach(
                row ->
                    out.println(
                        Words.printable(row.get(0) + "=" + row.get(1) + "  # " + row.get(2))));
        given.problems().forEach(findings::problem);
      } else {
        List<String> keys = List.of(arguments).subList(1, arguments.length);
        keys.forEach(key -> given.refusal(key).ifPresent(findings::problem));
        if (findings.problems().isEmpty()) {
          check(zeppelin, keys, findings);
        }
      }
    } catch (IOException e) {
      findings.problem(
          "A file or directory cannot be used: " + e, "Correct its path or its permissions");
    } catch (RuntimeException e) {
      findings.problem(e);
    }
    findings.print(out);
    // Threads of Zeppelin's libraries could prevent the end of the JVM.
    System.exit(findings.problems().isEmpty() ? 0 : 1);
  }

  /** Does what a server does before it writes a file. What it would only report is a note. */
  private static void check(ZeppelinConfiguration zeppelin, List<String> keys, Findings findings)
      throws IOException {
    if (!ClusterSettings.wanted(zeppelin)) {
      PlainStart.refusal(zeppelin).ifPresent(findings::problem);
      new GivenSettings(zeppelin).problems().forEach(findings::noteSentences);
      return;
    }
    ClusterSettings settings = ClusterSettings.read(zeppelin);
    Config config = settings.config();
    ClusterTls.open(settings.security());
    MetadataServer.checkStored(config);
    for (Setting<Optional<Path>> input :
        List.of(
            Settings.MEMBERS_FILE,
            Settings.MIRROR_PASSWORD_FILE,
            Settings.MIRROR_SSH_CONFIG_FILE)) {
      if (keys.contains(input.key())
          && config.get(input).filter(file -> !Files.isReadable(file)).isPresent()) {
        throw config.wrong(input, "a file that exists and can be read");
      }
    }
    settings.problems().forEach(findings::noteSentences);
    settings.warnings().forEach(findings::note);
    settings.unresolvedNames().forEach(findings::note);
  }
}
