// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import org.apache.zeppelin.clustering.files.SavedText;

/** Reads files with secrets. Refuses files that every user of the machine can access. */
final class PrivateFile {

  private PrivateFile() {}

  /**
   * Returns the content without surrounding white space.
   *
   * @throws IOException if the file does not exist or every user can access it; the message says
   *     what to do
   */
  static String read(Path file) throws IOException {
    requirePrivate(file);
    return SavedText.read(file).trim();
  }

  /**
   * Checks that only the owner and the group can access the file. Some systems give services access
   * to secrets through the group.
   */
  static void requirePrivate(Path file) throws IOException {
    if (Files.notExists(file)) {
      throw new NoSuchFileException(file.toString(), null, "there is no such file");
    }
    if (!Files.getFileStore(file).supportsFileAttributeView("posix")) {
      return;
    }
    Set<PosixFilePermission> rights = Files.getPosixFilePermissions(file);
    if (rights.contains(PosixFilePermission.OTHERS_READ)
        || rights.contains(PosixFilePermission.OTHERS_WRITE)) {
      throw new IOException(
          file + " is accessible to every user of this machine: chmod 600 " + file.getFileName());
    }
  }
}
