// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;

/**
 * Finds and encodes the files in a notebook directory so that each Zeppelin can read them.
 *
 * <p>The cluster accepts paths that Zeppelin cannot read back from a file name. Such a file gets a
 * substitute name, see {@link FileNames}. The file {@link #PATHS} has the real paths.
 */
public final class NoteFiles {

  /** The paths by note id, as JSON. */
  public static final String PATHS = ".note-paths.json";

  /** Marks a directory to which a cluster writes its notes. */
  public static final String COPY_OF = ".copy-of";

  /** Prefix of the folders to which a restore moves what is in its way. */
  public static final String ASIDE = ".before-restore-";

  /** True if the locale of this JVM does not store file names in UTF-8. */
  static final boolean ASCII_ONLY =
      !"UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"));

  static final String SUFFIX = ".zpln";

  private NoteFiles() {}

  /** SHA-256 in hex digits. */
  static String sum(byte[] content) {
    return Hashing.sha256().hashBytes(content).toString();
  }

  /** Returns a stored note as it belongs in a file for people. */
  static byte[] exported(byte[] json) {
    return ascii(PageReceipts.leaveOut(json));
  }

  /** The same for any length. Reads the text once, and so fails if a part of it is lost. */
  static Streamed exported(Streamed json) throws IOException {
    return json.isInMemory()
        ? Streamed.of(exported(json.whole()))
        : Streamed.counted(
            FieldFilter.without(List.of(FieldFilter.RECEIPTS), AsciiJson.of(json, UTF_8)));
  }

  /**
   * The same for a stored text. If other work has filled the heap, a short one is read in parts.
   */
  static Streamed exported(NoteSource source, String noteId, ContentEntry pointer)
      throws IOException {
    try {
      return exported(source.stream(noteId, pointer));
    } catch (OutOfMemoryError e) {
      if (pointer.isSetPatch()) {
        throw e;
      }
      return exported(source.inParts(noteId, pointer.getNote()));
    }
  }

  /**
   * Returns the same JSON with escapes for all characters outside ASCII. Zeppelin reads its files
   * in the encoding of its settings or of its locale.
   */
  public static byte[] ascii(byte[] json) {
    int first = 0;
    while (first < json.length && json[first] >= 0) {
      first++;
    }
    if (first == json.length) {
      return json;
    }
    // Counts first: texts in between would need ten times the memory of a large note.
    try {
      return Streamed.counted(AsciiJson.of(Streamed.of(json), UTF_8)).whole();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static byte[] json(Object value) {
    return ascii(new Gson().toJson(value).getBytes(UTF_8));
  }

  public static boolean isNote(String file) {
    return file.endsWith(SUFFIX);
  }

  public static String noteId(String file) {
    return file.substring(file.lastIndexOf('_') + 1, file.length() - SUFFIX.length());
  }

  /** All files below a directory, by their relative names. Does not depend on the locale. */
  static Map<String, Path> files(Path directory) throws IOException {
    Map<String, Path> files = new TreeMap<>();
    if (Files.isDirectory(directory)) {
      Path top = directory.toAbsolutePath().normalize();
      // A URI has the bytes of a name, which it reads as UTF-8. The text of a path can lack some.
      int prefix = top.toUri().getPath().length();
      // The dot follows a link to the directory.
      try (Stream<Path> walk = Files.walk(top.resolve("."))) {
        walk.filter(Files::isRegularFile)
            .map(Path::normalize)
            .forEach(file -> files.put(file.toUri().getPath().substring(prefix), file));
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
    files.keySet().removeIf(name -> name.startsWith(ASIDE));
    return files;
  }

  /** The files of the notes that were not removed, by their relative names. One for each id. */
  static Map<String, Path> notes(Path directory) throws IOException {
    Map<String, Path> files = files(directory);
    files
        .keySet()
        .removeIf(name -> !isNote(name) || name.startsWith(ExportDirectory.REMOVED + "/"));
    Map<String, String> newest = new HashMap<>();
    // A power loss during a move can leave both names.
    Comparator<String> age =
        Comparator.comparingLong(name -> files.get(name).toFile().lastModified());
    files.keySet().stream().sorted(age).forEach(name -> newest.put(noteId(name), name));
    return newest.values().stream().collect(Collectors.toMap(name -> name, files::get));
  }

  /** The path under which Zeppelin lists this file. */
  static String path(String file) {
    return "/" + file.substring(0, Math.max(0, file.lastIndexOf('_')));
  }

  /** Names the notes that a plain Zeppelin lists under a substitute, one sentence for each. */
  public static List<String> substitutes(Path directory) throws IOException {
    Map<String, String> paths = paths(directory);
    List<String> sentences = new ArrayList<>();
    for (String file : new TreeMap<>(notes(directory)).keySet()) {
      String real = paths.getOrDefault(noteId(file), path(file));
      if (!real.equals(path(file))) {
        sentences.add("A plain Zeppelin lists " + real + " as " + path(file));
      }
    }
    return sentences;
  }

  static void writePaths(Path directory, Map<String, String> paths) throws IOException {
    new DurableFiles().replace(directory.resolve(PATHS), json(new TreeMap<>(paths)));
  }

  /**
   * Returns the real paths by note id. Leaves out notes that a Zeppelin has added or moved since
   * the directory was written.
   *
   * @throws IOException if the file {@link #PATHS} is damaged
   */
  public static Map<String, String> paths(Path directory) throws IOException {
    return paths(directory, Set.of());
  }

  /**
   * @param written files that are known to have their first names, by whatever rules
   */
  static Map<String, String> paths(Path directory, Set<String> written) throws IOException {
    Path file = directory.resolve(PATHS);
    if (!Files.exists(file)) {
      return Map.of();
    }
    Map<String, String> paths;
    try {
      paths =
          new Gson()
              .fromJson(Files.readString(file), new TypeToken<Map<String, String>>() {}.getType());
    } catch (JsonParseException e) {
      paths = null;
    }
    if (paths == null || paths.containsValue(null)) {
      throw new IOException(
          file + " is damaged. Move it away to use the names of the files as paths of the notes");
    }
    Set<String> files = files(directory).keySet();
    Map<String, String> unmoved = new HashMap<>();
    paths.forEach(
        (noteId, path) -> {
          if (Stream.of(FileNames.values())
              .flatMap(all -> Stream.of(all.of(noteId, path, true), all.of(noteId, path, false)))
              .anyMatch(files::contains)) {
            unmoved.put(noteId, path);
          }
        });
    for (String name : written) {
      if (isNote(name) && files.contains(name) && paths.containsKey(noteId(name))) {
        unmoved.put(noteId(name), paths.get(noteId(name)));
      }
    }
    return Collections.unmodifiableMap(unmoved);
  }
}
