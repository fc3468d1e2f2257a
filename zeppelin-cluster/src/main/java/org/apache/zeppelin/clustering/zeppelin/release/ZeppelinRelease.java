// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.dep.Repository;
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
import org.apache.zeppelin.service.NotebookService;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.eclipse.jetty.server.handler.HandlerWrapper;

/**
 * Calls the parts of Zeppelin that differ between releases. Each method uses the form in {@link
 * Adaptations} that the installed classes have, whatever their version number is. Thread-safe.
 */
@TouchesZeppelin("bridge what differs between releases")
public final class ZeppelinRelease {

  private static final String FILES = "/org/apache/zeppelin/notebook/repo/VFSNotebookRepo.class";

  ZeppelinRelease() {}

  private static boolean cachesNotes() {
    return Adaptations.PROCESS.exists();
  }

  /** Zeppelin's settings, as its main method reads them. */
  public ZeppelinConfiguration configuration() {
    try {
      return (ZeppelinConfiguration) Adaptations.LOAD.or(Adaptations.CREATE).call(null);
    } catch (InvocationTargetException e) {
      throw new StartRefusedException("Zeppelin's settings cannot be read: " + e.getCause());
    }
  }

  /** The file with the enabled packages; empty if this Zeppelin has no such packages. */
  public Optional<Path> packagesFile(ZeppelinConfiguration configuration) {
    try {
      return Adaptations.PACKAGES_FILE.exists()
          ? Optional.of(Path.of((String) Adaptations.PACKAGES_FILE.call(configuration)))
          : Optional.empty();
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Zeppelin's settings cannot be read", e.getCause());
    }
  }

  /** The names of files from which this Zeppelin reads the paths of notes. */
  public FileNames fileNames() {
    // No signature differs, only the code.
    try (InputStream code = Note.class.getResourceAsStream(FILES)) {
      if (new String(code.readAllBytes(), StandardCharsets.ISO_8859_1).contains("URLDecoder")) {
        return FileNames.URI_DECODED;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Zeppelin's jar cannot be read", e);
    }
    return cachesNotes() ? FileNames.PORTABLE : FileNames.URI_AS_IS;
  }

  /** Starts Zeppelin's scheduler, which 0.10 creates for the first REST call. Repeatable. */
  public void startScheduler() {
    if (!Adaptations.SERVICES.isStatic()) {
      return;
    }
    try {
      Class.forName("org.glassfish.hk2.api.ServiceLocator")
          .getMethod("getService", Class.class, Annotation[].class)
          .invoke(Adaptations.SERVICES.read(null), SchedulerService.class, new Annotation[0]);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Zeppelin's scheduler did not start", e);
    }
  }

  /** Adds a note that the storage already has to Zeppelin's list. */
  public void add(NoteManager notes, NoteInfo note) throws IOException {
    try {
      if (Adaptations.ADD_TO_TREE.exists()) {
        boolean refuseDuplicates = false;
        Adaptations.ADD_TO_TREE.call(notes, Adaptations.TREE.read(notes), note, refuseDuplicates);
      } else if (Adaptations.ADD_INFO.exists()) {
        Adaptations.ADD_INFO.call(notes, note);
      } else {
        Adaptations.ADD_NOTE.call(notes, UncachedNotes.unloaded(note));
      }
    } catch (InvocationTargetException e) {
      throw new IOException("Note " + note.getId() + " cannot be added", e.getCause());
    }
  }

  /** Returns what {@code NoteManager.removeFolder} returns, for Zeppelin to clean up. */
  public List<Note> removedWithFolder(List<NoteManager.NoteNode> notes) {
    // Later releases do nothing for notes that have left the list.
    return cachesNotes() ? List.of() : UncachedNotes.of(notes);
  }

  /**
   * Executes an action on a note. The note is read from the storage unless it is in memory.
   *
   * @param reload true to read the note from the storage in any case
   * @throws IOException when the note cannot be read
   */
  public <T> T withNote(NoteManager notes, String noteId, boolean reload, NoteUse<T> use)
      throws IOException {
    return cachesNotes()
        ? read(
            noteId, () -> Adaptations.PROCESS.call(notes, noteId, reload, processor(noteId, use)))
        : use.with(found(noteId, UncachedNotes.get(notes, noteId, reload)));
  }

  /**
   * Executes an action on a note that is completely initialised, so that its paragraphs can run.
   *
   * @throws IOException when the note cannot be read
   */
  public <T> T withNote(Notebook notebook, String noteId, NoteUse<T> use) throws IOException {
    return cachesNotes()
        ? read(
            noteId,
            () -> Adaptations.PROCESS_COMPLETE.call(notebook, noteId, processor(noteId, use)))
        : use.with(found(noteId, UncachedNotes.get(notebook, noteId)));
  }

  private static Object processor(String noteId, NoteUse<?> use) {
    return Proxies.of(
        Adaptations.PROCESSOR,
        (proxy, method, arguments) -> use.with(found(noteId, (Note) arguments[0])));
  }

  private static Note found(String noteId, Note note) throws IOException {
    if (note == null) {
      throw new IOException("There is no note " + noteId);
    }
    return note;
  }

  /** A call of Zeppelin by reflection. */
  @FunctionalInterface
  private interface Named {
    Object call() throws InvocationTargetException;
  }

  private static <T> T read(String noteId, Named call) throws IOException {
    try {
      @SuppressWarnings("unchecked")
      T result = (T) call.call();
      return result;
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IOException) {
        throw (IOException) e.getCause();
      }
      throw new IOException("Note " + noteId + " cannot be read: " + e.getCause(), e.getCause());
    }
  }

