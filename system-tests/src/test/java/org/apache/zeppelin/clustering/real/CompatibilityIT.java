// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Programs keep working: {@link ProgramScript} gets from this build what was recorded from each
 * released commit. Each other result needs an entry in {@code corrections.txt}, and in the
 * changelog.
 */
public class CompatibilityIT {
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static Observations present;

  @BeforeClass
  public static void observe() throws Exception {
    present = observe(ProgramScript.PRESENT);
  }

  private static Observations observe(String release) throws Exception {
    return new ProgramScript(release, FOLDER.newFolder().toPath()).run();
  }

  private static Observations recorded(String commit) throws Exception {
    Gson gson = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
    Path recording = Released.recording(commit + "-answers.json");
    if (Released.isRecordedAgain(commit)) {
      Files.writeString(recording, gson.toJson(observe(commit)) + "\n");
    }
    return gson.fromJson(Files.readString(recording), Observations.class);
  }

  private static void compareWith(String commit) throws Exception {

    List<String> problems = new ArrayList<>(recorded(commit).differences(present));
    List<String> wrongEntries = new ArrayList<>();
    String changelog =
        Files.readString(Released.ROOT.resolve("CHANGELOG.md")).replaceAll("\\s+", " ");
    String sentence = "";
    for (String line : Files.readAllLines(Released.ROOT.resolve("system-tests/corrections.txt"))) {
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

  @Test
  public void programsOfRelease020() throws Exception {
    compareWith("69ab17c2");
  }

  @Test
  public void programsOfRelease030() throws Exception {
    compareWith("a36a02f4");
  }

  @Test
  public void programsOfRelease040() throws Exception {
    compareWith("c1dc1a7f");
  }

  @Test
  public void programsOfRelease050() throws Exception {
    compareWith("06525fef");
  }

  @Test
  public void programsOfRelease060() throws Exception {
    compareWith("978d03066");
  }
}
