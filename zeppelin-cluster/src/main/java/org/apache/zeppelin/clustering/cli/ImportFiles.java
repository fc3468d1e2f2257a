// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.apache.zeppelin.clustering.storage.transfer.ImportMarker;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;

/** Finds the files of notes in a directory, and the id and the path that each name stands for. */
final class ImportFiles {
  private static final String SUFFIX = ".zpln";

  /** A larger file is not read to find its id. */
  private static final long INSPECTED_BYTES = 64 << 20;

  /** The ids that Zeppelin and this command generate. */
  private static final Pattern GENERATED_ID =
      Pattern.compile("[23][0-9A-Z]{8}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private static final Pattern LIST_OF_NOTE = Pattern.compile("\"(paragraphs|cells)\\\\?\"\\s*:");

  final List<NoteFile> files = new ArrayList<>();

  /** The reasons by the names of the files. */
  final Map<String, String> failures = new TreeMap<>();

  /** The same for files that are left out without an error. */
  final Map<String, String> skipped = new TreeMap<>();

  private final SavedPermissions saved = new SavedPermissions();
  private final Map<Path, Json> recordedPaths = new HashMap<>();
  private final Set<String> ownPaths = new HashSet<>();
  private final Path start;

  /** The names of the files are relative to it. */
  private final Path directory;

  /** A file, and the note that its name stands for. */
  final class NoteFile {
    final Path file;
    final String name;
    final String format;
    final String id;
    final String path;

    /** By note id; empty unless the file is from a backup or the mirror. */
    final Optional<Json> permissions;

    /** True in a backup or the plain copy. False in a clone of the mirror, which people edit. */
    final boolean copy;

    /** True in a download of the copy in a remote storage. */
    final boolean downloaded;

    private final String idInFile;

    private NoteFile(Path file) throws IOException {
      Path real = Files.exists(file) ? file.toRealPath() : file;
      this.permissions = saved.around(real);
      this.downloaded =
          Stream.iterate(real.getParent(), Objects::nonNull, Path::getParent)
              .anyMatch(folder -> Files.exists(folder.resolve(CopyMark.FILE)));
      this.file = file;
      this.name = name(file);
      this.format = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
      this.idInFile = content(file).map(json -> json.get("id").text()).orElse("");
      // The paths of a backup begin at its top, whichever directory the command names.
      Optional<Path> top =
          Stream.iterate(real.getParent(), Objects::nonNull, Path::getParent)
              .filter(ImportFiles::isTopOfCopy)
              .findFirst();
      Json realPaths = recordedPaths(top.orElse(directory));
      String place =
          top.map(at -> relative(at, real).replaceFirst("^\\.removed/", "")).orElse(name);
      String note = place.replaceFirst("\\.[^./]*$", "");
      int mark = note.lastIndexOf('_');
      String end = note.substring(mark + 1);
      boolean hasId =
          mark > note.lastIndexOf('/')
              && !end.isEmpty()
              && (GENERATED_ID.matcher(end).matches()
                  || !realPaths.get(end).isAbsent()
                  || permissions.filter(all -> !all.get(end).isAbsent()).isPresent()
                  || idInFile.equals(end));
      this.id = hasId ? end : "";
      this.copy = top.isPresent() || permissions.filter(all -> !all.get(id).isAbsent()).isPresent();
      // The substitute names of a backup or a mirror have a tilde.
      Json recorded = realPaths.get(id);
      this.path =
          note.contains("~") && !recorded.isAbsent()
              ? recorded.text()
              : "/" + (hasId ? note.substring(0, mark) : note);
    }

    /** True for a file that was named alone, so that its path has no folder. */
    boolean lacksFolder() {
      return file.equals(start) && !Files.exists(directory.resolve(NoteFiles.PATHS));
    }

    /** True for a format that a directory of notes can also have by chance. */
    boolean isFound() {
      return !endsIn(name, SUFFIX);
    }

    /** The id that commit c87ebdd7 has read from the name; empty if another file has that note. */
    String formerId() {
      int mark = path.lastIndexOf('_');
      boolean had = !isFound() && id.isEmpty() && mark > path.lastIndexOf('/');
      return had && !ownPaths.contains(path.substring(0, mark)) ? path.substring(mark + 1) : "";
    }
  }

  /**
   * @param given a directory, or a single file
   */
  ImportFiles(Path given) throws IOException {
    if (Files.notExists(given)) {
      throw new IOException("there is no such file or directory");
    }
    if (Files.isDirectory(given)) {
      this.start = given.toRealPath();
      this.directory = start;
    } else {
      Path parent = given.toAbsolutePath().getParent().toRealPath();
      this.start = parent.resolve(given.getFileName());
      // A file in a clone of the mirror keeps its folders.
      this.directory =
          Stream.iterate(parent, Objects::nonNull, Path::getParent)
              .filter(folder -> Files.exists(folder.resolve(NoteFiles.PATHS)))
              .findFirst()
              .orElse(parent);
    }
    list();
  }

  boolean hasZpln() {
    return !ownPaths.isEmpty();
  }

  private static boolean isTopOfCopy(Path folder) {
    return Files.exists(folder.resolve(NoteFiles.COPY_OF))
        || (folder.endsWith("notebook")
            && Files.exists(folder.resolve(NoteFiles.PATHS))
            && Files.exists(folder.resolveSibling("conf").resolve(FormerPermissions.FILE)));
  }

