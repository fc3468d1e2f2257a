// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.vfs2.FileObject;
import org.apache.commons.vfs2.NameScope;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.ClusterStorages;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.OutsideEdits;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;
import org.apache.zeppelin.clustering.zeppelin.notes.GitFolder;
import org.apache.zeppelin.clustering.zeppelin.notes.GitHistory;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteEviction;
import org.apache.zeppelin.clustering.zeppelin.notes.PluginFiles;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.GitNotebookRepo;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.storage.ConfigStorage;

/**
 * Handles the calls of the hooks about Zeppelin's storages of notes and configuration. Thread safe.
 */
@TouchesZeppelin("replace the storage of notes")
final class StorageGateway implements ClusterStorages {

  private final ZeppelinConfiguration configuration;
  private final ZeppelinRelease zeppelin;
  private final JoinedMember joined;
  private final int maxInMemory;

  private final OwnNotes own;
  private final ConfigurationCopy originals;

  StorageGateway(
      ZeppelinConfiguration configuration,
      ZeppelinRelease zeppelin,
      JoinedMember joined,
      OwnNotes own,
      ConfigurationCopy originals) {
    this.configuration = configuration;
    this.zeppelin = zeppelin;
    this.joined = joined;
    // Zeppelin 0.10 does not have this setting and keeps all notes in memory.
    this.maxInMemory =
        configuration.getInt("ZEPPELIN_NOTE_CACHE_THRESHOLD", "zeppelin.note.cache.threshold", 50);
    this.own = own;
    this.originals = originals;
  }

  @Override
  public void opens(NotebookRepo storage, String folder, FileObject root) throws IOException {
    Optional<Path> local = local(root);
    // A backup has revisions, also if Zeppelin's own storage has none.
    boolean backup = local.filter(path -> Files.exists(path.resolve(NoteFiles.PATHS))).isPresent();
    if ((storage instanceof GitNotebookRepo || backup) && !folder.contains(":")) {
      GitFolder.make(Path.of(folder));
      String encoding = configuration.getString(ConfVars.ZEPPELIN_ENCODING);
      own.opens(new GitHistory(Optional.of(Path.of(folder)), Charset.forName(encoding)));
    }
  }

  @Override
  public void lists(NoteInfo file) {
    PluginFiles.lists(file);
  }

  @Override
  public ConfigStorage configurationOpened(ConfigStorage storage) {
    originals.keepRemote(storage);
    return SharedConfigStorage.of(configuration, storage, originals.edits());
  }

  @Override
  public Closeable writesHelium() throws IOException {
    OutsideEdits.Watched file = originals.watchHelium();
    file.writes();
    return file::written;
  }

  @Override
  public void opened(List<NotebookRepo> storages) {
    own.replace(storages);
  }

  @Override
  public void requireLoadable(String noteId) throws IOException {
    if (isOwned(noteId)) {
      joined.await().localNotes().requireLoadable(noteId);
    }
  }

  private OpenNotes openNotes() {
    return joined.await().openNotes();
  }

  @Override
  public Note read(NotebookRepo storage, FileObject folder, String noteId, String notePath)
      throws IOException {
    FileObject file =
        folder.resolveFile(storage.buildNoteFileName(noteId, notePath), NameScope.DESCENDENT);
    Optional<Path> local = local(file);
    try (InputStream stored = file.getContent().getInputStream()) {
      long bytes = local.isPresent() ? local.get().toFile().length() : file.getContent().getSize();
      return NoteLoads.load(
          noteId, bytes, () -> parse(storage, noteId, notePath, stored::readAllBytes));
    }
  }

  /** Returns empty if the file is not in a file system of this machine. */
  private static Optional<Path> local(FileObject file) throws IOException {
    boolean local = file.getName().getScheme().equals("file") && File.separatorChar == '/';
    return local ? Optional.of(Path.of(file.getName().getPathDecoded())) : Optional.empty();
  }

  private Charset encoding() {
    return Charset.forName(configuration.getString(ConfVars.ZEPPELIN_ENCODING));
  }

  @Override
  public void evict(Map<String, Note> inMemory) {
    NoteEviction.evict(inMemory, noteId -> isOwned(noteId) || isBeingRead(noteId), maxInMemory);
  }

  private boolean isBeingRead(String noteId) {
    return joined.present().isPresent() && openNotes().unowned().isBeingRead(noteId);
  }

  /** Before the join, this server owns no notes. */
  private boolean isOwned(String noteId) {
    return joined.present().isPresent() && openNotes().owners().keeps(noteId);
  }

  private Note parse(
      NotebookRepo storage, String noteId, String notePath, HeapRoom.Load<byte[]> stored)
      throws IOException {
    String json = new String(NoteLoads.compact(stored.run(), encoding()), encoding());
    Note note = zeppelin.parse(storage, noteId, json);
    // The text of a copied note contains the id of its original.
    note.setId(noteId);
    note.setPath(notePath);
    return note;
  }
}
