// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The folders that an administrator has opened for paragraphs. An empty list is a decision, unlike
 * the default. Immutable.
 */
public final class FolderList {

  /** The text of the default. */
  public static final String UNDECIDED = "undecided";

  /** The text of an empty list. Zeppelin ignores an empty value in zeppelin-site.xml. */
  public static final String NONE = "none";

  private static final String READ_ONLY = ":ro";

  private final boolean decided;
  private final SortedMap<Path, Boolean> writable = new TreeMap<>();

  /**
   * @param text such as {@code /data,/reference:ro}
   * @throws IllegalArgumentException if it is invalid
   */
  FolderList(String text) {
    this.decided = !text.equalsIgnoreCase(UNDECIDED);
    if (!decided || text.equalsIgnoreCase(NONE)) {
      return;
    }
    for (String entry : Types.words(text, ",")) {
      String name = entry.replaceFirst("(?i):r[ow]$", "");
      // Such a name has a wrong separator or mode.
      Types.require(name.startsWith("/") && !name.matches(".*([:;]|\\s/|\\p{Cntrl}).*"));
      boolean mode = !entry.regionMatches(true, name.length(), READ_ONLY, 0, READ_ONLY.length());
      Boolean earlier = writable.put(Path.of(name).normalize(), mode);
      Types.require(earlier == null || earlier == mode);
    }
  }

  public boolean isDecided() {
    return decided;
  }

  /** Whether each folder is writable. A folder comes before those inside it. */
  public SortedMap<Path, Boolean> folders() {
    return Collections.unmodifiableSortedMap(writable);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof FolderList && toString().equals(other.toString());
  }

  @Override
  public int hashCode() {
    return toString().hashCode();
  }

  @Override
  public String toString() {
    if (writable.isEmpty()) {
      return decided ? NONE : UNDECIDED;
    }
    return writable.entrySet().stream().map(FolderList::text).collect(Collectors.joining(","));
  }

  private static String text(Map.Entry<Path, Boolean> folder) {
    return folder.getKey() + (folder.getValue() ? "" : READ_ONLY);
  }
}
