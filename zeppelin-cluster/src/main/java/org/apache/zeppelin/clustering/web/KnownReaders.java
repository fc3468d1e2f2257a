// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;

/**
 * Selects the notes that a user could read at the time of a state of the metadata. Used only to
 * show this same state while the latest permissions cannot be read.
 */
final class KnownReaders {

  private KnownReaders() {}

  static Collection<String> readable(
      MetadataView view, Collection<String> noteIds, Set<String> names) {
    return noteIds.stream()
        .filter(
            id ->
                view.read(Keys.permission(id), e -> mayRead(e.getValue().getPermission(), names))
                    .orElse(false))
        .collect(Collectors.toList());
  }

  /** An empty list of readers allows everybody. */
  private static boolean mayRead(PermissionEntry note, Set<String> names) {
    return note.getReaders().isEmpty()
        || Stream.of(note.getReaders(), note.getRunners(), note.getWriters(), note.getOwners())
            .anyMatch((List<String> allowed) -> !Collections.disjoint(allowed, names));
  }
}