  private Json recordedPaths(Path top) throws IOException {
    if (!recordedPaths.containsKey(top)) {
      Path paths = top.resolve(NoteFiles.PATHS);
      recordedPaths.put(
          top, Files.exists(paths) ? Json.parse(Files.readString(paths)) : Json.empty());
    }
    return recordedPaths.get(top);
  }

  /** Like Zeppelin, this follows links and skips hidden files. */
  private void list() throws IOException {
    for (Path above = start; above != null; above = above.getParent()) {
      requireUpToDate(above);
    }
    Files.walkFileTree(
        start,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
              throws IOException {
            if (isHidden(folder)) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            requireUpToDate(folder);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (!isHidden(file)) {
              add(file, attributes);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            if (!isHidden(file)) {
              failures.put(name(file), "The file cannot be read (" + e + ")");
            }
            return FileVisitResult.CONTINUE;
          }
        });
    files.sort(Comparator.comparing(file -> file.name));
    skipOtherFormats();
    refuseTwins();
  }

  private void add(Path file, BasicFileAttributes attributes) throws IOException {
    String name = name(file);
    if (Stream.of(SUFFIX, ".json", ".ipynb").noneMatch(suffix -> endsIn(name, suffix))) {
      skipped.put(name, "The name does not end in .zpln, .json or .ipynb");
    } else if (name.endsWith("_" + CopyMark.NOTE_ID + SUFFIX)) {
      skipped.put(name, "The file is no note, but names the owner of a copy");
    } else if (endsIn(name, ".json") && !mayBeNote(file)) {
      skipped.put(name, "The file is not the JSON of a note");
    } else {
      files.add(new NoteFile(file));
      if (!attributes.isRegularFile()) {
        failures.put(name, "This is not a regular file");
      }
    }
  }

  private static boolean endsIn(String name, String suffix) {
    return name.toLowerCase(Locale.ROOT).endsWith(suffix);
  }

  /** True also for a damaged note, whose fault the server names. */
  private static boolean mayBeNote(Path file) {
    Optional<Json> json = content(file);
    if (json.isPresent()) {
      return isListOf(json.get().get("paragraphs"), "text", "config", "settings")
          || (isListOf(json.get().get("cells"), "cell_type")
              && !json.get().get("metadata").isAbsent());
    }
    if (!Files.isRegularFile(file)) {
      return true;
    }
    try {
      return LIST_OF_NOTE.matcher(SavedText.start(file, 1 << 20)).find();
    } catch (IOException e) {
      return true;
    }
  }

  private static boolean isListOf(Json list, String... fields) {
    return list.items().isEmpty()
        ? list.toString().equals("[]")
        : list.items().stream()
            .anyMatch(item -> Stream.of(fields).anyMatch(field -> !item.get(field).isAbsent()));
  }

  /** Empty for a file that is too large or not JSON. Unwraps an answer of Zeppelin's REST API. */
  private static Optional<Json> content(Path file) {
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > INSPECTED_BYTES) {
        return Optional.empty();
      }
      Json json = Json.parse(SavedText.decode(file));
      Json body = json.get("body");
      if (body.isAbsent() || json.get("status").isAbsent()) {
        return Optional.of(json);
      }
      return Optional.of(body.text().isEmpty() ? body : Json.parse(body.text()));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** People keep exports, and the ID/note.json of Zeppelin 0.8, next to a note's own file. */
  private void skipOtherFormats() {
    Map<String, NoteFile> own = new HashMap<>();
    for (NoteFile each : files) {
      if (!each.isFound()) {
        ownPaths.add(each.path);
        own.put(each.path, each);
        own.put(each.id.isEmpty() ? each.idInFile : each.id, each);
      }
    }
    own.remove("");
    for (NoteFile each : files) {
      String folder =
          each.file.endsWith("note.json") ? each.file.getParent().toFile().getName() : "";
      Optional<NoteFile> original =
          Stream.of(each.path, each.id, each.idInFile, folder)
              .filter(own::containsKey)
              .map(own::get)
              .findFirst();
      if (each.isFound() && original.isPresent()) {
        skipped.put(
            each.name, original.get().name + " is the file of the note " + original.get().path);
        failures.remove(each.name);
      }
    }
    files.removeIf(each -> skipped.containsKey(each.name));
  }

  private static void requireUpToDate(Path folder) throws IOException {
    if (Files.exists(folder.resolve(ImportMarker.NAME))) {
      throw new IOException(
          "a cluster has taken over the notes in "
              + folder
              + ". Its old files would replace newer notes, and add removed ones. Copy the files"
              + " that you need to another directory, and import that");
    }
  }

  /** Two files of one note would replace each other in every run. */
  private void refuseTwins() {
    Map<String, NoteFile> seen = new HashMap<>();
    for (NoteFile each : files) {
      for (String key : List.of("id " + each.id, "path " + each.path)) {
        NoteFile twin = key.equals("id ") ? null : seen.put(key, each);
        if (twin != null) {
          failures.put(each.name, twin.name + " has the " + key + ", too. Rename one of them");
          failures.put(twin.name, each.name + " has the " + key + ", too. Rename one of them");
        }
      }
    }
  }

  private boolean isHidden(Path file) {
    return !file.equals(start) && file.getFileName().toString().startsWith(".");
  }

  private String name(Path file) {
    return relative(directory, file);
  }

  /** A URI has the bytes of a name, whatever the locale is. */
  private static String relative(Path top, Path file) {
    return file.toUri().getPath().substring(top.toUri().getPath().length());
  }
}
