// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.ConfinedCommand;
import org.apache.zeppelin.clustering.confinement.RealPath;
import org.apache.zeppelin.clustering.words.Words;

/**
 * The folders {@code paragraphs/home} and {@code paragraphs/work}, which release 0.6.0 gave to
 * confined processes as their home and working directory. They have new files of users, and links
 * to the entries of the server's own two directories. Only those links are ever removed.
 */
public final class LinkedHomes {

  private static final List<String> SUBSTITUTES = List.of("home", "work");

  /** In these, each entry has a link of its own. */
  private static final Set<String> MIXED = Set.of(".local", ".local/share", ".config");

  private final List<Path> tops;
  private final List<Path> origins;

  /**
   * @param parents the folders that can contain {@code paragraphs}
   * @param origins the former homes and working directories of the server
   */
  public LinkedHomes(List<Path> parents, List<Path> origins) {
    this.tops =
        real(parents)
            .map(parent -> parent.resolve("paragraphs"))
            .filter(top -> isFolder(top.resolve("home")) || isFolder(top.resolve("work")))
            .collect(Collectors.toList());
    this.origins = real(origins).collect(Collectors.toList());
  }

  /**
   * Returns sentences, without the final full stop, about each folder whose files paragraphs would
   * no longer find under their names.
   *
   * @param named the folders that the administrator has opened; their files stay on purpose
   */
  public List<String> filesLeft(Path home, Collection<Path> named) throws IOException {
    Path target = RealPath.of(home).path();
    List<Path> kept = real(named).collect(Collectors.toList());
    List<String> sentences = new ArrayList<>();
    for (Path top : tops) {
      List<Path> folders = substitutes(top);
      if (!top.startsWith(target)) {
        folders.add(top);
      }
      List<Path> places = new ArrayList<>(List.of(target));
      for (Path folder : folders) {
        List<Path> names = new ArrayList<>();
        collect(folder, folder, new ArrayList<>(), names);
        names.removeIf(name -> folder.equals(top) && name.toString().matches("home|work|tmp"));
        if (!names.isEmpty() && !folder.equals(target) && !kept.contains(folder)) {
          sentences.add(sentences(folder, names, places));
          places.add(folder);
        }
      }
    }
    return sentences;
  }

  /**
   * @param places the new home, and the other folders whose files go there
   */
  private String sentences(Path folder, List<Path> names, List<Path> places) {
    List<Path> twice =
        names.stream()
            .filter(name -> places.stream().anyMatch(place -> hasOwn(place, name)))
            .collect(Collectors.toList());
    return "Release 0.6.0 has kept files of paragraphs in "
        + folder
        + ": "
        + text(names)
        + ". Move them to the home of paragraphs, "
        + places.get(0)
        + ", or add that folder to "
        + Settings.INTERPRETER_FOLDERS
        + " to leave them there"
        + (twice.isEmpty()
            ? ""
            : ". These names exist twice, so compare the files first: " + text(twice));
  }

  private boolean hasOwn(Path folder, Path name) {
    Path entry = folder.resolve(name);
    return Files.exists(entry, LinkOption.NOFOLLOW_LINKS) && !isOurLink(entry, name);
  }

  /** Removes the links in the folder that has become the home of paragraphs, if it is one. */
  public void removeLinks(Path home) throws IOException {
    Path real = RealPath.of(home).path();
    if (tops.stream().anyMatch(top -> substitutes(top).contains(real))) {
      unlink(real);
    }
  }

  /**
   * Removes all links, unless a process that release 0.6.0 has started can still use them.
   *
   * @return false if there is such a process
   */
  public boolean removeUnusedLinks() throws IOException {
    if (!tops.isEmpty() && ProcessHandle.allProcesses().anyMatch(this::usesLinks)) {
      return false;
    }
    for (Path top : tops) {
      for (Path folder : substitutes(top)) {
        unlink(folder);
      }
    }
    return true;
  }

  private boolean usesLinks(ProcessHandle process) {
    try {
      byte[] all = Files.readAllBytes(Path.of("/proc/" + process.pid() + "/environ"));
      List<String> variables = List.of(new String(all, StandardCharsets.UTF_8).split("\0", -1));
      return !variables.contains(ConfinedCommand.MARK + "=true")
          && tops.stream()
              .anyMatch(
                  top ->
                      variables.contains("HOME=" + top + "/home")
                          || variables.contains("PWD=" + top + "/work"));
    } catch (IOException endedOrForeign) {
      return false;
    }
  }

  private void unlink(Path folder) throws IOException {
    List<Path> links = new ArrayList<>();
    collect(folder, folder, links, new ArrayList<>());
    for (Path link : links) {
      Files.deleteIfExists(folder.resolve(link));
    }
  }

  /** Sorts the entries into our links and those of users, as paths relative to the substitute. */
  private void collect(Path substitute, Path folder, List<Path> links, List<Path> ofUsers)
      throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.sorted().collect(Collectors.toList())) {
        Path name = substitute.relativize(entry);
        if (MIXED.contains(name.toString()) && isFolder(entry)) {
          collect(substitute, entry, links, ofUsers);
        } else {
          (isOurLink(entry, name) ? links : ofUsers).add(name);
        }
      }
    }
  }

  private boolean isOurLink(Path entry, Path name) {
    try {
      Path target = Files.readSymbolicLink(entry);
      return origins.stream().anyMatch(origin -> origin.resolve(name).equals(target));
    } catch (IOException noLink) {
      return false;
    }
  }

  private static List<Path> substitutes(Path top) {
    return SUBSTITUTES.stream()
        .map(top::resolve)
        .filter(LinkedHomes::isFolder)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static boolean isFolder(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static Stream<Path> real(Collection<Path> paths) {
    return paths.stream().map(path -> RealPath.of(path).path()).distinct();
  }

  private static String text(List<Path> names) {
    return Words.printable(names.stream().map(Path::toString).collect(Collectors.joining(", ")));
  }
}
