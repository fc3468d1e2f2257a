// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.storage.transfer.ImportMarker;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;
import org.apache.zeppelin.clustering.web.ClusterActions;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends the files of a directory to the cluster, one request for each note. */
@Command(
    name = "import",
    description = {
      "Adds or updates notes from the .zpln, .json and .ipynb files in a directory, unless the"
          + " servers share a storage. The former text of a note stays as a revision.",
      "The file team/Plan_2A94M5J1Z.zpln is the note /team/Plan with the id 2A94M5J1Z. A file"
          + " without an id in its name is the note with its path."
    })
final class ImportCommand extends ClusterCommand {

  private static final String SUFFIX = ".zpln";

  /** A larger file is not read to find its id. */
  private static final long INSPECTED_BYTES = 64 << 20;

  /** The ids that Zeppelin and this command generate. */
  private static final Pattern GENERATED_ID =
      Pattern.compile("[23][0-9A-Z]{8}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  @Parameters(paramLabel = "DIRECTORY", description = "on this machine")
  private Path directory;

  @Option(names = "--dry-run", description = "only show what would change")
  private boolean dryRun;

  @Option(names = "--replace", description = "let the files of a backup replace changed notes")
  private boolean replace;

  private final List<NoteFile> files = new ArrayList<>();

  private final SavedPermissions saved = new SavedPermissions();

  /** The reasons by the names of the files. */
  private final Map<String, String> failures = new TreeMap<>();

  /** The same for files that are left out without an error. */
  private final Map<String, String> skipped = new TreeMap<>();

  /** A file, and the note that its name stands for. */
  private final class NoteFile {
    private final Path file;
    private final String name;
    private final String id;
    private final String path;

    /** By note id; empty unless the file is from a backup. */
    private final Optional<Json> permissions;

    private NoteFile(Path file, Json realPaths) throws IOException {
      this.permissions = saved.around(Files.exists(file) ? file.toRealPath() : file);
      this.file = file;
      this.name = name(file);
      String note = name.substring(0, name.lastIndexOf('.'));
      int mark = note.lastIndexOf('_');
      String end = note.substring(mark + 1);
      boolean hasId =
          mark > note.lastIndexOf('/')
              && !end.isEmpty()
              && (GENERATED_ID.matcher(end).matches()
                  || !realPaths.get(end).isAbsent()
                  || permissions.filter(all -> !all.get(end).isAbsent()).isPresent()
                  || content(file).filter(json -> json.get("id").text().equals(end)).isPresent());
      this.id = hasId ? end : "";
      // The substitute names of a backup or a mirror have a tilde.
      Json real = realPaths.get(id);
      this.path =
          note.contains("~") && !real.isAbsent()
              ? real.text()
              : "/" + (hasId ? note.substring(0, mark) : note);
    }
  }

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    try {
      list();
    } catch (IOException e) {
      String reason = e instanceof FileSystemException ? e.toString() : e.getMessage();
      throw new CommandException(ExitStatus.USAGE, "Cannot import " + directory + ": " + reason);
    }
    skipped.forEach((name, reason) -> say(name + " is skipped: " + reason + "."));
    if (files.isEmpty() && failures.isEmpty()) {
      throw new CommandException(
          ExitStatus.USAGE, directory + " is not a directory with .zpln, .json or .ipynb notes");
    }
    // Fails once, instead of once for each file, if this user or this cluster cannot import.
    Json server = client.post("import", Json.object("dryRun", "true")).body();
    if (!server.get("backup").isTrue()
        && files.stream().anyMatch(file -> file.permissions.isPresent())) {
      throw new CommandException(
          ExitStatus.REFUSED,
          "Cannot import a backup: the server has an earlier release, which could make private"
              + " notes public. Complete the upgrade");
    }
    long maxBytes = server.get("maxBytes").number();
    Map<String, Integer> results = new HashMap<>();
    for (int i = 0; i < files.size(); i++) {
      NoteFile each = files.get(i);
      if (maxBytes > 0 && each.file.toFile().length() > maxBytes) {
        failures.put(each.name, ClusterActions.tooLarge(maxBytes));
      }
      String result = failures.containsKey(each.name) ? "failed" : send(client, each);
      results.merge(result, 1, Integer::sum);
      err().println(Words.printable((i + 1) + "/" + files.size() + " " + result + " " + each.name));
      err().flush();
    }
    failures.forEach((name, reason) -> say(name + " is not imported: " + reason + "."));
    say(
        (dryRun ? "Dry run, nothing was changed: " : "")
            + (results.getOrDefault("added", 0) + " added, ")
            + (results.getOrDefault("updated", 0) + " updated, ")
            + (results.getOrDefault("unchanged", 0) + " unchanged, ")
            + (failures.size() + " failed")
            + (skipped.isEmpty() ? "." : ", " + skipped.size() + " skipped."));
    return failures.isEmpty() ? ExitStatus.OK : ExitStatus.PROBLEM;
  }

