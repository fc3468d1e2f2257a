// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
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

  /** The notes as the former storage lists them, by their ids in the cluster. */
  private final Map<String, NoteInfo> listed = new HashMap<>();

  /** The real names of the files that are in the directory, by the ids in the cluster. */
  private final Map<String, String> files = new HashMap<>();

  private Optional<NotebookDirectory> directory = Optional.empty();

  /** A note that was read. */
  static final class Content {
    final Note note;
    final int bytes;

    /** Equal for equal files. */
    final String sum;

    private Content(Note note, int bytes, String sum) {
      this.note = note;
      this.bytes = bytes;
      this.sum = sum;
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

  GitHistory history() {
    return history;
  }

  /** Lists the notes again. The other methods take notes of the last list. */
  List<NoteInfo> list() throws IOException {
    Collection<NoteInfo> all = storage.former().list(AuthenticationInfo.ANONYMOUS).values();
    if (folder.isPresent()) {
      directory = Optional.of(new NotebookDirectory(folder.get()));
    }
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

  /** The name of a note's file, relative to the storage. */
  String file(String noteId) {
    NoteInfo note = listed.get(noteId);
    return files.getOrDefault(noteId, NotebookDirectory.name(note.getId(), note.getPath()));
  }

  /** Sentences about the files that Zeppelin does not list. */
  List<String> unlisted() {
    return directory.map(each -> each.unlisted(Set.copyOf(files.values()))).orElse(List.of());
  }

  /** Reads a file itself if it can, because Zeppelin cannot open some of those that it lists. */
  Content read(NoteInfo info) throws IOException {
    return read(info, List.of());
  }

  /** The same, but paragraphs keep their last user if it is one of these. */
  Content read(NoteInfo info, List<String> users) throws IOException {
    String noteId = info.getId();
    Content content;
    if (files.containsKey(noteId)) {
      long bytes = directory.orElseThrow().length(files.get(noteId));
      content = NoteLoads.load(noteId, bytes, () -> readFile(noteId, users));
    } else {
      NoteInfo file = listed.get(noteId);
      Note note =
          PersonalCopies.transfer(
              () ->
                  storage.former().get(file.getId(), file.getPath(), AuthenticationInfo.ANONYMOUS));
      byte[] json = note.toJson().getBytes(StandardCharsets.UTF_8);
      content = new Content(note, json.length, Hashing.sha256().hashBytes(json).toString());
    }
    // A file that was copied by hand contains the id of its original.
    content.note.setId(noteId);
    content.note.setPath(storage.formerPath(noteId).orElse(info.getPath()));
    return content;
  }

  private Content readFile(String noteId, List<String> users) throws IOException {
    Hasher sum = Hashing.sha256().newHasher();
    String json = new String(bytes(noteId, sum), encoding);
    Note note = PersonalCopies.transfer(() -> storage.parse(noteId, json));
    ParagraphUsers.keep(note, json, users);
    USER.matcher(json)
        .results()
        .forEach(user -> runners.add(new Gson().fromJson(user.group(1), String.class)));
    int bytes = (int) directory.orElseThrow().length(files.get(noteId));
    return new Content(note, bytes, sum.hash().toString());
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
