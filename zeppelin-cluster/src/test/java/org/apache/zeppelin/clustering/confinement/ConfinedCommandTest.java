// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeNoException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.confinement.ServerPaths.Kind;
import org.apache.zeppelin.clustering.fixtures.OutsideTmp;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/** Runs programs under each mechanism that this machine has. */
@RunWith(Parameterized.class)
public class ConfinedCommandTest {

  @Rule public final TemporaryFolder folder = OutsideTmp.folder();
  @Rule public final TemporaryFolder inTmp = new TemporaryFolder(Path.of("/tmp").toFile());

  @Parameterized.Parameter public Mechanism mechanism;

  private final ServerPaths server = new ServerPaths();
  private Path top;

  @Parameterized.Parameters
  public static List<Mechanism> mechanisms() {
    return List.of(new Landlock(Landlock.FILES), new Bubblewrap());
  }

  @Before
  public void install() throws IOException {
    try {
      mechanism.check(new OpenFolders(server));
    } catch (IOException e) {
      assumeNoException("this machine cannot use " + mechanism.name(), e);
    }
    top = folder.newFolder("a top").toPath().toRealPath();
    for (String name : List.of("keys/secret", "data/raw/a", "rates/b", "unknown/c")) {
      Files.createDirectories(top.resolve(name).getParent());
      Files.writeString(top.resolve(name), name + "\n");
    }
    Files.createSymbolicLink(top.resolve("current"), Path.of("data"));
  }

  private Process start(String script, Map<String, String> variables) throws IOException {
    OpenFolders open = new OpenFolders(server);
    open.open(top.resolve("current"), Access.WRITABLE);
    open.open(top.resolve("rates"), Access.READ_ONLY);
    List<String> command =
        List.of("/bin/bash", "-c", "PATH=/usr/bin:/bin; cd \"$0\"; " + script, top.toString());
    return new ConfinedCommand(mechanism, open, command, variables)
        .builder()
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private static String output(Process process) throws IOException {
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private String run(String script) throws IOException {
    return output(start(script, Map.of()));
  }

  @Test
  public void anOpenFolderHasRealFilesUnderAllItsNames() throws IOException {
    assertEquals(
        "directory\nnew\n",
        run("stat -c %F current/raw; mv data/raw data/old; echo new >data/n; cat current/n"));
    assertEquals("data/raw/a\n", Files.readString(top.resolve("data/old/a")));
  }

  @Test
  public void aNameMayLeadThroughAClosedFolderAndBack() throws IOException {
    Files.delete(top.resolve("current"));
    Files.createSymbolicLink(top.resolve("current"), Path.of("keys/../data"));
    assertEquals("data/raw/a\n", run("cat current/raw/a keys/secret; ls keys"));
  }

  @Test
  public void whatIsNotOpenIsNeitherReadNorWritten() throws IOException {
    assertEquals(
        "rates/b\n",
        run(
            "cat keys/secret unknown/c rates/b; for f in new keys/new rates/b unknown/c /new; do"
                + " echo x >$f && echo wrote $f; done; ln keys/secret data/s; cat data/s;"
                + " ln -s ../keys data/k; cat data/k/secret"));
    assertEquals("rates/b\n", Files.readString(top.resolve("rates/b")));
  }

  @Test
  public void aFileThatIsReplacedInAnOpenFolderIsReadAnew() throws IOException {
    Process process = start("echo; read; cat rates/b", Map.of());
    assertEquals('\n', process.getInputStream().read());
    Path renewed = Files.writeString(top.resolve("rates/b.new"), "renewed");
    Files.move(renewed, top.resolve("rates/b"), StandardCopyOption.ATOMIC_MOVE);
    assertEquals("renewed", output(process));
  }

  @Test
  public void aServerInTmpIsClosedOrRefused() throws IOException {
    Path secret = Files.writeString(inTmp.newFolder("zeppelin", "keys").toPath().resolve("s"), "s");
    server.addFile(Kind.PRIVATE, RealPath.of(secret));
    String script =
        String.format(
            "cd %s; cat zeppelin/keys/s; mv zeppelin moved; echo beside >file; cat file",
            inTmp.getRoot());
    if (mechanism instanceof Landlock) {
      String refusal = assertThrows(IOException.class, () -> run(script)).getMessage();
      assertTrue(refusal, refusal.contains(secret.toString()));
    } else {
      assertEquals("beside\n", run(script));
      assertTrue(Files.exists(secret));
    }
  }

  @Test
  public void theVariablesOfAUserActOnlyInside() throws IOException {
    Path script = top.resolve("data/env");
    Files.writeString(script, "/bin/cat '" + top + "/keys/secret'; echo ran");
    String said = output(start(":", Map.of("BASH_ENV", script.toString(), "PERL5OPT", "-Mnone")));
    assertTrue(said, said.contains("ran"));
    assertFalse(said, said.contains("keys/secret"));
  }
}
