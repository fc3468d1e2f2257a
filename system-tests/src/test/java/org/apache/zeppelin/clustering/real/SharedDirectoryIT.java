// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes about a shared directory of notes. The first one expects servers that have
 * had no fault, and the last one leaves a server down.
 */
@RunWith(Suite.class)
@SuiteClasses({HangingDirectoryCases.class, TwoStoragesCases.class, UnsharedDirectoryCases.class})
public class SharedDirectoryIT {

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers(
          // The cases show %md without running it, and choose the owners of their notes.
          Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS),
          // A Git storage with a second one behind it counts as shared.
          "zeppelin.cluster.notes.storage=auto",
          "zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo.GitNotebookRepo,"
              + SecondFolder.class.getName()) {
        @Override
        String[] options(TemporaryFolder files) throws IOException {
          Path plugins = files.newFolder("plugins").toPath();
          StoragePlugin.install(plugins, SecondFolder.class);
          return settingsAnd(
              "--set", "zeppelin.plugins.dir=" + plugins,
              "--set", "zeppelin.notebook.dir=" + Files.createDirectory(notes()));
        }

        @Override
        void cleanUp() throws IOException, InterruptedException {
          cluster().awaitOnline(SERVERS);
        }
      };

  /** The directory of the first storage. */
  static Path notes() {
    return SHARED.dir().resolveSibling("notes");
  }
}
