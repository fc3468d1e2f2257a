// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.placement.Policies;
import org.apache.zeppelin.clustering.login.KnownRoles;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.storage.transfer.CredentialsFile;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.Parts;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.web.ClientSessions;
import org.apache.zeppelin.clustering.web.ClusterActions;
import org.apache.zeppelin.clustering.web.ClusterApi;
import org.apache.zeppelin.clustering.web.DepartedUsers;
import org.apache.zeppelin.clustering.web.HealthReport;
import org.apache.zeppelin.clustering.web.HistoryRequests;
import org.apache.zeppelin.clustering.web.HomeRequests;
import org.apache.zeppelin.clustering.web.LaunchRights;
import org.apache.zeppelin.clustering.web.LogRequests;
import org.apache.zeppelin.clustering.web.Notices;
import org.apache.zeppelin.clustering.web.OutsideRequests;
import org.apache.zeppelin.clustering.web.ProcessActions;
import org.apache.zeppelin.clustering.web.RequestBodies;
import org.apache.zeppelin.clustering.web.RestAnswers;
import org.apache.zeppelin.clustering.web.Rights;
import org.apache.zeppelin.clustering.web.RunRequests;
import org.apache.zeppelin.clustering.web.StatusApi;
import org.apache.zeppelin.clustering.web.StoredCredentials;
import org.apache.zeppelin.clustering.web.TokenRequests;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.access.VisibleVersions;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinCredentialsFile;
import org.apache.zeppelin.clustering.zeppelin.audit.AuditGateway;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.cron.QuartzJobs;
import org.apache.zeppelin.clustering.zeppelin.events.EventConnections;
import org.apache.zeppelin.clustering.zeppelin.interpreters.AnnouncedAddress;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ConfinedLaunches;
import org.apache.zeppelin.clustering.zeppelin.login.LoginGateway;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteLimit;
import org.apache.zeppelin.clustering.zeppelin.notes.RestGateway;
import org.apache.zeppelin.clustering.zeppelin.release.IndexWrites;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.clustering.zeppelin.settings.ZeppelinHelium;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.search.SearchService;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Creates, connects and closes the objects that handle the calls of the hooks. They exist before
 * Zeppelin is ready. A call that needs the cluster waits until this server has joined.
 */
@TouchesZeppelin("pass on what woven code asks")
final class Gateways implements AutoCloseable {

  /** A search commits first. After a crash, the server indexes the changed notes again. */
  private static final long INDEX_COMMIT_MILLIS = 30_000;

  /** Shorter than the usual timeout of a proxy, 60 s. */
  private static final long RESTART_WAIT_MILLIS = 20_000;

  private final Parts parts = new Parts();
  private final ClusterServices services;
  private final JoinedMember joined;
  private final ClientSessions clientSessions;

  /**
   * Marks a thread that reads a note in order to continue its runs. For all other threads, Zeppelin
   * marks running paragraphs as ended when it reads the note.
   */
  final ThreadFlag kept = new ThreadFlag();

  final ZeppelinHelium helium = new ZeppelinHelium();
  final ConfinedLaunches confinement;
  final EventConnections connections = new EventConnections(System::nanoTime);
  final ProcessGateway processes;
  final QuartzJobs jobs = new QuartzJobs();

  /** Zeppelin's search index; null until Zeppelin has created it. */
  final AtomicReference<SearchService> searchIndex = new AtomicReference<>();

  final IndexWrites indexWrites =
      new IndexWrites(
          CompletableFuture.delayedExecutor(
              INDEX_COMMIT_MILLIS,
              TimeUnit.MILLISECONDS,
              DaemonThreads.pool("cluster-index-commit")));
  final OwnNotes own;

  final NoteLimit noteLimit;
  final NoteGateway notes;
  final AccessGateway access;
  final NoteRights rights;

  final VisibleVersions versions;

  /** The notice of the administrators to all users. */
  final Notices notices;

  final StorageGateway storages;
  final RestGateway rest;
  final LoginGateway logins;
  final AuditGateway audit;

