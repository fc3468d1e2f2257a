// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a test the blocks of code of a page, so that it runs what the reader would type. */
final class ManualPage {

  /** A heading, or a block with its indentation, language and text. */
  private static final Pattern PART =
      Pattern.compile("(?ms)^#+ ([^\n]+)$|^( *)```(\\w*)\n(.*?)^ *```$");

  private final String path;
  private final String text;

  private ManualPage(String path, String text) {
    this.path = path;
    this.text = text;
  }

  /** Reads a file such as {@code docs/containers.md}. */
  static ManualPage read(String path) throws IOException {
    return new ManualPage(path, Files.readString(Released.ROOT.resolve(path)));
  }

  /** The shell commands between this heading and the next one, block by block. */
  List<String> blocks(String heading) {
    return blocks(heading, "sh");
  }

  /** The same for another language. Fails if there is no such block. */
  List<String> blocks(String heading, String language) {
    List<String> blocks = new ArrayList<>();
    boolean below = false;
    for (Matcher part = PART.matcher(text); part.find(); ) {
      if (part.group(1) != null) {
        below = part.group(1).equals(heading);
      } else if (below && part.group(3).equals(language)) {
        blocks.add(part.group(4).replaceAll("(?m)^" + part.group(2), ""));
      }
    }
    assertFalse(path + " has no " + language + " below \"" + heading + "\"", blocks.isEmpty());
    return blocks;
  }
}
