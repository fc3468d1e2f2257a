// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import com.google.common.collect.Maps;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.segments.SegmentStore;

/**
 * The files in a directory of notes. Finds those that Zeppelin does not list or cannot open. Each
 * finding is a sentence with the file, the reason and the remedy.
 */
public final class NotebookDirectory {

  /** The remedy for a file that does not get into the cluster by itself. */
  public static final String IMPORT = "Import the file on Zeppelin's start page";

  private static final String REPAIR = "Repair it. The server imports it at its next start";

  public static final String DAMAGED = "the file is not the JSON of a note. " + REPAIR;

  private static final String SUFFIX = ".zpln";
  private static final String OLD_NAME = "note.json";
  private static final int KEPT_CHARS = 20;
  private static final int UNKNOWN_CHAR = 0xFFFD;

  private final Path directory;

  /** Names of the files, relative to the directory, by note id. */
  private final Map<String, List<String>> notes = new TreeMap<>();

  /** By name. The locale of the JVM can prevent the conversion of a name to a path. */
  private final Map<String, Path> files = new HashMap<>();

  private final List<Path> oldLayout = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();

  /** Lists the directory. Like Zeppelin, it follows links and skips hidden files. */
  public NotebookDirectory(Path directory) throws IOException {
    this.directory = directory;
    if (Files.isDirectory(directory)) {
      Files.walkFileTree(
          directory, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new Visitor());
    }
  }

  /** Returns the id under which the cluster stores a note. It differs only for an odd id. */
  public static String storedId(String noteId) {
    if (SegmentStore.isNoteId(noteId)) {
      return noteId;
    }
    String letters = noteId.replaceAll("[^A-Za-z0-9]", "");
    UUID hash = UUID.nameUUIDFromBytes(noteId.getBytes(StandardCharsets.UTF_8));
    return letters.substring(0, Math.min(letters.length(), KEPT_CHARS))
        + String.format("%08X", (int) hash.getLeastSignificantBits());
  }

  /** Returns the name of a note's file, relative to the directory. */
  public static String name(String noteId, String notePath) {
    return notePath.replaceFirst("^/", "") + "_" + noteId + SUFFIX;
  }

  public static String finding(Object file, String reason) {
    return file + " cannot be imported: " + reason + ".";
  }

  /** The files of all notes, relative to the directory. */
  public List<Path> all() {
    return notes.values().stream()
        .flatMap(List::stream)
        .map(files::get)
        .collect(Collectors.toList());
  }

  /** The names of all files by note id. */
  public Map<String, List<String>> names() {
    return Collections.unmodifiableMap(notes);
  }

  /** The ids of the notes, without those whose paths pass the test. */
  public Set<String> without(Predicate<String> paths) {
    return Maps.filterValues(byId(), name -> !paths.test(notePath(name))).keySet();
  }

  /** The name of one file for each note id. */
  public Map<String, String> byId() {
    Map<String, String> first = new TreeMap<>();
    notes.forEach((noteId, names) -> first.put(noteId, names.get(0)));
    return first;
  }

  /**
   * Returns the name of the file of a note that Zeppelin lists. Zeppelin changes some characters of
   * a name, such as + and %, and can then fail to open the file.
   */
  public Optional<String> find(String noteId, String notePath) {
    String listed = name(noteId, notePath);
    if (files.containsKey(listed)) {
      return Optional.of(listed);
    }
    List<String> sameId = notes.getOrDefault(noteId, List.of());
    // The id can have changed too.
    return (sameId.isEmpty() ? files.keySet() : sameId)
        .stream()
            .filter(name -> name.replace('+', ' ').equals(listed))
            .findFirst()
            .or(() -> sameId.stream().findFirst());
  }

  /** Returns the path of the note in a file. */
  public static String notePath(String name) {
    return "/" + name.substring(0, name.lastIndexOf('_'));
  }

  /** The content of a file that {@link #find} has returned. */
  public Streamed stream(String name) {
    return Streamed.of(directory.resolve(files.get(name)));
  }

