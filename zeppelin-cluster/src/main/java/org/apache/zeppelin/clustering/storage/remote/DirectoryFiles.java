// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import org.apache.zeppelin.clustering.install.NotebookDirectory;

/**
 * The copy in a directory that all servers mount. Zeppelin's plugins are not used for it: they list
 * some files under wrong names, and commit each removal to Git. Thread-safe.
 */
public final class DirectoryFiles implements RemoteFiles {

  private final Path directory;
  private final Charset encoding;

  public DirectoryFiles(Path directory, Charset encoding) {
    this.directory = directory.normalize();
    this.encoding = encoding;
  }

  @Override
  public SetMultimap<String, String> list() throws IOException {
    requireDirectory();
    SetMultimap<String, String> places = TreeMultimap.create();
    new NotebookDirectory(directory)
        .names()
        .forEach(
            (noteId, names) ->
                names.forEach(name -> places.put(noteId, NotebookDirectory.notePath(name))));
    // As in "draft_.zpln". The metadata has no key for such an id.
    places.removeAll("");
    return places;
  }

  @Override
  public Optional<String> read(String noteId, String place) throws IOException {
    try {
      return Optional.of(new String(Files.readAllBytes(file(noteId, place)), encoding));
    } catch (NoSuchFileException e) {
      requireDirectory();
      return Optional.empty();
    }
  }

  @Override
  public void write(String noteId, String place, String text) throws IOException {
    requireDirectory();
    Path file = file(noteId, place);
    Path draft = Files.createDirectories(file.getParent()).resolve("." + UUID.randomUUID());
    try {
      Files.write(
          draft, text.getBytes(encoding), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  @Override
  public void remove(String noteId, String place) throws IOException {
    Files.deleteIfExists(file(noteId, place));
  }

  /** Zeppelin lists no hidden file, and takes a backslash for a slash. */
  @Override
  public String place(String path) {
    return path.replace("/.", "/(dot)").replace("\\", "(backslash)").replace("\0", "(nul)");
  }

  /** Servers can mount the directory at different paths. Their start checks that it is the same. */
  @Override
  public String location() {
    return "directory";
  }

  private Path file(String noteId, String place) throws IOException {
    Path file = directory.resolve(NotebookDirectory.name(noteId, place)).normalize();
    if (!file.startsWith(directory)) {
      throw new IOException("The path " + place + " leads out of the directory of the notes");
    }
    return file;
  }

  /** Otherwise a lost mount would look like an empty copy. */
  private void requireDirectory() throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is missing. Mount it");
    }
  }
}
