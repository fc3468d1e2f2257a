// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.real.StorageCall.Kind;

/**
 * Users edit, rename, add and remove notes while the writer of the copy is killed and suspended,
 * and while the storage fails. A request may fail only if a server is away.
 */
@SuppressWarnings("try") // A rule of the relay applies while it is open.
final class CopyTrial {

  private static final int CHANGES = 2_000;
  private static final int USERS = 4;

  private final CopyServers servers;
  private final RealCluster ann;
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  /** The last acknowledged text of each edited paragraph, by its address. */
  private final Map<String, String> texts = new ConcurrentHashMap<>();

  private final Map<String, String> paths = new ConcurrentHashMap<>();
  private final Set<String> removed = ConcurrentHashMap.newKeySet();

  /** Odd while a server is away. */
  private final AtomicInteger absences = new AtomicInteger();

  private volatile int away;
  private volatile int allowed;
  private volatile boolean ended;

  CopyTrial(CopyServers servers) {
    this.servers = servers;
    this.ann = servers.ann;
  }

  static Map<String, List<String>> texts(RealCluster cluster, Set<String> ids)
      throws IOException, InterruptedException {
    Map<String, List<String>> all = new TreeMap<>();
    for (String id : ids) {
      List<String> texts = new ArrayList<>();
      ZeppelinClient.objects(cluster.get(1, "/notebook/" + id).getAsJsonObject().get("paragraphs"))
          .forEach(paragraph -> texts.add(paragraph.get("text") + " " + paragraph.get("results")));
      all.put(id, texts);
    }
    return all;
  }

  void run() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(USERS);
    try {
      List<Future<Void>> users = new ArrayList<>();
      for (int user = 0; user < USERS; user++) {
        int number = user;
        users.add(threads.submit(() -> work(number)));
      }
      faults();
      ended = true;
      for (Future<Void> user : users) {
        user.get();
      }
    } finally {
      threads.shutdownNow();
    }
    assertEquals(List.of(), List.copyOf(failures));
    for (Map.Entry<String, String> text : texts.entrySet()) {
      assertEquals(
          text.getValue(), ann.get(2, text.getKey()).getAsJsonObject().get("text").getAsString());
    }
    Map<String, String> listed = ann.notePaths(3);
    paths.forEach((id, path) -> assertEquals(path, listed.get(id)));
    assertEquals(Set.of(), Sets.intersection(removed, listed.keySet()));
    servers.awaitUpToDate();
    assertFalse(ann.findings(1), ann.findings(1).contains("nother program"));
    System.out.println("Acknowledged changes: " + acknowledged);
  }

  private void faults() throws IOException, InterruptedException {
    StorageRelay relay = servers.storage.relay();
    changes(200);
    try (StorageRelay.Rule outage = relay.fail(call -> true)) {
      changes(300);
    }
    // In HDFS, the file of the note is deleted at this moment.
    Kind last = servers.hdfs ? Kind.RENAME : Kind.WRITE;
    StorageRelay.Rule held = relay.hold(call -> call.kind == last && call.file.contains("trial"));
    changes(100);
    StorageCall cut = held.awaitCall();
    leave("kill", servers.serverOf(cut));
    held.discard();
    changes(400);
    comeBack("start");
    try (StorageRelay.Rule late =
        relay.hold(call -> call.kind == Kind.WRITE && call.file.contains("trial"))) {
      changes(100);
      leave("pause", servers.serverOf(late.awaitCall()));
      changes(300);
    }
    changes(200);
    comeBack("resume");
    try (StorageRelay.Rule denied = relay.refuse(call -> call.kind == Kind.DELETE)) {
      changes(Math.max(200, CHANGES - allowed));
    }
  }

  private void changes(int more) throws IOException, InterruptedException {
    allowed += more;
    ann.await(allowed + " changes " + failures, acknowledged::get, count -> count >= allowed);
  }

  private void leave(String how, int server) throws IOException, InterruptedException {
    absences.incrementAndGet();
    away = server;
    servers.cluster.script(how, String.valueOf(server));
  }

  private void comeBack(String how) throws IOException, InterruptedException {
    servers.cluster.script(how, String.valueOf(away));
    servers.cluster.awaitOnline(CopyServers.SERVERS);
    away = 0;
    absences.incrementAndGet();
  }

  private Void work(int user) throws IOException, InterruptedException {
    Random random = new Random(user);
    List<String> addresses = new ArrayList<>();
    for (int note = 0; note < 5; note++) {
      String id = ann.note(1, "trial/" + user + "-" + note);
      for (int paragraph = 0; paragraph < 3; paragraph++) {
        addresses.add("/notebook/" + id + "/paragraph/" + ann.paragraph(1, id, "%md"));
      }
    }
    for (int step = 0; ; step++) {
      ann.await("a turn", 120, 25, () -> ended || acknowledged.get() < allowed, turn -> turn);
      if (ended) {
        return null;
      }
      String address = addresses.get(random.nextInt(addresses.size()));
      String id = Splitter.on('/').splitToList(address).get(2);
      int kind = random.nextInt(40);
      String name = "trial/" + random.nextInt(3) + "/" + user + " " + step;
      if (kind == 0) {
        rename(random, id, "/" + name);
      } else if (kind == 1 && away == 0) {
        addOrRemove(name);
      } else {
        String text = "%md " + name;
        repeat(random, server -> ann.put(server, address, Map.of("text", text)));
        texts.put(address, text);
      }
    }
  }

  private void rename(Random random, String id, String path)
      throws IOException, InterruptedException {
    repeat(
        random,
        server ->
            path.equals(ann.notePaths(server).get(id))
                ? null
                : ann.put(server, "/notebook/" + id + "/rename", Map.of("name", path)));
    paths.put(id, path);
  }

  /** Neither can be repeated, so a fault can end it. */
  private void addOrRemove(String name) throws InterruptedException {
    int before = absences.get();
    try {
      Optional<String> former =
          paths.keySet().stream()
              .filter(id -> paths.getOrDefault(id, "").endsWith(" added"))
              .findFirst();
      if (former.isPresent() && name.contains("/1/") && paths.remove(former.get()) != null) {
        ann.delete(2, "/notebook/" + former.get());
        removed.add(former.get());
      } else {
        paths.put(ann.note(3, name + " added"), "/" + name + " added");
      }
      acknowledged.incrementAndGet();
    } catch (IOException e) {
      failed(before, e);
    }
  }

  private void repeat(Random random, ZeppelinClient.ServerQuestion<?> change)
      throws IOException, InterruptedException {
    ann.await(
        "a change",
        () -> {
          int before = absences.get();
          int server = 1 + random.nextInt(CopyServers.SERVERS);
          try {
            return change.ask(server == away ? server % CopyServers.SERVERS + 1 : server);
          } catch (IOException e) {
            failed(before, e);
            throw e;
          }
        },
        any -> true);
    acknowledged.incrementAndGet();
  }

  private void failed(int absencesBefore, IOException failure) {
    if (absencesBefore % 2 == 0 && absences.get() == absencesBefore) {
      failures.add(failure.getMessage());
    }
  }
}
