// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.metadata.Membership;

/** Decides from one comparison whether a server has the cluster's {@link SharedFolder}. Pure. */
final class FolderVote {

  /** What the server does with its folder. */
  enum Verdict {
    /** It marks the folder if need be, and uses it. */
    SHARED,
    /** The folder can be an empty mount point. */
    UNMARKED,
    /** The folder can be a copy, which has the mark too. */
    OUTVOTED,
    /** The former verdict stays. */
    UNDECIDED
  }

  /** The servers that have this folder, including this one. */
  final Set<String> same = new TreeSet<>();

  /** The servers that have another folder with a mark. Empty mount points have no vote. */
  final Set<String> rivals = new TreeSet<>();

  private final int members;
  private final boolean complete;

  /**
   * @param complete see {@link ProbeBoard.Reply#complete}
   */
  FolderVote(String self, int members, boolean complete) {
    this.members = members;
    this.complete = complete;
    same.add(self);
  }

  /**
   * @param markedBefore see {@link SharedFolder#wasMarked}
   */
  Verdict withoutMark(boolean markedBefore) {
    // The servers of one machine also share its empty mount point.
    boolean proven = !markedBefore || same.stream().map(Membership::host).distinct().count() > 1;
    return complete && isMajority() && rivals.isEmpty() && proven
        ? Verdict.SHARED
        : Verdict.UNMARKED;
  }

  /**
   * @param former a copy does not become right when the other servers lose their folder
   */
  Verdict withMark(Verdict former) {
    if (isMajority()) {
      return Verdict.SHARED;
    }
    if (!complete || former == Verdict.OUTVOTED) {
      return Verdict.UNDECIDED;
    }
    return same.size() > rivals.size() ? Verdict.SHARED : Verdict.OUTVOTED;
  }

  private boolean isMajority() {
    return members > 0 && 2 * same.size() > members;
  }
}
