// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.apache.zeppelin.clustering.heap.Streamed;

/**
 * Leaves fields out of a stored note without parsing it, so the note can be damaged and of any
 * length. It relies on Zeppelin's layout: each field begins a line, with two spaces for each level.
 * For one thread.
 */
public final class FieldFilter extends OutputStream {

  /** The receipts of pages, in the map {@code info}. */
  public static final String RECEIPTS = "    \"clusterReceipts\":";

  /** The records of the jobs that have not ended. */
  public static final String JOBS = "  \"clusterJobs\":";

  private static final int HEAD_CHARS = 64;

  private final List<String> fields;
  private final OutputStream out;

  /** The start of the line, until it is known whether the line stays. */
  private final StringBuilder head = new StringBuilder();

  /** The comma and line break after the last line that stays. The last field has no comma. */
  private final StringBuilder separator = new StringBuilder();

  private final byte[] buffer = new byte[8_192];
  private int buffered;
  private boolean inHead = true;

  /** The indent of the field that is being left out; otherwise empty. */
  private String skipped = "";

  private FieldFilter(List<String> fields, OutputStream out) {
    this.fields = fields;
    this.out = out;
  }

  /**
   * @param fields the starts of their first lines, such as {@link #RECEIPTS}
   */
  public static Streamed.Producer without(List<String> fields, Streamed.Producer json) {
    return out -> {
      FieldFilter filter = new FieldFilter(fields, out);
      json.writeTo(filter);
      filter.endHead();
      filter.putSeparator();
      out.write(filter.buffer, 0, filter.buffered);
    };
  }

  @Override
  public void write(byte[] part, int offset, int length) throws IOException {
    for (int i = offset; i < offset + length; i++) {
      write(part[i]);
    }
  }

  @Override
  public void write(int one) throws IOException {
    char c = (char) (one & 0xff);
    if (inHead) {
      head.append(c);
      if (c == '\n' || head.length() == HEAD_CHARS) {
        endHead();
      }
    } else {
      pass(c);
    }
    inHead |= c == '\n';
  }

  private void endHead() throws IOException {
    String line = head.toString();
    head.setLength(0);
    inHead = false;
    if (!skipped.isEmpty() && line.startsWith(skipped.substring(2) + "}")) {
      if (separator.indexOf(",") == 0) {
        separator.deleteCharAt(0);
      }
      skipped = "";
    } else if (skipped.isEmpty() || line.startsWith(skipped + '"')) {
      skipped =
          fields.stream().anyMatch(line::startsWith) ? line.substring(0, line.indexOf('"')) : "";
    }
    for (int i = 0; i < line.length(); i++) {
      pass(line.charAt(i));
    }
  }

  private void pass(char c) throws IOException {
    if (!skipped.isEmpty()) {
      return;
    }
    if ((c == ',' || c == '\r' || c == '\n') && separator.length() < HEAD_CHARS) {
      separator.append(c);
    } else {
      if (separator.length() > 0) {
        putSeparator();
      }
      put(c);
    }
  }

  private void putSeparator() throws IOException {
    for (int i = 0; i < separator.length(); i++) {
      put(separator.charAt(i));
    }
    separator.setLength(0);
  }

  private void put(char c) throws IOException {
    if (buffered == buffer.length) {
      out.write(buffer);
      buffered = 0;
    }
    buffer[buffered++] = (byte) c;
  }
}
