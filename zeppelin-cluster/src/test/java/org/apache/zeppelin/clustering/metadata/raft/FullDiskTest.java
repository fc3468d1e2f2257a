// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.common.collect.Ordering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.After;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Fills real file systems under Raft servers, which must resume in the same JVM. Needs root. */
@Category(Slow.class)
public class FullDiskTest extends RaftServers {

  private final List<Path> mounted = new ArrayList<>();
  private final List<String> acknowledged = new ArrayList<>();
  private TestCluster cluster;
  private int writes;

  /** Long enough that a few entries fill a log file. */
  private static final String FAT = "x".repeat(8 * 1024);

  /** Returns false if the write fails, for example while no server leads. */
  private static boolean commit(RaftMetadata server, String key) throws Exception {
    try {
      return server.commit(List.of(put(key, FAT))).get(60, SECONDS).getCode() == ResultCode.OK;
    } catch (ExecutionException e) {
      return false;
    }
  }

  private static boolean run(String... command) throws Exception {
    return new ProcessBuilder(command).start().waitFor() == 0;
  }

  private void start(int servers) throws Exception {
    start(servers, Config.DEFAULTS.get(Settings.SNAPSHOT_THRESHOLD));
  }

  private void start(int servers, int entriesPerSnapshot) throws Exception {
    cluster =
        cluster(
            servers,
            b ->
                b.with(Settings.MESSAGE_MAX_BYTES, 64 * 1024)
                    .with(Settings.REQUEST_TIMEOUT_MS, 3_000)
                    .with(Settings.SNAPSHOT_THRESHOLD, entriesPerSnapshot)
                    .with(RestartableRaft.LEAST_FREE_BYTES, 0));
    for (String id : cluster.ids()) {
      Path home = Files.createDirectories(cluster.home(id));
      assumeTrue(
          "Only root can mount",
          run("mount", "-t", "tmpfs", "-o", "size=16m", "disk", home.toString()));
      mounted.add(home);
    }
    cluster.startAll();
  }

  @After
  public void unmount() throws Exception {
    stopClusters();
    for (Path home : mounted) {
      run("umount", "--lazy", home.toString());
    }
  }

  private void fill(String id) {
    assertThrows(
        IOException.class,
        () -> Files.write(cluster.home(id).resolve("filling"), new byte[17 << 20]));
  }

  private void free(String id) throws IOException {
    Files.delete(cluster.home(id).resolve("filling"));
  }

  private boolean write(String id) throws Exception {
    String key = "note/" + writes++;
    return commit(cluster.get(id), key) && acknowledged.add(key);
  }

  private boolean isDown(String id) {
    return cluster.server(id).disk().withdrawn() || cluster.server(id).problem().isPresent();
  }

  private void writeUntilDown(String writer, String full) throws Exception {
    Await.until(
        "the log fails",
        () -> {
          write(writer);
          return isDown(full);
        });
  }

  private void assertResumes(String id) throws Exception {
    assertEquals(Optional.empty(), cluster.server(id).problem());
    Await.until("the server resumes", () -> !isDown(id) && write(id));
    Await.until(
        "the server has all writes",
        () -> acknowledged.stream().allMatch(key -> cluster.get(id).local().version(key) > 0));
  }

  private void awaitNotice(String asker, String full) throws Exception {
    Await.until(
        "another server has the cause",
        () -> {
          MetadataStatus status = cluster.get(asker).status();
          return status.missing().contains(full)
              && status.disks().getOrDefault(full, DiskState.WORKING).withdrawn();
        });
  }

  private Path file(String id, String name) throws Exception {
    return StorageFiles.files(cluster.home(id), name::equals).get(0);
  }

  @Test
  public void aFollowerAndThenTheLeaderResumeAndRepeatNoChange() throws Exception {
    start(3);
    for (boolean leads : List.of(false, true)) {
      String full = (leads ? cluster.leader() : cluster.follower()).serverId();
      String other = (leads ? cluster.follower() : cluster.leader()).serverId();
      List<Long> seen = new CopyOnWriteArrayList<>();
      cluster
          .get(full)
          .watch(
              new MetadataListener() {
                @Override
                public void completed(long index) {
                  seen.add(index);
                }
              });
      fill(full);
      writeUntilDown(other, full);
      Await.until("the others accept writes", () -> write(other));
      awaitNotice(other, full);
      free(full);
      assertResumes(full);
      long last = cluster.get(full).local().index();
      Await.until("the listener has all changes", () -> seen.contains(last));
      assertTrue(seen.toString(), Ordering.natural().isStrictlyOrdered(seen));
    }
  }

