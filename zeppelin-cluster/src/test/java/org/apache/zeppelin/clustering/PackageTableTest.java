// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.junit.Before;
import org.junit.Test;

/**
 * Checks the order of the packages, and generates docs/reference/packages.md from their Javadoc.
 */
public class PackageTableTest {

  /** Maven sets the directory of the module. */
  private static final Path ROOT = Path.of(System.getProperty("basedir", "zeppelin-cluster"), "..");

  private static final List<String> MODULES =
      List.of("zeppelin-cluster", "zeppelin-cluster-hooks", "zeppelin-cluster-web");
  private static final String PREFIX = "org.apache.zeppelin.clustering.";
  private static final Pattern USE =
      Pattern.compile(Pattern.quote(PREFIX) + "([a-z.]+)\\.[A-Z]\\w*");

  /** A package may use only those that follow it. */
  private static final Map<String, List<String>> LAYERS =
      ImmutableMap.of(
          "Commands",
          List.of("cli", "cli.client", "zeppelin.backup", "zeppelin.doctor"),
          "Adapters",
          List.of(
              "zeppelin",
              "zeppelin.warm",
              "zeppelin.cron",
              "zeppelin.runs",
              "zeppelin.notes",
              "zeppelin.jobs",
              "zeppelin.settings",
              "zeppelin.events",
              "zeppelin.interpreters",
              "zeppelin.folders",
              "zeppelin.login",
              "zeppelin.browsers",
              "zeppelin.pages",
              "zeppelin.search",
              "zeppelin.access",
              "zeppelin.audit",
              "zeppelin.monitoring",
              "zeppelin.services",
              "zeppelin.config",
              "zeppelin.check",
              "zeppelin.release",
              "javax"),
          "Features",
          List.of(
              "audit",
              "web",
              "imports",
              "runs.report",
              "drain",
              "cron",
              "runs",
              "jobs",
              "access",
              "notes.tree",
              "notes.forwarding",
              "notes.saves",
              "notes",
              "idle",
              "warm",
              "interpreters",
              "interpreters.applications",
              "interpreters.life",
              "interpreters.placement",
              "storage",
              "storage.remote",
              "storage.transfer",
              "content",
              "outside",
              "search",
              "login",
              "settings",
              "install",
              "logs"),
          "Coordination",
          List.of(
              "servers",
              "reconcile",
              "rpc",
              "metadata.raft",
              "metadata.retry",
              "metadata.state",
              "migration",
              "metadata",
              "metadata.records"),
          "Basics",
          List.of(
              "confinement",
              "segments",
              "heap",
              "health",
              "metrics",
              "probe",
              "security",
              "config",
              "files",
              "threads",
              "words",
              "hooks"));

  private final List<String> table =
      LAYERS.values().stream().flatMap(List::stream).collect(Collectors.toList());

  /** The first sentence of each package's Javadoc. */
  private final Map<String, String> tasks = new TreeMap<>();

  /** All sources of a package. */
  private final Map<String, String> sources = new TreeMap<>();

  @Before
  public void read() throws IOException {
    for (String module : MODULES) {
      Path top = ROOT.resolve(module).resolve("src/main/java");
      for (Path file : TestFiles.below(top)) {
        String name =
            top.relativize(file.getParent()).toString().replace('/', '.').replace(PREFIX, "");
        String text = Files.readString(file);
        sources.merge(name, text, String::concat);
        if (file.endsWith("package-info.java")) {
          tasks.put(name, firstSentence(text));
        }
      }
    }
  }

  private static String firstSentence(String source) {
    return source
        .substring(source.indexOf("/**") + 3)
        .replaceAll("\\s+(\\*\\s+)*", " ")
        .replaceAll("\\{@\\w+ ([^}]+)}", "`$1`")
        .split("(?<=\\.) ", 2)[0]
        .strip();
  }

  private static Stream<String> groups(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.results().map((MatchResult result) -> result.group(1));
  }

  @Test
  public void tableHasEveryPackage() {
    assertEquals("Add new packages to LAYERS", sources.keySet(), new TreeSet<>(table));
    assertEquals("Give each package a package-info.java", sources.keySet(), tasks.keySet());
  }

  @Test
  public void thePageIsUpToDate() throws IOException {
    StringBuilder page = new StringBuilder();
    LAYERS.forEach(
        (layer, names) -> {
          page.append("\n## " + layer + "\n\n| package | task |\n|---|---|\n");
          names.forEach(name -> page.append("| `" + name + "` | " + tasks.get(name) + " |\n"));
        });
    TestFiles.assertGenerated(
        "docs/reference/packages.md", "<!-- The rest is generated. -->\n", page);
  }

  @Test
  public void packagesUseOnlyThoseFurtherDown() {
    List<String> wrong = new ArrayList<>();
    sources.forEach(
        (user, text) ->
            groups(USE, text)
                .distinct()
                .filter(used -> table.indexOf(used) >= 0)
                .filter(used -> table.indexOf(used) < table.indexOf(user))
                .forEach(used -> wrong.add(user + " uses " + used)));
    assertTrue("Move these packages in LAYERS, or their classes: " + wrong, wrong.isEmpty());
  }

  @Test
  public void onlyOnePackageUsesRatis() {
    sources.keySet().removeAll(Set.of("metadata.raft", "cli.client"));
    sources.values().removeIf(text -> !text.contains("import org.apache.ratis."));
    assertEquals(Set.of(), sources.keySet());
  }
}
