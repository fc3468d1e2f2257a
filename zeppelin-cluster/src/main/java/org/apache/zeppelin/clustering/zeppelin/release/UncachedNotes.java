// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.search.SearchService;

/**
 * Reaches the notes of Zeppelin 0.10, which has no cache of notes. Its list has an object for each
 * note, which loads its content at the first use.
 */
@TouchesZeppelin("bridge what differs between releases")
final class UncachedNotes {

  private UncachedNotes() {}

  static Note unloaded(NoteInfo note) {
    return new Note(note);
  }

  static Note get(NoteManager notes, String noteId, boolean reload) throws IOException {
    return notes.getNote(noteId, reload);
  }

  static Note get(Notebook notebook, String noteId) throws IOException {
    return notebook.getNote(noteId);
  }

  static List<Note> of(List<NoteManager.NoteNode> nodes) {
    return nodes.stream().map(NoteManager.NoteNode::getRawNote).collect(Collectors.toList());
  }

  static void keep(Note note) {
    note.setLoaded(true);
  }

  /** Replaces the object: {@code Note.unLoad} would empty it while other threads use it. */
  static Optional<Note> drop(NoteManager notes, String noteId) {
    NoteManager.NoteNode node;
    try {
      node = (NoteManager.NoteNode) Adaptations.NODE.call(notes, notes.getNotesInfo().get(noteId));
    } catch (InvocationTargetException removedOrMoving) {
      return Optional.empty();
    }
    synchronized (node) {
      Note note = node.getRawNote();
      if (!note.isLoaded() || !note.getId().equals(noteId)) {
        return Optional.empty();
      }
      Adaptations.NOTE_OF_NODE.write(node, unloaded(new NoteInfo(noteId, note.getPath())));
      // Its folder may have been moved meanwhile.
      node.updateNotePath();
      return Optional.of(note);
    }
  }

  static void index(SearchService index, Note note) throws IOException {
    index.updateNoteIndex(note);
    for (int i = 0; i < note.getParagraphCount(); i++) {
      index.updateParagraphIndex(note.getParagraph(i));
    }
  }

  static void removeFromIndex(SearchService index, String noteId) throws IOException {
    // Without a paragraph, Zeppelin removes the note and all its paragraphs.
    index.deleteParagraphIndex(noteId, null);
  }
}