  /** Checks only the syntax of a file that {@link #find} has returned, with hardly any heap. */
  public boolean isJson(String name, Charset encoding) throws IOException {
    Path file = directory.resolve(files.get(name));
    try (JsonReader json =
        new JsonReader(new InputStreamReader(Files.newInputStream(file), encoding))) {
      // As Zeppelin's parser.
      json.setLenient(true);
      boolean object = json.peek() == JsonToken.BEGIN_OBJECT;
      if (object) {
        json.skipValue();
      }
      return object && json.peek() == JsonToken.END_DOCUMENT;
    } catch (MalformedJsonException | EOFException damaged) {
      return false;
    }
  }

  /** Reads a file that {@link #find} has returned. */
  public byte[] read(String name) throws IOException {
    return Files.readAllBytes(directory.resolve(files.get(name)));
  }

  /**
   * Finds the files that Zeppelin does not list.
   *
   * @param listed the {@link #name names} that Zeppelin lists; empty if they are not known
   */
  public List<String> unlisted(Set<String> listed) {
    List<String> all = new ArrayList<>(findings);
    notes.forEach(
        (noteId, names) -> {
          for (String file : names) {
            if (names.size() > 1 && !listed.contains(file)) {
              String reason = " files have the id " + noteId + ", and Zeppelin shows only one. ";
              all.add(finding(file, names.size() + reason + "Import the others on its start page"));
            }
          }
        });
    for (Path file : oldLayout) {
      // Zeppelin's converter can leave the old file beside the new one.
      if (!notes.containsKey(file.getParent().getFileName().toString())) {
        all.add(finding(file, "the file has the layout of Zeppelin 0.8. " + IMPORT));
      }
    }
    Collections.sort(all);
    return all;
  }

  /** Reads all notes, and finds those that cannot be read or are not JSON. */
  public List<String> damaged() {
    List<String> damaged = new ArrayList<>();
    for (Path file : all()) {
      try (Reader text =
          new InputStreamReader(
              Files.newInputStream(directory.resolve(file)), StandardCharsets.UTF_8)) {
        if (!JsonParser.parseReader(text).isJsonObject()) {
          damaged.add(finding(file, DAMAGED));
        }
      } catch (JsonParseException e) {
        damaged.add(finding(file, DAMAGED));
      } catch (IOException e) {
        damaged.add(finding(file, unreadable(e)));
      }
    }
    return damaged;
  }

  public static String unreadable(Exception failure) {
    return "the file cannot be read (" + failure + "). " + REPAIR;
  }

  /** The text of a path lacks the characters that the locale does not have. A URI has them. */
  private String text(Path file) {
    return file.toString().indexOf(UNKNOWN_CHAR) < 0
        ? file.toString()
        : directory.toUri().relativize(directory.resolve(file).toUri()).getPath();
  }

  private void add(Path file) {
    String path = text(file);
    if (path.endsWith(SUFFIX) && path.contains("_")) {
      String noteId = path.substring(path.lastIndexOf('_') + 1, path.length() - SUFFIX.length());
      notes.computeIfAbsent(noteId, id -> new ArrayList<>()).add(path);
      files.put(path, file);
    } else if (path.endsWith(SUFFIX)) {
      findings.add(finding(file, "the name does not end with '_', an id and '.zpln'. " + IMPORT));
    } else if (file.endsWith(OLD_NAME) && file.getParent() != null) {
      oldLayout.add(file);
    }
  }

  private final class Visitor extends SimpleFileVisitor<Path> {
    private boolean isHidden(Path path) {
      return !path.equals(directory) && path.getFileName().toString().startsWith(".");
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      return isHidden(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (!isHidden(file)) {
        add(directory.relativize(file));
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      if (!isHidden(file)) {
        String reason = "it cannot be listed (" + failure + "). Repair it. " + IMPORT;
        findings.add(finding(directory.relativize(file), reason));
      }
      return FileVisitResult.CONTINUE;
    }
  }
}
