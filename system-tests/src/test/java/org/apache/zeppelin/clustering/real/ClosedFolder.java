// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A server with logins writes no backup to /tmp, where the folders of tests are. */
final class ClosedFolder {

  private ClosedFolder() {}

  /**
   * Unless the path exists, makes it a link to a new folder that no paragraph reaches, until this
   * JVM ends. Returns the path.
   */
  static Path at(Path link) throws IOException {
    if (Files.exists(link)) {
      return link;
    }
    Path cache = Path.of(System.getProperty("user.home"), ".cache/zeppelin-cluster");
    Path folder = Files.createTempDirectory(Files.createDirectories(cache), "closed");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
    Files.createDirectories(link.getParent());
    return Files.createSymbolicLink(link, folder);
  }

  private static void delete(Path folder) {
    try {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
