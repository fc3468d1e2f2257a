// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.records.ReportLines;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sentences of one server for its administrators and peers. They are in the metadata, so that every
 * server can show them.
 */
public enum PublishedLines {
  /** See {@link InstallReport}. */
  REPORT(Schema.INSTALL_REPORTS),
  /** Settings that do not have the effect that they seem to have. */
  SETTINGS(Schema.SETTING_WARNINGS),
  /** Why logins are valid on this server only. */
  UNSHARED_LOGINS(Schema.UNSHARED_LOGINS),
  /** One number: the bytes of the largest note that the heap of the server allows. */
  NOTE_LIMIT(Schema.NOTE_LIMITS);

  private static final Logger LOGGER = LoggerFactory.getLogger(PublishedLines.class);
  private static final int SHOWN_LINES = 50;
  private static final int LINE_CHARS = 1_000;

  @SuppressWarnings("ImmutableEnumChecker") // A table does not change after its declaration.
  private final Table<ReportLines> table;

  PublishedLines(Table<ReportLines> table) {
    this.table = table;
  }

  /**
   * Commits the first lines if they have changed. After a failure, the next call tries again.
   *
   * @param file has all lines; empty if there is none
   */
  public void publish(Metadata metadata, String file, List<String> all) {
    List<String> shown =
        all.stream()
            .limit(SHOWN_LINES)
            .map(PublishedLines::line)
            .collect(Collectors.toCollection(ArrayList::new));
    if (all.size() > shown.size()) {
      shown.add("The report has " + Words.count(all.size() - shown.size(), "more line") + ".");
    }
    String server = metadata.serverId();
    try {
      metadata.update(
          table,
          metadata.local().row(table, server),
          row ->
              shown.equals(row.map(Row::value).map(ReportLines::lines).orElse(List.of()))
                  ? List.of()
                  : List.of(table.set(server, Row.versionOf(row), new ReportLines(file, shown))));
    } catch (MetadataException e) {
      LOGGER.debug("Lines not published table={}", table, e);
    }
  }

  /** Half of a code point would change in the metadata, and be committed for ever. */
  static String line(String sentence) {
    return Words.printable(sentence.substring(0, Math.min(sentence.length(), LINE_CHARS)))
        .replaceAll("\\p{Cs}", "?");
  }

  /** Returns the lines that a server has published; none if it has nothing to report. */
  public List<String> of(MetadataView view, String server) {
    return view.value(table, server).map(ReportLines::lines).orElse(List.of());
  }

  /** Returns the path of the file with all lines, on the machine of the server. */
  public String file(MetadataView view, String server) {
    return view.value(table, server).map(ReportLines::file).orElse("");
  }
}
