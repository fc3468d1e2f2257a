// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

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

/** Compares the table of packages in docs/architecture.md with the sources. */
public class PackageTableTest {

  /** Maven sets the directory of the module. */
  private static final Path ROOT = Path.of(System.getProperty("basedir", "zeppelin-cluster"), "..");

  private static final List<String> MODULES =
      List.of("zeppelin-cluster", "zeppelin-cluster-hooks", "zeppelin-cluster-web");
  private static final String PREFIX = "org.apache.zeppelin.clustering.";
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (`[a-z.`, ]+`) \\|");
  private static final Pattern NAME = Pattern.compile("`([a-z.]+)`");
  private static final Pattern USE =
      Pattern.compile(Pattern.quote(PREFIX) + "([a-z.]+)\\.[A-Z]\\w*");

  /** The build makes this package from {@code javax}. */
  private static final String GENERATED = "jakarta";

  /** Packages in the order of the table. */
  private List<String> table;

  /** All sources of a package. */
  private final Map<String, String> sources = new TreeMap<>();

  @Before
  public void read() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/architecture.md"));
    String section = page.substring(page.indexOf("\n## Packages"), page.indexOf("\n## Threads"));
    table = groups(ROW, section).flatMap(row -> groups(NAME, row)).collect(Collectors.toList());
    for (String module : MODULES) {
      Path top = ROOT.resolve(module).resolve("src/main/java");
      for (Path file : TestFiles.below(top)) {
        String name = top.relativize(file.getParent()).toString().replace('/', '.') + ".";
        sources.merge(
            name.substring(PREFIX.length(), name.length() - 1),
            Files.readString(file),
            String::concat);
      }
    }
  }

  private static Stream<String> groups(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.results().map((MatchResult result) -> result.group(1));
  }

  @Test
  public void tableHasEveryPackage() {
    Set<String> expected = new TreeSet<>(sources.keySet());
    expected.add(GENERATED);
    assertEquals(expected, new TreeSet<>(table));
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
    assertTrue("Move these packages in the table, or their classes: " + wrong, wrong.isEmpty());
  }

  @Test
  public void onlyOnePackageUsesRatis() {
    sources.keySet().removeAll(Set.of("metadata.raft", "cli.client"));
    sources.values().removeIf(text -> !text.contains("import org.apache.ratis."));
    assertEquals(Set.of(), sources.keySet());
  }
}
