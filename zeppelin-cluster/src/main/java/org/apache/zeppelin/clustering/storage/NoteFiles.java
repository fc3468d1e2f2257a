// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.files.DurableFiles;

/**
 * Names and encodes the files in a notebook directory so that each Zeppelin can read them.
 *
 * <p>The cluster accepts paths that Zeppelin cannot read back from a file name. Such a file gets a
 * substitute name, {@code C~2B~2B} for {@code C++}. The file {@link #PATHS} has the real paths.
 */
public final class NoteFiles {

  /** The paths by note id, as JSON. */
  public static final String PATHS = ".note-paths.json";

  /** Prefix of the folders to which a restore moves what is in its way. */
  static final String ASIDE = ".before-restore-";

  /** True if the locale of this JVM does not store file names in UTF-8. */
  static final boolean ASCII_ONLY =
      !"UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"));

  private static final String SUFFIX = ".zpln";
  private static final int MAX_NAME_BYTES = 255;

  /** When Zeppelin shows a revision, Git adds up to 26 bytes for a temporary file. */
  private static final int MAX_FILE_BYTES = MAX_NAME_BYTES - 26;

  /** Linux allows 4,096 bytes, including the directory. */
  private static final int MAX_PATH_BYTES = 3_200;

  private static final int HASH_CHARS = 12;
  private static final int DELETE = 0x7f;

  /** Would look like an escape, or like a name that Git refuses. */
  private static final Pattern TILDE = Pattern.compile("~([0-9]|[A-F][0-9A-F]|$)");

  /** Zeppelin would take the file for a URL. */
  private static final Pattern SCHEME =
      Pattern.compile(
          "(?i)(file|tmp|res|ram|zip|[ejpstw]ar|t?gz|t?bz2|ejb3|(http|webdav)\\d?s?|s?ftps?|hdfs):");

  private NoteFiles() {}

  /**
   * Returns the file of a note, relative to the directory. Different paths get different names.
   *
   * @param ascii true if the name must not depend on the locale
   */
  static String name(String noteId, String path, boolean ascii) {
    String end = "_" + noteId + SUFFIX;
    String[] parts = path.substring(path.startsWith("/") ? 1 : 0).split("/", -1);
    List<String> names = new ArrayList<>();
    for (int i = 0; i < parts.length; i++) {
      boolean folder = i < parts.length - 1;
      String name = escaped(parts[i], ascii, i == 0 && SCHEME.matcher(parts[i]).lookingAt());
      if (folder && name.endsWith(SUFFIX)) {
        name = name.substring(0, name.length() - SUFFIX.length()) + "~2Ezpln";
      }
      names.add(shortened(name, folder ? MAX_NAME_BYTES : MAX_FILE_BYTES - end.length()));
    }
    String name = String.join("/", names);
    if (bytes(name) > MAX_PATH_BYTES) {
      name = shortened(String.join(" ", names), MAX_FILE_BYTES - end.length());
    }
    return name + end;
  }

  private static String escaped(String part, boolean ascii, boolean scheme) {
    StringBuilder name = new StringBuilder(part.isEmpty() ? "~" : "");
    for (int at = 0; at < part.length(); at = part.offsetByCodePoints(at, 1)) {
      int c = part.codePointAt(at);
      if (c < ' '
          || c == DELETE
          || (ascii && c > DELETE)
          || "%+\\".indexOf(c) >= 0
          || (c == '.' && at == 0)
          || (c == ':' && scheme)
          || (c == '~' && TILDE.matcher(part).region(at, part.length()).lookingAt())) {
        for (byte each : Character.toString(c).getBytes(UTF_8)) {
          name.append(String.format("~%02X", each));
        }
      } else {
        name.appendCodePoint(c);
      }
    }
    return name.toString();
  }

  private static String shortened(String name, int maxBytes) {
    if (bytes(name) <= maxBytes) {
      return name;
    }
    String end = "~" + sum(name.getBytes(UTF_8)).substring(0, HASH_CHARS);
    String start = name;
    while (bytes(start) + end.length() > maxBytes) {
      start = start.substring(0, start.offsetByCodePoints(start.length(), -1));
    }
    return start + end;
  }

  private static int bytes(String text) {
    return text.getBytes(UTF_8).length;
  }

  /** SHA-256 in hex digits. */
  static String sum(byte[] content) {
    return Hashing.sha256().hashBytes(content).toString();
  }

  /**
   * Returns the same JSON with escapes for all characters outside ASCII. Zeppelin reads its files
   * in the encoding of its settings or of its locale.
   */
  static byte[] ascii(byte[] json) {
    int first = 0;
    while (first < json.length && json[first] >= 0) {
      first++;
    }
    if (first == json.length) {
      return json;
    }
    StringBuilder text = new StringBuilder(json.length);
    new String(json, UTF_8)
        .chars()
        .forEach(
            c -> {
              if (c > DELETE) {
                text.append("\\u").append(Integer.toHexString(0x10000 | c), 1, 5);
              } else {
                text.append((char) c);
              }
            });
    return text.toString().getBytes(UTF_8);
  }

  static byte[] json(Object value) {
    return ascii(new Gson().toJson(value).getBytes(UTF_8));
  }

  static boolean isNote(String file) {
    return file.endsWith(SUFFIX);
  }

  static String noteId(String file) {
    return file.substring(file.lastIndexOf('_') + 1, file.length() - SUFFIX.length());
  }

  /** All files below a directory, by their relative names. Does not depend on the locale. */
  static Map<String, Path> files(Path directory) throws IOException {
    Map<String, Path> files = new TreeMap<>();
    if (Files.isDirectory(directory)) {
      Path top = directory.toAbsolutePath().normalize();
      int prefix = top.toUri().getRawPath().length();
      // The dot follows a link to the directory.
      try (Stream<Path> walk = Files.walk(top.resolve("."))) {
        walk.filter(Files::isRegularFile)
            .map(Path::normalize)
            .forEach(file -> files.put(decoded(file.toUri().getRawPath().substring(prefix)), file));
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
    files.keySet().removeIf(name -> name.startsWith(ASIDE));
    return files;
  }

  /** A URI has the bytes of a name. The text of a path can lack some. */
  private static String decoded(String raw) {
    String name = raw.replace("+", "%2B");
    String text = URLDecoder.decode(name, UTF_8);
    String bytes = URLDecoder.decode(name, ISO_8859_1);
    return new String(text.getBytes(UTF_8), ISO_8859_1).equals(bytes) ? text : bytes;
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
    Map<String, Path> files = files(directory);
    paths
        .entrySet()
        .removeIf(
            note ->
                !files.containsKey(name(note.getKey(), note.getValue(), true))
                    && !files.containsKey(name(note.getKey(), note.getValue(), false)));
    return paths;
  }
}
