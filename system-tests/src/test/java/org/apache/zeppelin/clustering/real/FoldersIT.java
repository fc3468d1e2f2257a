// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Changes folders through all servers while the notes in them are edited. The number of changes is
 * {@code -Dcluster.folder.rounds}. Their order depends on {@code -Dcluster.folder.seed}.
 */
public class FoldersIT {

  private static final int SERVERS = 3;
  private static final int ROUNDS = Integer.getInteger("cluster.folder.rounds", 40);
  private static final long SEED = Long.getLong("cluster.folder.seed", 1);

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void eachNoteIsStoredOnceInOwnStorage() throws Exception {
    changeFolders("own", "GitNotebookRepo");
  }

  @Test
  public void eachNoteIsStoredOnceInPlainFiles() throws Exception {
    changeFolders("shared", "VFSNotebookRepo");
  }

  @Test
  public void eachNoteIsStoredOnceWithGit() throws Exception {
    changeFolders("shared", "GitNotebookRepo");
  }

  private void changeFolders(String storage, String repository) throws Exception {
    Path shiro = folder.newFile("shiro.ini").toPath();
    Logins.write(shiro);
    Path dir = folder.newFolder("cluster").toPath();
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(
                dir,
                SERVERS,
                "--set",
                "zeppelin.cluster.notes.storage=" + storage,
                "--shiro",
                shiro.toString(),
                "--set",
                "zeppelin.notebook.public=false",
                "--set",
                "zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo." + repository)) {
      RealCluster ann = cluster.as(SERVERS, "ann", "spring");
      RealCluster bob = cluster.as(SERVERS, "bob", "autumn");
      String did = new FolderTrial(ann, bob, storage.equals("shared"), SEED).run(ROUNDS);
      System.out.printf("%d rounds, seed %d, %s %s: %s%n", ROUNDS, SEED, storage, repository, did);
    }
  }
}
