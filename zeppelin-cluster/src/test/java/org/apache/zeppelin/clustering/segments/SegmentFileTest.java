// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import org.apache.zeppelin.clustering.Slow;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

public class SegmentFileTest {

  private static final String NOTE = "2A94M5J1Z";
  private static final SegmentId ID = new SegmentId(17, 3);

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private SegmentStore store;

  @Before
  public void open() throws IOException {
    store = new SegmentStore(folder.getRoot().toPath(), 0);
  }

  private Path file(String note) {
    return folder.getRoot().toPath().resolve(note).resolve(ID.toString());
  }

  /** The chunks have the same length, so only its checksum shows that a manifest names others. */
  @Category(Slow.class)
  @Test
  public void noFlippedBitChangesTheText() throws IOException {
    byte[] text = new byte[3 * Chunker.MAX_BYTES];
    Arrays.fill(text, Chunker.MAX_BYTES, 2 * Chunker.MAX_BYTES, (byte) 'x');
    NewSegment segment = NewSegment.of(NOTE, ID, StoredText.NONE, text).get();
    store.write(NOTE, segment);
    int missing = 0;
    for (int bit = 0; bit < 8 * segment.content().length; bit++) {
      byte[] content = segment.content().clone();
      content[bit / 8] ^= (byte) (1 << bit % 8);
      Files.write(file(NOTE), content);
      try {
        assertArrayEquals(text, StoredText.read(store, NOTE, segment.ref()).bytes());
      } catch (SegmentMissingException e) {
        missing++;
      }
    }
    assertTrue(missing > 0);
  }

  @Test
  public void theFileOfAnotherNoteIsNotRead() throws IOException {
    byte[] text = new Texts(1).json(10_000);
    NewSegment segment = NewSegment.of(NOTE, ID, StoredText.NONE, text).get();
    store.write(NOTE, segment);
    String other = "2A94M5J2Z";
    store.write(other, NewSegment.of(other, ID, StoredText.NONE, text).get());
    Files.copy(file(other), file(NOTE), StandardCopyOption.REPLACE_EXISTING);
    assertEquals(segment.content().length, Files.size(file(NOTE)));
    assertThrows(SegmentMissingException.class, () -> StoredText.read(store, NOTE, segment.ref()));
  }

  @Test
  public void chunksThatAreLongerThanTheirPartOfTheTextAreRefused() throws IOException {
    byte[] bytes = new byte[10];
    StoredChunk chunk = new StoredChunk(10, 10, Hashing.sha256().hashBytes(bytes));
    Manifest manifest =
        new Manifest(NOTE, ID, 5, List.of(), List.of(new Run(0, 0, 1, 5)), List.of(chunk));
    ByteBuffer head = SegmentFile.head(manifest);
    byte[] content = ByteBuffer.allocate(head.remaining() + 10).put(head).put(bytes).array();
    SegmentRef ref = Damage.ref(ID, content);
    try (SegmentWriter writer = store.write(NOTE, ref)) {
      writer.write(content, 0, content.length);
      writer.finish();
    }
    IOException refused = assertThrows(IOException.class, () -> StoredText.read(store, NOTE, ref));
    assertTrue(refused.getMessage(), refused.getMessage().contains("cannot be used"));
  }

  @Test
  public void partsMustHaveTheLengthOfTheText() {
    List<Run> runs = List.of(new Run(0, 0, 1, 5));
    assertThrows(
        IllegalArgumentException.class,
        () -> new Manifest(NOTE, ID, 4, List.of(), runs, List.of()));
  }
}
