// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The unpacked archive of the module, from which this command line runs. */
final class Archive {

  private Archive() {}

  /** Has no link in it. */
  static Path root() throws IOException {
    return Path.of(System.getProperty("java.class.path")).toRealPath().getParent().getParent();
  }

  /**
   * @throws IOException if the jar is not in an archive, with a message for the user
   */
  static Path file(String name) throws IOException {
    Path file = root().resolve(name);
    if (!Files.exists(file)) {
      throw new IOException(
          "This command needs "
              + file
              + ". Unpack the archive of zeppelin-cluster, and run its bin/zeppelin-cluster");
    }
    return file;
  }
}
