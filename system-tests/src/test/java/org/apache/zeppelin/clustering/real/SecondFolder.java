// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;

/** Stores notes in a second folder beside the first one. Real servers load it as a plugin. */
@ForJava11
public class SecondFolder extends VFSNotebookRepo {

  static final String SUFFIX = "-second";

  @Override
  protected void setNotebookDirectory(String path) throws IOException {
    // Zeppelin fails if another server creates the folder at the same moment.
    Files.createDirectories(Path.of(path + SUFFIX));
    super.setNotebookDirectory(path + SUFFIX);
  }
}
