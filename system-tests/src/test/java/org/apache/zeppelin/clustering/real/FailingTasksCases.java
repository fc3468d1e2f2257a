// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.sun.tools.attach.VirtualMachine;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Makes each task that a real server has registered fail, with an exception and with an error. */
public class FailingTasksCases {

  @ClassRule public static final SharedServers SHARED = MirrorServers.TWO;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void otherKeysAreDoneAndHealthNamesEachFailingKeyUntilItRecovers() throws Exception {
    RealCluster ann = SHARED.cluster().as(2, "ann", "spring");
    ZeppelinClient.Question<String> health =
        () -> ann.get(2, "/cluster/status").getAsJsonObject().get("health").toString();

    assertEquals("Keys that a failing one has stopped", List.of(), loadAgent());
    try {
      String note = ann.note(1, "despite-failures");
      ann.paragraph(1, note, "%sample echo done");
      ann.post(1, "/cluster/runs/" + note, null);
      ann.await(
          "the end of the run",
          () -> ann.get(1, "/notebook/" + note).toString(),
          text -> text.contains("FINISHED"));
      ann.await(
          "the report on the other server",
          health,
          text -> text.contains("Background work fails on") && text.contains(" planted-e"));
    } finally {
      assertEquals("Keys without a report or a recovery", List.of(), loadAgent());
    }
    ann.await("the end of the report", health, text -> !text.contains("Background work"));
    UserServers.endSampleProcesses(ann);
  }

  private List<String> loadAgent() throws Exception {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", TaskFaults.class.getName());
    Path jar = folder.newFile().toPath();
    String entry = TaskFaults.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream in = TaskFaults.class.getResourceAsStream("/" + entry)) {
      out.putNextEntry(new JarEntry(entry));
      in.transferTo(out);
    }
    Path result = folder.newFolder().toPath().resolve("result");
    VirtualMachine server = VirtualMachine.attach(Long.toString(SHARED.cluster().pid(1)));
    try {
      server.loadAgent(jar.toString(), result.toString());
    } finally {
      server.detach();
    }
    return Files.readAllLines(result);
  }
}
