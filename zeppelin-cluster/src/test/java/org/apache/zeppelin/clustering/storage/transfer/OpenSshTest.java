// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.zeppelin.clustering.Slow;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.TransportGitSsh;
import org.eclipse.jgit.transport.URIish;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Pushes through a script in the place of ssh. */
@Category(Slow.class)
public class OpenSshTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** The commit is larger than the buffer of a pipe. */
  private RemoteRefUpdate.Status push(String script, int timeoutSeconds) throws Exception {
    Path program = folder.newFile().toPath();
    Files.write(program, List.of("#!/bin/sh", "cd \"${0%/*}\" && git init -q --bare r", script));
    assertTrue(program.toFile().setExecutable(true));
    byte[] bytes = new byte[2 << 20];
    new Random(1).nextBytes(bytes);
    Path work = folder.newFolder().toPath();
    Files.write(work.resolve("file"), bytes);
    try (Git git = Git.init().setDirectory(work.toFile()).call();
        Transport transport = Transport.open(git.getRepository(), new URIish("localhost:r"))) {
      git.add().addFilepattern("file").call();
      git.commit().setMessage("first").call();
      OpenSsh ssh = new OpenSsh(program.toString(), Optional.empty(), work.resolve("errors"));
      ((TransportGitSsh) transport).setSshSessionFactory(ssh);
      transport.setTimeout(timeoutSeconds);
      RemoteRefUpdate update =
          new RemoteRefUpdate(git.getRepository(), "HEAD", "refs/heads/a", false, null, null);
      transport.push(NullProgressMonitor.INSTANCE, List.of(update));
      return update.getStatus();
    }
  }

  private void assertTimesOut(String script) {
    String message = assertThrows(IOException.class, () -> push(script, 1)).getMessage();
    assertTrue(message, message.contains("timed out"));
    assertFalse(Thread.interrupted());
  }

  @Test
  public void aRemoteThatAnswersGetsTheCommit() throws Exception {
    assertEquals(RemoteRefUpdate.Status.OK, push("exec git receive-pack r", 60));
  }

  @Test
  public void aSilentRemoteTimesOut() {
    assertTimesOut("exec sleep 60");
  }

  @Test
  public void aRemoteThatStopsReadingTimesOut() {
    assertTimesOut("git receive-pack --advertise-refs r; exec sleep 60");
  }

  @Test
  public void sshGetsTheTimeout() throws Exception {
    push("echo \"$*\" >arguments; exec git receive-pack r", 47);
    String arguments = Files.readString(folder.getRoot().toPath().resolve("arguments"));
    for (String option :
        List.of("ConnectTimeout=47", "ServerAliveInterval=47", "ServerAliveCountMax=1")) {
      assertTrue(arguments, arguments.contains("-o" + option + " "));
    }
  }
}
