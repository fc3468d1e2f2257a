// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.web.Escapes;
import org.apache.zeppelin.notebook.NoteManager;

/**
 * Refuses paths that the storage would resolve to other files than the list of notes shows. With
 * such a path, a user could change notes of others, or files that are not notes.
 */
final class StoragePath {

  private static final String NOTE_FILE = ".zpln";

  /** Each path is in the memory of all servers, and must fit into the name of a file. */
  private static final int MAX_PATH_BYTES = 1_000;

  private static final int MAX_LEVELS = 50;

  private static final String LIMITS =
      "The limits are " + MAX_PATH_BYTES + " bytes and " + MAX_LEVELS + " levels";

  /** File systems allow 255 bytes, and Zeppelin adds the id of the note. */
  private static final int MAX_NOTE_NAME_BYTES = 240;

  private static final int MAX_FOLDER_NAME_BYTES = 255;

  private static final Pattern SUFFIX = Pattern.compile("( [0-9: -]+)?");
  private static final String TRASH = "/" + NoteManager.TRASH_FOLDER;

  private StoragePath() {}

  /**
   * @param path new path of a note
   * @throws IOException if no note can have this path, with a message for the user
   */
  static void requireNote(String path) throws IOException {
    int name = path.lastIndexOf('/') + 1;
    if (name == path.length()) {
      throw new IOException("Invalid path '" + path + "': a note needs a name");
    }
    requireLength(path);
    require(path, path.substring(name), MAX_NOTE_NAME_BYTES);
    requireFolder(path.substring(0, name));
  }

  /**
   * Like {@link #requireNote}, for a note that exists. Does not check the name if only the folder
   * changes: notes that were not created in this cluster can have invalid names.
   */
  static void requireMove(String from, String to) throws IOException {
    if (isRemovalOrRestore(from, to)) {
      return;
    }
    String name = ZeppelinTree.name(from);
    requireLength(to);
    if (to.endsWith("/" + name)) {
      requireFolder(to.substring(0, to.length() - name.length()));
    } else {
      requireNote(to);
    }
  }

  /**
   * Checks the paths that notes get when their folder moves.
   *
   * @param notes the new paths of all notes in the folder
   * @throws IOException if one of them is invalid or too long, with a message for the user
   */
  static void requireFolderMove(String from, String to, Collection<String> notes)
      throws IOException {
    if (isRemovalOrRestore(from, to)) {
      return;
    }
    requireFolder(to);
    for (String path : notes) {
      if (isTooLong(path)) {
        throw new IOException(
            "Folder "
                + from
                + " was not moved: the path of its note '"
                + ZeppelinTree.name(path)
                + "' would be too long. "
                + LIMITS);
      }
    }
  }

  /** True if a note or folder moves to the trash, or back to its former path. */
  private static boolean isRemovalOrRestore(String from, String to) {
    // Zeppelin appends the time if the trash already has this path.
    boolean toTrash =
        to.startsWith(TRASH + from)
            && SUFFIX.matcher(to.substring(TRASH.length() + from.length())).matches();
    return toTrash || from.equals(TRASH + to);
  }

  /**
   * @throws IOException if no folder of notes can have this path, with a message for the user
   */
  private static void requireFolder(String path) throws IOException {
    for (String part : path.split("/")) {
      require(path, part, MAX_FOLDER_NAME_BYTES);
      if (part.endsWith(NOTE_FILE)) {
        throw new IOException(
            "Invalid path '" + path + "': the name of a folder must not end with " + NOTE_FILE);
      }
    }
  }

  private static void requireLength(String path) throws IOException {
    if (isTooLong(path)) {
      throw new IOException("The path of the note is too long. " + LIMITS);
    }
  }

  private static boolean isTooLong(String path) {
    return bytes(path) > MAX_PATH_BYTES || path.chars().filter(c -> c == '/').count() > MAX_LEVELS;
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static void require(String path, String part, int maxBytes) throws IOException {
    if (bytes(part) > maxBytes) {
      throw new IOException(
          "The name '" + part + "' is too long. The limit is " + maxBytes + " bytes");
    }
    if (part.equals(".") || part.equals("..")) {
      throw new IOException("Invalid path '" + path + "': '" + part + "' is no name");
    }
    if (!Escapes.decode(part).equals(part)) {
      throw new IOException(
          "Invalid path '" + path + "': a name must not contain an escaped character such as %20");
    }
  }
}
