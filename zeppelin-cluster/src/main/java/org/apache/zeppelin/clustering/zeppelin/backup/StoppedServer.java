// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.access.LaterPermissions;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.login.SharedLogins;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.raft.ForcedCluster;
import org.apache.zeppelin.clustering.metadata.raft.StoredMetadata;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.storage.transfer.BackupRestore;
import org.apache.zeppelin.clustering.storage.transfer.CredentialsFile;
import org.apache.zeppelin.clustering.storage.transfer.DiskExport;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;
import org.apache.zeppelin.clustering.storage.transfer.GitMirror;
import org.apache.zeppelin.clustering.storage.transfer.ProgressLines;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.access.UnlockFiles;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinCredentialsFile;
import org.apache.zeppelin.clustering.zeppelin.config.DataPlaces;
import org.apache.zeppelin.clustering.zeppelin.config.GivenSettings;
import org.apache.zeppelin.clustering.zeppelin.folders.ServerAccount;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ConfinedLaunches;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** Entry point of the JVM that exports, restores or recovers the data of a server. */
@TouchesZeppelin("read the settings without starting a server")
public final class StoppedServer {

  /** Followed by the directory of the server and the target. */
  public static final String EXPORT = "export";

  /** Followed by the backup, and whether to restore logins and API tokens, and to rehearse. */
  public static final String RESTORE = "restore";

  /** As {@link #RESTORE}, also if the backup is unfinished or damaged. */
  public static final String FORCE = "force";

  public static final String EMPTY = "empty";

  /**
   * Followed by the directory of the server, {@code true} to accept a loss, a newer file of
   * permissions or an empty text, and members.
   */
  public static final String RECOVER = "recover";

  private static final int OK = 0;
  private static final int INCOMPLETE = 1;
  private static final int FAILED = 2;

  private final PrintStream out;
  private final ZeppelinConfiguration configuration;
  private final DataPlaces places;
  private final CredentialsFile credentials;

  private StoppedServer(PrintStream out, ZeppelinConfiguration configuration) {
    this.out = out;
    this.configuration = configuration;
    this.places = new DataPlaces(configuration);
    this.credentials = new ZeppelinCredentialsFile(configuration.getCredentialsEncryptKey());
  }

