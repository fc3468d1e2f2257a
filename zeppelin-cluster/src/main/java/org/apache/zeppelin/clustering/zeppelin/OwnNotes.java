// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.hooks.Startup;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.FormerDirectory;
import org.apache.zeppelin.clustering.install.NotebookUpdates;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.storage.remote.DirectoryFiles;
import org.apache.zeppelin.clustering.storage.remote.RemoteFiles;
import org.apache.zeppelin.clustering.storage.transfer.ImportMarker;
import org.apache.zeppelin.clustering.storage.transfer.RestoredMetadata;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.access.VisibleVersions;
import org.apache.zeppelin.clustering.zeppelin.notes.FormerNotes;
import org.apache.zeppelin.clustering.zeppelin.notes.GitHistory;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteImport;
import org.apache.zeppelin.clustering.zeppelin.notes.OwnNotebookRepo;
import org.apache.zeppelin.clustering.zeppelin.notes.PluginFiles;
import org.apache.zeppelin.clustering.zeppelin.notes.RemoteImport;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.notebook.repo.NotebookRepo;

/** Replaces Zeppelin's storages of notes by the disks of the servers. Any thread may call. */
@TouchesZeppelin("replace the storage of notes")
final class OwnNotes {

  private final ClusterServices services;
  private final ZeppelinRelease zeppelin;
  private final ThreadFlag kept;
  private final VisibleVersions versions;
  private final Supplier<ClusterMember> member;
  private final List<Task> tasks = new CopyOnWriteArrayList<>();
  private volatile OwnNotebookRepo repo;
  private volatile GitHistory history = new GitHistory(Optional.empty(), StandardCharsets.UTF_8);

  /**
   * @param member waits until this server has joined the cluster
   */
  OwnNotes(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      ThreadFlag kept,
      VisibleVersions versions,
      Supplier<ClusterMember> member) {
    this.services = services;
    this.zeppelin = zeppelin;
    this.kept = kept;
    this.versions = versions;
    this.member = member;
  }

  /** Call this when Zeppelin opens a Git storage, before {@link #replace}. */
  void opens(GitHistory revisions) {
    history = revisions;
  }

  /**
   * @param storages the storages that Zeppelin's settings name; only the first one is imported
   */
  void replace(List<NotebookRepo> storages) {

    repo =
        new OwnNotebookRepo(
            services.storage(),
            versions,
            zeppelin,
            storages.get(0),
            () -> member.get().openNotes().writer(),
            () -> member.get().saver(),
            () -> member.get().contexts().current().requester());
    storages.clear();
    storages.add(repo.forZeppelin());
    if (services.settings().storage().allowsCopy() && importsNothingYet()) {
      requireRoom(remoteImport());
    }
  }

  /** Call this only if the storage is remote, or has the copy. */
  RemoteFiles files() {
    ZeppelinConfiguration configuration = services.settings().zeppelin();
    Charset encoding = Charset.forName(configuration.getString(ConfVars.ZEPPELIN_ENCODING));
    return services
        .settings()
        .storage()
        .copyDirectory()
        .<RemoteFiles>map(directory -> new DirectoryFiles(directory, encoding))
        .orElseGet(() -> new PluginFiles(repo.former(), configuration));
  }

  private RemoteImport remoteImport() {
    return new RemoteImport(services.metadata(), files());
  }

  /** True before the import from the remote storage. */
  private boolean importsNothingYet() {
    try {
      return !services.report().wasCompared(FormerPermissions.FILE)
          && services.settings().storage().formerDirectory().isEmpty()
          && services.metadata().latest().versions(Schema.CONTENTS).isEmpty()
          && !NoteImport.isComplete(services.metadata());
    } catch (MetadataException e) {
      // A server without a majority must start, and tell its users so.
      return false;
    }
  }

