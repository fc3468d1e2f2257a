// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LastUsedEntry;
import org.apache.zeppelin.clustering.metadata.wire.UsedInterpreter;

/** The interpreters that a user has used lately, in the entry {@code last-used/<user>}. */
public final class LastUsed {

  static final int KEPT = 4;

  private LastUsed() {}

  public static Set<String> users(MetadataView view) {
    return view.versions(Schema.LAST_USED).keySet();
  }

  /** The id of the note is empty if the setting has the same session for all notes. */
  public static List<UsedInterpreter> of(MetadataView view, String user) {
    return listed(view.row(Schema.LAST_USED, user)).collect(Collectors.toList());
  }

  private static Stream<UsedInterpreter> listed(Optional<Row<LastUsedEntry>> entry) {
    return entry.stream().flatMap(e -> e.value().getInterpreters().stream());
  }

  /**
   * The commands that put it first in the user's list, which drops its oldest. None if it is in the
   * newer half, so that a note with two interpreters does not commit for each paragraph.
   */
  public static List<Command> add(MetadataView view, String user, UsedInterpreter used) {
    Optional<Row<LastUsedEntry>> entry = view.row(Schema.LAST_USED, user);
    if (listed(entry).limit(KEPT / 2).anyMatch(used::equals)) {
      return List.of();
    }
    List<UsedInterpreter> all =
        Stream.concat(Stream.of(used), listed(entry))
            .distinct()
            .limit(KEPT)
            .collect(Collectors.toList());
    return List.of(Schema.LAST_USED.set(user, Row.versionOf(entry), new LastUsedEntry(all)));
  }
}
