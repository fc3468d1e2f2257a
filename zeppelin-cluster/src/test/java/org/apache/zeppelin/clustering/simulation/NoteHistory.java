// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.common.collect.Sets;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * Follows the committed texts and revisions of one note in own storage, and checks them.
 *
 * <ul>
 *   <li>A new text comes from the present owner, and has all changes of the former text, each once.
 *   <li>Whatever is acknowledged or read was committed before.
 *   <li>A revision keeps its text. An automatic version is the text that its commit replaces.
 *   <li>What the text and the revisions need is flushed on a majority, and no server deletes it.
 * </ul>
 */
final class NoteHistory {

  private final Scheduler scheduler = Scheduler.current();
  private final String id;
  private final ServerDisks disks;

  /** The claims under which each text was given to the storage. */
  private final Map<HashCode, Set<Long>> authors = new HashMap<>();

  /** The last version of the pointer that had each text. */
  private final Map<HashCode, Long> versions = new HashMap<>();

  private final Map<String, HashCode> revisions = new TreeMap<>();
  private final Set<Path> ofText = new HashSet<>();
  private final Set<Path> ofList = new HashSet<>();
  private final Set<Path> ofRevisions = new HashSet<>();
  private final Set<Path> ofAutomatic = new HashSet<>();
  private final Map<String, Set<Path>> automatic = new HashMap<>();
  private ContentEntry pointer = new ContentEntry();
  private int revising;
  private byte[] base;
  private HashCode sum;
  private NoteText text = new NoteText();

  NoteHistory(String id, ServerDisks disks) {
    this.id = id;
    this.disks = disks;
  }

  private static HashCode sum(byte[] bytes) {
    return Hashing.murmur3_128().hashBytes(bytes);
  }

  void serialized(byte[] bytes, long claim) {
    authors.computeIfAbsent(sum(bytes), any -> new HashSet<>()).add(claim);
  }

  /** Checks a new version of the pointer, and returns its text. */
  NoteText committed(MetadataView view) throws IOException {
    ContentEntry former = pointer;
    pointer = view.get(Keys.content(id)).orElseThrow().getValue().getContent();
    long claim = view.version(Keys.note(id));
    if (pointer.isSetHistory() && !pointer.getHistory().equals(former.getHistory())) {
      versioned(former);
    }
    boolean newSegment = !pointer.getNote().equals(former.getNote());
    if (newSegment) {
      base = disks.read(id, pointer.getNote(), ofText);
      ofText.forEach(disks::requireMajority);
      if (ofText.size() > 1) {
        Covered.SEGMENT_THAT_NEEDS_OLDER_ONES.count();
      }
    }
    byte[] bytes = Pointers.text(pointer, base);
    HashCode formerSum = sum;
    sum = sum(bytes);
    if (!sum.equals(formerSum)) {
      changed(NoteText.of(bytes), claim);
      if (pointer.isSetPatch()) {
        Covered.PATCH.count();
      } else if (newSegment && former.isSetNote()) {
        Covered.SAVED_SEGMENT.count();
      }
    } else if (newSegment && former.isSetPatch()) {
      countFold(claim, former.bufferForPatch().remaining());
    }
    versions.put(sum, view.version(Keys.content(id)));
    if (!Objects.equals(pointer.getRevisions(), former.getRevisions())) {
      revised();
    }
    return text;
  }

  private void versioned(ContentEntry former) throws IOException {
    for (StoredRevision each :
        Pointers.revisions(disks.read(id, pointer.getHistory().getVersions(), ofAutomatic))) {
      if (automatic.putIfAbsent(each.getId(), Set.copyOf(ofText)) == null) {
        require(
            each.getNote().equals(former.getNote())
                && Objects.equals(each.bufferForPatch(), former.bufferForPatch()),
            "has a version that is not the replaced text");
      }
      ofAutomatic.addAll(automatic.get(each.getId()));
    }
    ofAutomatic.forEach(disks::requireMajority);
  }

  private void countFold(long claim, int patchBytes) {
    if (claim == 0) {
      Covered.FOLD_BY_LEADER.count();
    } else if (revising > 0) {
      Covered.FOLD_FOR_A_REVISION.count();
    } else if (patchBytes > Patch.MAX_BYTES / 4) {
      Covered.FOLD_OF_A_LONG_PATCH.count();
    }
  }

  /** Runs a request for a revision, whose fold must not count as one in the background. */
  void whileRevising(OwnerAction request) throws IOException {
    revising++;
    try {
      request.run();
    } finally {
      revising--;
    }
  }

  private void changed(NoteText next, long claim) {
    List<String> faults = new ArrayList<>();
    if (!next.changes.containsAll(text.changes)) {
      faults.add("has lost the changes " + Sets.difference(text.changes, next.changes));
    }
    if (!next.doubled.isEmpty()) {
      faults.add("has doubled the changes " + next.doubled);
    }
    if (!authors.getOrDefault(sum, Set.of()).contains(claim)) {
      faults.add("has got a text that is not from its present owner");
    }
    require(faults.isEmpty(), String.join(", and ", faults));
    text = next;
  }

  private void revised() throws IOException {
    require(pointer.isSetRevisions(), "has lost its revisions");
    Set<String> listed = new HashSet<>();
    for (StoredRevision each : Pointers.revisions(disks.read(id, pointer.getRevisions(), ofList))) {
      listed.add(each.getId());
      if (revisions.putIfAbsent(each.getId(), sum) == null) {
        ofRevisions.addAll(ofText);
        Covered.REVISION.count();
      }
    }
    require(listed.equals(revisions.keySet()), "has lost a revision");
    ofList.forEach(disks::requireMajority);
  }

  void acknowledged(String change) {
    require(text.changes.contains(change), "lacks the acknowledged change " + change);
  }

  void acknowledged(StoredRevision revision) {
    require(revisions.containsKey(revision.getId()), "lacks an acknowledged revision");
  }

  /** Checks what a server has read after it had applied this version of the pointer. */
  void read(byte[] bytes, long version) {
    require(
        versions.getOrDefault(sum(bytes), -1L) >= version,
        "was read with an outdated or uncommitted text");
  }

  void read(byte[] bytes, String revision) {
    require(sum(bytes).equals(revisions.get(revision)), "has another text in revision " + revision);
  }

  void deleted(Path segment) {
    require(
        !ofRevisions.contains(segment) && !ofAutomatic.contains(segment),
        "has a revision that needs the deleted " + segment);
    require(!needed().contains(segment), "needs the deleted " + segment);
    Covered.DELETED_SEGMENT.count();
  }

  Set<Path> needed() {
    return Sets.union(Sets.union(ofRevisions, ofAutomatic), Sets.union(ofText, ofList));
  }

  List<String> revisions() {
    return List.copyOf(revisions.keySet());
  }

  boolean hasPatch() {
    return pointer.isSetPatch();
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      scheduler.broken("Note " + id + " " + otherwise);
    }
  }
}
