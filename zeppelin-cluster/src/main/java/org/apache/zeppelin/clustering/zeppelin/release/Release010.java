// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.javax.RestFilter;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.notebook.scheduler.SchedulerService;
import org.apache.zeppelin.search.SearchService;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Adapter for Zeppelin 0.10: javax, one global configuration object, and notes that load their
 * content at first use.
 */
@TouchesZeppelin("bridge what differs between releases")
final class Release010 implements ZeppelinRelease {

  private static final NamedMember ADD =
      new NamedMember(
          "make a note known that the storage has",
          "org.apache.zeppelin.notebook.NoteManager",
          "addOrUpdateNoteNode",
          "org.apache.zeppelin.notebook.Note");

  private static final NamedMember SAVE =
      new NamedMember(
          "write the file of permissions",
          "org.apache.zeppelin.notebook.AuthorizationService",
          "saveNoteAuth",
          "java.lang.String",
          "org.apache.zeppelin.user.AuthenticationInfo");

  private static final NamedMember SERVICES =
      NamedMember.field(
          "run scheduled notes without a request for notes",
          "org.apache.zeppelin.server.ZeppelinServer",
          "sharedServiceLocator");

  private static final String TO_DROP = "free the memory of a note that another server may change";

  private static final NamedMember NODE =
      new NamedMember(
          TO_DROP, "org.apache.zeppelin.notebook.NoteManager", "getNoteNode", "java.lang.String");

  private static final NamedMember NOTE_OF_NODE =
      NamedMember.field(TO_DROP, "org.apache.zeppelin.notebook.NoteManager$NoteNode", "note");

  @Override
  public String line() {
    return "0.10";
  }

  /** This line creates the scheduler for the first REST call about notes. */
  @Override
  public void startScheduler() {
    try {
      Class.forName("org.glassfish.hk2.api.ServiceLocator")
          .getMethod("getService", Class.class, Annotation[].class)
          .invoke(SERVICES.read(null), SchedulerService.class, new Annotation[0]);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Zeppelin's scheduler did not start", e);
    }
  }

  @Override
  public FileNames fileNames() {
    return FileNames.URI_AS_IS;
  }

  @Override
  public ZeppelinConfiguration configuration() {
    return ZeppelinConfiguration.create();
  }

  @Override
  public void closed(NotebookSocket socket, int code, String reason) {
    socket.onWebSocketClose(code, reason);
  }

  @Override
  public void add(NoteManager notes, NoteInfo note) throws IOException {
    try {
      ADD.call(notes, new Note(note));
    } catch (InvocationTargetException e) {
      throw new IOException("Note " + note.getId() + " cannot be added", e.getCause());
    }
  }

  @Override
  public List<Note> removedWithFolder(List<NoteManager.NoteNode> notes) {
    return notes.stream().map(NoteManager.NoteNode::getRawNote).collect(Collectors.toList());
  }

  @Override
  public <T> T withNote(NoteManager notes, String noteId, boolean reload, NoteUse<T> use)
      throws IOException {
    Note note = notes.getNote(noteId, reload);
    if (note == null) {
      throw new IOException("There is no note " + noteId);
    }
    return use.with(note);
  }

  @Override
  public <T> T withNote(Notebook notebook, String noteId, NoteUse<T> use) throws IOException {
    Note note = notebook.getNote(noteId);
    if (note == null) {
      throw new IOException("There is no note " + noteId);
    }
    return use.with(note);
  }

  @Override
  public void keep(Note note) {
    note.setLoaded(true);
  }

  /** Replaces the object: {@code Note.unLoad} would empty it while other threads use it. */
  @Override
  public Optional<Note> drop(NoteManager notes, String noteId) {
    NoteManager.NoteNode node;
    try {
      node = (NoteManager.NoteNode) NODE.call(notes, notes.getNotesInfo().get(noteId));
    } catch (InvocationTargetException removedOrMoving) {
      return Optional.empty();
    }
    synchronized (node) {
      Note note = node.getRawNote();
      if (!note.isLoaded() || !note.getId().equals(noteId)) {
        return Optional.empty();
      }
      NOTE_OF_NODE.write(node, new Note(new NoteInfo(noteId, note.getPath())));
      // Its folder may have been moved meanwhile.
      node.updateNotePath();
      return Optional.of(note);
    }
  }

  @Override
  public Note parse(NotebookRepo storage, String noteId, String json) throws IOException {
    return Note.fromJson(noteId, json);
  }

  @Override
  public void save(AuthorizationService permissions) throws IOException {
    try {
      SAVE.call(permissions, "", AuthenticationInfo.ANONYMOUS);
    } catch (InvocationTargetException e) {
      throw new IOException("Permissions cannot be written", e.getCause());
    }
  }

  @Override
  public NotebookSocket remoteBrowser(String name, Consumer<String> out) {
    return RemoteBrowserSocket010.create(name, out);
  }

  @Override
  public void index(SearchService index, Note note) throws IOException {
    index.updateNoteIndex(note);
    for (int i = 0; i < note.getParagraphCount(); i++) {
      index.updateParagraphIndex(note.getParagraph(i));
    }
  }

  @Override
  public void removeFromIndex(SearchService index, String noteId) throws IOException {
    // Without a paragraph, Zeppelin removes the note and all its paragraphs.
    index.deleteParagraphIndex(noteId, null);
  }

  @Override
  public void disconnect(RemoteInterpreterProcess process) {
    process.shutdown();
  }

  @Override
  public void addRepository(InterpreterSettingManager settings, String json) throws IOException {
    RepositoriesUntil011.add(settings, json);
  }

  @Override
  public Class<?> restFilter() {
    return RestFilter.class;
  }

  @Override
  public List<NamedMember> namedMembers() {
    return List.of(ADD, SAVE, SERVICES, NODE, NOTE_OF_NODE);
  }
}
