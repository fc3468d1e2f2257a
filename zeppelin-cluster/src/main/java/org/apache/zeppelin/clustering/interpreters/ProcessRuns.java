// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.cache.CacheBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.rpc.wire.RunParam;

/**
 * Stores which paragraphs run or recently ran in each interpreter process, and for which user. A
 * process may send events only about these paragraphs. Entries are kept after a run, because output
 * can arrive late. When there are too many, the least recently used ones are dropped. Thread-safe.
 */
public final class ProcessRuns {

  private static final String WHOLE_NOTE = "";

  private final int runsPerGroup;

  /** The user of each run, by the ids of note and paragraph, in the process of each group. */
  private final Map<String, Map<List<String>, String>> groups;

  ProcessRuns(int groups, int runsPerGroup) {
    this.runsPerGroup = runsPerGroup;
    this.groups =
        CacheBuilder.newBuilder()
            .maximumSize(groups)
            .<String, Map<List<String>, String>>build()
            .asMap();
  }

  synchronized void started(RunParam run) {
    String id = run.getProcess().getInterpreterGroupId();
    Map<List<String>, String> userByRun =
        groups.getOrDefault(id, new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true));
    groups.put(id, userByRun);
    String user = run.isSetUserName() ? run.getUserName() : "";
    userByRun.put(List.of(run.getNoteId(), run.getParagraphId()), user);
    userByRun.put(List.of(run.getNoteId(), WHOLE_NOTE), user);
    while (userByRun.size() > runsPerGroup) {
      userByRun.remove(userByRun.keySet().iterator().next());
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
        .map(Map.Entry::getValue)
        .filter(user -> !user.isEmpty())
        .reduce((earlier, later) -> later);
  }

  /** The notes that run or recently ran something in the process, the last one first. */
  public List<String> notesOf(String interpreterGroupId) {
    return notesOf(interpreterGroupId, WHOLE_NOTE);
  }

  /** The same for one paragraph, whose id the copies of a note share. */
  public synchronized List<String> notesOf(String interpreterGroupId, String paragraphId) {
    List<String> notes = new ArrayList<>();
    for (List<String> run : runs(interpreterGroupId).keySet()) {
      if (run.get(1).equals(paragraphId)) {
        notes.add(0, run.get(0));
      }
    }
    return notes;
  }

  /** All users for whom the process runs or recently ran paragraphs. */
  public synchronized Set<String> usersOf(String interpreterGroupId) {
    Set<String> users = new HashSet<>(runs(interpreterGroupId).values());
    users.remove("");
    return users;
  }

  private Map<List<String>, String> runs(String interpreterGroupId) {
    return groups.getOrDefault(interpreterGroupId, Map.of());
  }
}