  Gateways(ClusterServices services, ZeppelinRelease zeppelin, JoinedMember joined) {
    this.services = services;
    this.joined = joined;
    ClusterSettings settings = services.settings();
    Peers peers = new Peers(services.metadata(), services.clients());
    String serverId = services.servers().id();
    long callMillis = settings.config().get(Settings.CALL_TIMEOUT_MS);
    this.confinement = ConfinedLaunches.ofThisServer(settings.zeppelin(), settings.config());
    this.processes =
        new ProcessGateway(
            serverId,
            new AnnouncedAddress(settings.ownHost(), settings.servers()),
            settings,
            confinement,
            connections,
            joined);

    Predicate<Set<String>> ownsAll =
        names -> NoteRights.actorOf(settings.zeppelin(), names).isEmpty();
    this.versions = new VisibleVersions(services.storage(), services.metadata(), ownsAll);
    this.own =
        parts.add(new OwnNotes(services, zeppelin, kept, versions, joined::await), OwnNotes::close);

    this.noteLimit =
        new NoteLimit(
            services.metadata(),
            settings.config().get(Settings.NOTE_MAX_BYTES),
            HeapRoom.OWN.maxAcceptedBytes());
    this.notes = new NoteGateway(zeppelin, kept, joined);
    this.access = new AccessGateway(zeppelin, services.stricter(), joined::await);
    this.rights =
        new NoteRights(settings.zeppelin(), access, access.permissions()::service, versions);
    this.audit = new AuditGateway(serverId, settings.zeppelin(), zeppelin, this::path);
    this.storages =
        new StorageGateway(
            settings.zeppelin(), zeppelin, joined, own, new ConfigurationCopy(services));

    this.clientSessions = parts.add(clientSessions(), ClientSessions::close);
    this.notices =
        new Notices(
            serverId, peers, services.service().calls(), callMillis, System::currentTimeMillis);
    HomeRequests homes =
        new HomeRequests(
            services.metadata(),
            () -> services.metadata().status().servers(),
            Policies.followHomes(settings.config()),
            typed -> logins().userName(typed));
    DepartedUsers departed = departedUsers();
    StoredCredentials credentials =
        new StoredCredentials(() -> joined.present().map(it -> it.access().sharedCredentials()));
    Rights administrators = new Rights(services.stricter()::adminRoles);
    this.rest =
        new RestGateway(
            new RestAnswers(
                new ClusterApi(services.metadata(), services.servers(), rights::allowed),
                new ClusterActions(
                    services.servers(),
                    services.memberControl(),
                    departed,
                    credentials,
                    this::backUp,
                    services.storage()::backupProgress,
                    () -> joined.await().imports().ready(),
                    services.config().get(Settings.IMPORT_MAX_BYTES),
                    this::drainWarning),
                new ProcessActions(
                    () -> joined.await().interpreters().cluster().control(),
                    this::startNext,
                    () -> joined.await().interpreters().idle(),
                    RESTART_WAIT_MILLIS),
                notices,
                new LogRequests(
                    serverId, services.metadata(), peers, services.service().calls(), callMillis),
                new StatusApi(
                    services.metadata(),
                    services.servers(),
                    rights::allowed,
                    this::path,
                    new HealthReport(
                        services.servers(),
                        services.storage(),
                        () ->
                            joined.present().map(member -> member.runs().late()).orElse(List.of()),
                        services.timeline(),
                        departed,
                        credentials,
                        settings.config().get(Settings.DRAIN_WAIT_MS)),
                    services.timeline(),
                    notices,
                    homes,
                    services.storage()::historyShare,
                    () -> logins().stillLoggedIn(),
                    settings.config().get(Settings.ADMIN_ROLE),
                    System::currentTimeMillis),
                new RunRequests(
                    () -> joined.await().runs(),
                    rights::allowed,
                    ownsAll,
                    versions::owners,
                    this::path,
                    path -> joined.await().notes().list.noteAt(path)),
                new TokenRequests(() -> logins().tokens(), audit::tokenCreated),
                homes,
                new OutsideRequests(services.metadata()),
                new HistoryRequests(
                    services.metadata(),
                    () -> joined.await().history(),
                    rights::allowed,
                    ownsAll,
                    audit::noteRestored),
                administrators,
                settings.securityWarning().orElse("")),
            new LaunchRights(administrators, settings.config().get(Settings.INTERPRETER_CONFINE)),
            new RequestBodies(
                settings.config().get(Settings.IMPORT_MAX_BYTES),
                settings.config().get(Settings.RUNS_PARAMETERS_MAX_BYTES),
                noteLimit::bytesOfHeaps),
            clientSessions,
            () -> joined.await().openNotes(),
            () -> joined.await().noteRuns().coordinator(),
            path -> joined.await().notes().list.noteAt(path),
            rights,
            () -> joined.present().ifPresent(member -> member.openNotes().requests().handled()),
            () -> joined.present().map(ClusterMember::contexts),
            user -> logins().requireRoles(user),
            () -> services.unready().isEmpty(),
            noteId -> joined.await().exports().body(noteId),
            rename -> joined.await().renamedUsers().apply(rename),
            (noteId, callId) -> joined.await().result(noteId, callId));
    this.logins =
        parts.add(
            new LoginGateway(services, rest::configuredRoles, this::detached), LoginGateway::close);
  }

