// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.Slow;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Saves texts one after another, as the owner of a note does, and reads them. */
public class StoredTextTest {

  private static final String NOTE = "2A94M5J1Z";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final Texts texts = new Texts(1);

  private SegmentStore store;
  private int number;

  @Before
  public void open() throws IOException {
    store = new SegmentStore(directory(), 0);
  }

  private Path directory() {
    return folder.getRoot().toPath().resolve("notes");
  }

  private NewSegment save(StoredText last, byte[] text) throws IOException {
    NewSegment segment = NewSegment.of(NOTE, new SegmentId(7, number++), last, text).get();
    store.write(NOTE, segment);
    return segment;
  }

  /** Deletes what the newest segment does not need. */
  private void collectGarbage(SegmentRef newest) throws IOException {
    Set<SegmentId> needed = new HashSet<>();
    needed.add(newest.id());
    store.older(NOTE, newest).forEach(segment -> needed.add(segment.id()));
    for (SegmentId segment : store.segments(NOTE)) {
      if (!needed.contains(segment)) {
        store.delete(NOTE, segment);
      }
    }
    assertEquals(needed, new HashSet<>(store.segments(NOTE)));
  }

  private long storedBytes() throws IOException {
    long bytes = 0;
    for (SegmentId segment : store.segments(NOTE)) {
      bytes += directory().resolve(NOTE).resolve(segment.toString()).toFile().length();
    }
    return bytes;
  }

  @Category(Slow.class)
  @Test
  public void eachTextIsReadAsItWasSaved() throws IOException {
    for (int seed = 0; seed < 5; seed++) {
      Texts texts = new Texts(seed);
      NewSegment saved = save(StoredText.NONE, texts.json(300_000));
      for (int i = 0; i < 100; i++) {
        byte[] last = saved.text().bytes();
        byte[] text = i % 20 == 19 ? texts.changed(last) : texts.edited(last);
        // Another server that takes the note over has only the files.
        StoredText base = i % 7 == 0 ? StoredText.read(store, NOTE, saved.ref()) : saved.text();
        saved = save(base, text);
        collectGarbage(saved.ref());
        assertArrayEquals(text, StoredText.read(store, NOTE, saved.ref()).bytes());
        assertTrue(store.segments(NOTE).size() <= Compaction.MAX_SEGMENTS + 1);
      }
    }
  }

  @Test
  public void anEmptyTextIsReadAsItWasSaved() throws IOException {
    NewSegment empty = save(StoredText.NONE, new byte[0]);
    assertEquals(0, StoredText.read(store, NOTE, empty.ref()).bytes().length);
    NewSegment text = save(empty.text(), new byte[] {'x'});
    assertArrayEquals(new byte[] {'x'}, StoredText.read(store, NOTE, text.ref()).bytes());
    assertEquals(
        0, StoredText.read(store, NOTE, save(text.text(), new byte[0]).ref()).bytes().length);
  }

  @Test
  public void anEditStoresOnlyTheChunksAroundIt() throws IOException {
    NewSegment saved = save(StoredText.NONE, texts.noise(5_000_000));
    for (int i = 0; i < 10; i++) {
      saved = save(saved.text(), texts.edited(saved.text().bytes()));
      assertTrue(saved.content().length <= 3 * Chunker.MAX_BYTES);
    }
  }

  /** Such a note consists of many large segments, which must not be stored again and again. */
  @Category(Slow.class)
  @Test
  public void anEditOfANoteThatGrewStepwiseStoresLittle() throws IOException {
    NewSegment saved = save(StoredText.NONE, texts.noise(300_000));
    for (int i = 0; i < 25; i++) {
      saved = save(saved.text(), texts.longer(saved.text().bytes(), 300_000));
    }
    long stored = 0;
    int edits = 400;
    for (int i = 0; i < edits; i++) {
      saved = save(saved.text(), texts.edited(saved.text().bytes()));
      stored += saved.content().length;
    }
    assertTrue(stored / edits + " bytes for each edit", stored / edits <= 40_000);
  }

  @Test
  public void theDiskHasAtMostTwiceTheText() throws IOException {
    NewSegment saved = save(StoredText.NONE, texts.noise(500_000));
    for (int i = 0; i < 300; i++) {
      saved = save(saved.text(), texts.edited(saved.text().bytes()));
      collectGarbage(saved.ref());
      assertTrue(storedBytes() <= 2 * saved.text().bytes().length + 2 * Chunker.MAX_BYTES);
    }
  }

  @Test
  public void anUnchangedTextNeedsNoSegment() throws IOException {
    byte[] text = new Texts(1).json(100_000);
    StoredText saved = save(StoredText.NONE, text).text();
    assertEquals(Optional.empty(), NewSegment.of(NOTE, new SegmentId(7, 99), saved, text.clone()));
  }

  @Test
  public void aMissingOlderSegmentIsNamed() throws IOException {
    NewSegment first = save(StoredText.NONE, texts.json(100_000));
    NewSegment second = save(first.text(), texts.edited(first.text().bytes()));
    store.delete(NOTE, first.ref().id());
    SegmentMissingException missing =
        assertThrows(
            SegmentMissingException.class, () -> StoredText.read(store, NOTE, second.ref()));
    assertEquals(first.ref(), missing.segment());
    assertFalse(store.has(NOTE, first.ref()));
  }
}
