// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.CopyServers.PRIVATE;
import static org.apache.zeppelin.clustering.real.CopyServers.PUBLIC;
import static org.apache.zeppelin.clustering.real.CopyServers.SERVERS;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.junit.Rule;
import org.junit.Test;

/** Upgrades three servers of the last release one at a time, while they write a copy in S3. */
public class CopyUpgradeIT {

  private static final String MARK = "/" + CopyMark.FILE;
  private static final Pattern TROUBLE =
      Pattern.compile(" locked: |nother program|Another (cluster|history)|waits before it writes");

  @Rule public final CopyServers servers = CopyServers.ofLastRelease();

  /** What the cluster and the bucket must have, by note id. */
  private final Map<String, String> paths = new TreeMap<>();

  private final Map<String, String> texts = new TreeMap<>();

  private RealCluster ann;
  private RemoteStorage storage;

  @Test
  public void theClusterKeepsItsCopyAndTheBucketGetsEachChange() throws Exception {
    ann = servers.ann;
    storage = servers.storage;
    expect(PRIVATE, "/old/Private", "%md geheim");
    expect(PUBLIC, "/Public", "%md for all");
    add(1, "untouched");
    String edited = add(1, "edited");
    String renamed = add(1, "renamed");
    String removed = add(1, "removed");
    List<String> removedEarlier = List.of(add(1, "first"), add(1, "second"), add(1, "third"));
    String busy = add(1, "busy");
    awaitBucket();

    RollingUpgrade upgrade = new RollingUpgrade(ann, servers.dir);
    upgrade.roll(
        busy,
        upgrade::drain,
        server -> {
          add(server, "after-" + server);
          remove(server, removedEarlier.get(server - 1));
          awaitBucket();
        });
    servers.awaitFile(busy, "/busy", upgrade.lastEdit());
    upgrade.assertHasAllEdits(
        new Gson().fromJson(storage.read(storage.fileOf(busy)), JsonElement.class));

    // A reload reads all files, also those with a stamp of the last release.
    ann.get(SERVERS, "/notebook-repositories/reload");
    edit(1, edited);
    edit(2, PRIVATE);
    ann.put(2, "/notebook/" + renamed + "/rename", Map.of("name", "/team/moved"));
    paths.put(renamed, "/team/moved");
    remove(3, removed);
    remove(3, PUBLIC);
    add(3, "new");
    awaitBucket();
    servers.awaitUpToDate();

    for (int server = 1; server <= SERVERS; server++) {
      assertAllIsWell(server);
    }
    RealCluster bob = servers.cluster.as(1, "bob", "autumn");
    assertEquals(403, bob.call(1, "GET", "/notebook/" + PRIVATE, null).statusCode());
    ann.awaitHealth(1, "All is well");
  }

  private void expect(String noteId, String path, String text) {
    paths.put(noteId, path);
    texts.put(noteId, text);
  }

  private String add(int server, String name) throws Exception {
    String noteId = ann.note(server, name, "%md " + name);
    expect(noteId, "/" + name, "%md " + name);
    return noteId;
  }

  private void edit(int server, String noteId) throws Exception {
    texts.put(noteId, "%md upgraded");
    ann.paragraph(server, noteId, texts.get(noteId));
  }

  private void remove(int server, String noteId) throws Exception {
    ann.delete(server, "/notebook/" + noteId);
    paths.remove(noteId);
  }

  /** Waits until the bucket has the mark, one file with the text of each note, and nothing else. */
  private void awaitBucket() throws Exception {
    Set<String> files = new TreeSet<>(Set.of(MARK));
    paths.forEach((noteId, path) -> files.add(path + "_" + noteId + ".zpln"));
    ann.await("the files " + files, storage::files, files::equals);
    for (String noteId : paths.keySet()) {
      servers.awaitFile(noteId, paths.get(noteId), texts.get(noteId));
    }
  }

  private void assertAllIsWell(int server) throws Exception {
    assertEquals(paths, ann.notePaths(server));
    for (String noteId : paths.keySet()) {
      String note = ann.get(server, "/notebook/" + noteId).toString();
      assertTrue(note, note.contains(texts.get(noteId)));
    }
    String health = ann.findings(server);
    assertFalse(health, TROUBLE.matcher(health).find());
    String log = ann.log(server);
    for (String line : List.of("Notes not written", "both texts kept", "in the storage taken")) {
      assertFalse(line + " in the log of server " + server, log.contains(line));
    }
  }
}
