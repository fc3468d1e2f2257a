// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.state.BackupBatch;
import org.apache.zeppelin.clustering.migration.OldBackups;
import org.apache.zeppelin.clustering.outside.Rehearsal;

/**
 * Puts a backup where a stopped server reads it at its next start. It deletes nothing: what is in
 * the way moves to a new folder in its directory, which also works for a mount point. After an
 * interruption, it can be repeated. Used by one thread.
 */
public final class BackupRestore {

  private final Places places;
  private final String aside;
  private final Consumer<String> out;
  private final DurableFiles disk = new DurableFiles();
  private volatile String progress = "";

  /** The directories of a server. All paths are absolute. */
  public interface Places {

    Path home();

    /** The value of zeppelin.cluster.dir. */
    Path cluster();

    Optional<Path> plainCopy();

    Path notebook();

    /**
     * Fails if {@link #notebook} would be another directory without the data in {@link #cluster}.
     */
    void requireLastingNotebook() throws IOException;

    /** Has interpreter.json, the permissions and the credentials. */
    Path conf();

    /** Has helium.json. */
    Path heliumConf();

    /** True if a cluster imports the notebook directory; false if Zeppelin works in it. */
    boolean imports();

    /** What the installed Zeppelin can read. */
    FileNames fileNames();
  }

  /**
   * @param out receives sentences for the administrator
   */
  public BackupRestore(Places places, Instant now, Consumer<String> out) {
    this.places = places;
    this.aside = NoteFiles.ASIDE + now.toString().replace(":", "");
    this.out = out;
  }

  /** The step of {@link #restore}, for people; empty before the first note. Any thread may call. */
  public String progress() {
    return progress;
  }

  /** Reads all files of a backup. Returns what is wrong with it, as clauses. */
  public static List<String> faults(Path backup) throws IOException {
    if (!Files.exists(backup.resolve(NoteBackup.NOTES))) {
      OldBackups.refuseShared(backup);
    }
    Path permissions = backup.resolve(NoteBackup.CONF).resolve(BackupConf.PERMISSIONS);
    if (!Files.isDirectory(backup.resolve(NoteBackup.NOTES))
        || !Files.exists(permissions)
        || !hasField(new String(Files.readAllBytes(permissions), UTF_8), "authInfo")) {
      throw new IOException(
          backup
              + " is not a backup: it needs the directory notebook and an intact conf/"
              + BackupConf.PERMISSIONS
              + BackupPart.newestBelow(backup)
                  .map(newest -> ". To restore the newest backup in this directory, name " + newest)
                  .orElse(""));
    }
    List<String> faults = new ArrayList<>();
    Optional<BackupManifest> manifest = BackupManifest.read(backup);
    if (manifest.isPresent() && manifest.get().finishedMillis == 0) {
      faults.add("The backup was not finished, so notes can be missing or out of date");
    } else if (manifest.isPresent()) {
      manifest.get().damaged(backup).forEach(name -> faults.add(name + " is missing or damaged"));
      NoteFiles.notes(backup.resolve(NoteBackup.NOTES)).keySet().stream()
          .map(name -> NoteBackup.NOTES + "/" + name)
          .filter(name -> !manifest.get().files.containsKey(name))
          .forEach(name -> faults.add(name + " has no checksum, and can lack permissions"));
    }
    return faults;
  }

  /** Returns what was missing when the backup was written, as clauses. */
  public static List<String> lacks(Path backup) throws IOException {
    return BackupManifest.read(backup)
        .map(manifest -> manifest.lacks)
        .orElse(List.of(OldBackups.LACKS));
  }

  /**
   * Copies the backup, and only then moves the previous data aside.
   *
   * @param logins true to bring back logins and API tokens, also those that were ended since
   */
  public void restore(Path backup, CredentialsFile credentials, boolean logins) throws IOException {
    restore(backup, credentials, logins, false);
  }

