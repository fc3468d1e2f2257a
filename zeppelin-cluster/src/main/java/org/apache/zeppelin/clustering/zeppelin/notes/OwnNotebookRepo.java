// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.ClassFileVersion;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.InvocationHandlerAdapter;
import net.bytebuddy.matcher.ElementMatchers;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.NoteWriter;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.NoteVersions;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.storage.remote.Stamp;
import org.apache.zeppelin.clustering.storage.transfer.HistoryBackup;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.access.VisibleVersions;
import org.apache.zeppelin.clustering.zeppelin.release.NoteBytes;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.notebook.repo.NotebookRepoSettingsInfo;
import org.apache.zeppelin.notebook.repo.NotebookRepoWithVersionControl;
import org.apache.zeppelin.notebook.repo.NotebookRepoWithVersionControl.Revision;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * The storage that Zeppelin uses if the servers keep the notes on their own disks. Any thread may
 * call.
 */
@TouchesZeppelin("be the storage of notes")
public final class OwnNotebookRepo implements NotebookRepoWithVersionControl {

  private final OwnStorage storage;
  private final VisibleVersions visible;
  private final ZeppelinRelease zeppelin;
  private final NotebookRepo former;
  private final Supplier<NoteWriter> writer;
  private final Supplier<NoteSaver> saver;
  private final Supplier<Optional<Requester>> requester;
  private volatile BiConsumer<Note, String> afterRead = (note, json) -> {};

  /**
   * @param former the storage that Zeppelin's settings name
   * @param writer waits until this server has joined the cluster
   * @param requester of the calling thread
   */
  public OwnNotebookRepo(
      OwnStorage storage,
      VisibleVersions visible,
      ZeppelinRelease zeppelin,
      NotebookRepo former,
      Supplier<NoteWriter> writer,
      Supplier<NoteSaver> saver,
      Supplier<Optional<Requester>> requester) {
    this.requester = requester;
    this.storage = storage;
    this.visible = visible;
    this.zeppelin = zeppelin;
    this.former = former;
    this.writer = writer;
    this.saver = saver;
  }

  /**
   * The step gets each note that is read, with its JSON, before the caller. It gets no revision.
   */
  public void afterRead(BiConsumer<Note, String> step) {
    afterRead = step;
  }

  /** The storage that Zeppelin's settings name. */
  public NotebookRepo former() {
    return former;
  }

