// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import net.bytebuddy.ByteBuddy;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests runs whose process answers before they have ended. {@link StatusRace} makes that happen in
 * each run.
 */
public class EarlyAnswerIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theParagraphGetsItsResultAndRunsOnce() throws Exception {
    Path runs = folder.getRoot().toPath().resolve("runs");
    try (RealCluster cluster = up()) {
      String note = cluster.note(1, "race");
      String paragraph =
          cluster.paragraph(1, note, "%sample append " + runs + " ran\nsleep 300\necho done");
      for (int run = 1; run <= 2; run++) {
        assertEquals("done", cluster.run(1, note, paragraph).success());
      }
      assertEquals(List.of("ran", "ran"), Files.readAllLines(runs));
    }
  }

  /** Shows that the agent causes the race, and that Zeppelin still has it. */
  @Test
  public void aPlainZeppelinLosesTheResult() throws Exception {
    try (RealCluster plain = up("--plain")) {
      assertEquals("", plain.run(1, "%sample sleep 600000\necho done").text);
    }
  }

  private RealCluster up(String... options) throws IOException, InterruptedException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.CLASS_PATH, of(StatusRace.class) + " " + of(ByteBuddy.class));
    attributes.putValue("Premain-Class", StatusRace.class.getName());
    Path agent = folder.newFile("race.jar").toPath();
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();
    return Launcher.with(Unusual.NO_WARMING)
        .up(
            folder.newFolder("cluster").toPath(),
            1,
            Map.of("ZEPPELIN_INTP_JAVA_OPTS", RealCluster.FAST_START + " -javaagent:" + agent),
            options);
  }

  private static String of(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation().getPath();
  }
}