  /**
   * @param rehearsal true to let the new cluster begin as a {@link Rehearsal}
   */
  public void restore(Path backup, CredentialsFile credentials, boolean logins, boolean rehearsal)
      throws IOException {
    if (rehearsal && !places.imports()) {
      throw new IOException(
          "Nothing was changed. Only a cluster can pause for --rehearsal: set zeppelin.cluster.addr");
    }
    requireSeparate();
    places.requireLastingNotebook();
    Map<String, byte[]> conf = new LinkedHashMap<>();
    for (String name : BackupConf.FILES) {
      Path file = backup.resolve(NoteBackup.CONF).resolve(name);
      if (Files.exists(file)) {
        byte[] content = NoteFiles.ascii(Files.readAllBytes(file));
        conf.put(
            name, name.equals(BackupConf.CREDENTIALS) ? withOwnKey(content, credentials) : content);
      }
    }
    List<BackupBatch> metadata = new ArrayList<>(metadata(backup, credentials));
    if (!logins) {
      metadata.replaceAll(batch -> batch.without(Schema.LOGINS).without(Schema.TOKENS));
    }
    if (rehearsal) {
      metadata.add(0, BackupBatch.of(Schema.REHEARSAL, Flag.SET));
    }
    if (metadata.isEmpty() && places.imports()) {
      // Its commit tells the import that the notes need no files of this machine.
      metadata.add(BackupBatch.empty());
    }
    Path staged = places.notebook().resolve(aside.replace(NoteFiles.ASIDE, ".restoring-"));
    if (places.notebook().startsWith(places.cluster()) && !Files.exists(places.cluster())) {
      PrivateFiles.make(Files.createDirectories(places.cluster()));
    }
    disk.flushPath(Files.createDirectories(places.notebook()));
    disk.createDirectory(staged);
    int notes = copyNotes(backup, staged);
    moveAside(List.copyOf(conf.keySet()), List.of(staged, backup.toRealPath()));
    RestoredSettings.of(conf).ifPresent(content -> conf.put(RestoredSettings.FILE, content));
    if (!metadata.isEmpty()) {
      conf.put(RestoredMetadata.FILE, RestoredMetadata.content(metadata));
    }
    // Before the notes, which would be public without their permissions.
    for (Map.Entry<String, byte[]> file : conf.entrySet()) {
      disk.flushPath(Files.createDirectories(confFile(file.getKey()).getParent()));
      disk.replace(confFile(file.getKey()), file.getValue());
    }
    for (Path entry : entries(staged)) {
      disk.move(entry, places.notebook().resolve(entry.getFileName()));
    }
    Files.delete(staged);
    out.accept("Notes copied to " + places.notebook() + ": " + notes);
    if (metadata.stream().anyMatch(batch -> batch.has(Schema.LOGINS) || batch.has(Schema.TOKENS))) {
      out.accept(
          "The logins and API tokens of the backup are valid again. When the cluster has imported"
              + " the notes, end those that were ended since: with 'zeppelin-cluster tokens', or"
              + " with DELETE /api/cluster/logins/{user}.");
    }
    if (!places.imports()) {
      NoteFiles.substitutes(places.notebook()).forEach(out);
    }
  }

  /** Empty for a backup of an earlier release, and if no cluster imports the backup. */
  private List<BackupBatch> metadata(Path backup, CredentialsFile credentials) throws IOException {
    Path file = backup.resolve(NoteBackup.CONF).resolve(BackupMetadata.FILE);
    if (!places.imports() || !Files.exists(file)) {
      return List.of();
    }
    byte[] content = Files.readAllBytes(file);
    String name = NoteBackup.CONF + "/" + BackupMetadata.FILE;
    // A damaged entry can block the import. An earlier release leaves an outdated file in place.
    if (BackupManifest.read(backup)
        .filter(manifest -> manifest.finishedMillis != 0)
        .filter(manifest -> !NoteFiles.sum(content).equals(manifest.files.get(name)))
        .isPresent()) {
      return withoutMetadata(file + " is damaged, or is left from an older backup");
    }
    try {
      return BackupMetadata.read(content, credentials);
    } catch (IOException | RuntimeException e) {
      // Without --force, a wrong key or checksum has already ended the command.
      return withoutMetadata(file + " is damaged, has another key, or is from a later release");
    }
  }

  private List<BackupBatch> withoutMetadata(String reason) {
    out.accept("Runs, logins, API tokens and the users of paragraphs are not restored: " + reason);
    return List.of();
  }