  /**
   * Removes a note from memory, so that its next use reads it from the storage.
   *
   * @return the object that was in memory; empty if there was none
   */
  public Optional<Note> drop(NoteManager notes, String noteId) {
    try {
      return cachesNotes()
          ? Optional.ofNullable((Note) Adaptations.DROP.call(Adaptations.CACHE.read(notes), noteId))
          : UncachedNotes.drop(notes, noteId);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Note " + noteId + " stays in memory", e.getCause());
    }
  }

  /** Keeps the next reader from replacing a parsed note by the stored one during its save. */
  public void keep(Note note) {
    if (!cachesNotes()) {
      UncachedNotes.keep(note);
    }
  }

  /**
   * Reads a note in its stored format.
   *
   * @param storage from which the text was read
   * @throws IOException when the text is damaged
   */
  public Note parse(NotebookRepo storage, String noteId, String json) throws IOException {
    try {
      return (Note)
          (Adaptations.PARSER.exists()
              ? Adaptations.PARSE.call(Adaptations.PARSER.call(storage), noteId, json)
              : Adaptations.PARSE_STATIC.call(null, noteId, json));
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof IOException
          ? (IOException) e.getCause()
          : NoteLoads.unloadable(noteId, e.getCause());
    }
  }

  /** Writes Zeppelin's file of permissions. */
  public void save(AuthorizationService permissions) throws IOException {
    try {
      if (Adaptations.SAVE.exists()) {
        Adaptations.SAVE.call(permissions);
      } else {
        Adaptations.SAVE_FOR_NOTE.call(permissions, "", AuthenticationInfo.ANONYMOUS);
      }
    } catch (InvocationTargetException e) {
      throw new IOException("Permissions cannot be written", e.getCause());
    }
  }

  /**
   * Adds a repository in which Zeppelin searches for dependencies. It replaces one with the same
   * id.
   *
   * @param json in the format of Zeppelin's REST API
   */
  public void addRepository(InterpreterSettingManager settings, String json) throws IOException {
    try {
      if (Adaptations.ADD_REPOSITORY.exists()) {
        Adaptations.ADD_REPOSITORY.call(settings, Repository.fromJson(json));
      } else {
        RepositoryProperties.add(settings, json);
      }
    } catch (InvocationTargetException e) {
      throw new IOException("The repository cannot be added: " + e.getCause().getMessage(), e);
    }
  }

