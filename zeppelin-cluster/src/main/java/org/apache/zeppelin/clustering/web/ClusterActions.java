// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.imports.ImportRequest;
import org.apache.zeppelin.clustering.imports.ImportRequest.Source;
import org.apache.zeppelin.clustering.imports.NoteOrigin.FileFormat;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.MemberControl;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.storage.transfer.BackupPart;
import org.apache.zeppelin.clustering.storage.transfer.BackupRestore;

/**
 * Executes {@code POST} and {@code DELETE} requests to {@code /api/cluster/...}. Thread safe;
 * methods block.
 */
public final class ClusterActions {

  private final Servers servers;
  private final MemberControl members;
  private final DepartedUsers departed;
  private final StoredCredentials credentials;
  private final Backup backup;
  private final Supplier<String> backupProgress;
  private final Supplier<Import> imports;
  private final int maxFileBytes;
  private final UnaryOperator<String> drainWarning;

  /** Writes all notes to a directory on this server. */
  @FunctionalInterface
  public interface Backup {

    /** Returns what the backup lacks because it is lost, as clauses. */
    List<String> write(Path directory) throws IOException;
  }

  /** Adds or updates a note from a file. */
  public interface Import {
    /**
     * @return the plan, which is executed unless this is a dry run
     * @throws IllegalArgumentException if the file is refused, with a message for the user
     */
    Map<String, Object> run(ImportRequest request, String text, boolean dryRun) throws IOException;

    /**
     * Does the same for notes of a backup, with their revisions.
     *
     * @return for each note its plan, or the result "failed" with its reason
     */
    List<Map<String, Object>> restore(BackupPart part, List<ImportRequest> requests, boolean dryRun)
        throws IOException;
  }

  /**
   * @param imports fails if the cluster cannot import notes now
   * @param drainWarning says what waits while the server with this id is drained; can be empty
   */
  public ClusterActions(
      Servers servers,
      MemberControl members,
      DepartedUsers departed,
      StoredCredentials credentials,
      Backup backup,
      Supplier<String> backupProgress,
      Supplier<Import> imports,
      int maxFileBytes,
      UnaryOperator<String> drainWarning) {
    this.drainWarning = drainWarning;
    this.departed = departed;
    this.credentials = credentials;
    this.servers = servers;
    this.members = members;
    this.backup = backup;
    this.backupProgress = backupProgress;
    this.imports = imports;
    this.maxFileBytes = maxFileBytes;
  }

  /** Why a file above the limit is not imported. */
  public static String tooLarge(long maxBytes) {
    return "The file is larger than "
        + maxBytes
        + " bytes. Remove results from the note, or raise zeppelin.cluster.import.max.bytes";
  }

  /** A dry run without a path only checks access. */
  Outcome importNote(byte[] content, String user) throws IOException {
    Import ready = imports.get();
    JsonBody body = new JsonBody(content);
    boolean dry = flag(body, "dryRun");
    String path = body.text("path", "");
    if (dry && path.isEmpty()) {
      return Outcome.done("", Map.of("maxBytes", maxFileBytes));
    }
    Optional<JsonBody> saved = body.object("backup");
    Optional<JsonBody> found = body.object("found");
    String text = found.or(() -> saved).orElse(body).text("text", "");
    if (text.length() > maxFileBytes) {
      throw new IllegalArgumentException(tooLarge(maxFileBytes));
    }
    Optional<Permission> permission =
        saved.map(
            each ->
                flag(each, "locked")
                    ? FirstPermissions.LOCKED
                    : permission(each.object("permissions"), user));
    Source source = Source.DEPLOYED;
    if (found.isPresent()) {
      source = Source.FOUND;
    } else if (saved.isPresent()
        && (saved.get().object("permissions").isPresent() || flag(saved.get(), "copy"))) {
      source = Source.REPLACING_BACKUP;
    }
    ImportRequest request =
        new ImportRequest(
            source,
            format(body, source),
            body.text("id", ""),
            path,
            body.text("formerId", ""),
            permission,
            user);
    return Outcome.done("", ready.run(request, text, dry));
  }

  private static FileFormat format(JsonBody body, Source source) {
    String format = body.text("format", "");
    if (!format.matches(source == Source.FOUND ? "json|ipynb" : "|zpln|json|ipynb")) {
      throw new IllegalArgumentException("format must be json or ipynb; without found, also zpln");
    }
    return format.isEmpty()
        ? FileFormat.UNKNOWN
        : FileFormat.valueOf(format.toUpperCase(Locale.ROOT));
  }