  private String send(ClusterClient client, NoteFile note)
      throws CommandException, InterruptedException {
    try {
      String text = Files.readString(note.file);
      Json request =
          Json.object("id", note.id).with("path", note.path).with("dryRun", String.valueOf(dryRun));
      if (note.permissions.isPresent()) {
        // A server of an earlier release finds no text, so it cannot add a public note.
        Json permissions = note.permissions.get().get(note.id);
        request =
            request.with("backup", Json.object("text", text).with("permissions", permissions));
        if (!replace && (!permissions.isAbsent() || isInCopy(note.file))) {
          String effect =
              client.post("import", request.with("dryRun", "true")).body().get("result").text();
          if (effect.equals("updated")) {
            failures.put(
                note.name, "The note has changed since the backup. Use --replace to reset it");
            return "failed";
          }
          if (dryRun || effect.equals("unchanged")) {
            return effect;
          }
        }
      } else {
        request = request.with("text", text);
      }
      return client.post("import", request).body().get("result").text();
    } catch (CharacterCodingException e) {
      failures.put(note.name, "The file is not in UTF-8");
    } catch (IOException e) {
      failures.put(note.name, "The file cannot be read (" + e + ")");
    } catch (CommandException e) {
      if (e.exitStatus() != ExitStatus.REFUSED && e.exitStatus() != ExitStatus.PROBLEM) {
        throw new CommandException(
            e.exitStatus(), "The import has stopped at " + note.name + ": " + e.getMessage());
      }
      failures.put(note.name, e.getMessage());
    }
    return "failed";
  }

  /**
   * A backup and the plain copy have the marker. A clone of the mirror, which people edit, has
   * none.
   */
  private static boolean isInCopy(Path file) throws IOException {
    return Stream.iterate(file.toRealPath().getParent(), Objects::nonNull, Path::getParent)
        .anyMatch(folder -> Files.exists(folder.resolve(NoteFiles.COPY_OF)));
  }

  /** Like Zeppelin, this follows links and skips hidden files. */
  private void list() throws IOException {
    directory = directory.toRealPath();
    if (!Files.isDirectory(directory)) {
      throw new IOException("this is not a directory");
    }
    for (Path above = directory; above != null; above = above.getParent()) {
      requireUpToDate(above);
    }
    Path paths = directory.resolve(NoteFiles.PATHS);
    Json realPaths = Files.exists(paths) ? Json.parse(Files.readString(paths)) : Json.empty();
    Files.walkFileTree(
        directory,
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
              add(file, attributes, realPaths);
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

  private void add(Path file, BasicFileAttributes attributes, Json realPaths) throws IOException {
    String name = name(file);
    if (Stream.of(SUFFIX, ".json", ".ipynb").noneMatch(suffix -> endsIn(name, suffix))) {
      skipped.put(name, "The name does not end in .zpln, .json or .ipynb");
    } else if (endsIn(name, ".json") && content(file).filter(json -> !isNote(json)).isPresent()) {
      skipped.put(name, "The file is not the JSON of a note");
    } else {
      files.add(new NoteFile(file, realPaths));
      if (!attributes.isRegularFile()) {
        failures.put(name, "This is not a regular file");
      }
    }
  }

  private static boolean endsIn(String name, String suffix) {
    return name.toLowerCase(Locale.ROOT).endsWith(suffix);
  }

  private static boolean isNote(Json json) {
    return !json.get("paragraphs").isAbsent() || !json.get("cells").isAbsent();
  }

  /** Empty for a file that cannot be imported. The import reports the reason. */
  private static Optional<Json> content(Path file) {
    try {
      return Files.isRegularFile(file) && Files.size(file) <= INSPECTED_BYTES
          ? Optional.of(Json.parse(Files.readString(file)))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** People keep exports next to a note's own file. */
  private void skipOtherFormats() {
    Map<String, String> own = new HashMap<>();
    files.stream()
        .filter(each -> endsIn(each.name, SUFFIX))
        .forEach(each -> own.put(each.path, each.name));
    for (NoteFile each : files) {
      if (!endsIn(each.name, SUFFIX) && own.containsKey(each.path)) {
        skipped.put(each.name, own.get(each.path) + " is the file of the note " + each.path);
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
    return !file.equals(directory) && file.getFileName().toString().startsWith(".");
  }

  /** A URI has the bytes of a name, whatever the locale is. */
  private String name(Path file) {
    return file.toUri().getPath().substring(directory.toUri().getPath().length());
  }
}
