// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

/** What a step of a random sequence does. */
enum Operation {
  READ("%s reads note %s"),
  EDIT("%s edits note %s"),
  RUN("%s runs the paragraph of note %s with a form value"),
  RUN_ALL("%s runs note %s"),
  CALL("%s calls z.runNote for note %s"),
  CLEAR("%s clears the output of note %s"),
  SCHEDULE("%s sets a new schedule of note %s"),
  UNSCHEDULE("%s removes the schedule of note %s"),
  COMMIT("%s commits note %s"),
  REVERT("%s restores the last revision of note %s"),
  RENAME("%s renames note %s"),
  TRASH("%s moves note %s to the trash"),
  RESTORE("%s restores note %s from the trash"),
  TO_SCRATCH("%s moves note %s to the folder scratch"),
  TRASH_SCRATCH("%s moves the folder scratch, with note %s, to the trash"),
  WRITE_FILE("%s writes a local file in note %s, in a shared process"),
  READ_FILE("%s reads the local file in note %s, in a process per user"),
  RUN_ISOLATED("%s runs note %s in a new process, as a schedule does; it appends to a local file"),
  ADD_INTERPRETER("%s adds an interpreter with a local jar for note %s"),
  WARM("%s opens note %s until the added interpreter is warm"),
  INSTALL("%s changes a file in note %s that the added interpreter reads at its start"),
  REPLACE_JAR("%s replaces the jar, and restarts the added interpreter from note %s"),
  USE_INTERPRETER("%s runs the added interpreter in note %s"),
  RELEASE("%s waits until note %s is released"),
  DRAIN("%s drains the owner of note %s, and cancels the drain when it is complete"),
  CRASH("%s kills the owner of note %s, and starts it again");

  /** A format for the names of the user and the note. */
  final String words;

  Operation(String words) {
    this.words = words;
  }

  /** True if only the cluster has this step. It must change nothing for users. */
  boolean disturbs() {
    return this == RELEASE || this == DRAIN || this == CRASH;
  }
}
