// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.zeppelin.clustering.storage.transfer.GitRepositories;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.util.FileUtils;

/**
 * Creates a Git repository in a folder that several servers share. Git creates a repository file by
 * file, and fails when another server does the same. The repository is therefore created under a
 * temporary name and then renamed.
 */
public final class GitFolder {

  private static final String NAME = ".git";

  private GitFolder() {}

  /** Creates the repository unless there is one. */
  public static void make(Path folder) throws IOException {
    Path wanted = folder.resolve(NAME);
    if (Files.exists(wanted)) {
      return;
    }
    Path made = folder.resolve(NAME + "-" + UUID.randomUUID());
    try (Repository repository = GitRepositories.at(made).setWorkTree(folder.toFile()).build()) {
      repository.create();
      // Git needs this setting only while the repository has its temporary name.
      repository.getConfig().unset("core", null, "worktree");
      repository.getConfig().save();
    }
    try {
      Files.move(made, wanted);
    } catch (IOException e) {
      FileUtils.delete(made.toFile(), FileUtils.RECURSIVE);
      if (!Files.exists(wanted)) {
        throw e;
      }
    }
  }
}
