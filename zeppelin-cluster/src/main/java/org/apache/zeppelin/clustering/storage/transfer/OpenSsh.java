// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.transport.CredentialsProvider;
import org.eclipse.jgit.transport.RemoteSession;
import org.eclipse.jgit.transport.SshSessionFactory;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.util.FS;

/**
 * Connects JGit to a remote with the program {@code ssh}. JGit's own client would be a large
 * library, and would not read all of the account's settings for SSH. For one thread.
 */
final class OpenSsh extends SshSessionFactory {

  private static final int ERROR_BYTES = 4_096;

  private final String program;
  private final Optional<Path> config;
  private final Path errors;

  /**
   * @param errors a file for the messages of ssh. JGit loses them if ssh ends early
   */
  OpenSsh(String program, Optional<Path> config, Path errors) {
    this.program = program;
    this.config = config;
    this.errors = errors;
  }

  @Override
  public RemoteSession getSession(URIish remote, CredentialsProvider unused, FS fs, int millis) {
    return new RemoteSession() {
      @Override
      public Process exec(String command, int seconds) throws IOException {
        try {
          ProcessBuilder ssh = new ProcessBuilder(arguments(remote, command, seconds));
          return new InterruptibleProcess(ssh.redirectError(errors.toFile()).start());
        } catch (IOException e) {
          Files.writeString(errors, "The OpenSSH client cannot be started: " + e.getMessage());
          throw e;
        }
      }

      @Override
      public void disconnect() {
        // JGit ends the process.
      }
    };
  }

  @Override
  public String getType() {
    return "openssh";
  }

  private List<String> arguments(URIish remote, String command, int seconds) {
    List<String> all = new ArrayList<>(List.of(program, "-oBatchMode=yes", "-oLogLevel=ERROR"));
    all.add("-oConnectTimeout=" + seconds);
    all.addAll(List.of("-oServerAliveInterval=" + seconds, "-oServerAliveCountMax=1"));
    config.ifPresent(file -> all.addAll(List.of("-F", file.toString())));
    if (remote.getPort() > 0) {
      all.addAll(List.of("-p", String.valueOf(remote.getPort())));
    }
    if (remote.getUser() != null) {
      all.addAll(List.of("-l", remote.getUser()));
    }
    all.addAll(List.of("--", remote.getHost().replaceAll("[\\[\\]]", ""), command));
    return all;
  }

  /** Returns, once, what the last connection has printed as errors. */
  String takeErrors() {
    try (var file = Files.newInputStream(errors)) {
      String text = new String(file.readNBytes(ERROR_BYTES), UTF_8).strip();
      Files.delete(errors);
      return text;
    } catch (IOException absent) {
      return "";
    }
  }
}
