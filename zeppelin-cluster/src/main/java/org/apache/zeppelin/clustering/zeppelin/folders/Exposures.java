// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.threads.TimeLimit;

/**
 * Finds what an administrator has left in the folders of paragraphs, and no setting names. This
 * searches them, so it is for doctor and install.sh, and not for a start.
 */
public final class Exposures {

  private static final List<String> START_FILES =
      List.of(".bashrc", ".bash_profile", ".bash_login", ".profile");

  private static final Pattern EXECUTING =
      Pattern.compile("(?m)^([^#\\n]*(?:PATH=|\\$\\(|`|\\bsource |(?<!\\S)\\. ).*)");

  private static final int DEPTH = 4;
  private static final int MOST_FOLDERS = 10_000;
  private static final long SEARCH_SECONDS = 10;

  private Exposures() {}

  /** Returns sentences with their remedies, without the final full stop. */
  public static List<String> of(ParagraphFolders folders) {
    List<String> sentences = new ArrayList<>();
    for (String name : List.of(".ssh/authorized_keys", ".zeppelin-login")) {
      folders
          .namedHome()
          .map(home -> home.resolve(name))
          .filter(Files::exists)
          .ifPresent(
              file ->
                  sentences.add(
                      "Each paragraph can read the keys or the login in "
                          + file
                          + ". Move those of the server's account to its own home"));
    }
    for (Path backup : backupsIn(folders.ofUsers().collect(Collectors.toList()))) {
      sentences.add(
          "Each paragraph can read the notes and credentials in the backup "
              + backup
              + ". Move it to a folder that is not open");
    }
    List<Path> writable =
        folders
            .ofUsers()
            .filter(folder -> folders.named().getOrDefault(folder, true))
            .collect(Collectors.toList());
    folders.files().account().stream()
        .flatMap(account -> START_FILES.stream().map(account::resolve))
        .forEach(file -> executed(file, writable).forEach(sentences::add));
    return sentences;
  }

  private static Stream<String> executed(Path file, List<Path> writable) {
    return ServerFiles.matches(file, EXECUTING)
        .filter(line -> writable.stream().anyMatch(folder -> line.contains(folder + "/")))
        .map(
            line ->
                "A login to the server's account would run what paragraphs can write. Remove this"
                    + " from "
                    + file
                    + ": "
                    + line.strip());
  }

  /** Searches the first levels, for a limited time. A copy of Zeppelin's files counts too. */
  static List<Path> backupsIn(Collection<Path> folders) {
    return folders.stream()
        .flatMap(top -> TimeLimit.ask(SEARCH_SECONDS, () -> search(top)).orElse(List.of()).stream())
        .distinct()
        .collect(Collectors.toList());
  }

  private static List<Path> search(Path top) {
    List<Path> found = new ArrayList<>();
    List<Path> folders = new ArrayList<>(List.of(top));
    for (int i = 0; i < Math.min(folders.size(), MOST_FOLDERS); i++) {
      Path folder = folders.get(i);
      if (Files.exists(folder.resolve("conf/notebook-authorization.json"))) {
        found.add(folder);
      } else if (folder.getNameCount() - top.getNameCount() < DEPTH) {
        ServerFiles.entries(folder).stream()
            .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
            .forEach(folders::add);
      }
    }
    return found;
  }
}
