// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Date;
import java.util.concurrent.FutureTask;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.search.LuceneSearch;
import org.junit.Test;

/** Concurrent writes to a real Lucene index. */
public class IndexWritesTest {

  private static Paragraph paragraph(String text) {
    Paragraph paragraph = mock(Paragraph.class);
    when(paragraph.getId()).thenReturn("p");
    when(paragraph.getText()).thenReturn(text);
    when(paragraph.getDateCreated()).thenReturn(new Date(0));
    return paragraph;
  }

  @Test
  public void aSlowWriteDoesNotReplaceANewerText() throws Exception {
    LuceneSearch index = new LuceneSearch(mock(ZeppelinConfiguration.class));
    IndexWrites writes = new IndexWrites(task -> {});
    Paragraph filled = paragraph("okapi");
    FutureTask<Void> newer =
        new FutureTask<>(
            () -> {
              writes.update(index, "note", "name", filled);
              return null;
            });
    Paragraph empty = paragraph("");
    // Zeppelin reads the title after the text.
    when(empty.getTitle())
        .thenAnswer(
            call -> {
              Thread other = new Thread(newer);
              other.start();
              while (other.isAlive() && other.getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
              }
              return null;
            });
    try {
      writes.update(index, "note", "name", empty);
      newer.get();
      writes.commit();
      assertEquals(1, index.query("okapi").size());
    } finally {
      index.close();
    }
  }
}
