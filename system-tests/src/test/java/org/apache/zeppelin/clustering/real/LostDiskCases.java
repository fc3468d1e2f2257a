// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** Three servers that share no directory: each keeps the notes on its own disk. */
public class LostDiskCases {

  @ClassRule public static final SharedServers SHARED = AskedChangesIT.SHARED;

  private static final int SERVERS = 3;

  /** The text of each paragraph that a server has acknowledged, by its id. */
  private final Map<String, String> acknowledged = new TreeMap<>();

  private RealCluster ann;

  @Before
  public void logIn() throws Exception {
    ann = SHARED.cluster().as(SERVERS, "ann", "spring");
  }

  /** Server 2 returns without its notes, and with a shiro.ini that lacks eve. */
  @Test
  public void anOutdatedServerGetsAllEditsAndRefusesTheTokenOfAnUnknownUser() throws Exception {
    Bearer ofEve = Bearer.of(ann.as(1, "eve", "winter"));
    String note = ann.note(2, "team/plan");
    // Only a change above 16 KiB has a segment.
    edit(2, note, " lost".repeat(4_000));
    edit(3, note, " before");

    ann.script("kill", "2");
    NoteBackups.delete(home(2).resolve("raft/notes"));
    Path shiro = home(2).resolve("conf/shiro.ini");
    Files.writeString(shiro, Files.readString(shiro).replaceAll("eve = .*", ""));
    edit(1, note, " missed".repeat(4_000));
    edit(1, note, " meanwhile");
    ann.script("start", "2");
    ann.awaitOnline(SERVERS);

    ann.await(
        "all disks have the same segments",
        () -> List.of(segments(1, note), segments(2, note), segments(3, note)),
        disks -> disks.stream().distinct().count() == 1 && !disks.get(0).isEmpty());
    // The next owner reads the note from its own disk.
    ann.await("the release", () -> ann.owner(2, note), String::isEmpty);
    edit(2, note, " after");
    for (Map.Entry<String, String> edit : acknowledged.entrySet()) {
      JsonObject paragraph = ann.paragraphOf(2, note, edit.getKey());
      assertEquals(edit.getValue(), paragraph.get("text").getAsString());
    }
    assertEquals(ann.id(2), ann.owner(2, note));
    assertFalse(Files.exists(SHARED.dir().resolve("notebook/.zeppelin-cluster")));
    assertOnlyServer2Refuses(ofEve);
  }

  private void assertOnlyServer2Refuses(Bearer ofEve) throws Exception {
    assertEquals(401, ofEve.status(ann.url(2), "/notebook"));
    assertTrue(ann.get(1, "/cluster/tokens").toString().contains(ofEve.id));
    assertEquals(200, ofEve.status(ann.url(1), "/notebook"));
    ann.awaitHealth(1, "lacks 1 account");
    Map<String, String> access = Printed.access(SHARED.dir(), ann.url(1), "ann:spring");
    String status = new Printed(System.getProperty("cluster.jar"), access, "status").exits(1).out;
    assertTrue(status, status.contains("lacks: eve"));
    String shown = ann.as(1, "bob", "autumn").get(1, "/cluster/status").toString();
    assertFalse(shown, shown.contains("lacks: eve"));
  }

  @Test
  public void aServerKeepsAFileOfARemovedNoteThatZeppelinImports() throws Exception {
    String note =
        RealCluster.objects(ann.get(3, "/notebook")).stream()
            .filter(each -> each.get("path").getAsString().equals("/copied"))
            .map(each -> each.get("id").getAsString())
            .findFirst()
            .orElseThrow();
    Path copies = home(3).resolve("raft/notebook-copy");
    String file = "copied_" + note + ".zpln";
    // The copy is written a minute after the last change, which can be the fold of a patch.
    ann.await("a copy", 120, 200, () -> Files.exists(copies.resolve(file)), exists -> exists);

    ann.delete(3, "/notebook/" + note);

    Path kept = copies.resolve(".removed").resolve(file);
    ann.await("the file of the removed note", () -> Files.exists(kept), exists -> exists);
    JsonObject text = new Gson().fromJson(Files.readString(kept), JsonObject.class);
    String imported = ann.post(3, "/notebook/import?notePath=/team/again", text).getAsString();
    String shown = ann.get(3, "/notebook/" + imported).toString();
    assertTrue(shown, shown.contains("%sample echo copied"));
  }

  /** Adds a paragraph as soon as a server owns the note. */
  private void edit(int server, String note, String words) throws Exception {
    String text = "%sample echo" + words;
    String id = ann.await("an edit", () -> ann.paragraph(server, note, text), any -> true);
    acknowledged.put(id, text);
  }

  private static Path home(int server) {
    return SHARED.dir().resolve("n" + server);
  }

  private static Set<Path> segments(int server, String note) throws IOException {
    try (Stream<Path> files = Files.list(home(server).resolve("raft/notes").resolve(note))) {
      return files.map(Path::getFileName).collect(Collectors.toSet());
    }
  }
}