  /**
   * Writes a note and its paragraphs to Zeppelin's search index. This replaces their former
   * entries.
   *
   * @throws IOException when the index cannot be written
   */
  public void index(SearchService index, Note note) throws IOException {
    if (!cachesNotes()) {
      UncachedNotes.index(index, note);
      return;
    }
    try {
      Adaptations.INDEX_NOTE.call(index, note.getId());
      for (int i = 0; i < note.getParagraphCount(); i++) {
        Adaptations.INDEX_PARAGRAPH.call(index, note.getId(), note.getParagraph(i).getId());
      }
    } catch (InvocationTargetException e) {
      throw new IOException("Note " + note.getId() + " cannot be indexed", e.getCause());
    }
  }

  /**
   * Removes a note and its paragraphs from Zeppelin's search index.
   *
   * @throws IOException when the index cannot be written
   */
  public void removeFromIndex(SearchService index, String noteId) throws IOException {
    try {
      if (cachesNotes()) {
        Adaptations.REMOVE_FROM_INDEX.call(index, noteId);
      } else {
        UncachedNotes.removeFromIndex(index, noteId);
      }
    } catch (InvocationTargetException e) {
      throw new IOException("Note " + noteId + " not removed from the index", e.getCause());
    }
  }

  /**
   * Returns the best hits in one index, whoever may read them.
   *
   * @param hidden ids of notes that take no place among them; no effect up to Zeppelin 0.12.1
   */
  @SuppressWarnings("unchecked")
  public List<Map<String, String>> query(SearchService index, String query, Set<String> hidden) {
    Predicate<String> wanted = noteId -> !hidden.contains(noteId);
    try {
      return (List<Map<String, String>>)
          (Adaptations.QUERY_READABLE.exists()
              ? Adaptations.QUERY_READABLE.call(index, query, wanted)
              : Adaptations.QUERY.call(index, query));
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("The search has failed: " + e.getCause(), e.getCause());
    }
  }

  /** Closes this server's connections to a process. The process keeps running. */
  public void disconnect(RemoteInterpreterProcess process) {
    try {
      Adaptations.CLOSE.or(Adaptations.SHUTDOWN).call(process);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Connections to a process cannot be closed", e.getCause());
    }
  }

  /**
   * Creates a connection that represents a remote browser. Zeppelin uses it like that of a browser.
   *
   * @param name for logs
   * @param out receives the messages that Zeppelin sends; must neither block nor throw
   */
  public NotebookSocket remoteBrowser(String name, Consumer<String> out) {
    return Websockets.remoteBrowser(name, out);
  }

  /** True if {@code %conf} may set no environment variable of an interpreter with impersonation. */
  public boolean restrictsConfWithImpersonation() {
    return Adaptations.VALIDATE_CONF.exists();
  }

  /**
   * True if a page clones the note that it names. Up to 0.12.1, it clones the one that it views.
   */
  public boolean clonesNamedNote() {
    return !Calls.of(NotebookServer.class, "cloneNote").contains("getAssociatedNoteId");
  }

  /** True if only the owners of a personalised note change its shared paragraphs by a run. */
  public boolean reservesSharedParagraphsForOwners() {
    // No signature differs, only the code.
    return Calls.of(NotebookService.class, "runParagraph").contains("isOwner");
  }

  /** Makes Zeppelin 0.10, which sends messages under a lock, handle the end of a connection. */
  public void closed(NotebookSocket socket, int code, String reason) {
    RemoteBrowserSocket010.closed(socket, code, reason);
  }

  /** The JAX-RS filter for the namespace of this Zeppelin. */
  public Class<?> restFilter() {
    return Adaptations.JAKARTA_SOCKET.exists()
        ? org.apache.zeppelin.clustering.jakarta.RestFilter.class
        : org.apache.zeppelin.clustering.javax.RestFilter.class;
  }

  /** A new handler of Jetty for the namespace of this Zeppelin. */
  public HandlerWrapper webHandler() {
    return Adaptations.JAKARTA_SOCKET.exists()
        ? org.apache.zeppelin.clustering.jakarta.WebHandler.create()
        : org.apache.zeppelin.clustering.javax.WebHandler.create();
  }

  /** Zeppelin's JAX-RS filter for the content types of requests, if it has one. */
  public Optional<Object> contentTypeFilter() {
    try {
      return Adaptations.CONTENT_TYPES.exists()
          ? Optional.of(Adaptations.CONTENT_TYPES.create())
          : Optional.empty();
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Cannot check the content type of the request", e);
    }
  }
}
