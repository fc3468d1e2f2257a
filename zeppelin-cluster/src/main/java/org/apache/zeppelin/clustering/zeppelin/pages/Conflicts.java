// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.notes.saves.TextDigest;

/** Keeps code from running in which a page has saved two versions of a line; see conflicts.js. */
public final class Conflicts {
  /** The setting of a paragraph with the signs of that text. */
  private static final String SETTING = "clusterConflict";

  /** The digests of two lines, each of which begins with its length. */
  private static final Pattern SEAM =
      Pattern.compile("\\b(([0-9a-z]{1,5})\\.[\\w.]{3,15})\\+(([0-9a-z]{1,5})\\.[\\w.]{3,15})");

  private Conflicts() {}

  /**
   * Returns a sentence for the user if the text must not run.
   *
   * @param config of its paragraph
   */
  public static Optional<String> objection(String text, Map<String, Object> config) {
    return Optional.ofNullable(config.get(SETTING))
        .filter(signs -> text != null && fits(text, signs.toString()))
        .map(
            signs ->
                "This paragraph was not run. Two people have changed the same lines at once, so it"
                    + " can have two versions of them. Open the note, and correct the text.");
  }

  private static boolean fits(String text, String signs) {
    List<String> lines = text.lines().filter(line -> !line.isBlank()).collect(Collectors.toList());
    return List.of(signs.split(" ", -1)).contains(TextDigest.of(text))
        || SEAM.matcher(signs).results().anyMatch(seam -> hasSeam(lines, seam));
  }

  private static boolean hasSeam(List<String> lines, MatchResult seam) {
    return IntStream.range(1, lines.size())
        .anyMatch(i -> begins(lines.get(i - 1), seam, 1) && begins(lines.get(i), seam, 3));
  }

  private static boolean begins(String line, MatchResult seam, int group) {
    int length = Integer.parseInt(seam.group(group + 1), Character.MAX_RADIX);
    return length <= line.length()
        && TextDigest.of(line.substring(0, length)).equals(seam.group(group));
  }
}
