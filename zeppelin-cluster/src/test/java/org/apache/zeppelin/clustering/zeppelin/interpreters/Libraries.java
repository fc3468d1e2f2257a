// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.ForJava11;

/** Downloads jars that are not on the class path of the tests, once for a working tree. */
@ForJava11
public final class Libraries {

  private static final Path DEV = Path.of("../dev").toAbsolutePath().normalize();

  private Libraries() {}

  /** Returns a folder with the library and its dependencies. */
  public static Path of(String group, String artifact, String version)
      throws IOException, InterruptedException {
    Path folder = DEV.resolve("library/target/" + artifact + "-" + version);
    return download(
        folder,
        DEV.resolve("library/pom.xml"),
        "dependency:copy-dependencies",
        "-DoutputDirectory=" + folder.resolve("lib"),
        "-Dlibrary.group=" + group,
        "-Dlibrary.artifact=" + artifact,
        "-Dlibrary.version=" + version);
  }

  /** Returns the folder with the servers and clients of {@code dev/cluster.sh up --hadoop}. */
  static Path hadoop() throws IOException, InterruptedException {
    return download(DEV.resolve("hadoop/target"), DEV.resolve("hadoop/pom.xml"), "package");
  }

  private static Path download(Path folder, Path pom, String... arguments)
      throws IOException, InterruptedException {
    Path complete = folder.resolve("complete");
    if (!Files.exists(complete)) {
      List<String> command = new ArrayList<>(List.of("mvn", "-B", "-q", "-f", pom.toString()));
      command.addAll(List.of(arguments));
      Process maven = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(output, 0, maven.waitFor());
      Files.writeString(complete, "");
    }
    return folder.resolve("lib");
  }
}