  /** Names the notes of a backup that a plain Zeppelin lists under a substitute, as sentences. */
  public static List<String> substitutes(Path backup) throws IOException {
    return NoteFiles.substitutes(backup.resolve(NoteBackup.NOTES));
  }

  /** Only moves the previous data aside, for the servers that get the backup from another one. */
  public void empty() throws IOException {
    requireSeparate();
    places.requireLastingNotebook();
    // Servers can share the directory of notes, to which another one has just restored.
    Path notebook = places.notebook();
    boolean restored =
        Files.exists(notebook.resolve(NoteFiles.PATHS)) && !new ImportMarker(notebook).exists();
    if (restored) {
      out.accept(notebook + " has a restored backup, and stays as it is");
    }
    moveAside(BackupConf.FILES, restored ? entries(real(notebook)) : List.of());
  }

  private List<Path> directories() {
    List<Path> directories = new ArrayList<>(List.of(places.cluster()));
    places
        .plainCopy()
        .filter(copy -> !copy.startsWith(places.cluster()))
        .ifPresent(directories::add);
    directories.add(places.notebook());
    return directories;
  }

  private void requireSeparate() throws IOException {
    for (Path directory : directories()) {
      if (real(places.home()).startsWith(real(directory))
          || real(places.conf()).equals(real(directory))) {
        throw new IOException(
            directory + " has Zeppelin's own files. Set a separate directory for the data");
      }
    }
  }

  private static Path real(Path path) throws IOException {
    return Files.exists(path) ? path.toRealPath() : path;
  }

  private static byte[] withOwnKey(byte[] content, CredentialsFile credentials) throws IOException {
    String text = new String(content, UTF_8);
    if (hasField(text, "credentialsMap")) {
      return credentials.encrypt(text).getBytes(UTF_8);
    }
    String reason =
        "The credentials in the backup have another key, or are damaged. Set"
            + " zeppelin.credentials.encryptKey as on the former servers. To restore the rest, move"
            + " conf/credentials.json out of the backup and use --force";
    String json;
    try {
      json = credentials.decrypt(text);
    } catch (IOException | RuntimeException e) {
      throw new IOException(reason, e);
    }
    if (!hasField(json, "credentialsMap")) {
      throw new IOException(reason);
    }
    return content;
  }

  private static boolean hasField(String json, String field) {
    try {
      return new Gson().fromJson(json, JsonObject.class).has(field);
    } catch (RuntimeException e) {
      return false;
    }
  }

  /** The real paths by note id. */
  static Map<String, String> recordedPaths(Path backup) throws IOException {
    Set<String> written =
        BackupManifest.read(backup).stream()
            .flatMap(manifest -> manifest.files.keySet().stream())
            .map(name -> name.substring(name.indexOf('/') + 1))
            .collect(Collectors.toSet());
    return NoteFiles.paths(backup.resolve(NoteBackup.NOTES), written);
  }

