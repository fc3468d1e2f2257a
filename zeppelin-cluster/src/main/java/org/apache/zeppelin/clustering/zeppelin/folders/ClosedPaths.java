// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.OpenFolders;
import org.apache.zeppelin.clustering.words.Words;

/** Finds the paths in the code of a paragraph that a confined process does not reach. */
public final class ClosedPaths {

  /** Not the end of a URL, of a relative path or of a division. Other characters end a path. */
  private static final Pattern ABSOLUTE =
      Pattern.compile("(?:(?<=^|[\\s\"'`=(,<>])|file:/*?)((?:/[\\w.@+-]+){1,20})");

  private static final int MOST_NAMED = 3;

  private ClosedPaths() {}

  /** The absolute paths in a text whose top folder exists on this machine. Touches no mount. */
  static Stream<Path> in(CharSequence text, List<Path> topFolders) {
    return ABSOLUTE
        .matcher(text)
        .results()
        .map(match -> Path.of(match.group(1)).normalize())
        .filter(path -> topFolders.stream().anyMatch(path::startsWith))
        .distinct();
  }

  /**
   * Returns sentences for the user whose paragraph has failed; empty if it names no closed path.
   *
   * @param usesFiles whether its interpreter has the folders of users
   * @param programs the {@link NamedPrograms#lines} of the interpreter's setting
   */
  public static Optional<String> explain(
      String code, ParagraphFolders folders, boolean usesFiles, String programs) {
    List<Path> named =
        in(code, ServerFiles.entries(Path.of("/")))
            .filter(path -> !usesFiles || folders.ofUsers().noneMatch(path::startsWith))
            .collect(Collectors.toList());
    if (named.isEmpty()) {
      return Optional.empty();
    }
    try {
      OpenFolders open = folders.open(ParagraphFolders.Need.NONE, programs);
      List<String> closed =
          named.stream()
              .filter(path -> !open.reaches(path))
              .limit(MOST_NAMED)
              .map(Path::toString)
              .collect(Collectors.toList());
      return closed.isEmpty() ? Optional.empty() : Optional.of(sentences(closed, usesFiles));
    } catch (IOException ofAnotherMachine) {
      return Optional.empty();
    }
  }

  private static String sentences(List<String> closed, boolean usesFiles) {
    return "This paragraph names "
        + Words.names(closed, "and")
        + ".\nOn the servers, paragraphs have no access there, so the place seems missing or"
        + " forbidden.\n"
        + (usesFiles
            ? "Use your home (~), or ask an administrator to add the folder to "
                + Settings.INTERPRETER_FOLDERS
                + "."
            : "This interpreter has no local files.");
  }
}
