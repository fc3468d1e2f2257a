// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.storage.transfer.ImportMarker;
import org.apache.zeppelin.clustering.zeppelin.notes.GitHistory;

/**
 * Checks of this machine: names, directories, disk space, ports, and what the cluster takes over
 * from it. They change no file.
 */
final class OwnChecks {

  private static final long MEBIBYTE = 1L << 20;

  private final Findings findings;

  OwnChecks(Findings findings) {
    this.findings = findings;
  }

  /**
   * With several machines, no host may have a loopback address.
   *
   * @param addresses IP address of each host in zeppelin.cluster.addr
   */
  void addresses(Map<String, String> addresses) throws UnknownHostException {
    boolean several = false;
    for (String address : addresses.values()) {
      several |= !InetAddress.getByName(address).isLoopbackAddress();
    }
    for (Map.Entry<String, String> each : addresses.entrySet()) {
      if (several && InetAddress.getByName(each.getValue()).isLoopbackAddress()) {
        findings.problem(
            each.getKey()
                + " has the loopback address "
                + each.getValue()
                + " on this machine, which other machines cannot reach",
            "Remove the name from this line of /etc/hosts, or use a name in zeppelin.cluster.addr"
                + " that has the address of the network");
      }
    }
  }

  /**
   * Checks that a directory can be written and has free space. It is not created.
   *
   * @param purpose such as {@code metadata}
   */
  void directory(String purpose, Path directory, long freeMinBytes) throws IOException {
    Path present = directory.toAbsolutePath().normalize();
    while (!Files.exists(present)) {
      present = present.getParent();
    }
    if (!Files.isDirectory(present) || !Files.isWritable(present)) {
      findings.problem(
          "User "
              + System.getProperty("user.name")
              + " cannot write to the directory of the "
              + purpose
              + ", "
              + directory,
          "Run this command as the user that runs Zeppelin. If this is the user, run 'chown "
              + System.getProperty("user.name")
              + " "
              + present
              + "'");
      return;
    }
    long free = Files.getFileStore(present).getUsableSpace();
    if (free < freeMinBytes) {
      findings.problem(
          "The disk of "
              + directory
              + " ("
              + purpose
              + ") has only "
              + free / MEBIBYTE
              + " MiB of free space",
          "Free at least " + freeMinBytes / MEBIBYTE + " MiB, or use another disk");
    }
  }

  /** Checks that Zeppelin can listen, or does so already. */
  void port(Probe probe, String bind, int port) {
    if (probe.probe(bind, port) == Probe.Outcome.ANSWERS) {
      return;
    }
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(bind, port));
    } catch (IOException e) {
      findings.problem(
          "This server cannot listen on " + bind + ":" + port + " (" + e.getMessage() + ")",
          "Set zeppelin.cluster.bind to an address of this machine, and choose a port that no other"
              + " program uses");
    }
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