  @Test
  public void theOnlyServerResumes() throws Exception {
    start(1);
    String id = cluster.ids().get(0);
    fill(id);
    writeUntilDown(id, id);
    free(id);
    assertResumes(id);
  }

  @Test
  public void anElectionOnAFullDiskLosesNoVote() throws Exception {
    start(3);
    String leader = cluster.leader().serverId();
    String full = cluster.follower().serverId();
    assertTrue(write(leader));
    Path vote = file(full, "raft-meta");
    String before = Files.readString(vote);
    fill(full);
    cluster.stop(leader);
    Await.until("Ratis empties its file", () -> Files.size(vote) == 0);
    cluster.stopAll();
    free(full);
    // Alone, it cannot reach another term.
    cluster.start(full);
    assertEquals(before, Files.readString(vote));
    cluster.start(leader);
    assertResumes(full);
  }

  @Test
  public void votersThatCouldNotVoteElectALeaderAfterwards() throws Exception {
    start(3);
    String leader = cluster.leader().serverId();
    List<String> others = new ArrayList<>(cluster.ids());
    others.remove(leader);
    assertTrue(write(leader));
    others.forEach(this::fill);
    cluster.stop(leader);
    Await.until("a candidate fails", () -> others.stream().anyMatch(this::isDown));
    for (String id : others) {
      free(id);
    }
    for (String id : others) {
      assertResumes(id);
    }
  }

  @Test
  public void aStartWaitsForRoom() throws Exception {
    start(2);
    String full = cluster.ids().get(0);
    cluster.stop(full);
    fill(full);
    cluster.launch(full);
    awaitNotice(cluster.ids().get(1), full);
    free(full);
    cluster.awaitAll();
    assertResumes(full);
  }

  @Test
  public void emptiedMembersAreWrittenAgain() throws Exception {
    // Ratis writes the file for a new leader, and for an entry that no snapshot has. With three
    // servers, the leader stays.
    start(3, 10);
    String id = cluster.follower().serverId();
    while (StorageFiles.snapshots(cluster.home(id)).isEmpty()) {
      // Small entries, so that the snapshot purges no file of the log.
      TestCluster.commit(cluster.get(id), put("note/small", "x"));
    }
    Path members = file(id, "raft-meta.conf");

    // As when a new JVM finds the file empty. The log still has the entry.
    cluster.stop(id);
    Files.delete(members);
    cluster.start(id);
    Await.until("the file is back", () -> members.toFile().length() > 0);
    assertEquals(3, storedVoters(members));

    Files.write(members, new byte[0]);
    Await.until("the file has members", () -> members.toFile().length() > 0);
    assertResumes(id);
    assertEquals(3, storedVoters(members));
  }

  private static int storedVoters(Path members) throws IOException {
    return LogEntryProto.parseFrom(Files.readAllBytes(members))
        .getConfigurationEntry()
        .getPeersCount();
  }

  @Test
  public void aServerWhoseLogThreadHasEndedResumes() throws Exception {
    start(1);
    String id = cluster.ids().get(0);
    Thread worker =
        Thread.getAllStackTraces().keySet().stream()
            .filter(it -> it.getName().matches(RaftOptions.peerId(id) + "@.*LogWorker"))
            .findFirst()
            .orElseThrow();
    // Ratis reports an interrupt during a write, but none of an idle thread.
    Await.until("the thread is idle", () -> worker.getState() == Thread.State.TIMED_WAITING);
    worker.interrupt();
    // The thread belongs to a pool, where it now waits for another task.
    Await.until(
        "the thread has left its loop",
        () ->
            Arrays.stream(worker.getStackTrace())
                .noneMatch(frame -> frame.getClassName().endsWith("LogWorker")));
    // No write has to fail, because its retry can reach the restarted Raft server.
    assertResumes(id);
  }
}
