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
import java.util.concurrent.Future;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class StorageFenceTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final TestThreads threads = new TestThreads();

  private final AppliedLog log = new AppliedLog();

  /** The replica of all servers. It applies the log only at a read. */
  private final Metadata metadata = log.server(true);

  private Path storage;
  private Path note;

  @Before
  public void createStorage() throws IOException {
    storage = folder.newFolder().toPath();
    note = storage.resolve("a/b_1.zpln");
  }

  private StorageFence open(String session) throws IOException {
    log.commit(Commands.open(session, "server of " + session));
    StorageFence fence = new StorageFence(metadata);
    fence.add(storage);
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
    log.commit(Commands.expire("former"));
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
    metadata.latest();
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
      log.commit(Commands.expire(session));
      next.revokeEnded();
      String read = Files.readString(note);
      assertEquals(read, String.valueOf(last.get()));
      assertEquals(read, Files.readString(note));
    }
  }
}
