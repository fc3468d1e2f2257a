// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.collect.Lists;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.vfs2.FileObject;
import org.apache.commons.vfs2.NameScope;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.notes.tree.FileStore;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.apache.zeppelin.clustering.storage.remote.Stamp;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.GitNotebookRepo;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.eclipse.jgit.api.Git;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves and deletes the files of notes in Zeppelin's storages. It renames a file in a directory
 * itself, because Zeppelin deletes the file at the new path first, also if the other one is
 * missing. Thread safe.
 */
@TouchesZeppelin("move and delete the files of notes in a shared storage")
public final class RepoFiles implements FileStore {

  private static final Logger LOGGER = LoggerFactory.getLogger(RepoFiles.class);

  private static final int MAX_NAME_BYTES = 255;

  private final StorageFence fence;
  private final Map<NotebookRepo, FileObject> directories = new ConcurrentHashMap<>();
  private final Map<NotebookRepo, Path> roots = new ConcurrentHashMap<>();
  private final Map<NotebookRepo, Git> histories = new ConcurrentHashMap<>();
  private final Set<String> ignored = ConcurrentHashMap.newKeySet();
  private volatile List<NotebookRepo> storages = List.of();

  private volatile boolean marked;

  public RepoFiles(StorageFence fence) {
    this.fence = fence;
  }

  /** Returns empty if the file is not in a file system of this machine. */
  public static Optional<Path> local(FileObject file) throws IOException {
    boolean local = file.getName().getScheme().equals("file") && File.separatorChar == '/';
    return local ? Optional.of(Path.of(file.getName().getPathDecoded())) : Optional.empty();
  }

  /** Call this when a storage has found its directory on this machine. */
  public void addDirectory(NotebookRepo storage, FileObject root) throws IOException {
    roots.put(storage, local(root).orElseThrow());
    fence.add(roots.get(storage));
    directories.put(storage, root);
  }

  /** Call this when Zeppelin has opened its storages. The first one counts. */
  public void opened(List<NotebookRepo> all) {
    storages = List.copyOf(all);
    all.stream()
        .findFirst()
        .map(roots::get)
        .ifPresent(root -> fence.requireMounted(root, (id, path) -> hasFile(all.get(0), id, path)));
  }

  @Override
  public boolean areFenced() {
    return !storages.isEmpty() && directories.keySet().containsAll(storages);
  }

  @Override
  public boolean isRemote() {
    return !storages.isEmpty() && !directories.containsKey(storages.get(0));
  }

  /**
   * Asks each remote storage for a note that does not exist, and returns when all have answered.
   *
   * @throws IOException if an answer is an error
   */
  public void askRemote() throws IOException {
    for (NotebookRepo storage : storages) {
      if (!directories.containsKey(storage)) {
        SharedPlugin.ask(storage);
      }
    }
  }

  @Override
  public void finishSave(String noteId, String path) throws IOException {
    SharedPlugin.finishSave(storages.get(0), noteId, path);
  }

  /** Returns the file of a note in a storage that is a directory of this machine. */
  public Path file(NotebookRepo storage, String noteId, String path) throws IOException {
    String name = storage.buildNoteFileName(noteId, path);
    return local(directories.get(storage).resolveFile(name, NameScope.DESCENDENT)).orElseThrow();
  }

  /** The file of a note; empty unless the first storage is a directory of this machine. */
  public Optional<Streamed> stream(String noteId, String path) throws IOException {
    if (!directories.containsKey(storages.get(0))) {
      return Optional.empty();
    }
    return Optional.of(Streamed.of(file(storages.get(0), noteId, path)));
  }

