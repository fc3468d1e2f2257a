// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.regex.Pattern;

/** Up to 0.1.0, an import has left only its revisions. They tell what kind of file it had. */
public final class OldImports {

  private static final Pattern CELL = Pattern.compile("(%python|%md)?\\n");

  private OldImports() {}

  /**
   * Returns the name of the format, as a note records it today.
   *
   * @param newestFirst the messages of the note's revisions
   * @param message that of an import
   * @param imported the note in the revision of its last import
   */
  public static String format(List<String> newestFirst, String message, JsonObject imported) {
    if (!message.equals(newestFirst.get(newestFirst.size() - 1))) {
      return "NONE";
    }
    JsonArray paragraphs = imported.getAsJsonArray("paragraphs");
    for (JsonElement each : paragraphs) {
      if (!isCell(each.getAsJsonObject())) {
        return "UNKNOWN";
      }
    }
    return paragraphs.size() == 0 ? "UNKNOWN" : "IPYNB";
  }

  /** Only a converted cell has a result without a run. */
  private static boolean isCell(JsonObject paragraph) {
    return paragraph.has("results")
        && !paragraph.has("dateFinished")
        && paragraph.has("text")
        && CELL.matcher(paragraph.get("text").getAsString()).lookingAt();
  }
}
