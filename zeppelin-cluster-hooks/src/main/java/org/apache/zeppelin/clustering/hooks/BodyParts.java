// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The body of a REST answer in parts, so that no server needs a copy of all of it. */
public interface BodyParts {

  /** The size of the parts of a text. */
  int PART_CHARS = 256 * 1024;

  /** The length of all parts together. */
  long bytes();

  /** At least 1. */
  int count();

  /** The first part has the number 0. The body may be gone after the last one was read. */
  byte[] part(int number) throws IOException;

  default void writeTo(OutputStream out) throws IOException {
    for (int number = 0; number < count(); number++) {
      out.write(part(number));
    }
  }

  /** For callers that cannot use parts. */
  default byte[] whole() throws IOException {
    byte[] whole = new byte[Math.toIntExact(bytes())];
    int end = 0;
    for (int number = 0; number < count(); number++) {
      byte[] part = part(number);
      System.arraycopy(part, 0, whole, end, part.length);
      end += part.length;
    }
    return whole;
  }

  /** A text in UTF-8. Each part is encoded when it is read. Immutable. */
  final class Text implements BodyParts {
    private final String text;
    private final List<Integer> bounds = new ArrayList<>(List.of(0));
    private final long bytes;

    public Text(String text) {
      this.text = text;
      long sum = 0;
      int end = 0;
      do {
        end += Math.min(PART_CHARS, text.length() - end);
        if (end < text.length() && Character.isLowSurrogate(text.charAt(end))) {
          end++;
        }
        bounds.add(end);
        sum += part(count() - 1).length;
      } while (end < text.length());
      this.bytes = sum;
    }

    @Override
    public long bytes() {
      return bytes;
    }

    @Override
    public int count() {
      return bounds.size() - 1;
    }

    @Override
    public byte[] part(int number) {
      return text.substring(bounds.get(number), bounds.get(number + 1))
          .getBytes(StandardCharsets.UTF_8);
    }
  }
}
