// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.Description;
import org.junit.runner.notification.Failure;

/** Tests which logs are left of a test that has closed its servers and deleted their files. */
public class OpenClustersTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void onlyTheLogsOfTheFailedTestAreKept() throws Exception {
    Path kept = folder.newFolder("kept").toPath();
    OpenClusters listener = new OpenClusters(kept);
    play(listener, "passes");
    listener.testFailure(new Failure(play(listener, "fails"), new AssertionError()));

    assertEquals(List.of("SomeIT.fails"), List.of(kept.toFile().list()));
    assertEquals(List.of("fails"), List.of(kept.resolve("SomeIT.fails").toFile().list()));
    assertEquals("fails", Files.readString(kept.resolve("SomeIT.fails/fails/n1/zeppelin.log")));
  }

  private Description play(OpenClusters listener, String name) throws Exception {
    Description test = Description.createTestDescription("real.SomeIT", name);
    listener.testStarted(test);
    Path dir = folder.getRoot().toPath().resolve(name);
    Path log = Files.createDirectories(dir.resolve("n1/logs")).resolve("zeppelin.log");
    OpenClusters.add(dir, () -> {});
    Files.writeString(log, name);
    OpenClusters.remove(dir);
    Files.delete(log);
    return test;
  }
}
