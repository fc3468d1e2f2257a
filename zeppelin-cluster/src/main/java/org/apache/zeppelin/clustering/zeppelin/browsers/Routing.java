// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

/** How a browser's message refers to notes. */
enum Routing {
  /** The field {@code id} contains the note id. */
  ID,
  /** The field {@code noteId} contains the note id. */
  NOTE_ID,
  /**
   * The message refers to the note that the browser views. Some messages also have {@code noteId}.
   */
  VIEWED,
  /** The message refers to the home note that the administrator configured, if any. */
  HOME,
  /** The message refers to all notes in one or two folders. */
  FOLDER,
  /** The message refers to no note. */
  NONE
}
