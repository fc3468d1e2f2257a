// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Programs keep working: {@link ProgramScript} gets from this build what it gets from each released
 * commit. Each other result needs an entry in {@code corrections.txt}, and in the changelog.
 */
public class CompatibilityIT {
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final Path ROOT =
      Path.of(System.getProperty("cluster.script")).getParent().getParent();

  private static final Map<String, Future<Observations>> OBSERVED = new HashMap<>();

  /** Two at a time, because a script often waits. */
  @BeforeClass
  public static void observeAll() throws Exception {
    List<String> longestFirst = new ArrayList<>(ProgramScript.RELEASES);
    Collections.reverse(longestFirst);
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      for (String release : longestFirst) {
        ProgramScript script = new ProgramScript(release, FOLDER.newFolder().toPath());
        OBSERVED.put(release, threads.submit(() -> observe(release, script)));
      }
    } finally {
      threads.shutdown();
      assertTrue("the scripts have ended", threads.awaitTermination(1, TimeUnit.HOURS));
    }
  }

  private static Observations observe(String release, ProgramScript script) throws Exception {
    Observations seen = script.run();
    Path kept = Files.createDirectories(ROOT.resolve("system-tests/target/compatibility"));
    Files.writeString(kept.resolve(release + ".txt"), seen.toString());
    return seen;
  }

  private static void compareWith(String commit) throws Exception {
    Observations present = OBSERVED.get(ProgramScript.PRESENT).get();
    List<String> problems = new ArrayList<>(OBSERVED.get(commit).get().differences(present));
    List<String> wrongEntries = new ArrayList<>();
    String changelog = Files.readString(ROOT.resolve("CHANGELOG.md")).replaceAll("\\s+", " ");
    String sentence = "";
    for (String line : Files.readAllLines(ROOT.resolve("system-tests/corrections.txt"))) {
      if (!line.startsWith(" ")) {
        sentence = line;
      } else if (line.startsWith("  " + commit + " ")) {
        if (sentence.isBlank() || !changelog.contains(sentence)) {
          wrongEntries.add("The changelog lacks: " + sentence);
        }
        if (!problems.removeIf(pattern(line.strip().split(" ", 2)[1]).asMatchPredicate())) {
          wrongEntries.add("No difference matches:" + line);
        }
      }
    }
    problems.addAll(wrongEntries);
    assertTrue(String.join("\n", problems), problems.isEmpty());
  }

  private static Pattern pattern(String withStars) {
    return Pattern.compile(
        Stream.of(withStars.split("\\*", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*")));
  }

  @Test
  public void programsOfFormat1() throws Exception {
    compareWith("6b85c655");
  }

  @Test
  public void programsOfFormats2And3() throws Exception {
    compareWith("59e6c84c");
  }

  @Test
  public void programsOfFormats4And5() throws Exception {
    compareWith("c87ebdd7");
  }

  @Test
  public void programsOfRelease010() throws Exception {
    compareWith("c40c2a2e");
  }
}
