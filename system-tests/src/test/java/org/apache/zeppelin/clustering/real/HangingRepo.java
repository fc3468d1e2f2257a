// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.repo.InMemoryNotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * A storage of notes that is no directory. Its calls wait while a pipe with their name is in the
 * server's working directory. Real servers load it as a plugin.
 */
public class HangingRepo extends InMemoryNotebookRepo {

  @Override
  public Note get(String noteId, String notePath, AuthenticationInfo user) throws IOException {
    waitAt("get");
    return super.get(noteId, notePath, user);
  }

  @Override
  public void save(Note note, AuthenticationInfo user) throws IOException {
    waitAt("save");
    super.save(note, user);
  }

  private static void waitAt(String pipe) throws IOException {
    if (Files.exists(Path.of(pipe))) {
      Files.newInputStream(Path.of(pipe)).close();
    }
  }
}
