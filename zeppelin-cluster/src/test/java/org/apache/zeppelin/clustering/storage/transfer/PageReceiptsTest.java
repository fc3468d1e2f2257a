// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.Test;

/** An exported note equals one that no page has changed. */
public class PageReceiptsTest {
  @Test
  public void onlyTheFieldIsLeftOut() {
    String numbers = " 0123456789ab:123456".repeat(16).strip();
    String text = "ä".repeat(999) + ", \"clusterReceipts\": \"" + numbers + "\"";
    for (Gson gson : List.of(new Gson(), new GsonBuilder().setPrettyPrinting().create())) {
      for (String others : List.of("", "a", "z", "az")) {
        Map<String, Object> info = new TreeMap<>();
        others.chars().forEach(key -> info.put(Character.toString(key), true));
        Map<String, Object> note = new TreeMap<>(Map.of("a", text, "info", info, "z", text));
        String without = gson.toJson(note);
        info.put("clusterReceipts", numbers);
        assertEquals(without, PageReceipts.leaveOut(gson.toJson(note)));
        assertArrayEquals(
            NoteFiles.ascii(without.getBytes(UTF_8)),
            NoteFiles.exported(gson.toJson(note).getBytes(UTF_8)));
      }
    }
  }
}
