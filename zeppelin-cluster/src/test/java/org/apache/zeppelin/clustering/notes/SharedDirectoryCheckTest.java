// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.fixtures.Statuses;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Server a:1 starts, and server b:1 leads. */
public class SharedDirectoryCheckTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Metadata metadata = mock(Metadata.class, RETURNS_DEEP_STUBS);
  private final List<SharedDirectoryCheck> checks = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private Path notes;

  @Before
  public void twoServers() {
    notes = folder.getRoot().toPath().resolve("notes");
    when(metadata.serverId()).thenReturn("a:1");
    when(metadata.status()).thenReturn(Statuses.following("b:1", List.of("a:1", "b:1")));
  }

  @After
  public void close() {
    checks.forEach(SharedDirectoryCheck::close);
  }

  private void leaderHas(Path directory) {
    Metadata leader = mock(Metadata.class);
    when(leader.serverId()).thenReturn("b:1");
    checks.add(new SharedDirectoryCheck(leader, Optional.of(directory), () -> {}));
    LeaderDuties duties = checks.get(checks.size() - 1).addTo(mock(LeaderDuties.class));
    doAnswer(
            call ->
                CompletableFuture.completedFuture(
                    duties.answer(call.getArgument(0), call.getArgument(1))))
        .when(metadata)
        .askLeader(any(), any());
  }

  private Optional<String> problem(SharedDirectoryCheck.Pause pause) throws InterruptedException {
    try (SharedDirectoryCheck check =
        new SharedDirectoryCheck(metadata, Optional.of(notes), () -> {}, pause)) {
      return check.problem();
    }
  }

  @Test(timeout = 20_000)
  public void aServerWaitsUntilItCanWrite() throws Exception {
    Files.writeString(notes, "a file in place of the mount");
    leaderHas(notes);
    Optional<String> problem =
        problem(
            millis -> {
              events.add("waits");
              if (events.size() == 10) {
                assertTrue(notes.toFile().delete());
              }
            });
    assertEquals(Optional.empty(), problem);
    assertEquals(Collections.nCopies(10, "waits"), events);
    assertEquals(0, TestFiles.below(notes).size());
  }
}
