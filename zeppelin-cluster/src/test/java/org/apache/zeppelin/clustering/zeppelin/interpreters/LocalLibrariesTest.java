// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Copies of dependencies that are local files. */
public class LocalLibrariesTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void aNewProcessGetsTheNewFileAndARunningOneKeepsTheOld() throws Exception {
    LocalLibraries libraries = new LocalLibraries();
    Path source = Files.writeString(folder.newFile("a.jar").toPath(), "old");
    Path copies = folder.getRoot().toPath().resolve("repo/setting");
    List<String> dependencies = List.of("", "group:artifact:1", source.toString());
    ProcessRef first = new ProcessRef("group", 1);
    libraries.renew(first, dependencies, copies);
    assertFalse(libraries.haveChanged(first));

    try (BufferedReader running = Files.newBufferedReader(copies.resolve("a.jar"))) {
      Files.writeString(source, "newer");
      libraries.renew(new ProcessRef("group", 2), dependencies, copies);
      assertEquals("old", running.readLine());
    }
    assertTrue(libraries.haveChanged(first));

    Files.delete(source);
    libraries.renew(new ProcessRef("group", 3), dependencies, copies);
    assertEquals("newer", Files.readString(copies.resolve("a.jar")));
  }
}