  Outcome restore(byte[] content, String user) throws IOException {
    Import ready = imports.get();
    JsonBody body = new JsonBody(content);
    Path directory = directory(body);
    Source source = flag(body, "replace") ? Source.REPLACING_BACKUP : Source.BACKUP;
    boolean dryRun = flag(body, "dryRun");
    boolean force = flag(body, "force");
    if (!Files.isDirectory(directory)) {
      throw new IllegalArgumentException(
          "This server has no directory " + directory + ". Use the server that has the backup");
    }
    BackupPart part =
        BackupPart.find(directory, body.text("only", dryRun ? body.text("dryRunOnly", "") : ""));
    List<String> lacks = new ArrayList<>(BackupRestore.faults(part.backup()));
    if (!lacks.isEmpty() && !force) {
      throw new IllegalArgumentException(
          "Nothing was changed. Use another backup, or --force: "
              + String.join("; ", lacks)
              + " (in "
              + part.backup()
              + ")");
    }
    lacks.addAll(BackupRestore.lacks(part.backup()));
    Optional<JsonBody> saved = new JsonBody(part.permissions()).object("authInfo");
    List<ImportRequest> requests = new ArrayList<>();
    for (Map.Entry<String, String> note : part.paths().entrySet()) {
      Permission permission = permission(saved.flatMap(all -> all.object(note.getKey())), user);
      requests.add(
          new ImportRequest(
              source,
              FileFormat.ZPLN,
              note.getKey(),
              note.getValue(),
              "",
              Optional.of(permission),
              user));
    }
    List<Map<String, Object>> notes = ready.restore(part, requests, dryRun);
    return Outcome.done(
        "",
        Map.of(
            "notes",
            notes,
            "lacks",
            lacks,
            "backup",
            part.backup().toString(),
            "warnings",
            part.warnings()));
  }

  static boolean flag(JsonBody body, String field) {
    String value = body.text(field, "false");
    if (!value.matches("true|false")) {
      throw new IllegalArgumentException(field + " must be true or false");
    }
    return Boolean.parseBoolean(value);
  }

  /** A note whose permissions the backup does not have is private to the administrator. */
  private static Permission permission(Optional<JsonBody> saved, String user) {
    Optional<JsonBody> known =
        saved.filter(
            lists -> lists.names("owners").stream().noneMatch(name -> name.startsWith("nobody: ")));
    if (known.isEmpty()) {
      return Permission.privateTo(user);
    }
    Permission permission = Permission.PUBLIC;
    for (Permission.Kind kind : Permission.Kind.values()) {
      String field = kind.name().toLowerCase(Locale.ROOT);
      permission = permission.with(kind, known.get().names(field));
    }
    return permission;
  }

  Outcome backUp(JsonBody request) throws IOException {
    Path directory = directory(request);
    List<String> lacks = backup.write(directory);
    Map<String, List<String>> body =
        new HashMap<>(Map.of("lacks", lacks, "substitutes", BackupRestore.substitutes(directory)));
    body.values().removeIf(List::isEmpty);
    if (lacks.isEmpty()) {
      return Outcome.done("", body.isEmpty() ? null : body);
    }
    String message =
        "The backup is written, but not complete. It lacks: " + String.join("; ", lacks);
    return Outcome.failed(message, body);
  }

  Outcome backupProgress() {
    return Outcome.done("", Map.of("progress", backupProgress.get()));
  }

  Outcome lockOuts(Optional<String> only) {
    if (only.filter(kind -> !kind.equals("refused")).isPresent()) {
      throw new IllegalArgumentException("only must be refused");
    }
    return departed.lockOuts(only.isPresent());
  }

  Outcome liftLockOut(String user, boolean cookiesExpired) {
    return departed.lift(user, cookiesExpired);
  }

  Outcome lockOut(JsonBody body, String administrator) throws IOException {
    return departed.lockOut(body, administrator);
  }

  Outcome endLogins(String user, String administrator) {
    return departed.endLogins(user, administrator);
  }

  Outcome renameUser(JsonBody body, String administrator) throws IOException {
    return departed.rename(body, administrator);
  }

  Outcome endSchedule(String noteId) throws IOException {
    return departed.endSchedule(noteId);
  }

  Outcome discardCredentials() throws IOException {
    return credentials.discardUnreadable();
  }

  Outcome drain(String server, JsonBody body) {
    servers.drain(server, processes(body));
    return Outcome.done(drainWarning.apply(server), null);
  }

  Outcome undrain(String server) {
    servers.undrain(server);
    return Outcome.DONE;
  }

  Outcome add(String server) {
    members.add(server);
    return Outcome.DONE;
  }

  Outcome remove(String server) {
    members.remove(server);
    return Outcome.DONE;
  }

  Outcome lead(String server) {
    members.lead(server);
    return Outcome.DONE;
  }

  private static Path directory(JsonBody body) {
    Path directory = Path.of(body.text("directory", ""));
    if (!directory.isAbsolute()) {
      throw new IllegalArgumentException(
          "The directory must be an absolute path on the server, not '" + directory + "'");
    }
    return directory;
  }

  private static Drain processes(JsonBody body) {
    String processes = body.text("processes", "stay");
    switch (processes.toLowerCase(Locale.ROOT)) {
      case "stay":
        return Drain.STAY;
      case "restart":
        return Drain.RESTART;
      default:
        throw new IllegalArgumentException(
            "Invalid value of processes: '" + processes + "'. Use stay or restart");
    }
  }
}
