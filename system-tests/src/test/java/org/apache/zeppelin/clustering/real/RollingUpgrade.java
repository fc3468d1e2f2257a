// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/** Replaces the released module of three servers by this build, while a user edits a note. */
final class RollingUpgrade {

  private static final int SERVERS = 3;

  private final RealCluster ann;
  private final Path dir;
  private final List<String> accepted = new CopyOnWriteArrayList<>();

  /** The server that the working user's load balancer selects. */
  private volatile int entrance = 2;

  private volatile boolean working = true;

  /** What a test does at each server. */
  interface Step {
    void at(int server) throws Exception;
  }

  RollingUpgrade(RealCluster ann, Path dir) {
    this.ann = ann;
    this.dir = dir;
  }

  String lastEdit() {
    return accepted.get(accepted.size() - 1);
  }

  /** Fails if the busy note loses an accepted edit. */
  void roll(String busy, Step beforeStop, Step afterStart) throws Exception {
    FutureTask<Void> user = new FutureTask<>(() -> work(busy));
    DaemonThreads.start("user", user);
    try {
      for (int server = 1; server <= SERVERS; server++) {
        entrance = server % SERVERS + 1;
        beforeStop.at(server);
        ann.script("stop", String.valueOf(server));
        awaitWork();
        // Without a jar of its own, a server gets that of this build.
        Files.delete(dir.resolve("module/" + server + "/zeppelin-cluster.jar"));
        ann.script("start", String.valueOf(server));
        ann.awaitOnline(SERVERS);
        afterStart.at(server);
        awaitWork();
      }
    } finally {
      working = false;
    }
    user.get();
    for (int server = 1; server <= SERVERS; server++) {
      assertHasAllEdits(ann.get(server, "/notebook/" + busy));
    }
    ann.await(
        "the present format",
        () -> MetadataServer.storedFormat(dir.resolve("n1/raft")).orElseThrow(),
        format -> format == Format.UNDERSTOOD);
  }

  /** A step before the stop of a server. Its processes keep running. */
  void drain(int server) throws Exception {
    String id = ann.server(1, server).get("id").getAsString();
    ann.post(1, "/cluster/servers/" + id + "/drain", Map.of("processes", "stay"));
    ann.awaitText("the drain", () -> ann.log(server), "Drain complete");
  }

  void assertHasAllEdits(JsonElement busyNote) {
    List<String> found = texts(busyNote);
    found.retainAll(accepted);
    assertEquals(accepted, found);
  }

  /** Adds paragraphs. A request may fail while a server stops, but an accepted one must be kept. */
  private Void work(String note) throws Exception {
    AtomicInteger number = new AtomicInteger();
    // The pauses of await leave processor time to the servers.
    while (working) {
      int until = accepted.size() + 20;
      ann.await(
          "accepted paragraphs",
          60,
          500,
          () -> {
            String text = "%md edit " + number.incrementAndGet() + ".";
            String path = "/notebook/" + note + "/paragraph";
            if (ann.call(entrance, "POST", path, Map.of("text", text)).statusCode() == 200) {
              accepted.add(text);
            }
            return accepted.size();
          },
          count -> count >= until || !working);
    }
    return null;
  }

  private void awaitWork() throws Exception {
    int before = accepted.size();
    ann.await("the user can work", accepted::size, count -> count > before + 1);
  }

  private static List<String> texts(JsonElement note) {
    List<String> texts = new ArrayList<>();
    for (JsonElement paragraph : note.getAsJsonObject().getAsJsonArray("paragraphs")) {
      JsonElement text = paragraph.getAsJsonObject().get("text");
      if (text != null) {
        texts.add(text.getAsString());
      }
    }
    return texts;
  }
}
