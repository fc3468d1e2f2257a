// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.ClassRule;
import org.junit.Test;

/** Files in a shared directory that no server can load. */
public class UnloadableFilesCases {

  @ClassRule public static final StateServers SHARED = StateServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  @Test
  public void aHugeFileIsNoTrap() throws Exception {
    exportReplaceAndRemove(
        "huge", "{\"paragraphs\":[{\"text\":\"" + "x".repeat(110_000_000) + "\"}]}");
  }

  @Test
  public void aFileThatBreaksTheParserIsNoTrap() throws Exception {
    exportReplaceAndRemove("cut", "{\"paragraphs\":[{\"te");
    exportReplaceAndRemove("empty", "");
    exportReplaceAndRemove("deep", "{\"config\":{\"a\":" + "[".repeat(200_000));
  }

  private void exportReplaceAndRemove(String name, String text) throws Exception {
    String note = cluster.note(1, name, "%md whole");
    Path file = SHARED.dir().resolve("notebook/" + name + "_" + note + ".zpln");
    String whole = Files.readString(file);
    spoil(note, file, text);
    assertTrue(name, text.equals(cluster.get(2, "/notebook/export/" + note).getAsString()));
    Files.writeString(file, whole);
    assertHas(cluster.get(3, "/notebook/" + note).toString(), "%md whole");
    spoil(note, file, text);
    cluster.delete(2, "/notebook/" + note);
    assertFalse(name, Files.exists(file));
  }

  private void spoil(String note, Path file, String text) throws Exception {
    cluster.await(
        "the release",
        () -> cluster.get(1, "/cluster/notes").toString(),
        all -> !all.contains(note));
    Files.writeString(file, text);
    assertEquals(500, cluster.call(1, "GET", "/notebook/" + note, null).statusCode());
  }
}