  /**
   * Returns the object for Zeppelin. Since 0.12, the interface has a method whose type earlier
   * releases lack.
   */
  public NotebookRepo forZeppelin() {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          try {
            return method.invoke(
                method.getName().equals("getNoteParser") ? former : this, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    try {
      // Zeppelin shows the name of the class to users. That of a java.lang.reflect.Proxy is
      // $Proxy38.
      return new ByteBuddy(ClassFileVersion.JAVA_V11)
          .subclass(NotebookRepoWithVersionControl.class)
          .name(OwnNotebookRepo.class.getPackageName() + ".ClusterNotebookRepo")
          .method(ElementMatchers.isDeclaredBy(ElementMatchers.isInterface()))
          .intercept(InvocationHandlerAdapter.of(handler))
          .make()
          .load(NotebookRepo.class.getClassLoader(), ClassLoadingStrategy.Default.WRAPPER)
          .getLoaded()
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("The storage of notes cannot be created", e);
    }
  }

  @Override
  public void init(ZeppelinConfiguration configuration) {
    // The settings of the cluster are used.
  }

  @Override
  public Map<String, NoteInfo> list(AuthenticationInfo subject) {
    Map<String, NoteInfo> notes = new HashMap<>();
    storage.list().forEach((noteId, path) -> notes.put(noteId, new NoteInfo(noteId, path)));
    return notes;
  }

  @Override
  public Note get(String noteId, String notePath, AuthenticationInfo subject) throws IOException {
    return NoteLoads.load(noteId, storage.length(noteId), () -> read(noteId, notePath));
  }

  private Note read(String noteId, String notePath) throws IOException {
    String json = new String(NoteLoads.compact(storage.read(noteId), UTF_8), UTF_8);
    Note note = parse(noteId, notePath, json);
    afterRead.accept(note, json);
    return note;
  }

  /** Disk space that notes can still use on this server. */
  long freeBytes() {
    return storage.freeBytes();
  }

  /** About the bytes of the stored note; 0 if there is none. */
  long length(String noteId) {
    return storage.length(noteId);
  }

  /** Of the last committed text, see {@link Stamp#digest}. */
  String digest(String noteId) throws IOException {
    return Stamp.digest(storage.stream(noteId).whole());
  }

  Note parse(String noteId, String json) throws IOException {
    return zeppelin.parse(former, noteId, json);
  }

  /** False if the stored note certainly has no schedule. Does not load it. */
  boolean mayBeScheduled(String noteId) throws IOException {
    return storage.stream(noteId).contains("\"cron\"".getBytes(UTF_8));
  }

  private Note parse(String noteId, String notePath, String json) throws IOException {
    Note note = parse(noteId, json);
    // The text of a copied note contains the id of its original.
    note.setId(noteId);
    note.setPath(notePath);
    return note;
  }

  @Override
  public Note get(String noteId, String notePath, String revId, AuthenticationInfo subject)
      throws IOException {
    // The gates refuse the requests that they know, with a reason. Zeppelin hides this error.
    visible.require(noteId, revId, requester.get().map(Requester::names).orElse(Set.of()));
    Streamed text = storage.stream(noteId, revId);
    try {
      return NoteLoads.load(
          noteId,
          text.length(),
          () ->
              withoutRun(
                  parse(
                      noteId,
                      notePath,
                      new String(NoteLoads.compact(text.whole(), UTF_8), UTF_8))));
    } catch (UnloadableNoteException e) {
      throw new IOException("The revision cannot be opened: " + e.reason(), e);
    }
  }

  /** A version from a run must not tie the restored note to the processes of that run. */
  private static Note withoutRun(Note note) {
    if (note.isIsolatedMode()) {
      note.setIsolatedMode(false);
    }
    note.getInfo().remove("startTime");
    return note;
  }

  /** See {@link NoteVersions#announce}. The user of a present request goes before this one. */
  Runnable announce(String noteId, VersionCause cause, String user) {
    return storage
        .history()
        .announce(noteId, cause, requester.get().map(Requester::user).orElse(user));
  }

  void importRemoved(String noteId, HistoryBackup backup) throws IOException {
    write(noteId, claim -> storage.recycleBin().importFrom(backup, noteId, claim));
  }

  @Override
  public Revision checkpoint(
      String noteId, String notePath, String checkpointMsg, AuthenticationInfo subject)
      throws IOException {
    List<Revision> added = new ArrayList<>();

    write(
        noteId,
        claim -> {
          try {
            storage
                .checkpoint(noteId, claim, checkpointMsg, author(subject))
                .ifPresent(revision -> added.add(revision(revision)));
          } catch (IOException e) {
            throw new IOException(
                "No revision of note " + notePath + " was made: " + e.getMessage(), e);
          }
        });
    return added.isEmpty() ? Revision.EMPTY : added.get(0);
  }

  private static Optional<String> author(AuthenticationInfo subject) {
    return Optional.ofNullable(subject)
        .filter(user -> !AuthenticationInfo.isAnonymous(user))
        .map(AuthenticationInfo::getUser);
  }

  /** Call this before notes of the former storage are saved. */
  void imports(Collection<String> noteIds) throws IOException {
    storage.imports(noteIds);
  }

  /** The real path of a note in a backup. Its file can have a substitute name. */
  Optional<String> formerPath(String noteId) {
    return storage.formerPath(noteId);
  }

  Set<String> revisionIds(String noteId) throws IOException {
    return storage.revisions(noteId).stream()
        .map(StoredRevision::getId)
        .collect(Collectors.toSet());
  }

  private static Revision revision(StoredRevision revision) {
    int seconds = (int) TimeUnit.MILLISECONDS.toSeconds(revision.getTimeMillis());
    return new Revision(revision.getId(), revision.getMessage(), seconds);
  }

  @Override
  public List<Revision> revisionHistory(String noteId, String notePath, AuthenticationInfo subject)
      throws IOException {
    // Programs that use Zeppelin's REST API expect only the revisions that somebody has named.
    Optional<Requester> page = requester.get().filter(Requester::isFromPage);
    return newestFirst(
        page.isPresent()
            ? visible.of(noteId).apply(page.get().names())
            : storage.revisions(noteId));
  }

  /** Converts a list that has the newest revision last. */
  public static List<Revision> newestFirst(List<StoredRevision> stored) {
    List<Revision> newestFirst = new ArrayList<>();
    stored.forEach(revision -> newestFirst.add(0, revision(revision)));
    return newestFirst;
  }

  @Override
  public Note setNoteRevision(
      String noteId, String notePath, String revId, AuthenticationInfo subject) throws IOException {
    Note note = get(noteId, notePath, revId, subject);
    // The hook of this method gives the note its present schedule.
    note.setConfig(note.getConfig());
    saver.get().save(noteId, note, () -> save(note, subject));
    return note;
  }

  @Override
  public void save(Note note, AuthenticationInfo subject) throws IOException {
    if (note.isRemoved()) {
      throw ZeppelinTree.removed(note);
    }
    write(
        note.getId(),
        claim -> {
          try {
            storage.save(note.getId(), claim, () -> text(note));
          } catch (IOException e) {
            throw new IOException(
                "Note "
                    + note.getPath()
                    + " was not saved: "
                    + e.getMessage()
                    + ". This server keeps your edits and tries again to save them",
                e);
          }
        });
  }

  /** Creates a note whose id this thread has claimed. */
  void add(NewNote first, Note note) throws IOException {
    addText(first, Streamed.of(text(note)));
  }

  /** As {@link #add}, for a text in UTF-8 that is not parsed. */
  void addText(NewNote first, Streamed text) throws IOException {
    write(first.id(), claim -> storage.add(first, claim, text));
  }

  /** See {@link OwnStorage#addAll}. The notes were claimed together. */
  void addAll(Map<NewNote, Note> notes) throws IOException {
    Map<NewNote, byte[]> texts = new LinkedHashMap<>();
    for (Map.Entry<NewNote, Note> note : notes.entrySet()) {
      texts.put(note.getKey(), text(note.getValue()));
    }
    write(notes.keySet().iterator().next().id(), claim -> storage.addAll(texts, claim));
  }

  /** See {@link OwnStorage#withCheckpoint}. */
  NewNote withCheckpoint(NewNote note, String message, AuthenticationInfo user) {
    return storage.withCheckpoint(note, message, author(user));
  }

  private void write(String noteId, NoteWriter.Write write) throws IOException {
    writer.get().write(noteId, write);
  }

  private static byte[] text(Note note) throws IOException {
    if (note.isRemoved()) {
      throw new IOException("the note was removed, or loaded again from the storage");
    }
    return NoteBytes.of(note, UTF_8, () -> CodeAuthors.marks(note));
  }

  @Override
  public void move(String noteId, String notePath, String newNotePath, AuthenticationInfo subject)
      throws IOException {
    throw onlyInTheTree();
  }

  @Override
  public void move(String folderPath, String newFolderPath, AuthenticationInfo subject)
      throws IOException {
    throw onlyInTheTree();
  }

  @Override
  public void remove(String noteId, String notePath, AuthenticationInfo subject)
      throws IOException {
    throw onlyInTheTree();
  }

  @Override
  public void remove(String folderPath, AuthenticationInfo subject) throws IOException {
    throw onlyInTheTree();
  }

  private static IOException onlyInTheTree() {
    return new IOException("Notes are moved and removed in the tree, and not in their storage");
  }

  @Override
  public void close() {
    // Zeppelin calls this at the begin of a stop, and the copy is completed at its end.
    if (storage.remoteCopy().isEmpty()) {
      former.close();
    }
  }

  @Override
  public List<NotebookRepoSettingsInfo> getSettings(AuthenticationInfo subject) {
    return List.of();
  }

  @Override
  public void updateSettings(Map<String, String> settings, AuthenticationInfo subject) {
    throw new UnsupportedOperationException("The storage has no settings for users");
  }
}
