// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.base.Throwables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.storage.remote.RemoteFiles;
import org.apache.zeppelin.clustering.zeppelin.config.ComparedSettings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Reads and writes the texts of files through Zeppelin's plugin for a remote storage. The plugin's
 * interface has only parsed notes, which lack the fields of this module. So a write passes a note
 * that consists of its text, and a read ends when the plugin calls the parser. Thread-safe.
 */
@TouchesZeppelin("keep a copy of the notes in a remote storage")
public final class PluginFiles implements RemoteFiles {

  private static final String HADOOP = "FileSystemNotebookRepo";

  /** Their errors tell a missing file from a failure. */
  private static final Set<String> EXACT = Set.of(HADOOP, "S3NotebookRepo");

  /** Has a value while the thread is in {@link #text}. */
  private static final ThreadLocal<List<String>> READ = new ThreadLocal<>();

  /** Has a value while the thread is in {@link #places}. A plugin returns one file for each id. */
  private static final ThreadLocal<List<NoteInfo>> LISTED = new ThreadLocal<>();

  private final NotebookRepo plugin;
  private final String setting;
  private final String location;

  private static final class Text extends Note {
    private final transient String json;

    private Text(String noteId, String place, String json) {
      this.json = json;
      setId(noteId);
      setPath(place);
    }

    @Override
    public String toJson() {
      return json;
    }
  }

  public PluginFiles(NotebookRepo plugin, ZeppelinConfiguration configuration) {
    this.plugin = plugin;
    this.setting = configuration.getNotebookStorageClass();
    this.location = setting.trim() + ComparedSettings.location(configuration);
  }

  /** Zeppelin 0.10 uses a directory if its plugin fails. That must not be taken for the storage. */
  private NotebookRepo opened() throws IOException {
    if (!setting.contains(plugin.getClass().getName())) {
      throw new IOException("Zeppelin has not opened " + setting + ". Restart this server");
    }
    return plugin;
  }

  /** Call this before Zeppelin parses a note. */
  public static void parses(String json) {
    if (READ.get() != null) {
      READ.get().add(json);
      throw new CancellationException("Only the text is needed");
    }
  }

  /** Call this when a plugin has found a file. */
  public static void lists(NoteInfo file) {
    List<NoteInfo> found = LISTED.get();
    if (found != null) {
      found.add(file);
    }
  }

  @Override
  public SetMultimap<String, String> list() throws IOException {
    return places(opened());
  }

  /** The places of all files by note id. Zeppelin shows the last one. */
  static SetMultimap<String, String> places(NotebookRepo plugin) throws IOException {
    List<NoteInfo> found = new ArrayList<>();
    Map<String, NoteInfo> shown;
    LISTED.set(found);
    try {
      shown = plugin.list(AuthenticationInfo.ANONYMOUS);
    } finally {
      LISTED.remove();
    }
    SetMultimap<String, String> places = LinkedHashMultimap.create();
    found.stream()
        .filter(file -> shown.containsKey(file.getId()))
        .forEach(file -> places.put(file.getId(), file.getPath()));
    shown.forEach((id, file) -> places.put(id, file.getPath()));
    return places;
  }

  @Override
  public Optional<String> read(String noteId, String place) throws IOException {
    NotebookRepo opened = opened();
    try {
      return text(opened, noteId, place);
    } catch (IOException | RuntimeException e) {
      if (!isMissing(noteId, place, e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns a file as it is stored. Most plugins throw if it is missing. */
  static Optional<String> text(NotebookRepo plugin, String noteId, String place)
      throws IOException {
    List<String> texts = new ArrayList<>();
    READ.set(texts);
    try {
      return Optional.ofNullable(plugin.get(noteId, place, AuthenticationInfo.ANONYMOUS))
          .map(Note::toJson);
    } catch (IOException | RuntimeException e) {
      if (texts.isEmpty()) {
        throw e;
      }
      return Optional.of(texts.get(0));
    } finally {
      READ.remove();
    }
  }

  private boolean isMissing(String noteId, String place, Exception failure) throws IOException {
    return isExact(plugin) ? saysMissing(failure) : !list().containsEntry(noteId, place);
  }

  /** True if {@link #saysMissing} recognises each missing file of this plugin. */
  static boolean isExact(NotebookRepo plugin) {
    return EXACT.contains(plugin.getClass().getSimpleName());
  }

  static boolean isHadoop(NotebookRepo plugin) {
    return plugin.getClass().getSimpleName().equals(HADOOP);
  }

  static boolean saysMissing(Exception failure) {
    Throwable root = Throwables.getRootCause(failure);
    return Throwables.getCausalChain(failure).stream()
            .anyMatch(FileNotFoundException.class::isInstance)
        || String.valueOf(root.getMessage()).contains("Error Code: NoSuchKey;");
  }

  @Override
  public void write(String noteId, String place, String text) throws IOException {
    opened().save(new Text(noteId, place, text), AuthenticationInfo.ANONYMOUS);
  }

  @Override
  public void remove(String noteId, String place) throws IOException {
    opened().remove(noteId, place, AuthenticationInfo.ANONYMOUS);
  }

  /**
   * Zeppelin itself puts colons into the names of folders in the trash. HDFS reserves ".snapshot".
   */
  @Override
  public String place(String path) {
    if (isHadoop(plugin)) {
      return path.replace(":", "(colon)").replaceAll("(?i)/\\.(?=snapshot/)", "/(dot)");
    }
    // A directory behind a URL lists no hidden files. It and some S3 servers take \ for a slash.
    String listed = plugin instanceof VFSNotebookRepo ? path.replace("/.", "/(dot)") : path;
    return listed.replace("\\", "(backslash)");
  }

  @Override
  public String location() {
    return location;
  }
}
