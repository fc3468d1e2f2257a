// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests when doctor says that paragraphs can read the secret. */
public class SecretCheckTest {

  private static final Path SECRET = Path.of("secret");
  private static final String SUDO = "/usr/bin/sudo -n -E -H -u paragraphs";
  private static final String RUNNER = SUDO + " /opt/zeppelin/bin/paragraphs.sh";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void anIncompleteSetupIsReportedWithoutRunningACommand() {
    SecretCheck check =
        new SecretCheck(
            command -> {
              throw new AssertionError(command);
            });
    for (String runner : List.of("", "bin/interpreter.sh", "/opt/zeppelin/bin/interpreter.sh")) {
      expect("confine is false", check.warning(SECRET, runner, false));
    }
    expect("through %conf", check.warning(SECRET, RUNNER, true));
    expect("not the documented command", check.warning(SECRET, "/opt/runner.sh", false));
  }

  @Test
  public void theUserOfTheRunnerTriesTheFile() throws IOException {
    SecretCheck check =
        new SecretCheck(
            command -> {
              int shell = command.indexOf("/bin/sh");
              assertEquals(SUDO, String.join(" ", command.subList(0, shell)));
              return SecretCheck.execute(command.subList(shell, command.size()));
            });
    Path file = folder.newFile("the team's $secret").toPath();
    expect("admit the user paragraphs", check.warning(file, RUNNER, false));
    Files.delete(file);
    assertEquals(Optional.empty(), check.warning(file, RUNNER, false));
  }

  @Test
  public void aFailedOrMissingSudoProvesNothing() {
    expect("/bin/sh' fails", new SecretCheck(command -> 1).warning(SECRET, RUNNER, false));
    String missing = folder.getRoot() + RUNNER;
    expect("/bin/sh' fails", new SecretCheck(SecretCheck::execute).warning(SECRET, missing, false));
  }

  private static void expect(String part, Optional<String> warning) {
    assertTrue(warning.toString(), warning.orElse("").contains(part));
  }
}
