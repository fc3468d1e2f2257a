// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which server writes the copy, and what it reports. Each read returns a new object, which the
 * caller may change.
 */
public final class CopyWriterState {
  /** Of the writer; empty after it has resigned. */
  public String session = "";

  public String server = "";

  /** True when the writer has done all that it found at its election. */
  public boolean proven;

  public long elections;

  /** Where the copy is; empty until a majority of the voters has named the same location. */
  public String location = "";

  /** The log index of its last move or take-over, or 0. Records up to it are void. */
  public long movedIndex;

  /** The other locations that servers have in their settings, by server. */
  public Map<String, String> elsewhere = new TreeMap<>();

  /** The servers that have resigned since the copy last worked. */
  public Set<String> failed = new TreeSet<>();

  /** What cannot be written, with the cause. */
  public List<String> problems = List.of();

  /** The first of the files that other programs have changed, and their number. */
  public List<String> outside = List.of();

  public int outsideCount;
}
