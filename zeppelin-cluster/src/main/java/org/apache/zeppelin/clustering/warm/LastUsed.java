// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;

/** An interpreter that a user has used lately. The entry {@code lock/used/<user>} lists them. */
public final class LastUsed {

  static final int KEPT = 4;
  private static final String PREFIX = Keys.LOCK_PREFIX + "used/";

  private final String settingId;
  private final String className;
  private final String noteId;

  /**
   * @param noteId empty if the setting has the same session for all notes
   */
  public LastUsed(String settingId, String className, String noteId) {
    this.settingId = settingId;
    this.className = className;
    this.noteId = noteId;
  }

  public String settingId() {
    return settingId;
  }

  public String className() {
    return className;
  }

  public String noteId() {
    return noteId;
  }

  public static Set<String> users(MetadataView view) {
    return view.versions(PREFIX).keySet();
  }

  public static List<LastUsed> of(MetadataView view, String user) {
    return lines(view.get(PREFIX + user))
        .map(line -> line.split("\t", -1))
        .filter(fields -> fields.length == 3)
        .map(fields -> new LastUsed(fields[0], fields[1], fields[2]))
        .collect(Collectors.toList());
  }

  private static Stream<String> lines(Optional<Entry> entry) {
    return entry.stream().flatMap(e -> e.getValue().getLock().getOwner().lines());
  }

  /**
   * The commands that put this first in the user's list, which drops its oldest. None if it is in
   * the newer half, so that a note with two interpreters does not commit for each paragraph.
   */
  public List<Command> addTo(MetadataView view, String user) {
    Optional<Entry> entry = view.get(PREFIX + user);
    String line = String.join("\t", settingId, className, noteId);
    if (lines(entry).limit(KEPT / 2).anyMatch(line::equals)) {
      return List.of();
    }
    String text =
        Stream.concat(Stream.of(line), lines(entry))
            .distinct()
            .limit(KEPT)
            .collect(Collectors.joining("\n"));
    EntryValue value = EntryValue.lock(new LockEntry(text, ""));
    return List.of(EntryCommands.set(PREFIX + user, EntryCommands.version(entry), value));
  }
}
