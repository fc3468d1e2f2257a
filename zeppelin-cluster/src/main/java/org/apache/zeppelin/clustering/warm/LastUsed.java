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
import org.apache.zeppelin.clustering.metadata.wire.LastUsedEntry;
import org.apache.zeppelin.clustering.metadata.wire.UsedInterpreter;

/** An interpreter that a user has used lately. The entry {@code last-used/<user>} lists them. */
public final class LastUsed {

  static final int KEPT = 4;
  private static final String PREFIX = Keys.LAST_USED_PREFIX;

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
    return listed(view.get(PREFIX + user))
        .map(used -> new LastUsed(used.getSettingId(), used.getClassName(), used.getNoteId()))
        .collect(Collectors.toList());
  }

  private static Stream<UsedInterpreter> listed(Optional<Entry> entry) {
    return entry.stream().flatMap(e -> e.getValue().getLastUsed().getInterpreters().stream());
  }

  /**
   * The commands that put this first in the user's list, which drops its oldest. None if it is in
   * the newer half, so that a note with two interpreters does not commit for each paragraph.
   */
  public List<Command> addTo(MetadataView view, String user) {
    Optional<Entry> entry = view.get(PREFIX + user);
    UsedInterpreter used = new UsedInterpreter(settingId, className, noteId);
    if (listed(entry).limit(KEPT / 2).anyMatch(used::equals)) {
      return List.of();
    }
    List<UsedInterpreter> all =
        Stream.concat(Stream.of(used), listed(entry))
            .distinct()
            .limit(KEPT)
            .collect(Collectors.toList());
    EntryValue value = EntryValue.lastUsed(new LastUsedEntry(all));
    return List.of(EntryCommands.set(PREFIX + user, EntryCommands.version(entry), value));
  }
}
