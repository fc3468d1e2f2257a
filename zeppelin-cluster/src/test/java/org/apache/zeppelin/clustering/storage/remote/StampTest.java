// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.base.CharMatcher;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.outside.Moment;
import org.apache.zeppelin.clustering.storage.remote.CopyRule.Origin;
import org.junit.Test;

/** Who has written a file, as a later reader finds it. */
public class StampTest {

  private static final String NOTE =
      ("{\n  'paragraphs': [\n    {\n      'text': 'ä €'\n    }\n  ],\n  'name': 'a',\n"
              + "  'info': {\n    'clusterReceipts': 'abcdefghijkl:1'\n  },\n  'clusterJobs': {}\n}")
          .replace('\'', '"');

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final MetadataView view = metadata.local();

  private String file() throws IOException {
    return Stamp.stamped("cluster", Moment.of(view), 1, "ID", "/a", NOTE.getBytes(UTF_8));
  }

  private Origin origin(String file) {
    return Stamp.examine("cluster", view, "ID", "/a", file).origin;
  }

  @Test
  public void ownFileHasTheTextOfTheNoteInAnyLayout() throws IOException {
    assertTrue(CharMatcher.ascii().matchesAllOf(file()));
    assertFalse(file().contains("clusterJobs") || file().contains("clusterReceipts"));
    assertEquals(Stamp.digest(NOTE), Stamp.digest(file()));
    assertEquals(Origin.OURS, origin(file()));
    assertEquals(Origin.OURS, origin(new Gson().fromJson(file(), JsonObject.class).toString()));
  }

  @Test
  public void aLaterFileNeverBecomesOursAfterARollback() throws IOException {
    metadata.setOwners("ID");
    Moment later = Moment.of(metadata.local());
    String file = Stamp.stamped("cluster", later, 1, "ID", "/a", NOTE.getBytes(UTF_8));
    assertEquals(Origin.NEWER, origin(file));
    metadata.startFrom(view);
    assertEquals(
        Origin.OTHER_LINEAGE, Stamp.examine("cluster", metadata.local(), "ID", "/a", file).origin);
  }

  @Test
  public void aFileOfTheFormerReleaseStaysOursAfterTheUpgrade() {
    InMemoryMetadata upgraded = new InMemoryMetadata(OldFormats.SITES + 1);
    upgraded.apply(Commands.raise(Format.UNDERSTOOD, "test"));
    String hash = Stamp.hash("cluster\n1\nID\n" + Stamp.digest("{\"a\":1}") + "\n/a");
    String file = "{\"clusterCopy\":\"1 " + hash + "\",\"a\":1}";
    assertEquals(Origin.OURS, Stamp.examine("cluster", upgraded.local(), "ID", "/a", file).origin);
  }

  @Test
  public void editedMovedAndCopiedFilesAreThoseOfOthers() throws IOException {
    assertEquals(Origin.OUTSIDE, origin(file().replace("text", "title")));
    assertEquals(Origin.OTHER_LINEAGE, origin(file().replace("-1 ", "-0 ")));
    assertEquals(Origin.OUTSIDE, Stamp.examine("cluster", view, "ID", "/b", file()).origin);
    assertEquals(Origin.OUTSIDE, Stamp.examine("cluster", view, "OTHER", "/a", file()).origin);
    assertEquals(Origin.OUTSIDE, Stamp.examine("other", view, "ID", "/a", file()).origin);
  }

  @Test
  public void damagedFilesAreThoseOfOthers() throws IOException {
    for (int length = 1; length < file().length(); length++) {
      assertEquals(Origin.OUTSIDE, origin(file().substring(0, length)));
    }
    for (String text :
        List.of(
            file() + "}", "null", "[]", "{\"a\":\"\\uzzzz\"}", "{\"a\":" + "[".repeat(100_000))) {
      assertEquals(Origin.OUTSIDE, origin(text));
    }
    assertEquals(Origin.EMPTY, origin(" \n"));
  }

  @Test
  public void theFileOfAnotherClusterIsThatOfAProgramOnlyAfterAnEdit() throws IOException {
    Moment other = Moment.parse("0123456789ab-1000").orElseThrow();
    String file = Stamp.stamped("other", other, 1, "ID", "/moved", NOTE.getBytes(UTF_8));
    assertEquals(Origin.OTHER_LINEAGE, origin(file));
    assertEquals(Origin.OUTSIDE, origin(file.replace("text", "title")));
  }
}