  /** Whether a cluster has written this file to its copy. Also true if it cannot be read. */
  public boolean mayHaveStamp(String noteId, String path) {
    try {
      if (!isRemote()) {
        return Stamp.isIn(stream(noteId, path).orElseThrow());
      }
      String text = PluginFiles.text(storages.get(0), noteId, path).orElseThrow();
      return Stamp.isIn(Streamed.of(text.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOGGER.warn(
          "New file not readable, its note is locked note={} reason={}",
          Words.printable(noteId),
          Words.printable(e.toString()));
      return true;
    }
  }

  /** True if the last list had the mark of a cluster's copy. */
  public boolean isMarked() {
    return marked;
  }

  @Override
  public Map<String, String> list() throws IOException {
    Map<String, String> paths = new HashMap<>();
    for (Map.Entry<String, String> file : PluginFiles.places(storages.get(0)).entries()) {
      if (file.getValue().startsWith("/") || !isRemote()) {
        paths.put(file.getKey(), file.getValue());
      } else if (ignored.add(file.toString())) {
        // The plugin for S3 lists each key that begins with "notebook", and cannot read these.
        LOGGER.warn(
            "File in the storage is ignored file={} reason=it is not in the folder of the notes",
            Words.printable("notebook" + file.getValue() + "_" + file.getKey() + ".zpln"));
      }
    }
    marked = paths.remove(CopyMark.NOTE_ID) != null;
    // For example "draft_.zpln". The metadata has no key for such an id.
    if (paths.keySet().removeIf(id -> id.isEmpty() || id.length() > MAX_NAME_BYTES)) {
      LOGGER.warn("Files without a valid id after the last '_' of their names are not listed");
    }
    return paths;
  }

  @Override
  public Set<String> ids() throws IOException {
    Set<String> ids = new HashSet<>();
    for (NotebookRepo storage : storages) {
      ids.addAll(storage.list(AuthenticationInfo.ANONYMOUS).keySet());
    }
    return ids;
  }

  @Override
  public void requireName(String noteId, String path) throws IOException {
    for (NotebookRepo storage : storages) {
      storage.buildNoteFileName(noteId, path);
      if (directories.containsKey(storage)) {
        for (Path name : file(storage, noteId, path)) {
          if (name.toString().getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
            throw new IOException(
                "The name '" + name + "' is too long. The limit is " + MAX_NAME_BYTES + " bytes");
          }
        }
      }
    }
  }

  @Override
  public boolean exists(String noteId, String path) throws IOException {
    return exists(storages.get(0), noteId, path);
  }

  private boolean exists(NotebookRepo storage, String noteId, String path) throws IOException {
    return directories.containsKey(storage)
        ? hasFile(storage, noteId, path)
        : SharedPlugin.exists(storage, noteId, path);
  }

  private boolean hasFile(NotebookRepo directory, String noteId, String path) {
    try {
      return !Files.notExists(file(directory, noteId, path));
    } catch (IOException | RuntimeException e) {
      // No file can have this name.
      return false;
    }
  }

  @Override
  public boolean move(String session, Move move) throws IOException {
    fence.require(session);
    boolean complete = move(storages.get(0), session, move);
    for (NotebookRepo second : storages.subList(1, storages.size())) {
      try {
        complete &= move(second, session, move);
      } catch (IOException | RuntimeException e) {
        if (move.to().isEmpty()) {
          // Without another attempt, a comparison of the storages would bring the note back.
          throw e;
        }
        // Saves need only the first storage.
        LOGGER.warn("Note not moved in the second storage note={}", move.noteId(), e);
        complete = false;
      }
    }
    return complete;
  }

  private boolean move(NotebookRepo storage, String session, Move move) throws IOException {
    String noteId = move.noteId();
    List<String> places = new ArrayList<>();
    for (String place : Lists.reverse(move.from())) {
      SharedPlugin.finishSave(storage, noteId, place);
      if (exists(storage, noteId, place)) {
        places.add(place);
      }
    }
    boolean directory = directories.containsKey(storage);
    if (!directory
        && places.isEmpty()
        && (move.to().isEmpty() || !exists(storage, noteId, move.to().get()))) {
      // Another program can have moved the file.
      Optional.ofNullable(storage.list(AuthenticationInfo.ANONYMOUS).get(noteId))
          .map(NoteInfo::getPath)
          .filter(place -> !move.to().equals(Optional.of(place)))
          .ifPresent(places::add);
    }
    for (String place : places) {
      if (directory) {
        Path root = roots.get(storage);
        Path to = move.to().isPresent() ? file(storage, noteId, move.to().get()) : null;
        fence.move(session, root, file(storage, noteId, place), Optional.ofNullable(to));
      } else if (move.to().isPresent()) {
        SharedPlugin.move(storage, noteId, place, move.to().get());
      } else {
        storage.remove(noteId, place, AuthenticationInfo.ANONYMOUS);
      }
    }
    return move.to().isPresent() || !places.isEmpty();
  }

  @Override
  public void record(List<Move> moves) {
    for (NotebookRepo storage : storages) {
      if (!moves.isEmpty()
          && storage instanceof GitNotebookRepo
          && directories.containsKey(storage)) {
        try {
          commit(storage, moves);
        } catch (IOException | RuntimeException e) {
          LOGGER.warn("Move of notes not committed to Git notes={}", moves.size(), e);
        }
      }
    }
  }

  private synchronized void commit(NotebookRepo storage, List<Move> moves) throws IOException {
    Path root = roots.get(storage);
    List<String> added = new ArrayList<>();
    List<String> removed = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    for (Move move : moves) {
      for (String place : move.from()) {
        removed.add(root.relativize(file(storage, move.noteId(), place)).toString());
      }
      if (move.to().isPresent()) {
        added.add(root.relativize(file(storage, move.noteId(), move.to().get())).toString());
      }
      lines.add(
          move.to()
              .map(path -> "Move note " + move.noteId() + " to " + path)
              .orElse("Remove note " + move.noteId()));
    }
    if (!histories.containsKey(storage)) {
      histories.put(storage, Git.open(root.toFile()));
    }
    // Users see the message in the history of each note, so it has no path of another one.
    String message = lines.size() == 1 ? lines.get(0) : "Move or remove " + lines.size() + " notes";
    GitRevision.commit(histories.get(storage), added, removed, message);
  }
}
