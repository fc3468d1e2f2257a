// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.GivenSettings;
import org.apache.zeppelin.clustering.zeppelin.config.PlainStart;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** Shows the settings, or checks them for install.sh. */
@TouchesZeppelin("check the settings without starting a server")
final class SettingsCheck {

  private SettingsCheck() {}

  static void show(ZeppelinConfiguration zeppelin, PrintStream out, Findings findings) {
    GivenSettings given = new GivenSettings(zeppelin);
    given
        .changed()
        .forEach(
            row ->
                out.println(Words.printable(row.get(0) + "=" + row.get(1) + "  # " + row.get(2))));
    given.invalid().forEach(findings::problem);
    given.problems().forEach(findings::problem);
  }

  /**
   * @param keys those that install.sh is about to change
   */
  static void trial(ZeppelinConfiguration zeppelin, List<String> keys, Findings findings)
      throws IOException {
    GivenSettings given = new GivenSettings(zeppelin);
    given.invalid().forEach(findings::problem);
    keys.forEach(key -> given.refusal(key).ifPresent(findings::problem));
    if (findings.problems().isEmpty()) {
      check(zeppelin, keys, findings);
    }
  }

  /** Does what a server does before it writes a file. What it would only report is a note. */
  private static void check(ZeppelinConfiguration zeppelin, List<String> keys, Findings findings)
      throws IOException {
    if (!ClusterSettings.wanted(zeppelin)) {
      PlainStart.refusal(zeppelin)
          .ifPresentOrElse(
              findings::problem,
              () ->
                  findings.note(Settings.ADDR + " is not set, so Zeppelin runs without a cluster"));
      new GivenSettings(zeppelin).problems().forEach(findings::noteSentences);
      return;
    }
    ClusterSettings settings = ClusterSettings.read(zeppelin);
    Config config = settings.config();
    ClusterTls.open(settings.security());
    MetadataServer.checkStored(config);
    for (Setting<Optional<Path>> input :
        List.of(Settings.MIRROR_PASSWORD_FILE, Settings.MIRROR_SSH_CONFIG_FILE)) {
      if (keys.contains(input.key())
          && config.get(input).filter(file -> !Files.isReadable(file)).isPresent()) {
        throw config.wrong(input, "a file that exists and can be read");
      }
    }
    if (keys.contains(Settings.MEMBERS_FILE.key())) {
      MembersFile.listed(config);
    }
    if (keys.stream().anyMatch(key -> key.matches(".*\\.(addr|port|bind)"))) {
      ports(settings, findings);
    }
    new ConfinementCheck(settings).check(keys, findings);
    FolderCheck.of(settings, findings)
        .ifPresent(folder -> folder.trial(keys.contains(Settings.WORKING_DIR.key())));
    settings.bindWarning().ifPresent(findings::note);
    settings.problems().forEach(findings::noteSentences);
    settings.warnings().forEach(findings::note);
    settings.unresolvedNames().forEach(findings::note);
  }

  /** The server can be running, so this does not try the ports themselves. */
  private static void ports(ClusterSettings settings, Findings findings) {
    List<Integer> ports =
        List.of(Membership.port(settings.self()), settings.servicePort(), settings.webPort());
    if (Set.copyOf(ports).size() < ports.size() || Collections.max(ports) > Character.MAX_VALUE) {
      findings.problem(
          "The ports in zeppelin.cluster.addr, zeppelin.cluster.service.port and zeppelin.server.port are "
              + ports,
          "Use three different ports up to 65535");
    }
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(settings.bind(), 0));
    } catch (IOException e) {
      findings.problem(
          "This server cannot listen on " + settings.bind() + " (" + e.getMessage() + ")",
          "Set " + Settings.BIND + " to an address of this machine");
    }
  }
}
