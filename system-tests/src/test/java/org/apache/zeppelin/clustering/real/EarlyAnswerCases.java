// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import net.bytebuddy.ByteBuddy;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * Tests runs whose process answers before they have ended. {@link StatusRace} makes that happen in
 * each run.
 */
public class EarlyAnswerCases {

  @ClassRule public static final SharedServers SHARED = OneServerIT.SHARED;

  @Test
  public void theParagraphGetsItsResultAndRunsOnce() throws Exception {
    RealCluster cluster = SHARED.cluster();
    addAgent(cluster, SHARED.dir());
    Path runs = SHARED.dir().resolve("runs");
    String note = cluster.note(1, "race");
    String paragraph =
        cluster.paragraph(1, note, "%sample append " + runs + " ran\nsleep 300\necho done");
    for (int run = 1; run <= 2; run++) {
      assertEquals("done", cluster.run(1, note, paragraph).success());
    }
    assertEquals(List.of("ran", "ran"), Files.readAllLines(runs));
  }

  /** Shows that the agent causes the race, and that Zeppelin still has it. */
  static void assertLosesTheResult(RealCluster plain, Path dir) throws Exception {
    addAgent(plain, dir);
    assertEquals("", plain.run(1, "%sample sleep 600000\necho done").text);
    plain.put(1, "/interpreter/setting/restart/sample", null);
  }

  private static void addAgent(RealCluster server, Path dir) throws Exception {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.CLASS_PATH, of(StatusRace.class) + " " + of(ByteBuddy.class));
    attributes.putValue("Premain-Class", StatusRace.class.getName());
    Path agent = dir.resolve("race.jar");
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();
    // dev/cluster.sh finds its processes by the property.
    String options =
        RealCluster.FAST_START + " -Dzeppelin.cluster.dev=" + dir + " -javaagent:" + agent;
    server.changeProperty(1, "sample", "ZEPPELIN_INTP_JAVA_OPTS", options);
    server.awaitSetting(1, "sample");
  }

  private static String of(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation().getPath();
  }
}