  /** Returns the number of notes. */
  private int copyNotes(Path backup, Path to) throws IOException {
    Path top = backup.resolve(NoteBackup.NOTES).toAbsolutePath().normalize();
    Map<String, String> recorded = recordedPaths(backup);
    Map<String, Path> notes = NoteFiles.notes(top);
    // The server can have another locale than this command. Names in ASCII can mean that it does.
    boolean ascii =
        NoteFiles.ASCII_ONLY || notes.keySet().stream().allMatch(CharMatcher.ascii()::matchesAllOf);
    Map<String, String> paths = new HashMap<>();
    Map<String, String> names = new HashMap<>();
    for (Map.Entry<String, Path> note : notes.entrySet()) {
      String noteId = NoteFiles.noteId(note.getKey());
      // Earlier releases have used each path as it is.
      String path = recorded.getOrDefault(noteId, NoteFiles.path(note.getKey()));
      String name =
          places.imports()
              ? FileNames.PORTABLE.of(noteId, path, true)
              : places.fileNames().of(noteId, path, ascii);
      paths.put(noteId, path);
      names.put(note.getKey(), name);
      progress = "Copying note " + names.size() + " of " + notes.size();
      copy(AsciiJson.of(Streamed.of(note.getValue()), UTF_8), to.resolve(name));
    }
    NoteFiles.writePaths(to, paths);
    progress = "Copying revisions and settings";
    if (places.imports()) {
      for (Map.Entry<String, Path> file :
          NoteFiles.files(top.resolve(HistoryBackup.FOLDER)).entrySet()) {
        copy(
            Streamed.of(file.getValue())::writeTo,
            to.resolve(HistoryBackup.FOLDER).resolve(file.getKey()));
      }
    }
    Path git = to.resolve(".git");
    for (Map.Entry<String, Path> file : NoteFiles.files(top.resolve(".git")).entrySet()) {
      copy(Streamed.of(file.getValue())::writeTo, git.resolve(file.getKey()));
    }
    if (Files.exists(git)) {
      Files.createDirectories(git.resolve("objects"));
      Files.createDirectories(git.resolve("refs/heads"));
      // The import finds revisions by the id of a note, and Zeppelin by the name of its file.
      names.entrySet().removeIf(name -> name.getKey().equals(name.getValue()));
      if (!places.imports() && !names.isEmpty()) {
        rename(top, to, names);
      }
    }
    try (Stream<Path> all = Files.walk(to)) {
      for (Path folder : all.filter(Files::isDirectory).collect(Collectors.toList())) {
        disk.flushNames(folder);
      }
    }
    return paths.size();
  }

  /** A history that cannot be read must not keep the notes from being restored. */
  private void rename(Path from, Path to, Map<String, String> names) throws IOException {
    if (GitExport.isForeign(from)) {
      sayNotRenamed("another program uses it", names);
      return;
    }
    GitExport history = new GitExport(to, 0);
    try {
      history.addRenamed(from, names);
    } catch (IOException | RuntimeException e) {
      sayNotRenamed(e.getMessage(), names);
      return;
    }
    history.finish(true);
  }

  private void sayNotRenamed(String reason, Map<String, String> names) {
    out.accept(
        "The Git repository is copied without changes ("
            + reason
            + "). Zeppelin shows no earlier revisions for the files that get a new name: "
            + String.join(", ", names.keySet()));
  }

  private void copy(Streamed.Producer content, Path file) throws IOException {
    createFolder(file.getParent());
    try (OutputStream out = Files.newOutputStream(file)) {
      content.writeTo(out);
    }
    disk.flushFile(file);
  }

  /** Only Zeppelin's user may read the notes, as in the backup. */
  private void createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      createFolder(folder.getParent());
      disk.createDirectory(folder);
    }
  }

  private Path confFile(String name) {
    return (name.equals(BackupConf.HELIUM) ? places.heliumConf() : places.conf()).resolve(name);
  }

  /**
   * @param conf names of files in conf
   * @param needed must stay where they are
   */
  private void moveAside(List<String> conf, List<Path> needed) throws IOException {
    List<Path> kept = new ArrayList<>(List.of(real(places.conf())));
    for (Path path : Stream.concat(needed.stream(), directories().stream()).toArray(Path[]::new)) {
      kept.add(real(path));
    }
    List<Path> inTheWay = new ArrayList<>();
    for (Path directory : directories()) {
      for (Path entry : entries(real(directory))) {
        String name = entry.getFileName().toString();
        if (!name.startsWith(NoteFiles.ASIDE)
            && !name.equals("lost+found")
            && kept.stream().noneMatch(path -> path.startsWith(entry))) {
          inTheWay.add(entry);
        }
      }
    }
    conf.forEach(name -> inTheWay.add(confFile(name)));
    inTheWay.add(confFile(RestoredSettings.FILE));
    inTheWay.add(confFile(RestoredMetadata.FILE));
    for (Path entry : inTheWay) {
      if (Files.exists(entry, LinkOption.NOFOLLOW_LINKS)) {
        Path folder = entry.resolveSibling(aside);
        if (!Files.exists(folder)) {
          disk.createDirectory(folder);
          out.accept("Former data moved to " + folder);
        }
        Files.move(entry, folder.resolve(entry.getFileName()));
        disk.flushNames(folder);
        disk.flushNames(folder.getParent());
      }
    }
  }

  private static List<Path> entries(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.sorted().collect(Collectors.toList());
    }
  }
}
