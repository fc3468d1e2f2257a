// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.junit.Test;

public class ConsoleFilesTest {

  private static final Pattern USED =
      Pattern.compile("(?:src=|href=|from )[\"'](?:\\./)?(\\w+\\.\\w+)");

  private final ConsoleFiles files = new ConsoleFiles();

  @Test
  public void thePageAndAllFilesThatItUsesArePresent() throws Exception {
    Deque<String> open = new ArrayDeque<>(Set.of("index.html"));
    Set<String> seen = new HashSet<>(open);
    while (!open.isEmpty()) {
      String name = open.pop();
      Answer answer = files.find("console/" + name).orElseThrow(() -> new AssertionError(name));
      Matcher used = USED.matcher(answer.json());
      while (used.find()) {
        if (seen.add(used.group(1))) {
          open.push(used.group(1));
        }
      }
    }
    assertTrue(seen.toString(), seen.containsAll(Set.of("page.css", "main.js", "dom.js")));
  }

  @Test
  public void thePageHasNoScriptOrStyleOfItsOwn() throws Exception {
    Answer page = files.find("console/").orElseThrow();
    assertEquals("text/html; charset=utf-8", page.contentType());
    String policy = page.headers().get("Content-Security-Policy");
    assertTrue(policy, policy.contains("default-src 'none'"));
    assertFalse(policy, policy.contains("unsafe"));
    assertFalse(
        page.json(),
        Pattern.compile("<script>|<style| style=| on\\w+=").matcher(page.json()).find());
  }

  @Test
  public void otherFilesOfTheJarAreNotServed() throws Exception {
    for (String path :
        new String[] {
          "console/other.js",
          "console/../RestAnswers.class",
          "console//index.html",
          "console/index.html/",
          "console/RestAnswers.class",
          "servers"
        }) {
      assertTrue(path, files.find(path).isEmpty());
    }
  }
}
