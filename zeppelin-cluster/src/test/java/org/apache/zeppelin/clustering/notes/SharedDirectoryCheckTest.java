// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.servers.Peers;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Server a:1 starts, and server b:1 leads. */
public class SharedDirectoryCheckTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Metadata metadata = mock(Metadata.class, RETURNS_DEEP_STUBS);
  private final Peers peers = mock(Peers.class);
  private final List<SharedDirectoryCheck> checks = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private Path notes;

  @Before
  public void twoServers() {
    notes = folder.getRoot().toPath().resolve("notes");
    Membership members = Membership.of(List.of("a:1", "b:1"), List.of());
    when(metadata.serverId()).thenReturn("a:1");
    when(metadata.status())
        .thenReturn(
            new MetadataStatus(Optional.of("b:1"), 1, false, members, List.of(), List.of()));
    when(metadata.local().sessions()).thenReturn(List.of(new Session("s", "b:1", 1, 1)));
    when(metadata.commit(any())).thenReturn(CompletableFuture.completedFuture(new Result()));
  }

  @After
  public void close() {
    checks.forEach(SharedDirectoryCheck::close);
  }

  private void leaderHas(Path directory) {
    Metadata leader = mock(Metadata.class);
    when(leader.serverId()).thenReturn("b:1");
    checks.add(new SharedDirectoryCheck(leader, peers, Optional.of(directory), true, () -> {}));
    LeaderDuties duties = checks.get(checks.size() - 1).addTo(mock(LeaderDuties.class));
    doAnswer(
            call ->
                CompletableFuture.completedFuture(
                    duties.answer(call.getArgument(0), call.getArgument(1))))
        .when(metadata)
        .askLeader(any(), any());
  }

  private static long notesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).count();
    }
  }

  private void olderLeaderHas(Path directory) {
    MetadataException unknown =
        new MetadataException("The leader knows no topic 'shared-directory'");
    doReturn(CompletableFuture.failedFuture(unknown)).when(metadata).askLeader(any(), any());
    doAnswer(
            call ->
                CompletableFuture.completedFuture(
                    notesIn(directory) > 0 ? Optional.of(new Entry()) : Optional.empty()))
        .when(metadata)
        .get(any());
  }

  private Optional<String> problem(boolean first, SharedDirectoryCheck.Pause pause)
      throws InterruptedException {
    try (SharedDirectoryCheck check =
        new SharedDirectoryCheck(metadata, peers, Optional.of(notes), first, () -> {}, pause)) {
      return check.problem(() -> events.add("runs"));
    }
  }

  @Test(timeout = 20_000)
  public void aServerWaitsUntilItCanWrite() throws Exception {
    Files.writeString(notes, "a file in place of the mount");
    leaderHas(notes);
    Optional<String> problem =
        problem(
            true,
            millis -> {
              events.add("waits");
              if (events.size() == 10) {
                assertTrue(notes.toFile().delete());
              }
            });
    assertEquals(Optional.empty(), problem);
    assertEquals(Collections.nCopies(10, "waits"), events);
    assertEquals(0, notesIn(notes));
  }

  @Test(timeout = 20_000)
  public void anOlderReleaseIsAskedForANote() throws Exception {
    olderLeaderHas(notes);
    assertEquals(Optional.empty(), problem(true, millis -> {}));
    verify(peers).call(eq("b:1"), anyLong(), any());

    olderLeaderHas(folder.newFolder("copy").toPath());
    assertTrue(problem(true, millis -> {}).orElseThrow().contains("is not shared: server b:1"));
    assertEquals(List.of(), events);
    assertEquals(0, notesIn(notes));
  }

  @Test(timeout = 20_000)
  public void aSecondStorageIsComparedAsSoonAsTheLeaderCan() throws Exception {
    olderLeaderHas(notes);
    Path copy = folder.newFolder("copy").toPath();
    assertTrue(problem(false, millis -> leaderHas(copy)).orElseThrow().contains("is not shared"));
    assertEquals(List.of("runs"), events);
    verify(peers, never()).call(any(), anyLong(), any());
  }
}
