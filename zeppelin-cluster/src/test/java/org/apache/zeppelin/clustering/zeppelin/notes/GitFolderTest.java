// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class GitFolderTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final TestThreads threads = new TestThreads();

  @Test
  public void concurrentStartsCreateOneRepository() throws Exception {
    for (int round = 0; round < 20; round++) {
      Path dir = folder.newFolder().toPath();
      threads.runAll(8, 8, server -> GitFolder.make(dir));
      assertEquals(List.of(".git"), TestFiles.names(dir));
    }
  }
}
