// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.hash.Funnels;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.apache.zeppelin.clustering.storage.remote.CopyRecords;
import org.apache.zeppelin.clustering.storage.remote.RemoteFiles;
import org.apache.zeppelin.clustering.storage.remote.Stamp;
import org.apache.zeppelin.clustering.storage.remote.StoredFiles;
import org.apache.zeppelin.clustering.storage.transfer.AsciiJson;
import org.apache.zeppelin.clustering.storage.transfer.FieldFilter;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.release.NoteBytes;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Lists and reads the storage that Zeppelin's settings name, with the ids and paths that its notes
 * get in the cluster. One thread calls {@link #list}; several may use its result.
 */
@TouchesZeppelin("import notes from the former storage")
public final class FormerNotes {

  /** Zeppelin resets the users of paragraphs when it parses a file. */
  private static final Pattern USER =
      Pattern.compile("\"(?:user|cronExecutingUser)\" ?: ?(\"[^\"\\n]{0,255}[^\"\\\\]\")");

  private final Set<String> runners = ConcurrentHashMap.newKeySet();

  private final OwnNotebookRepo storage;
  private final GitHistory history;
  private final Optional<Path> folder;
  private final Charset encoding;
  private Optional<RemoteImport> remote = Optional.empty();
  private Optional<RemoteFiles> plugin = Optional.empty();
  private Lock lock = noteId -> {};

  /** The last list of a remote storage. */
  private Optional<StoredFiles> stored = Optional.empty();

  /** True if the last list had the mark of a cluster's copy. */
  private boolean marked;

  /** The notes as the former storage lists them, by their ids in the cluster. */
  private final Map<String, NoteInfo> listed = new HashMap<>();

  /** The real names of the files that are in the directory, by the ids in the cluster. */
  private final Map<String, String> files = new HashMap<>();

  private Optional<NotebookDirectory> directory = Optional.empty();

  /** Locks a note before its import, unless Zeppelin's file has its permissions. */
  @FunctionalInterface
  public interface Lock {
    void unlessRecorded(String noteId) throws IOException;
  }

  /** A note that was read. It has either an object or a text. */
  static final class Content {
    final String noteId;
    final Optional<Note> note;

    /** In UTF-8, of a note that is not parsed. */
    final Optional<Streamed> text;

    final long bytes;

    /** Equal for equal files. */
    final String sum;

    /** To commit before the note is saved. */
    final List<Command> records = new ArrayList<>();

    private String path;

    private Content(String noteId, Note note, Streamed text, long bytes, String sum) {
      this.noteId = noteId;
      this.note = Optional.ofNullable(note);
      this.text = Optional.ofNullable(text);
      this.bytes = bytes;
      this.sum = sum;
    }

    String path() {
      return path;
    }

    void setPath(String newPath) {
      path = newPath;
      note.ifPresent(parsed -> parsed.setPath(newPath));
    }
  }

  /**
   * @param history the revisions in the former storage
   * @param folder of the former storage; empty if it is not on this machine
   * @param encoding of the files
   */
  public FormerNotes(
      OwnNotebookRepo storage, GitHistory history, Optional<Path> folder, Charset encoding) {
    this.storage = storage;
    this.history = history;
    this.folder = folder;
    this.encoding = encoding;
  }

  /** Empty if the storage is not on this machine. */
  Optional<Path> folder() {
    return folder;
  }

  /** Call this before the first use if the settings allow a copy in the remote storage. */
  public void with(RemoteImport copy) {
    remote = Optional.of(copy);
  }

  /** Call this before the first use if the storage is remote, with or without a copy. */
  public void listsIn(RemoteFiles storage) {
    plugin = Optional.of(storage);
  }

  /** Call this before the first use. It gets the notes that a cluster has had. */
  public void locksWith(Lock notes) {
    lock = notes;
  }

  /** True if all servers read the same files. */
  boolean isRemote() {
    return remote.isPresent() && folder.isEmpty();
  }

  /** Fails if a remote storage does not answer at all. */
  void requireAnswer() throws IOException {
    if (isRemote()) {
      remote.get().requireAnswer();
    }
  }

  GitHistory history() {
    return history;
  }

  /** Lists the notes again. The other methods take notes of the last list. */
  List<NoteInfo> list() throws IOException {
    remote = remote.filter(RemoteImport::applies);
    if (folder.isPresent()) {
      directory = Optional.of(new NotebookDirectory(folder.get()));
    }
    List<NoteInfo> all = listFiles();
    marked = all.removeIf(note -> note.getId().equals(CopyMark.NOTE_ID));
    marked |= stored.filter(StoredFiles::isMarked).isPresent();
    Set<String> taken =
        all.stream()
            .filter(note -> SegmentStore.isNoteId(note.getId()))
            .map(NoteInfo::getPath)
            .collect(Collectors.toSet());
    listed.clear();
    files.clear();
    List<NoteInfo> notes = new ArrayList<>();
    for (NoteInfo note : all) {
      String id = NotebookDirectory.storedId(note.getId());
      Optional<String> file = directory.flatMap(each -> each.find(note.getId(), note.getPath()));
      String path = file.map(NotebookDirectory::notePath).orElse(note.getPath());
      // The original of a file such as "Plan_2A94M5J1Z (1).zpln" keeps its path.
      boolean renamed = !id.equals(note.getId()) && taken.contains(note.getPath());
      listed.put(id, note);
      file.ifPresent(name -> files.put(id, name));
      notes.add(new NoteInfo(id, renamed ? path + "_" + id : path));
    }
    return notes;
  }

  private List<NoteInfo> listFiles() throws IOException {
    stored = Optional.empty();
    boolean fromStorage = remote.isEmpty() || remote.get().begin(directory.isPresent());
    Map<String, String> places = new HashMap<>();
    if (remote.isPresent() && directory.isPresent()) {
      directory
          .get()
          .byId()
          .forEach((id, file) -> places.put(id, NotebookDirectory.notePath(file)));
    } else if (plugin.isEmpty()) {
      return new ArrayList<>(storage.former().list(AuthenticationInfo.ANONYMOUS).values());
    } else if (fromStorage) {
      stored = Optional.of(StoredFiles.of(plugin.get()));
      places.putAll(stored.get().toImport());
    }
    List<NoteInfo> notes = new ArrayList<>();
    places.forEach((id, place) -> notes.add(new NoteInfo(id, place)));
    return notes;
  }

  /** Of several files with the id of a note, takes the one with this path. A list has only one. */
  void prefer(String noteId, String path) throws IOException {
    String id = listed.get(noteId).getId();
    if (listed.get(noteId).getPath().equals(path)) {
      return;
    }
    Optional<String> file =
        directory
            .flatMap(each -> each.find(id, path))
            .filter(NotebookDirectory.name(id, path)::equals);
    if (directory.isPresent()
        ? file.isPresent()
        : SharedPlugin.exists(storage.former(), id, path)) {
      listed.put(noteId, new NoteInfo(id, path));
      file.ifPresent(name -> files.put(noteId, name));
    }
  }

  /** The name of a note's file, relative to the storage. */
  String file(String noteId) {
    NoteInfo note = listed.get(noteId);
    return files.getOrDefault(noteId, NotebookDirectory.name(note.getId(), note.getPath()));
  }

  /** Sentences about the files that are not in the list. */
  List<String> unlisted() {
    if (stored.isPresent()) {
      return stored
          .get()
          .leftOut(
              listed.values().stream()
                  .collect(Collectors.toMap(NoteInfo::getId, NoteInfo::getPath)));
    }
    return directory.map(each -> each.unlisted(Set.copyOf(files.values()))).orElse(List.of());
  }

  /** Reads a file itself if it can, because Zeppelin cannot open some of those that it lists. */
  Content read(NoteInfo info) throws IOException {
    return read(info, List.of());
  }

  /** The same, but paragraphs keep their last user if it is one of these. */
  Content read(NoteInfo info, List<String> users) throws IOException {
    String noteId = info.getId();
    if (marked && !isRemote()) {
      // Not each way to read a file shows its stamp.
      lock.unlessRecorded(noteId);
    }
    Content content;
    if (files.containsKey(noteId)) {
      content = readFile(noteId, users);
    } else if (isRemote()) {
      content = NoteLoads.load(noteId, 0, () -> readRemote(noteId, users));
    } else {
      NoteInfo file = listed.get(noteId);
      Note note =
          ParagraphUsers.transfer(
              users,
              () ->
                  storage.former().get(file.getId(), file.getPath(), AuthenticationInfo.ANONYMOUS));
      byte[] json = note.toJson().getBytes(StandardCharsets.UTF_8);
      String sum = Hashing.sha256().hashBytes(json).toString();
      content = new Content(noteId, note, null, json.length, sum);
    }
    // A file that was copied by hand contains the id of its original.
    content.note.ifPresent(note -> note.setId(noteId));
    content.setPath(storage.formerPath(noteId).orElse(info.getPath()));
    return content;
  }

  private Content readRemote(String noteId, List<String> users) throws IOException {
    NoteInfo file = listed.get(noteId);
    String json = remote.orElseThrow().read(file);
    lockIfStamped(noteId, json);
    Note note = PersonalCopies.transfer(() -> storage.parse(noteId, json));
    ParagraphUsers.keep(note, json, users);
    Content content = new Content(noteId, note, null, json.length(), Stamp.digest(json));
    if (file.getId().equals(noteId)) {
      byte[] text = NoteBytes.of(note, StandardCharsets.UTF_8);
      content.records.add(CopyRecords.imported(noteId, file.getPath(), json, text));
    }
    return content;
  }

  /** A large file is not parsed: the note and its next text could exhaust the heap. */
  private Content readFile(String noteId, List<String> users) throws IOException {
    Streamed file = directory.orElseThrow().stream(files.get(noteId));
    if (file.length() > HeapRoom.OWN.maxCopiedBytes()) {
      return unparsed(noteId, file);
    }
    try {
      return HeapRoom.OWN.withoutWaiting(
          () -> NoteLoads.load(noteId, file.length(), () -> parsed(noteId, file.length(), users)));
    } catch (UnloadableNoteException e) {
      // A damaged file can be repaired where it is, but a backup must come back whole.
      if (e.isLasting() && storage.formerPath(noteId).isEmpty()) {
        throw e;
      }
      return unparsed(noteId, file);
    }
  }

  private Content unparsed(String noteId, Streamed file) throws IOException {
    if (storage.formerPath(noteId).isEmpty()
        && !directory.orElseThrow().isJson(files.get(noteId), encoding)) {
      throw new CorruptedNoteException(noteId, NotebookDirectory.DAMAGED, null);
    }
    if (Stamp.isIn(file)) {
      lock.unlessRecorded(noteId);
    }
    Hasher sum = Hashing.sha256().newHasher();
    file.writeTo(Funnels.asOutputStream(sum));
    // A parsed note has no jobs either: they may have run since the file was written.
    Streamed text =
        Streamed.counted(
            FieldFilter.without(List.of(FieldFilter.JOBS), AsciiJson.inUtf8(file, encoding)));
    if (text.length() > StoredText.MAX_BYTES) {
      throw new IOException("it has " + Words.size(text.length()) + ", and the limit is 1 GB");
    }
    return new Content(noteId, null, text, file.length(), sum.hash().toString());
  }

  private Content parsed(String noteId, long bytes, List<String> users) throws IOException {
    Hasher sum = Hashing.sha256().newHasher();
    String json = new String(bytes(noteId, sum), encoding);
    lockIfStamped(noteId, json);
    Note note = PersonalCopies.transfer(() -> storage.parse(noteId, json));
    ParagraphUsers.keep(note, json, users);
    USER.matcher(json)
        .results()
        .forEach(user -> runners.add(new Gson().fromJson(user.group(1), String.class)));
    return new Content(noteId, note, null, bytes, sum.hash().toString());
  }

  private void lockIfStamped(String noteId, String json) throws IOException {
    if (json.contains(Stamp.FIELD) && Stamp.noteOf(json).isPresent()) {
      lock.unlessRecorded(noteId);
    }
  }

  private byte[] bytes(String noteId, Hasher sum) throws IOException {
    byte[] file = directory.orElseThrow().read(files.get(noteId));
    sum.putBytes(file);
    return NoteLoads.compact(file, encoding);
  }

  /** Who has run or scheduled the notes whose files were read. */
  Set<String> runners() {
    return Set.copyOf(runners);
  }

  /** The revisions of a note, the oldest first. The history must be open. */
  List<GitHistory.Version> versions(String noteId) {
    return history.versions(listed.get(noteId).getId());
  }
}