  /** Ends the JVM of a new cluster's server if the notes do not fit on its disk. */
  private void requireRoom(RemoteImport remote) {
    Path directory = services.config().get(Settings.DIR);
    long reserve = services.config().get(Settings.NOTES_FREE_MIN_BYTES);
    long free = directory.toFile().getUsableSpace();
    int copies =
        services
                .config()
                .get(Settings.NOTES_COPY_DIR)
                .filter(it -> it.startsWith(directory))
                .isPresent()
            ? 2
            : 1;
    long needed = reserve + copies * remote.measure((free - reserve) / copies);
    if (needed > free) {
      Startup.refuse(
          new StartRefusedException(
              "The notes in zeppelin.notebook.storage do not fit on this server: they need at least "
                  + Words.size(needed)
                  + " in "
                  + directory
                  + ", including "
                  + Settings.NOTES_FREE_MIN_BYTES
                  + ", and "
                  + Words.size(free)
                  + " are free. Use a larger disk"));
    }
  }

  /** Starts to import the notes of the former storage. Call this when this server has joined. */
  void joined(ClusterMember joined) {
    repo.afterRead(
        (note, json) -> {
          // A claim or a newer text replaces the note in memory, also during a request.
          if (joined.openNotes().unowned().isBeingRead(note.getId())) {
            joined.localNotes().users().parsed(note, json);
          }
        });
    Optional<Path> directory = services.settings().storage().formerDirectory();
    String encoding = services.settings().zeppelin().getString(ConfVars.ZEPPELIN_ENCODING);
    Path conf = Path.of(services.settings().zeppelin().getConfigFSDir(true));
    boolean remote = services.settings().storage().allowsCopy();
    if (remote && directory.isPresent()) {
      // Zeppelin has not opened the directory of the backup.
      history =
          new GitHistory(
              directory.filter(it -> Files.exists(it.resolve(".git"))), Charset.forName(encoding));
    }
    FormerNotes former = new FormerNotes(repo, history, directory, Charset.forName(encoding));
    former.locksWith(joined.access()::lockUnrecorded);
    if (remote || services.settings().storage().isRemote()) {
      former.listsIn(files());
    }
    if (remote) {
      former.with(remoteImport());
    }
    NoteImport imports =
        new NoteImport(
            services.metadata(),
            services.servers(),
            repo,
            joined.openNotes().claimer(),
            joined.access(),
            former,
            joined.cron(),
            services.report(),
            new RestoredMetadata(services.metadata(), conf));
    directory.ifPresent(this::watch);
    boolean runsContinue = joined.interpreters().plain().found();
    tasks.add(imports.start(runsContinue ? kept : new ThreadFlag()));
  }

  /** Null until Zeppelin has opened its storages. */
  OwnNotebookRepo repo() {
    return repo;
  }

  /** Starts to keep the imported directory up to date, and to report files that appear in it. */
  private void watch(Path directory) {
    Metadata metadata = services.metadata();
    NotebookUpdates updates =
        new NotebookUpdates(
            directory,
            metadata.serverId(),
            server -> metadata.status().servers().contains(server),
            services.config().get(Settings.NOTES_FREE_MIN_BYTES));
    FormerDirectory former =
        new FormerDirectory(
            directory.resolve(ImportMarker.NAME), services.originals(), services.report(), updates);
    Task watcher =
        services
            .servers()
            .reconciler()
            .action(
                "former-notes",
                () -> {
                  if (NoteImport.isComplete(metadata)) {
                    String store = metadata.local().value(Schema.NOTE_STORE).orElseThrow().getId();
                    // No job of the site reads a directory among the cluster's own data.
                    boolean updated =
                        metadata.local().format().updatesNotebook()
                            && !directory.startsWith(services.config().get(Settings.DIR))
                            && new ImportMarker(directory)
                                .claim(store, FormerPermissions::isExample);
                    former.check(store);
                    if (updated) {
                      services.storage().passOnCopy(updates);
                    }
                  }
                });
    tasks.add(watcher);
    watcher.every(services.config().get(Settings.NOTES_FORMER_CHECK_MS)).wake();
  }

  void close() {
    tasks.forEach(Task::close);
  }
}
