// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import com.google.gson.JsonObject;

/**
 * The owner's mark of a copy or a mirror before {@link OldFormats#LINEAGE}. It has a log index in
 * place of a moment, or nothing. Pure functions.
 *
 * <p>The stamp of a file from that time needs no reader: it is the first two words of a present
 * one.
 */
public final class OldMarks {

  private static final String INDEX = "index";

  private OldMarks() {}

  /** Returns the text of a moment without a life. */
  public static String moment(JsonObject mark) {
    return mark.has(INDEX) ? mark.get(INDEX).getAsString() : "0";
  }

  /** Keeps the index when such a mark is written again, with a question. */
  public static void addIndex(JsonObject mark, long index) {
    if (index > 0) {
      mark.addProperty(INDEX, index);
    }
  }
}
