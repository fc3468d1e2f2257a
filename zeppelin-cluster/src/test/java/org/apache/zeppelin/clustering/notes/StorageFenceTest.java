// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.mockito.Mockito;

public class StorageFenceTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final TestThreads threads = new TestThreads();

  private final Set<String> committed = ConcurrentHashMap.newKeySet();

  /** Sessions that are open according to the replicas. */
  private volatile Set<String> applied = Set.of();

  private Path storage;
  private Path note;

  @Before
  public void createStorage() throws IOException {
    storage = folder.newFolder().toPath();
    note = storage.resolve("a/b_1.zpln");
  }

  /** Creates the fence of one server. All servers see the same sessions. */
  private StorageFence fence() {
    Metadata metadata = Mockito.mock(Metadata.class);
    Mockito.when(metadata.local())
        .thenAnswer(
            call -> {
              MetadataView view = Mockito.mock(MetadataView.class);
              List<Session> open =
                  applied.stream()
                      .map(id -> new Session(id, "server", 1_000, 1))
                      .collect(Collectors.toList());
              Mockito.when(view.sessions()).thenReturn(open);
              return view;
            });
    Mockito.when(metadata.get(Mockito.anyString()))
        .thenAnswer(
            call -> {
              applied = Set.copyOf(committed);
              return CompletableFuture.completedFuture(Optional.empty());
            });
    StorageFence fence = new StorageFence(metadata);
    fence.add(storage);
    return fence;
  }

  private StorageFence open(String session) throws IOException {
    committed.add(session);
    StorageFence fence = fence();
    fence.admit(session);
    return fence;
  }

  private boolean write(StorageFence fence, String session, String text) throws IOException {
    return fence.write(session, storage, note, text.getBytes());
  }

  private long filesOfSessions() throws IOException {
    return TestFiles.below(storage.resolve(StorageFence.DIRECTORY)).size();
  }

  @Test
  public void createsAndReplacesFiles() throws Exception {
    StorageFence server = open("s");
    assertTrue(write(server, "s", "one"));
    assertTrue(write(server, "s", "two"));
    assertArrayEquals("two".getBytes(), Files.readAllBytes(note));
    assertEquals(0, filesOfSessions());
  }

  @Test
  public void refusesFilesFromAnEndedSession() throws Exception {
    StorageFence former = open("former");
    StorageFence next = open("next");
    assertTrue(write(former, "former", "old"));
    committed.remove("former");
    assertTrue("no server has revoked the session yet", write(former, "former", "older"));
    next.revokeEnded();
    assertFalse(write(former, "former", "late"));
    assertTrue(write(next, "next", "new"));
    former.admit("another");
    former.admit("former");
    assertFalse(write(former, "former", "later"));
    assertArrayEquals("new".getBytes(), Files.readAllBytes(note));
  }

  @Test
  public void acceptsFilesFromASessionThatIsMissingInTheReplica() throws Exception {
    StorageFence one = open("one");
    applied = Set.of("one");
    StorageFence two = open("two");
    one.revokeEnded();
    assertTrue(write(two, "two", "text"));
  }

  @Test
  public void aFailedWriteThrowsAndLeavesNoTemporaryFile() throws Exception {
    StorageFence server = open("s");
    Files.createDirectories(note.resolve("x"));
    assertThrows(IOException.class, () -> write(server, "s", "text"));
    assertThrows(
        NoSuchFileException.class,
        () -> server.write("s", storage, Path.of("/proc/none/a"), new byte[0]));
    assertEquals(0, filesOfSessions());
  }

  @Test
  public void nothingIsWrittenAfterTheNextOwnerHasRead() throws Exception {
    StorageFence next = open("next");
    for (int round = 0; round < 200; round++) {
      String session = "former-" + round;
      StorageFence former = open(session);
      assertTrue(write(former, session, "0"));
      Future<Integer> last =
          threads.submit(
              () -> {
                int written = 0;
                while (write(former, session, String.valueOf(written + 1))) {
                  written++;
                }
                return written;
              });
      committed.remove(session);
      next.revokeEnded();
      String read = Files.readString(note);
      assertEquals(read, String.valueOf(last.get()));
      assertEquals(read, Files.readString(note));
    }
  }
}
