// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Server a has a note, and so has server b. */
public class SegmentScrubTest {

  private static final int LARGE_BYTES = 9 << 20;

  /** The position of a byte in the manifest of a segment, which names the older ones. */
  private static final int MANIFEST = 30;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private SegmentServers servers;
  private SegmentRepair repair;
  private SegmentScrub scrub;
  private long nowMillis = System.currentTimeMillis();

  @Before
  public void start() throws Exception {
    servers = new SegmentServers(folder.getRoot());
    when(servers.disk().isOpen()).thenReturn(true);
    repair = new SegmentRepair(servers.disk(), servers.transfer());
    scrub = new SegmentScrub(servers::metadata, servers.disk(), repair, () -> nowMillis);
    servers.joins("b");
  }

  private Path add(String noteId, byte[] text) throws IOException {
    save(noteId, NewSegment.of(noteId, new SegmentId(1, 1), StoredText.NONE, text).get());
    return folder.getRoot().toPath().resolve(noteId).resolve("1-1");
  }

  private void save(String noteId, NewSegment segment) throws IOException {
    servers.points(noteId, segment);
    servers.store().write(noteId, segment);
    servers.has("b", segment.ref(), segment.content());
    repair.run(servers.metadata());
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static void damage(Path file) throws IOException {
    damage(file, (int) Files.size(file) - 1);
  }

  private static void damage(Path file, int at) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    FileTime time = Files.getLastModifiedTime(file);
    bytes[at] ^= 1;
    Files.write(file, bytes);
    Files.setLastModifiedTime(file, time);
  }

  private void pass(long days) {
    nowMillis += TimeUnit.DAYS.toMillis(days);
  }

  @Test
  public void aDamagedSegmentIsReplacedWithinAMonth() throws Exception {
    Path file = add("n", text("text"));
    byte[] content = Files.readAllBytes(file);
    damage(file);
    pass(29);
    scrub.run();
    assertTrue("read too often", Files.exists(file));
    pass(2);
    scrub.run();
    assertFalse("damage not found", Files.exists(file));
    repair.run(servers.metadata());
    assertArrayEquals(content, Files.readAllBytes(file));
    assertEquals(List.of("1-1"), List.of(file.getParent().toFile().list()));
  }

  @Test
  public void aDamagedSegmentIsDeletedWhenNoPointerNeedsIt() throws Exception {
    Path file = add("n", text("text"));
    damage(file);
    pass(31);
    scrub.run();
    assertFalse("damage not found", Files.exists(file));
    servers.commit(Commands.casDelete(Keys.content("n"), servers.metadata().index()));
    repair.run(servers.metadata());
    assertEquals(List.of(), servers.store().notes());
  }

  /** The log would tell the administrator to check a disk that works. */
  @Test
  public void aNoteWhoseNewSegmentHasNotArrivedDoesNotCountAsDamaged() throws Exception {
    add("n", text("text"));
    assertTrue(repair.wasComplete(servers.metadata(), "n"));
    NewSegment next = NewSegment.of("n", new SegmentId(1, 2), StoredText.NONE, text("new")).get();
    servers.points("n", next);
    assertFalse(repair.wasComplete(servers.metadata(), "n"));
  }

  /** Only the newest segment names the others. */
  @Test
  public void theOtherSegmentsOfANoteAreCheckedSoonAfterTheRepairOfItsNewestOne() throws Exception {
    byte[] text = new byte[200_000];
    new Random(1).nextBytes(text);
    NewSegment first = NewSegment.of("a", new SegmentId(1, 1), StoredText.NONE, text).get();
    byte[] edited = text.clone();
    edited[0]++;
    NewSegment second = NewSegment.of("a", new SegmentId(1, 2), first.text(), edited).get();
    save("a", first);
    save("a", second);
    for (int i = 0; i < 100; i++) {
      add("b" + i, text("text"));
    }
    Path files = folder.getRoot().toPath().resolve("a");
    damage(files.resolve("1-1"));
    damage(files.resolve("1-2"), MANIFEST);
    pass(31);
    for (int i = 0; i < 50; i++) {
      scrub.run();
      repair.run(servers.metadata());
    }
    assertEquals(2, servers.store().damaged());
    assertArrayEquals(first.content(), Files.readAllBytes(files.resolve("1-1")));
  }

  @Test
  public void aSegmentIsNotReadAgainForAMonth() throws Exception {
    Path file = add("n", text("text"));
    pass(31);
    scrub.run();
    damage(file);
    pass(29);
    scrub.run();
    assertTrue(Files.exists(file));
    pass(2);
    scrub.run();
    assertFalse(Files.exists(file));
  }

  @Test
  public void theNextRoundWaitsForAChangeOrAnHour() throws Exception {
    Path file = add("a", text("text"));
    assertFalse(scrub.run());
    assertTrue(scrub.run());
    add("b", text("text"));
    assertFalse(scrub.run());
    assertFalse(scrub.run());
    Files.delete(file);
    assertTrue(scrub.run());
    nowMillis += TimeUnit.HOURS.toMillis(1);
    assertFalse(scrub.run());
    repair.run(servers.metadata());
    assertTrue(Files.exists(file));
  }

  @Test
  public void aDeletedFileIsReplaced() throws Exception {
    Path file = add("n", text("text"));
    Files.delete(file);
    repair.run(servers.metadata());
    assertFalse("the metadata have not changed", Files.exists(file));
    scrub.run();
    repair.run(servers.metadata());
    assertTrue(Files.exists(file));
  }

  @Test
  public void aServerThatCannotReplaceADamagedSegmentIsNotComplete() throws Exception {
    damage(add("n", text("text")));
    assertEquals(servers.metadata().index(), repair.complete());
    pass(31);
    servers.isOffline("b");
    scrub.run();
    repair.run(servers.metadata());
    assertEquals("this disk could be the one that is kept", 0, repair.complete());
    servers.joins("b");
    repair.run(servers.metadata());
    assertEquals(servers.metadata().index(), repair.complete());
  }

  @Test
  public void afterALargeSegmentTheNextOneWaits() throws Exception {
    byte[] large = new byte[LARGE_BYTES];
    new Random(1).nextBytes(large);
    damage(add("a", large));
    damage(add("b", text("text")));
    pass(31);
    scrub.run();
    scrub.run();
    assertEquals("more than 4 MiB a second", 1, servers.store().damaged());
    scrub.run();
    assertEquals(2, servers.store().damaged());
  }
}
