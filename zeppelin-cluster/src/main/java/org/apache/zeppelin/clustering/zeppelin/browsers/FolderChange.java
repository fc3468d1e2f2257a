// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.web.Escapes;

/** Finds the folder whose notes an operation of a browser changes. */
final class FolderChange {

  private static final String TRASH = "~Trash";

  /** Zeppelin decodes a path repeatedly. A path that is encoded more often is invalid. */
  private static final int MAX_ENCODINGS = 5;

  private FolderChange() {}

  /**
   * @param folder path in the message, if any
   * @param destination new path in the message, if any
   * @return the path of the folder; empty if a path is invalid: the storage would resolve it to
   *     another folder than the list of notes does
   */
  static Optional<String> of(
      String operation, Optional<String> folder, Optional<String> destination) {
    List<String> paths = new ArrayList<>();
    switch (operation) {
      case "EMPTY_TRASH":
      case "RESTORE_ALL":
        paths.add(TRASH);
        break;
      case "FOLDER_RENAME":
        paths.add(folder.orElse(""));
        paths.add(destination.orElse(""));
        break;
      case "MOVE_FOLDER_TO_TRASH":
        paths.add(folder.orElse(""));
        paths.add(TRASH + "/" + folder.orElse(""));
        break;
      case "RESTORE_FOLDER":
        paths.add(folder.orElse(""));
        paths.add(folder.orElse("").replace("/" + TRASH, "").replace(TRASH + "/", ""));
        break;
      default:
        paths.add(folder.orElse(""));
    }
    for (String path : paths) {
      List<String> parts = parts(path);
      if (!decoded(path).equals(Escapes.decode(decoded(path)))) {
        return Optional.empty();
      }
      if (parts.isEmpty() || parts.stream().anyMatch(FolderChange::leadsElsewhere)) {
        return Optional.empty();
      }
    }
    return Optional.of(String.join("/", parts(paths.get(0))));
  }

  private static boolean leadsElsewhere(String part) {
    return part.isBlank() || part.equals(".") || part.equals("..");
  }

  /** Splits a path as the list of notes does. Zeppelin decodes percent-encoded characters. */
  private static List<String> parts(String path) {
    return Stream.of(decoded(path).split("/"))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.toList());
  }

  private static String decoded(String path) {
    String decoded = path;
    for (int i = 0; i < MAX_ENCODINGS; i++) {
      decoded = Escapes.decode(decoded);
    }
    return decoded;
  }
}
