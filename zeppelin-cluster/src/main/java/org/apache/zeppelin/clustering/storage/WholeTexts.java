// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.TextReader;

/**
 * Tells the stored texts of one note from those with a segment that is on no server. A text that
 * the note no longer needs can look lost, too. Checks each text once. For one thread.
 *
 * <p>Methods fail while a server that does not answer can have a missing segment.
 */
final class WholeTexts {
  private final Metadata metadata;
  private final TextReader reader;
  private final Map<ContentEntry, Boolean> checked = new HashMap<>();
  private final Set<SegmentRef> found = new HashSet<>();

  WholeTexts(Metadata metadata, TextReader reader) {
    this.metadata = metadata;
    this.reader = reader;
  }

  /** As {@link Pointers#readLists}, but leaves out a list that is lost. */
  List<StoredRevision> listed(ContentEntry pointer) throws IOException {
    ContentEntry lists = Pointers.segments(pointer);
    if (lists.isSetRevisions() && !isWhole(new ContentEntry(lists.getRevisions()))) {
      lists.unsetRevisions();
    }
    if (lists.isSetHistory() && !isWhole(new ContentEntry(lists.getHistory().getVersions()))) {
      lists.unsetHistory();
    }
    return Pointers.readLists(reader, lists);
  }

  /** The revisions and versions that are not lost, the newest last. */
  List<StoredRevision> history(ContentEntry pointer) throws IOException {
    List<StoredRevision> whole = new ArrayList<>();
    for (StoredRevision each : listed(pointer)) {
      if (isWhole(new ContentEntry(each.getNote()))) {
        whole.add(each);
      }
    }
    return whole;
  }

  boolean isWhole(ContentEntry pointer) throws IOException {
    if (!checked.containsKey(pointer)) {
      checked.put(pointer, check(pointer));
    }
    return checked.get(pointer);
  }

  private boolean check(ContentEntry pointer) throws IOException {
    try {
      for (SegmentRef segment : Pointers.needed(reader, pointer)) {
        if (!found.contains(segment)) {
          reader.segments(segment);
          found.add(segment);
        }
      }
      return true;
    } catch (NoCopyException e) {
      if (!e.isLoss(metadata.local())) {
        throw e;
      }
      return false;
    }
  }
}
