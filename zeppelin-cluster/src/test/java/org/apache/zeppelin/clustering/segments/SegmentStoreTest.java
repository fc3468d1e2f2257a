// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class SegmentStoreTest {

  private static final String NOTE = "2A94M5J1Z";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final byte[] text = new Texts(1).json(50_000);
  private final NewSegment segment =
      NewSegment.of(NOTE, new SegmentId(17, 3), StoredText.NONE, text).get();
  private Path notes;
  private Path file;

  @Before
  public void name() {
    notes = folder.getRoot().toPath().resolve("cluster/notes");
    file = notes.resolve(NOTE).resolve("17-3");
  }

  /** Records each fsync, and what had its final name at that time. */
  private final class Disk extends DurableFiles {
    private final List<String> calls = new ArrayList<>();
    private int failing = Integer.MAX_VALUE;

    private void call(String what) throws IOException {
      calls.add(what + (Files.exists(file) ? " after" : " before") + " the name");
      if (calls.size() > failing) {
        throw new IOException("Input/output error");
      }
    }

    @Override
    public void flush(FileChannel channel) throws IOException {
      call("content");
      super.flush(channel);
    }

    @Override
    public void flushNames(Path directory) throws IOException {
      call(notes.relativize(directory).toString());
    }
  }

  private SegmentStore open() throws IOException {
    return new SegmentStore(notes, 0);
  }

  private static void flip(Path file, int at) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[at] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  public void aSegmentIsOnDiskBeforeItHasItsNameAndItsNameBeforeTheAnswer() throws IOException {
    Disk disk = new Disk();
    SegmentStore store = new SegmentStore(notes, 0, disk);
    disk.calls.clear();
    store.write(NOTE, segment);
    assertEquals(
        List.of("content before the name", " before the name", NOTE + " after the name"),
        disk.calls);
  }

  @Test
  public void aStartFlushesTheNamesThatAKilledProcessHasCreated() throws IOException {
    Files.createDirectories(notes.resolve(".unfinished"));
    Disk disk = new Disk();
    new SegmentStore(notes, 0, disk);
    assertEquals(
        List.of(".unfinished before the name", " before the name", ".. before the name"),
        disk.calls);
  }

  @Test
  public void afterAFailedFsyncThereIsNoSegment() throws IOException {
    for (int good = 0; good < 3; good++) {
      Disk disk = new Disk();
      SegmentStore store = new SegmentStore(notes, 0, disk);
      disk.calls.clear();
      disk.failing = good;
      assertThrows(IOException.class, () -> store.write(NOTE, segment));
      assertFalse(store.has(NOTE, segment.ref()));
      assertEquals(List.of(), TestFiles.names(notes.resolve(".unfinished")));
      disk.failing = Integer.MAX_VALUE;
      store.write(NOTE, segment);
      store.delete(NOTE, segment.ref().id());
    }
  }

  @Test
  public void aFailedFsyncOfACopyKeepsTheSegment() throws IOException {
    Disk disk = new Disk();
    SegmentStore store = new SegmentStore(notes, 0, disk);
    store.write(NOTE, segment);
    disk.failing = disk.calls.size();
    assertThrows(IOException.class, () -> store.write(NOTE, segment));
    assertArrayEquals(text, StoredText.read(store, NOTE, segment.ref()).bytes());
  }

  @Test
  public void whatACrashLeftUnfinishedIsDeleted() throws IOException {
    SegmentWriter writer = open().write(NOTE, segment.ref());
    writer.write(segment.content(), 0, 1000);
    assertEquals(1, TestFiles.names(notes.resolve(".unfinished")).size());
    SegmentStore next = open();
    assertEquals(List.of(), TestFiles.names(notes.resolve(".unfinished")));
    assertEquals(List.of(), next.notes());
    writer.close();
  }

  @Test
  public void onlyCompleteSegmentsWithTheRightChecksumAreStored() throws IOException {
    SegmentStore store = open();
    byte[] content = segment.content().clone();
    try (SegmentWriter shorter = store.write(NOTE, segment.ref())) {
      shorter.write(content, 0, content.length - 1);
      assertThrows(IOException.class, shorter::finish);
    }
    try (SegmentWriter longer = store.write(NOTE, segment.ref())) {
      longer.write(content, 0, content.length);
      assertThrows(IOException.class, () -> longer.write(content, 0, 1));
    }
    content[5000] ^= 1;
    try (SegmentWriter other = store.write(NOTE, segment.ref())) {
      other.write(content, 0, content.length);
      assertThrows(IOException.class, other::finish);
    }
    assertEquals(List.of(), store.notes());
    assertEquals(List.of(), TestFiles.names(notes.resolve(".unfinished")));
  }

  @Test
  public void aDamagedSegmentIsSetAsideUntilACopyIsStored() throws IOException {
    SegmentStore store = open();
    store.write(NOTE, segment);
    flip(file, segment.content().length / 2);
    assertEquals(
        segment.ref(),
        assertThrows(
                SegmentMissingException.class, () -> StoredText.read(store, NOTE, segment.ref()))
            .segment());
    assertFalse(store.has(NOTE, segment.ref()));
    assertEquals(1, store.damaged());
    assertEquals(List.of("17-3.damaged"), TestFiles.names(file.getParent()));

    store.write(NOTE, segment);
    assertEquals(List.of("17-3"), TestFiles.names(file.getParent()));
    assertArrayEquals(text, StoredText.read(store, NOTE, segment.ref()).bytes());
  }

  @Test
  public void aCheckFindsEveryChangedByte() throws IOException {
    SegmentStore store = open();
    for (int at = 0; at < segment.content().length; at += 997) {
      store.write(NOTE, segment);
      store.check(NOTE, segment.ref());
      flip(file, at);
      assertThrows(SegmentMissingException.class, () -> store.check(NOTE, segment.ref()));
    }
  }

  @Test
  public void aSegmentThatWasWrittenIncorrectlyIsNotFetchedAgain() throws IOException {
    SegmentStore store = open();
    byte[] content = segment.content().clone();
    content[content.length / 2] ^= 1;
    SegmentRef ref = Damage.ref(segment.ref().id(), content);
    try (SegmentWriter writer = store.write(NOTE, ref)) {
      writer.write(content, 0, content.length);
      writer.finish();
    }
    IOException error = assertThrows(IOException.class, () -> StoredText.read(store, NOTE, ref));
    assertTrue(error.getMessage(), error.getMessage().contains(file + " is as it was written"));
    assertTrue(store.has(NOTE, ref));
  }

  @Test
  public void anInterruptIsNoDamage() throws IOException {
    SegmentStore store = open();
    store.write(NOTE, segment);
    Thread.currentThread().interrupt();
    try {
      assertArrayEquals(text, StoredText.read(store, NOTE, segment.ref()).bytes());
      store.check(NOTE, segment.ref());
    } finally {
      assertTrue(Thread.interrupted());
    }
  }

  @Test
  public void aFullDiskIsNamed() throws IOException {
    SegmentStore store = new SegmentStore(notes, Long.MAX_VALUE / 2);
    DiskFullException full =
        assertThrows(DiskFullException.class, () -> store.write(NOTE, segment));
    assertTrue(full.getMessage(), full.getMessage().contains(notes.toString()));
    assertTrue(
        full.getMessage(), full.getMessage().contains("zeppelin.cluster.notes.free.min.bytes"));
  }

  @Test
  public void unfinishedSegmentsCountAsUsedSpace() throws IOException {
    Files.createDirectories(notes);
    long half = notes.toFile().getUsableSpace() / 2;
    DiskReserve reserve = new DiskReserve(notes, half);
    long most = half - half / 10;
    reserve.expect(most);
    assertThrows(DiskFullException.class, () -> reserve.expect(most));
    reserve.written(most);
    reserve.expect(most);
  }

  @Test
  public void onlyTheCurrentUserCanRead() throws IOException {
    open().write(NOTE, segment);
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(notes)));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  public void theDirectoryOfANoteIsDeletedWithItsLastSegment() throws IOException {
    SegmentStore store = open();
    store.write(NOTE, segment);
    NewSegment next =
        NewSegment.of(NOTE, new SegmentId(17, 4), segment.text(), new byte[] {'x'}).get();
    store.write(NOTE, next);
    store.delete(NOTE, segment.ref().id());
    assertEquals(List.of(NOTE), store.notes());
    assertEquals(List.of(next.ref().id()), store.segments(NOTE));
    store.delete(NOTE, next.ref().id());
    store.delete(NOTE, next.ref().id());
    assertEquals(List.of(), store.notes());
    assertEquals(List.of(), store.segments(NOTE));
  }

  @Test
  public void anotherServerCanBeSentTheFileInParts() throws IOException {
    SegmentStore store = open();
    store.write(NOTE, segment);
    int length = segment.content().length;
    String copy = "copy";
    SegmentStore other = new SegmentStore(folder.getRoot().toPath().resolve(copy), 0);
    try (SegmentWriter writer = other.write(NOTE, segment.ref())) {
      for (int start = 0; start < length; start += 1000) {
        byte[] part = store.read(NOTE, segment.ref(), start, 1000);
        writer.write(part, 0, part.length);
      }
      writer.finish();
    }
    assertArrayEquals(text, StoredText.read(other, NOTE, segment.ref()).bytes());
  }

  @Test
  public void aNoteIdCannotNameAnotherDirectory() throws IOException {
    SegmentStore store = open();
    for (String id : List.of("", ".", "..", "../x", "a/b", ".unfinished", "x".repeat(129))) {
      assertThrows(IllegalArgumentException.class, () -> store.has(id, segment.ref()));
      assertThrows(IllegalArgumentException.class, () -> store.write(id, segment.ref()));
      assertThrows(IllegalArgumentException.class, () -> store.delete(id, segment.ref().id()));
    }
  }

  @Test(timeout = 60_000)
  public void theCheckBeforeAPatchWaitsForNoFsync() throws IOException {
    SegmentStore[] store = new SegmentStore[1];
    List<Boolean> found = new ArrayList<>();
    DurableFiles disk =
        new DurableFiles() {
          @Override
          public void flushNames(Path directory) {
            if (directory.equals(file.getParent())) {
              found.add(
                  CompletableFuture.supplyAsync(() -> segment.text().isIn(store[0], NOTE)).join());
            }
          }
        };
    store[0] = new SegmentStore(notes, 0, disk);
    store[0].write(NOTE, segment);
    assertEquals(List.of(true), found);
  }
}
