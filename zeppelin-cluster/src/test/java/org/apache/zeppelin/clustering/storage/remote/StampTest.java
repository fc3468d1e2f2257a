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
import org.apache.zeppelin.clustering.storage.remote.CopyRule.Origin;
import org.junit.Test;

/** Who has written a file, as a later reader finds it. */
public class StampTest {

  private static final String NOTE =
      ("{\n  'paragraphs': [\n    {\n      'text': 'ä €'\n    }\n  ],\n  'name': 'a',\n"
              + "  'info': {\n    'clusterReceipts': 'abcdefghijkl:1'\n  },\n  'clusterJobs': {}\n}")
          .replace('\'', '"');

  private static String file() throws IOException {
    return Stamp.stamped("cluster", 7, "ID", "/a", NOTE.getBytes(UTF_8));
  }

  private static Origin origin(String file) {
    return Stamp.examine("cluster", 7, "ID", "/a", file).origin;
  }

  @Test
  public void ownFileHasTheTextOfTheNoteInAnyLayout() throws IOException {
    assertTrue(CharMatcher.ascii().matchesAllOf(file()));
    assertFalse(file().contains("clusterJobs") || file().contains("clusterReceipts"));
    assertEquals(Stamp.digest(NOTE), Stamp.digest(file()));
    assertEquals(Origin.OURS, origin(file()));
    assertEquals(Origin.OURS, origin(new Gson().fromJson(file(), JsonObject.class).toString()));
    assertEquals(Origin.NEWER, Stamp.examine("cluster", 6, "ID", "/a", file()).origin);
  }

  @Test
  public void editedMovedAndCopiedFilesAreThoseOfOthers() throws IOException {
    assertEquals(Origin.OUTSIDE, origin(file().replace("text", "title")));
    assertEquals(Origin.OUTSIDE, origin(file().replace("\"7 ", "\"6 ")));
    assertEquals(Origin.OUTSIDE, Stamp.examine("cluster", 7, "ID", "/b", file()).origin);
    assertEquals(Origin.OUTSIDE, Stamp.examine("cluster", 7, "OTHER", "/a", file()).origin);
    assertEquals(Origin.OUTSIDE, Stamp.examine("other", 7, "ID", "/a", file()).origin);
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
}
