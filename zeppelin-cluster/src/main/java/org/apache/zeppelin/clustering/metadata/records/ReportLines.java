// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

import java.util.List;

/** Sentences of one server for its administrators. */
public final class ReportLines {

  private final String file;
  private final List<String> lines;

  public ReportLines(String file, List<String> lines) {
    this.file = file;
    this.lines = List.copyOf(lines);
  }

  /** The path of the whole report on that server; empty if there is none. */
  public String file() {
    return file;
  }

  public List<String> lines() {
    return lines;
  }
}
