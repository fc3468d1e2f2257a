// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests servers with two storages for notes, which Zeppelin synchronizes. */
public class TwoStoragesCases {

  private static final int SERVERS = 3;
  private static final int STUDENTS = 40;

  @ClassRule public static final StateServers SHARED = StateServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  private static Path folder(String suffix) {
    return Path.of(SHARED.notes() + suffix);
  }

  private static Path file(String suffix, String note) throws IOException {
    try (Stream<Path> files = Files.list(folder(suffix))) {
      return files.filter(f -> f.toString().endsWith(note + ".zpln")).findFirst().orElseThrow();
    }
  }

  /** Changes the file as another program would, with a later date than all changes by Zeppelin. */
  private static void makeNewer(Path file, String from, String to) throws IOException {
    JsonObject note =
        new Gson()
            .fromJson(
                Files.readString(file, StandardCharsets.UTF_8).replace(from, to), JsonObject.class);
    note.getAsJsonArray("paragraphs")
        .get(0)
        .getAsJsonObject()
        .addProperty("dateFinished", "2099-01-01 00:00:00.000");
    Files.writeString(file, note.toString());
  }

  private void reloadNotes(int server) throws Exception {
    cluster.get(server, "/notebook-repositories/reload");
  }

  @Test
  public void openNoteIsNotReplacedFromTheOtherStorage() throws Exception {
    String note = cluster.note(1, "open-" + System.nanoTime());
    String paragraph = cluster.paragraph(1, note, "%md first");
    String path = "/notebook/" + note + "/paragraph/" + paragraph;
    try (Browser browser = Browser.open(cluster, 1, note)) {
      makeNewer(file(SecondFolder.SUFFIX, note), "%md first", "%md stale");
      reloadNotes(2);
      assertTrue(Files.readString(file("", note)).contains("%md first"));
      cluster.script("kill", "2");
      cluster.script("start", "2");
      cluster.awaitOnline(SERVERS);
      reloadNotes(2);
      assertTrue(Files.readString(file("", note)).contains("%md first"));
      cluster.put(1, path, Map.of("text", "%md second"));
      for (String suffix : new String[] {"", SecondFolder.SUFFIX}) {
        cluster.awaitText(
            "the edit in notebook" + suffix,
            () -> Files.readString(file(suffix, note)),
            "%md second");
      }
      assertEquals("%md second", cluster.get(2, path).getAsJsonObject().get("text").getAsString());
      assertTrue(browser.heard("ERROR_INFO").isEmpty());
    }
  }

  @Test
  public void noteInOnlyOneStorageIsCopiedAndShownOnAllServers() throws Exception {
    String note = cluster.note(1, "model-" + System.nanoTime(), "%md copied");
    Path model = file(SecondFolder.SUFFIX, note);
    String copy = "2ZZZ" + System.nanoTime() % 100_000;
    String text = Files.readString(model).replace(note, copy).replace("model-", "copy-");
    Files.writeString(folder(SecondFolder.SUFFIX).resolve("copy_" + copy + ".zpln"), text);
    reloadNotes(2);
    cluster.awaitOnEach(
        SERVERS,
        "the note",
        server -> cluster.raw(server, "/notebook/" + copy),
        answer -> answer.startsWith("200") && answer.contains("%md copied"));
    assertTrue(Files.readString(file("", copy)).contains("%md copied"));
  }

  @Test
  public void fortyUsersCanCloneANoteConcurrentlyOnASlowStorage() throws Exception {
    String lesson = cluster.note(1, "lesson", "%md hello");
    ExecutorService students = Executors.newFixedThreadPool(STUDENTS);
    Set<String> clones = new HashSet<>();
    try {
      List<Callable<String>> clicks = new ArrayList<>();
      for (int i = 0; i < STUDENTS; i++) {
        int server = 1 + i % SERVERS;
        Map<String, String> name =
            Map.of("name", SecondFolder.SLOW + i, "notePath", "/" + SecondFolder.SLOW + i);
        clicks.add(() -> cluster.post(server, "/notebook/" + lesson, name).getAsString());
      }
      for (Future<String> clone : students.invokeAll(clicks)) {
        clones.add(clone.get());
      }
    } finally {
      students.shutdownNow();
    }
    assertEquals(STUDENTS, clones.size());
    cluster.awaitOnEach(
        SERVERS,
        "all clones in the list",
        server -> cluster.get(server, "/notebook").toString(),
        list -> clones.stream().allMatch(list::contains));
  }
}
