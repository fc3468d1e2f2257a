// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;

/** Writes the Git repository of a backup with the note n1, for tests in other packages. */
public final class BackupHistory {

  private static final String FILE = "plan_n1.zpln";

  private BackupHistory() {}

  /** Writes one revision for each name, with the text at the same position. */
  public static void write(Path notebook, List<StoredRevision> names, String... texts)
      throws IOException {
    GitExport git = new GitExport(notebook, 0);
    for (int i = 0; i < names.size(); i++) {
      git.add(FILE, names.get(i), Streamed.of(NoteFiles.ascii(texts[i].getBytes(UTF_8))));
    }
    git.finish(true);
  }

  /** Copies the history with another file name, as a restore to a plain Zeppelin does. */
  public static void rename(Path from, Path to) throws IOException {
    GitExport git = new GitExport(to, 0);
    git.addRenamed(from, Map.of(FILE, "renamed_n1.zpln"));
    git.finish(true);
  }
}
