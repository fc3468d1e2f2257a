// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RunParam;

/**
 * Stores which paragraphs run or recently ran in each interpreter process, and for which user. A
 * process may send events only about these paragraphs. Entries are kept after a run, because output
 * can arrive late. When there are too many, the least recently used ones are dropped. Thread-safe.
 */
public final class ProcessRuns {

  private static final String WHOLE_NOTE = "";

  private final int runsPerGroup;

  /** Each run, by the ids of note and paragraph, in the processes of each group. */
  private final Map<String, Map<List<String>, Run>> groups;

  private static final class Run {
    final String user;
    final long epoch;

    Run(RunParam run) {
      this.user = run.isSetUserName() ? run.getUserName() : "";
      this.epoch = run.getProcess().getEpoch();
    }
  }

  ProcessRuns(int groups, int runsPerGroup) {
    this.runsPerGroup = runsPerGroup;
    this.groups =
        CacheBuilder.newBuilder()
            .maximumSize(groups)
            .<String, Map<List<String>, Run>>build()
            .asMap();
  }

  synchronized void started(RunParam run) {
    String id = run.getProcess().getInterpreterGroupId();
    Map<List<String>, Run> runs =
        groups.getOrDefault(id, new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true));
    groups.put(id, runs);
    Run latest = new Run(run);
    runs.put(List.of(run.getNoteId(), run.getParagraphId()), latest);
    runs.put(List.of(run.getNoteId(), WHOLE_NOTE), latest);
    while (runs.size() > runsPerGroup) {
      runs.remove(runs.keySet().iterator().next());
    }
  }

  /**
   * True if the process runs or recently ran the paragraph.
   *
   * @param paragraphId empty for any paragraph of the note
   */
  public synchronized boolean ran(String interpreterGroupId, String noteId, String paragraphId) {
    return runs(interpreterGroupId).get(List.of(noteId, paragraphId)) != null;
  }

  /** The last user for whom the process has run the paragraph. Copies of a note share its ids. */
  public synchronized Optional<String> userOf(String interpreterGroupId, String paragraphId) {
    return runs(interpreterGroupId).entrySet().stream()
        .filter(run -> run.getKey().get(1).equals(paragraphId))
        .map(run -> run.getValue().user)
        .filter(user -> !user.isEmpty())
        .reduce((earlier, later) -> later);
  }

  /** The notes that run or recently ran something in the process, the last one first. */
  public List<String> notesOf(String interpreterGroupId) {
    return notesOf(interpreterGroupId, WHOLE_NOTE);
  }

  /** The same for one paragraph, whose id the copies of a note share. */
  public synchronized List<String> notesOf(String interpreterGroupId, String paragraphId) {
    return notes(runs(interpreterGroupId), paragraphId);
  }

  private static List<String> notes(Map<List<String>, Run> runs, String paragraphId) {
    List<String> notes = new ArrayList<>();
    for (List<String> run : runs.keySet()) {
      if (run.get(1).equals(paragraphId)) {
        notes.add(0, run.get(0));
      }
    }
    return notes;
  }

  /** All users for whom the process runs or recently ran paragraphs. */
  public synchronized Set<String> usersOf(String interpreterGroupId) {
    return users(runs(interpreterGroupId));
  }

  /** The users of this process, without those of earlier processes of its group. */
  public synchronized Set<String> usersIn(ProcessRef process) {
    return users(runsIn(process));
  }

  /** The same for the notes, the last one first. */
  public synchronized List<String> notesIn(ProcessRef process) {
    return notes(runsIn(process), WHOLE_NOTE);
  }

  private static Set<String> users(Map<List<String>, Run> runs) {
    Set<String> users = new HashSet<>();
    runs.values().forEach(run -> users.add(run.user));
    users.remove("");
    return users;
  }

  private Map<List<String>, Run> runsIn(ProcessRef process) {
    return Maps.filterValues(
        runs(process.getInterpreterGroupId()), run -> run.epoch == process.getEpoch());
  }

  private Map<List<String>, Run> runs(String interpreterGroupId) {
    return groups.getOrDefault(interpreterGroupId, Map.of());
  }
}
