// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sentences of one server for its administrators and peers. They are in the metadata, so that every
 * server can show them.
 */
public enum PublishedLines {
  /** See {@link InstallReport}. */
  REPORT(Keys.LOCK_PREFIX + "report/"),
  /** Settings that do not have the effect that they seem to have. */
  SETTINGS(Keys.LOCK_PREFIX + "settings/"),
  /** Why logins are valid on this server only. Needs {@code Format.SITES}. */
  UNSHARED_LOGINS(Keys.LOCK_PREFIX + "unshared-logins/"),
  /** One number: the bytes of the largest note that the heap of the server allows. */
  NOTE_LIMIT(Keys.LOCK_PREFIX + "note-limit/");

  private static final Logger LOGGER = LoggerFactory.getLogger(PublishedLines.class);
  private static final int SHOWN_LINES = 50;
  private static final int LINE_CHARS = 1_000;

  private final String prefix;

  PublishedLines(String prefix) {
    this.prefix = prefix;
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
    String key = key(metadata.serverId());
    EntryValue value = EntryValue.lock(new LockEntry(file, String.join("\n", shown)));
    try {
      metadata.update(
          metadata.local().get(key),
          entry ->
              shown.equals(entry.map(PublishedLines::linesOf).orElse(List.of()))
                  ? List.of()
                  : List.of(EntryCommands.set(key, EntryCommands.version(entry), value)));
    } catch (MetadataException e) {
      LOGGER.debug("Lines not published key={}", key, e);
    }
  }

  /** Half of a code point would change in the metadata, and be committed for ever. */
  static String line(String sentence) {
    return Words.printable(sentence.substring(0, Math.min(sentence.length(), LINE_CHARS)))
        .replaceAll("\\p{Cs}", "?");
  }

  /** Returns the lines that a server has published; none if it has nothing to report. */
  public List<String> of(MetadataView view, String server) {
    return view.get(key(server)).map(PublishedLines::linesOf).orElse(List.of());
  }

  /** Returns the path of the file with all lines, on the machine of the server. */
  public String file(MetadataView view, String server) {
    return view.read(key(server), entry -> entry.getValue().getLock().getOwner()).orElse("");
  }

  /**
   * The entry locks nothing: its two texts are the path and the lines. Every format can store it.
   */
  private String key(String server) {
    return prefix + server;
  }

  private static List<String> linesOf(Entry entry) {
    return entry.getValue().getLock().getOwnerSession().lines().collect(Collectors.toList());
  }
}
