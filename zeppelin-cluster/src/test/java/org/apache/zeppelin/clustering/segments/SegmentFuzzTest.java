// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fuzz.Heap;
import org.apache.zeppelin.clustering.fuzz.Inputs;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Reads a note from files with damaged bytes. */
public class SegmentFuzzTest {

  private static final String NOTE = "2A94M5J1Z";
  private static final int KEPT_MEGABYTES = 32;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private SegmentStore store;
  private NewSegment older;
  private NewSegment newest;

  @Before
  public void save() throws Exception {
    store = new SegmentStore(folder.getRoot().toPath().resolve("notes"), 0);
    // Three chunks, of which the second is edited. Each input is hashed, so more only cost time.
    byte[] text = new Texts(1).json(17_000);
    older = NewSegment.of(NOTE, new SegmentId(7, 1), StoredText.NONE, text).get();
    assertEquals(3, older.text().text().count());
    byte[] edited = text.clone();
    edited[older.text().text().start(1)]++;
    newest = NewSegment.of(NOTE, new SegmentId(7, 2), older.text(), edited).get();
    store.write(NOTE, older);
    store.write(NOTE, newest);
    assertEquals(List.of(older.ref()), store.older(NOTE, newest.ref()));
  }

  private Path file(NewSegment segment) {
    return folder.getRoot().toPath().resolve("notes/" + NOTE + "/" + segment.ref());
  }

  private void damage(NewSegment segment) throws Exception {
    Inputs inputs = new Inputs(List.of(segment.content()));
    Heap heap = new Heap();
    int read = 0;
    while (inputs.hasNext()) {
      Files.write(file(segment), inputs.next());
      try {
        assertArrayEquals(
            newest.text().bytes(), StoredText.read(store, NOTE, newest.ref()).bytes());
        read++;
      } catch (SegmentMissingException e) {
        assertEquals(segment.ref(), e.segment());
      }
    }
    assertTrue(read < inputs.given());
    heap.assertGrewByAtMost(KEPT_MEGABYTES);
  }

  @Category(Slow.class)
  @Test
  public void aNoteWhoseNewestSegmentIsDamagedIsReadCorrectlyOrTheSegmentIsMissing()
      throws Exception {
    damage(newest);
  }

  @Category(Slow.class)
  @Test
  public void aNoteWhoseOlderSegmentIsDamagedIsReadCorrectlyOrTheSegmentIsMissing()
      throws Exception {
    damage(older);
  }

  /** A server of the cluster could write such a segment. Reading it must at least do no harm. */
  @Category(Slow.class)
  @Test
  public void aDamagedSegmentWithCorrectChecksumsIsReadOrRefused() throws Exception {
    // Without its last chunk, the text needs no new one, and the segment is only a manifest.
    byte[] text = older.text().bytes();
    byte[] shorter = Arrays.copyOf(text, older.text().text().start(2));
    NewSegment manifest = NewSegment.of(NOTE, newest.ref().id(), older.text(), shorter).get();
    Inputs inputs = new Inputs(List.of(newest.content(), manifest.content()));
    Heap heap = new Heap();
    int read = 0;
    while (inputs.hasNext()) {
      if (!store.has(NOTE, older.ref())) {
        // The last manifest had a wrong length of this segment, so it was set aside.
        store.write(NOTE, older);
      }
      byte[] bytes = Damage.withSum(inputs.next());
      if (bytes.length == 0) {
        continue;
      }
      Files.write(file(newest), bytes);
      try {
        StoredText.read(store, NOTE, Damage.ref(newest.ref().id(), bytes));
        read++;
      } catch (IOException e) {
        assertTrue(e.getMessage(), e.getMessage().contains(NOTE));
      }
    }
    assertTrue(read > 0 && read < inputs.given());
    heap.assertGrewByAtMost(KEPT_MEGABYTES);
  }
}
