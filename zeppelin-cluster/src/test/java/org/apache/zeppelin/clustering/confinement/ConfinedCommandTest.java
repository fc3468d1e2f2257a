// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assume.assumeNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/** Runs shell commands under each mechanism, in a Zeppelin that is also the account's home. */
@RunWith(Parameterized.class)
public class ConfinedCommandTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Parameterized.Parameter public Mechanism mechanism;

  private Path home;

  @Parameterized.Parameters
  public static List<Mechanism> mechanisms() {
    return Mechanism.all();
  }

  @Before
  public void install() throws IOException {
    try {
      mechanism.check();
    } catch (IOException e) {
      assumeNoException("this machine cannot use " + mechanism.name(), e);
    }
    home = folder.newFolder("a home").toPath().toRealPath();
    for (String name : List.of("conf/secret", "conf/open", "cluster/log", "bin/start", "data/a")) {
      Files.createDirectories(home.resolve(name).getParent());
      Files.writeString(home.resolve(name), name + "\n");
    }
  }

  private Process start(String script, Map<String, String> variables) throws IOException {
    FileRules rules = new FileRules();
    List.of("cluster", "conf/later", "conf/secret").forEach(name -> rules.hide(home.resolve(name)));
    UserFiles.protectCode(rules, home);
    UserFiles.protectAccount(rules, home);
    return start(rules, script, variables);
  }

  private Process start(FileRules rules, String script, Map<String, String> variables)
      throws IOException {
    UserFiles files = new UserFiles(home.resolve("paragraphs"), home, home);
    List<String> command = List.of("/bin/sh", "-c", script, home.toString());
    return new ConfinedCommand(mechanism, rules, files, command, variables).builder().start();
  }

  private static String output(Process process) throws IOException {
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  @Test
  public void filesThatTheServerWritesLaterAreHiddenToo() throws Exception {
    Process process = start("echo; read go; cat \"$0\"/conf/* \"$0\"/conf/later", Map.of());
    assertEquals('\n', process.getInputStream().read());
    Files.writeString(home.resolve("conf/later"), "later");
    Files.move(
        Files.writeString(home.resolve("conf/new"), "renewed"),
        home.resolve("conf/secret"),
        StandardCopyOption.ATOMIC_MOVE);
    assertFalse(output(process).matches("(?s).*(later|renewed|secret).*"));
    assertEquals("conf/open\n", output(start("cat \"$0\"/conf/open", Map.of())));
  }

  @Test
  public void aSecretStaysHiddenInAReadableFolderOfAHiddenOne() throws Exception {
    Path outer = Files.createDirectories(home.resolve("outer/conf/keys")).getParent().getParent();
    FileRules rules = new FileRules();
    rules.hide(outer);
    for (String name : List.of("conf/secret", "conf/keys/secret")) {
      rules.hide(Files.writeString(outer.resolve(name), "secret"));
    }
    Files.writeString(outer.resolve("conf/keys/open"), "open");
    rules.protect(outer.resolve("conf"));
    String script = "cd \"$0\"/outer/conf; cat secret keys/secret keys/open";
    assertEquals("open", output(start(rules, script, Map.of())));
  }

  @Test
  public void theTreeOfTheServerCannotBeReplaced() throws Exception {
    output(start("mv \"$0\" \"$0\".old; cd \"$0\"; mv bin old; rm -rf bin cluster", Map.of()));
    assertEquals("bin/start\n", Files.readString(home.resolve("bin/start")));
    assertEquals("cluster/log\n", Files.readString(home.resolve("cluster/log")));
  }

  @Test
  public void aNewStartFileGoesToTheHomeOfParagraphs() throws Exception {
    output(start("echo a >~/.profile; echo b >\"$0\"/.profile; echo more >>data/a", Map.of()));
    assertEquals("a\n", Files.readString(home.resolve("paragraphs/home/.profile")));
    assertFalse(Files.exists(home.resolve(".profile")));
    assertEquals("data/a\nmore\n", Files.readString(home.resolve("data/a")));
  }

  @Test
  public void variablesArriveUnchanged() throws Exception {
    String value = " a 'b' \"$(c)\"\n* ";
    assertEquals(value, output(start("printf %s \"$TEXT\"", Map.of("TEXT", value))));
  }
}
