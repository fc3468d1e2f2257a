// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/**
 * Removes the numbers of pages from the JSON of a note that leaves the storage. All other
 * characters stay as they are, and a large note is copied only once.
 */
public final class PageReceipts {
  /** Within a text, JSON would escape these quotes. */
  private static final String KEY = "\"clusterReceipts\":";

  private static final String FIELD = "\\s{0,16}" + KEY + " ?\"(?:\\w{12}:\\d+ ?)+\"";
  private static final Pattern WITH_COMMA = Pattern.compile("," + FIELD + "|" + FIELD + "(,|\\s*)");

  /** More than the field needs on either side of its start. */
  private static final int REACH = 1_024;

  private PageReceipts() {}

  public static String leaveOut(String json) {
    return json.contains(KEY) ? WITH_COMMA.matcher(json).replaceFirst("") : json;
  }

  static byte[] leaveOut(byte[] json) {
    int at = Bytes.indexOf(json, KEY.getBytes(ISO_8859_1));
    if (at < 0) {
      return json;
    }
    int from = Math.max(0, at - REACH);
    int to = Math.min(json.length, at + REACH);
    byte[] rest = leaveOut(new String(json, from, to - from, ISO_8859_1)).getBytes(ISO_8859_1);
    return ByteBuffer.allocate(from + rest.length + json.length - to)
        .put(json, 0, from)
        .put(rest)
        .put(json, to, json.length - to)
        .array();
  }
}
