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

/** The interpreters that a user has used lately, in the entry {@code last-used/<user>}. */
public final class LastUsed {

  static final int KEPT = 4;
  private static final String PREFIX = Keys.LAST_USED_PREFIX;

  private LastUsed() {}

  public static Set<String> users(MetadataView view) {
    return view.versions(PREFIX).keySet();
  }

  /** The id of the note is empty if the setting has the same session for all notes. */
  public static List<UsedInterpreter> of(MetadataView view, String user) {
    return listed(view.get(PREFIX + user)).collect(Collectors.toList());
  }

  private static Stream<UsedInterpreter> listed(Optional<Entry> entry) {
    return entry.stream().flatMap(e -> e.getValue().getLastUsed().getInterpreters().stream());
  }

  /**
   * The commands that put it first in the user's list, which drops its oldest. None if it is in the
   * newer half, so that a note with two interpreters does not commit for each paragraph.
   */
  public static List<Command> add(MetadataView view, String user, UsedInterpreter used) {
    Optional<Entry> entry = view.get(PREFIX + user);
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
