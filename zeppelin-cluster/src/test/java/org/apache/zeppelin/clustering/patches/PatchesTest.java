// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.patches;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Test;

/** Checks the patches that add the module to a build of Zeppelin. */
public class PatchesTest {

  private static final Path ROOT = Path.of("..");
  private static final Pattern OBJECT_IDS = Pattern.compile("index [0-9a-f]{40}\\.\\.[0-9a-f]{40}");

  private static List<Path> patches() throws Exception {
    try (Stream<Path> files = Files.list(ROOT.resolve("patches"))) {
      return files.filter(f -> f.toString().endsWith(".patch")).collect(Collectors.toList());
    }
  }

  private static Set<String> versions(String text, String artifact) {
    Matcher matcher =
        Pattern.compile("<artifactId>" + artifact + "</artifactId>\\s*<version>([^<]+)<")
            .matcher(text);
    Set<String> found = new TreeSet<>();
    while (matcher.find()) {
      found.add(matcher.group(1));
    }
    return found;
  }

  private static String property(String pom, String name) {
    Matcher matcher = Pattern.compile("<" + name + ">([^<]+)<").matcher(pom);
    assertTrue(name, matcher.find());
    return matcher.group(1);
  }

  @Test
  public void supportedReleasesHaveAPatch() throws Exception {
    for (String version :
        "0.10.0 0.10.1-SNAPSHOT 0.10.1 0.10.2-SNAPSHOT 0.11.0 0.11.1 0.11.2 0.12.0 0.12.1"
            .split(" ")) {
      assertTrue(version, Files.exists(ROOT.resolve("patches/zeppelin-" + version + ".patch")));
    }
  }

  @Test
  public void patchesOnlyInsertLines() throws Exception {
    for (Path patch : patches()) {
      boolean named = false;
      for (String line : Files.readAllLines(patch)) {
        boolean head = line.startsWith("diff --git ") || line.startsWith("--- a/");
        boolean hunk = line.startsWith("@@ -") && line.contains(",0 +");
        boolean ids = OBJECT_IDS.matcher(line).lookingAt();
        assertTrue(patch + ": " + line, head || hunk || ids || line.startsWith("+"));
        named |= ids;
      }
      assertTrue(patch + " contains no full object ids", named);
    }
  }

  @Test
  public void patchesUseTheVersionsOfThisBuild() throws Exception {
    String pom = Files.readString(ROOT.resolve("pom.xml"));
    Set<String> ours = versions(pom, "zeppelin-cluster-parent");
    Set<String> byteBuddy = Set.of(property(pom, "bytebuddy.version"));
    for (Path patch : patches()) {
      String text = Files.readString(patch).replaceAll("(?m)^\\+", "");
      assertEquals(patch.toString(), ours, versions(text, "zeppelin-cluster-hooks"));
      assertEquals(patch.toString(), ours, versions(text, "zeppelin-cluster"));
      String archive = "zeppelin-cluster-distribution:" + ours.iterator().next() + ":tar.gz";
      // The pom of 0.10.0 would skip the plugin that unpacks it.
      assertTrue(patch.toString(), text.contains(archive) && text.contains("<skip>false</skip>"));
      assertEquals(patch.toString(), byteBuddy, versions(text, "byte-buddy"));
    }
  }
}
