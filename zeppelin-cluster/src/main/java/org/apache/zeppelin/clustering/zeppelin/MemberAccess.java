// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.CredentialFollower;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.PermissionFollower;
import org.apache.zeppelin.clustering.access.PermissionImport;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.zeppelin.access.CredentialGateway;
import org.apache.zeppelin.clustering.zeppelin.access.PermissionGateway;
import org.apache.zeppelin.clustering.zeppelin.access.UnlockFiles;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinCipher;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinPermissions;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinSeal;
import org.apache.zeppelin.clustering.zeppelin.browsers.NoteListSender;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteImport;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.NoteManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, starts and closes the classes for permissions and credentials. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberAccess implements NoteImport.Permissions, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(MemberAccess.class);

  /** A user who has lost a role can receive changes of a note for this time. */
  private static final long SUBSCRIPTION_CHECK_SECONDS = 5;

  private static final long UNLOCK_MILLIS = 2_000;

  private final ClusterServices services;
  private final ZeppelinPermissions ownPermissions;
  private final Permissions permissions;
  private final PermissionImport permissionImport;
  private final PermissionGateway permissionGateway;
  private final PermissionFollower permissionFollower;
  private final SharedCredentials credentials;
  private final CredentialGateway credentialGateway;
  private final CredentialFollower credentialFollower;
  private final boolean sharesCredentials;
  private final Subscriptions subscriptions;
  private final NoteListSender noteList;
  private final Task subscriptionChecks;
  private final Task unlocks;
  private final Task lastPermissions;
  private final boolean hasLogins;

  /** Only the task {@link #unlocks} uses it. */
  private Optional<UnlockFiles> supplied = Optional.empty();

  /** Null before the first use. */
  private FormerPermissions former;

  /** True when the notes that the storage had at the start have permissions. */
  private volatile boolean adopted;

  /**
   * @param show sends the current list of notes to this server's browsers; may block
   */
  MemberAccess(
      ClusterServices services,
      NoteOwners owners,
      NoteManager notes,
      AccessGateway own,
      Subscriptions subscriptions,
      PermissionGateway.Member sharing,
      Runnable show) {
    this.services = services;
    this.subscriptions = subscriptions;
    ZeppelinConfiguration configuration = services.settings().zeppelin();
    this.hasLogins = !configuration.getShiroPath().isBlank();
    this.ownPermissions = own.permissions();
    this.permissions =
        new Permissions(services.metadata(), services.servers(), owners, subscriptions::check);
    this.permissionImport = new PermissionImport(services.metadata(), services.servers());
    this.permissionGateway =
        new PermissionGateway(
            permissions,
            noteId ->
                services.storage().draft(noteId).map(note -> Permission.of(note.permission())),
            notes,
            configuration,
            services.stricter(),
            sharing);
    boolean fileBesideCopy =
        services.settings().storage().allowsCopy() && !ConfigurationCopy.isLocal(configuration);
    this.permissionFollower =
        new PermissionFollower(
            services.metadata(),
            services.servers().reconciler(),
            ownPermissions,
            () ->
                fileBesideCopy
                    && RemoteCopy.isExpected(services.metadata().local(), services.config()));
    SharedCredentials shared =
        new SharedCredentials(
            services.metadata(),
            services.servers(),
            new ZeppelinSeal(ZeppelinCipher.of(configuration.getCredentialsEncryptKey())),
            () ->
                services
                    .servers()
                    .allReport(
                        ZeppelinCipher.KEY,
                        OwnFacts.ofSecret(configuration.getCredentialsEncryptKey())));
    this.credentials = shared;
    this.credentialGateway = new CredentialGateway(shared);
    this.credentialFollower =
        new CredentialFollower(services.servers(), shared, own.credentials(), services.report());
    // Credentials that must not be in a file must not be in the log either.
    this.sharesCredentials = configuration.credentialsPersist();
    this.subscriptionChecks =
        services.servers().reconciler().action("subscriptions", subscriptions::checkAll);
    this.unlocks =
        services
            .servers()
            .reconciler()
            .single("unlock", this::unlock)
            .backOff(UNLOCK_MILLIS, UNLOCK_MILLIS);
    this.lastPermissions =
        services
            .servers()
            .reconciler()
            .single("last-permissions", () -> FirstPermissions.forgetOldest(services.metadata()));
    this.noteList = new NoteListSender(show, services.servers().reconciler(), System::nanoTime);
  }

  SharedCredentials sharedCredentials() {
    return credentials;
  }

  /** Call this before this server opens its session. */
  void start() {
    ownPermissions.shows(noteList::changed);
    permissionFollower.start();
    lastPermissions.every(TimeUnit.HOURS.toMillis(1));
    subscriptionChecks.every(TimeUnit.SECONDS.toMillis(SUBSCRIPTION_CHECK_SECONDS));
    if (sharesCredentials) {
      credentialFollower.start();
    } else {
      LOGGER.warn(
          "Credentials are not shared between servers, because zeppelin.credentials.persist is"
              + " false. Users must enter them on each server");
    }
  }

  /** Sends the list of notes to this server's browsers when it has changed. */
  NoteListSender noteList() {
    return noteList;
  }

  /**
   * Commits the permissions in Zeppelin's file for notes that have no committed permissions,
   * because they are older than the cluster.
   *
   * @param listed the state from which the paths were taken
   * @param paths of all notes, by id
   * @throws IOException if the permissions were not committed
   */
  synchronized void adoptAll(MetadataView listed, Map<String, String> paths) throws IOException {
    if (adopted) {
      FirstPermissions returned = new FirstPermissions(listed, hasLogins);
      permissionImport.run(listed, paths.keySet(), id -> returned.atReload(id, former(), false));
      return;
    }
    unlockFormerNotes();
    // The notes in the tree can be those of other servers.
    commit(listed, paths, false);
    adopted = true;
    unlocks.wake();
  }

  /** Goes on during the first import, whose notes are all older than the administrator's files. */
  private boolean unlock() throws IOException {
    if (supplied.isEmpty()) {
      supplied = UnlockFiles.take(services.originals());
    }
    if (supplied.isEmpty()) {
      return true;
    }
    boolean last = NoteImport.isComplete(services.metadata());
    permissionImport.unlockAll(supplied.get()::of);
    return last;
  }

  FirstPermissions firstPermissions() {
    return new FirstPermissions(services.metadata().local(), hasLogins);
  }

  /** Call this under a claim on the id of a file that has appeared in the remote storage. */
  Permission ofCopiedFile(String noteId, boolean hadPermissions) {
    return firstPermissions().ofCopiedFile(noteId, former(), hadPermissions);
  }

  /** For a note of a former cluster: Zeppelin's file can be older than the note. */
  void lockUnrecorded(String noteId) throws IOException {
    // A cluster that has shared the storage has the permissions already.
    if (hasLogins
        && services.settings().storage().beganOwn()
        && former().recorded(noteId).isEmpty()) {
      permissionImport.lock(noteId);
    }
  }

  void savePermissions(boolean doubted) throws IOException {
    permissionFollower.flush(doubted);
  }

  /** Applies a file that an administrator has supplied to the notes of this server. */
  private void unlockFormerNotes() throws IOException {
    Optional<Path> formerDirectory = services.settings().storage().formerDirectory();
    if (formerDirectory.isPresent()
        && !FormerPermissions.lockedNotes(services.metadata().local()).isEmpty()) {
      List<String> noteIds =
          new NotebookDirectory(formerDirectory.get())
              .byId().keySet().stream()
                  .map(NotebookDirectory::storedId)
                  .collect(Collectors.toList());
      // Also those that wait for the repair of their files, and are not in the tree.
      permissionImport.unlock(noteIds, former());
    }
  }

  @Override
  public void adopt(Map<String, String> paths) throws IOException {
    // No note can be removed during the import.
    MetadataView listed = services.metadata().local();
    List<String> conflicts =
        commit(listed, paths, listed.has(Schema.STORAGE_LISTED)).stream()
            .map(noteId -> "The permissions of note " + noteId)
            .collect(Collectors.toList());
    services.report().conflicts(FormerPermissions.FILE, conflicts);
  }

  /**
   * Returns the notes for which the cluster keeps other permissions.
   *
   * @param wasShared true if the paths are those in a storage that the cluster has shared
   */
  private List<String> commit(MetadataView listed, Map<String, String> paths, boolean wasShared)
      throws IOException {
    FormerPermissions file = former();

    // Without logins, everybody can open all notes anyway.
    Permission others = hasLogins ? file.ofOthers(paths) : Permission.PUBLIC;
    permissionImport.runFirst(
        listed,
        paths.keySet(),
        new FirstPermissions(listed, hasLogins),
        file,
        others,
        hasLogins && wasShared);
    return permissionImport.unlock(paths.keySet(), file);
  }

  @Override
  public int count(Collection<String> noteIds) {
    return (int) noteIds.stream().filter(id -> former().recorded(id).isPresent()).count();
  }

  private synchronized FormerPermissions former() {
    if (former == null) {
      former = ownPermissions.before(services.originals());
    }
    return former;
  }

  Permissions permissions() {
    return permissions;
  }

  PermissionGateway gateway() {
    return permissionGateway;
  }

  /** Returns null if each server keeps its own credentials. */
  CredentialGateway credentials() {
    return sharesCredentials ? credentialGateway : null;
  }

  @Override
  public void close() {
    permissionFollower.close();
    credentialFollower.close();
    subscriptionChecks.close();
    unlocks.close();
    lastPermissions.close();
    noteList.close();
  }
}