  /** Exit status: 1 if data are missing, 2 if a file or a setting cannot be used. */
  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    PrintStream err = System.err;
    // Zeppelin's settings for its log can print to the console.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    int status = FAILED;
    try {
      status = new StoppedServer(out, Releases.present().configuration()).run(arguments, err);
    } catch (IOException | RuntimeException | Error e) {
      boolean clear =
          e instanceof Exception && e.getMessage() != null && !(e instanceof FileSystemException);
      err.println(Words.printable(clear ? e.getMessage() : e.toString()));
    }
    // Threads of Zeppelin's libraries could prevent the end of the JVM.
    System.exit(status);
  }

  private int run(String[] arguments, PrintStream err) throws IOException {
    if (arguments[0].equals(EXPORT)) {
      return export(Path.of(arguments[1]), Path.of(arguments[2]));
    }
    if (arguments[0].equals(RECOVER)) {
      return recover(
          Path.of(arguments[1]),
          Boolean.parseBoolean(arguments[2]),
          Optional.of(arguments[3]).filter(file -> !file.isEmpty()).map(Path::of),
          List.of(arguments).subList(4, arguments.length));
    }
    StoredMetadata.requireStopped(places.cluster());
    BackupRestore restore = new BackupRestore(places, Instant.now(), this::say);
    if (arguments[0].equals(EMPTY)) {
      restore.empty();
      say("This server has no data. In a cluster, it gets them from the other servers.");
      return OK;
    }
    ProgressLines progress =
        new ProgressLines("Verifying the backup", restore::progress, err::println);
    try (progress) {
      return restore(restore, arguments);
    }
  }

  private int restore(BackupRestore restore, String[] arguments) throws IOException {
    Path backup = Path.of(arguments[1]);
    List<String> lacks = new ArrayList<>(BackupRestore.faults(backup));
    if (!lacks.isEmpty() && !arguments[0].equals(FORCE)) {
      list("Nothing was changed. Use another backup, or --force to restore what is there:", lacks);
      return INCOMPLETE;
    }
    lacks.addAll(BackupRestore.lacks(backup));
    boolean rehearsal = Boolean.parseBoolean(arguments[3]);
    List<String> outside = OutsideActions.of(places, backup);
    restore.restore(backup, credentials, Boolean.parseBoolean(arguments[2]), rehearsal);
    list(lacks.isEmpty() ? "The backup is restored." : "The backup is restored. It lacks:", lacks);
    sayOutside(outside, rehearsal);
    say(
        places.imports()
            ? "On each other server that has run before, run 'zeppelin-cluster restore --empty'."
                + " Then start all servers. They import the notes."
            : "Start Zeppelin.");
    return OK;
  }

  private void sayOutside(List<String> actions, boolean rehearsal) {
    if (rehearsal) {
      list(
          "Schedules, webhook, mirror and copy are paused until 'zeppelin-cluster end-rehearsal'"
              + (actions.isEmpty() ? "." : ":"),
          actions);
    } else if (!actions.isEmpty()) {
      list("After the start, these will act outside:", actions);
      if (places.imports()) {
        say("For a test, repeat the command with --rehearsal, which pauses them.");
      }
    }
  }

  private int export(Path directory, Path target) throws IOException {
    StoredMetadata metadata = StoredMetadata.read(directory);
    Path existing = target;
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    if (existing.toRealPath().startsWith(directory.toRealPath())) {
      throw new IOException(target + " is in " + directory + ". Name a directory outside of it");
    }
    Config settings = new GivenSettings(configuration).config();
    Path closed =
        new ConfinedLaunches(
                configuration, settings, ServerAccount.of(configuration, settings).files())
            .requireClosed(target);
    String[] present = target.toFile().list((folder, name) -> !name.equals("lost+found"));
    if (present != null && present.length > 0) {
      // This disk can be older than a backup there.
      throw new IOException(target + " is not empty. Name a new or empty directory");
    }
    if (!metadata.view().has(Schema.NOTE_STORE)) {
      list(
          "This directory has no notes. If its cluster had a shared storage, copy that.",
          metadata.lacks());
      return INCOMPLETE;
    }
    List<String> lacks =
        new DiskExport(
                metadata.view(),
                directory.resolve("notes"),
                places.plainCopy(directory),
                places.fileNames())
            .write(closed, credentials, metadata.lacks());
    list(
        "The export in "
            + target
            + (lacks.isEmpty() ? " has all data of this server." : " is not complete. It lacks:"),
        lacks);
    BackupRestore.substitutes(target).forEach(this::say);
    sayLastSave(metadata);
    return lacks.isEmpty() ? OK : INCOMPLETE;
  }

  private int recover(
      Path directory, boolean force, Optional<Path> permissions, List<String> members)
      throws IOException {
    ForcedCluster cluster = new ForcedCluster(directory, members, Instant.now());
    StoredMetadata metadata = cluster.read();
    if (metadata.view().index() == 0) {
      throw new IOException(directory + " has no data. Use the directory of another server");
    }
    List<String> lacks = new ArrayList<>(metadata.lacks());
    Path notes = directory.resolve("notes");
    List<Command> changes = new ArrayList<>(List.of(GitMirror.forget()));
    changes.addAll(SharedLogins.endAll(metadata.view()));
    List<Command> revoked =
        permissions.isEmpty()
            ? List.of()
            : LaterPermissions.revoke(metadata.view(), UnlockFiles.read(permissions.get()));
    changes.addAll(revoked);
    Optional<Row<StoreEntry>> store = metadata.view().row(Schema.NOTE_STORE);
    if (store.isPresent()) {
      changes.addAll(new Replicas(store.get()).alone(members.get(0), metadata.server()));
      lacks.addAll(
          new DiskExport(metadata.view(), notes, Optional.empty(), FileNames.PORTABLE)
              .incomplete());
      if (!new ImportOrder(store.get()).isComplete()) {
        lacks.add(
            "Notes that are not imported yet, unless this machine has their former directory");
      }
    }
    sayLastSave(metadata);
    if (!lacks.isEmpty() && !force) {
      list(
          "Nothing was changed. Copy the directory notes of another survivor into this one, use"
              + " another server or a backup, or add --force to go on without:",
          lacks);
      return INCOMPLETE;
    }
    // The plain copy can be newer than a damaged log, and the server would make it equal.
    List<Path> newer =
        metadata.lacks().isEmpty()
            ? List.of()
            : places.plainCopy(directory).map(List::of).orElse(List.of());
    Path aside = cluster.write(metadata, changes, List.of(notes), newer);
    list(
        "This server is "
            + members.get(0)
            + ", the first member of a new cluster."
            + (lacks.isEmpty() ? "" : " It lacks:"),
        lacks);
    permissions.ifPresent(file -> say("Notes with changed permissions: " + revoked.size()));
    say("The former data are in " + aside);
    say(
        "Set zeppelin.cluster.addr to "
            + String.join(",", members)
            + " on all members, and start them. On each other one that has run before, first run"
            + " 'zeppelin-cluster restore --empty'.");
    return OK;
  }

  private void sayLastSave(StoredMetadata metadata) {
    metadata.view().rows(Schema.CONTENTS).stream()
        .mapToLong(Row::modifiedMillis)
        .max()
        .ifPresent(
            millis ->
                say(
                    "The last save on this disk is of "
                        + Instant.ofEpochMilli(millis)
                        + ", and its log ends at index "
                        + metadata.view().index()
                        + ". A server that ran longer can have later ones."));
  }

  private void list(String heading, List<String> items) {
    say(heading);
    items.forEach(item -> say("  " + item));
  }

  private void say(String line) {
    out.println(Words.printable(line));
  }
}
