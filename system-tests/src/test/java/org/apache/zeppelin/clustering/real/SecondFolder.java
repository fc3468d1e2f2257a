// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Stores notes in a second folder beside the first one. Real servers load it as a plugin. */
public class SecondFolder extends VFSNotebookRepo {

  static final String SUFFIX = "-second";

  /** Each write of a note whose path has this word takes 300 ms. */
  static final String SLOW = "student";

  @Override
  protected void setNotebookDirectory(String path) throws IOException {
    // Zeppelin fails if another server creates the folder at the same moment.
    Files.createDirectories(Path.of(path + SUFFIX));
    super.setNotebookDirectory(path + SUFFIX);
  }

  @Override
  public synchronized void save(Note note, AuthenticationInfo user) throws IOException {
    try {
      TimeUnit.MILLISECONDS.sleep(note.getPath().contains(SLOW) ? 300 : 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted before the note was written", e);
    }
    super.save(note, user);
  }
}
