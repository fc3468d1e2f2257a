// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which files a server lets interpreter processes load. */
public class ProcessJarsTest {

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  @Test
  public void theSmallJarComesFirstInBothKindsOfInstallation() throws Exception {
    Path lib = home.newFolder("lib").toPath();
    Path module = lib.resolve("zeppelin-cluster-0.3.0.jar");
    String shipped = "zeppelin-cluster.process";
    assertEquals(List.of(module.toString(), shipped), ProcessJars.beside(module));

    for (Path folder : List.of(lib, home.newFolder("zeppelin-cluster", "lib").toPath())) {
      Path small = Files.createFile(folder.resolve("zeppelin-cluster.process"));
      assertEquals(
          List.of(small.toString(), module.toString(), shipped), ProcessJars.beside(module));
      Files.delete(small);
    }
  }
}