  /** For the objects that are created before {@link #logins}. */
  private LoginGateway logins() {
    return logins;
  }

  private Optional<String> path(String noteId) {
    return joined.present().flatMap(member -> member.notes().list.path(noteId));
  }

  private List<String> backUp(Path directory) throws IOException {
    Path closed = confinement.requireClosed(directory);
    List<String> unsaved =
        joined.present().map(member -> member.backupSaves().flushEverywhere()).orElse(List.of());
    return services.storage().backUp(closed, credentialsFile(), unsaved);
  }

  private CredentialsFile credentialsFile() {
    return new ZeppelinCredentialsFile(services.settings().zeppelin().getCredentialsEncryptKey());
  }

  private ClientSessions clientSessions() {
    return new ClientSessions(
        services.metadata(),
        rights::allowed,
        new ClientSessions.Zeppelin() {
          @Override
          public ClusterRest.Answer ask(ClusterRest.Call call) {
            return rest.ask(call);
          }

          @Override
          public void stop(String interpreterGroupId) throws IOException {
            joined.await().interpreters().cluster().use().stop(interpreterGroupId);
          }
        });
  }

  private DepartedUsers departedUsers() {
    return new DepartedUsers(
        services.metadata(),
        new DepartedUsers.Cluster() {
          @Override
          public boolean isRole(String name, Set<String> users) {
            return name.equals(services.config().get(Settings.ADMIN_ROLE))
                || KnownRoles.has(name)
                || Stream.concat(users.stream(), logins.userNames().stream())
                    .anyMatch(user -> logins.roles(user).contains(name));
          }

          @Override
          public SharedCredentials credentials() {
            return joined.await().access().sharedCredentials();
          }

          @Override
          public void stopProcess(String group, String reason) throws IOException {
            joined.await().interpreters().cluster().control().stop(group, reason);
          }

          @Override
          public int endLogins(String user) {
            return logins.end(user);
          }

          @Override
          public boolean keepsLockOuts() {
            return logins.keepsLockOuts();
          }

          @Override
          public String loginName(String typed) {
            return logins.userName(typed);
          }

          @Override
          public Set<String> loginUsers() {
            return logins.userNames();
          }

          @Override
          public Map<String, String> scheduleUsers() {
            return joined.await().cron().users();
          }

          @Override
          public Map<String, String> knownScheduleUsers() {
            return joined.present().map(member -> member.cron().knownUsers()).orElse(Map.of());
          }

          @Override
          public ClusterRest.Answer ask(ClusterRest.Call call) {
            return rest.ask(call);
          }
        });
  }

  private void detached(NotebookSocket socket) {
    joined
        .present()
        .ifPresent(member -> member.browsers().left(member.openNotes().requests(), socket));
  }

  /** Starts the work that needs a member. Call this when this server has joined. */
  void start(ClusterMember member) {
    logins.start();
    own.joined(member);
    services.storage().startBackups(this::backUp);
    clientSessions.start(
        services.servers().reconciler(),
        services.settings().zeppelin().getInt(ConfVars.ZEPPELIN_SESSION_CHECK_INTERVAL));
  }

  @Override
  public void close() {
    parts.close();
  }

  private String drainWarning(String server) {
    return joined.present().map(it -> it.warming().scheduleHomes().warning(server)).orElse("");
  }

  private RunningProcess startNext(ProcessEntry former) throws IOException {
    ClusterMember member = joined.await();
    return member.interpreters().next().start(former, member.warming().neighbours(former));
  }
}
