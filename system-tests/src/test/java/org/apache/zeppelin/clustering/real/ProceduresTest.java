// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.Test;

/** Checks that a test executes each block of commands in the pages with procedures. */
public class ProceduresTest {

  private static final List<String> PAGES =
      List.of(
          "backup.md",
          "copy.md",
          "disasters.md",
          "installation.md",
          "operations.md",
          "security.md",
          "upgrade.md");

  /** The sections with one block that {@link DrillIT} does not type, and why. */
  private static final Map<String, String> EXCEPTIONS =
      Map.of(
          "installation.md#packages", "only a part of a command; there is no package to test with",
          "installation.md#java", "a line of a file; ReleaseIT runs processes on another Java",
          "security.md#a-second-user", "HiddenSecretCases runs it, with its own paths",
          "security.md#what-is-in-the-jar", "it downloads a database from the internet",
          "upgrade.md#in-kubernetes", "KubernetesIT runs it");

  private static List<Manual.Block> blocks() throws IOException {
    List<Manual.Block> blocks = new ArrayList<>();
    for (String page : PAGES) {
      blocks.addAll(Manual.blocks(page));
    }
    return blocks;
  }

  @Test
  public void eachBlockIsExecuted() throws IOException {
    Map<String, Integer> executed = new TreeMap<>();
    EXCEPTIONS.keySet().forEach(section -> executed.put(section, 1));
    for (Method method : DrillIT.class.getMethods()) {
      for (Executes each : method.getAnnotationsByType(Executes.class)) {
        executed.put(each.section(), each.blocks());
      }
    }
    Map<String, Integer> written = new TreeMap<>();
    blocks().forEach(block -> written.merge(block.section, 1, Integer::sum));

    assertEquals("Type the new block in a case of DrillIT", executed, written);
  }

  /** A reader pastes the lines for one prompt together, unless the page shows output to check. */
  @Test
  public void aBlockStopsAtItsFirstFailure() throws IOException {
    for (Manual.Block block : blocks()) {
      assertFalse(
          block.section + " needs prompts",
          block.commands.isEmpty() && !EXCEPTIONS.containsKey(block.section));
      String open = "";
      for (Manual.Command command : block.commands) {
        String prompt = command.machine + command.prompt;
        assertFalse("Join this to the command before it with &&: " + command, prompt.equals(open));
        assertFalse(
            "Each line needs a prompt, or follows && or a backslash: " + command,
            command.shown.matches("(?s)(.*\n)?( |zeppelin-cluster [a-z]|systemctl |/opt/).*"));
        open = command.shown.isEmpty() ? prompt : "";
      }
    }
  }
}
