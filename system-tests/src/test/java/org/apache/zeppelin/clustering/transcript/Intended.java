// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.JsonElement;
import java.util.List;

/** The differences that random sequences accept. A test finds each in docs/limits.md. */
enum Intended {
  /** {@link Normaliser} removes the message, and {@link Audience} the notice. */
  AFRESH("After the end of an interpreter process, the page or the next error"),
  /** {@link Normaliser} removes the message. */
  OTHER_MACHINE("This paragraph ran on machine"),
  /** {@link Player} restarts only servers of the cluster, and changes no roles. */
  LAST_USER("A paragraph keeps its last user"),
  /** In a {@link Sequence}, users restore only single notes that they own. */
  OWN_TRASH("affects only the user's own notes"),
  /** {@link Sequence} ends after the move of a folder. */
  MERGED_FOLDERS("Folders that get the same path are merged"),
  /** {@link Sequence} restores no revision of a former path. */
  KEPT_REVISIONS("A note keeps its revisions when it is moved"),
  /** {@link Player} sets the present schedule again on the plain Zeppelin. */
  RESTORED_SCHEDULE("Restoring a revision keeps the present schedule"),
  /** {@link Player#observe} expects the user after the step that sets the schedule. */
  SCHEDULE_USER("A schedule runs as the user who has set it");

  /** Words of the entry in the list of differences. */
  final String words;

  Intended(String words) {
    this.words = words;
  }

  /** Compares two results of {@link Player#observe}, and returns the unintended differences. */
  static List<Difference> others(Step step, JsonElement plain, JsonElement cluster) {
    List<Difference> differences = Comparison.of(step.toString(), step.note, plain, cluster);
    differences.removeIf(difference -> isSameNumber(difference) || isScheduleUser(difference));
    return differences;
  }

  /** Zeppelin writes 9 as 9.0 after it has loaded a note. In JSON, they are one value. */
  private static boolean isSameNumber(Difference difference) {
    return (difference.first + ".0").equals(difference.second)
        || (difference.second + ".0").equals(difference.first);
  }

  private static boolean isScheduleUser(Difference difference) {
    return difference.first == null
        && difference.where.matches(".*\\.note\\.config\\.cronExecuting(User|Roles)");
  }
}
