// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.drain.Draining;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.notes.NoteReport;
import org.apache.zeppelin.clustering.notes.forwarding.BackupSaves;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.LoadedNote;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.runs.Run;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.runs.report.RunCounts;
import org.apache.zeppelin.clustering.runs.report.Webhook;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.web.Notices;
import org.apache.zeppelin.clustering.web.SessionEntries;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.browsers.IdleNotices;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageGate;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageRouter;
import org.apache.zeppelin.clustering.zeppelin.browsers.NoteListJson;
import org.apache.zeppelin.clustering.zeppelin.browsers.ParagraphNotices;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessLinks;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinProcesses;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.login.LoginGateway;
import org.apache.zeppelin.clustering.zeppelin.notes.FileImport;
import org.apache.zeppelin.clustering.zeppelin.notes.JobPages;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteCleanup;
import org.apache.zeppelin.clustering.zeppelin.notes.ParagraphUsers;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.clustering.zeppelin.notes.RestGateway;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNote;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.clustering.zeppelin.release.Websockets;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.search.SearchPages;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.clustering.zeppelin.warm.Forecast;
import org.apache.zeppelin.clustering.zeppelin.warm.WarmNotes;
import org.apache.zeppelin.clustering.zeppelin.warm.WarmUp;
import org.apache.zeppelin.clustering.zeppelin.warm.Warming;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Creates, starts and closes everything that needs Zeppelin's notebook and interpreter settings.
 */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class ClusterMember
    implements FileImport.Member, ZeppelinRuns.Member, RequestContexts.Server {

  private static final long LAST_SAVES_MILLIS = 5_000;

  private final ClusterServices services;
  private final Notices notices;
  private final RestGateway rest;
  private final MemberInterpreters interpreters;
  private final NoteCleanup cleanup = new NoteCleanup();
  private final MemberTree tree;

  private final PageLinks pageLinks;

  private final Browsers browsers;
  private final IdleNotices idleNotices;
  private final ParagraphNotices paragraphNotices;
  private final MessageRouter messages;
  private final Jobs paragraphJobs;
  private final ZeppelinRuns noteRuns;
  private final Recovery recovery;
  private final ZeppelinNotes localNotes;
  private final OpenNotes openNotes;
  private final NoteSaver saver;
  private final RequestContexts contexts;

  private final BackupSaves backupSaves;
  private final MemberAccess access;
  private final ScheduledNotes cron;
  private final Warming warming;
  private final JobPages jobs;
  private final SearchPages search;
  private final RunCounts runCounts;
  private final Optional<Webhook> webhook;
  private final Draining draining;
  private final Optional<FileImport> imports;
  private final LoginGateway logins;
  private final ZeppelinRelease zeppelin;
  private final Notebook notebook;

  ClusterMember(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      Gateways gateways,
      Notebook notebook,
      NoteManager known,
      NotebookRepo storage) {
    this.services = services;
    this.zeppelin = zeppelin;
    this.notebook = notebook;
    this.notices = gateways.notices;
    this.rest = gateways.rest;
    this.paragraphJobs = gateways.runs.jobs();
    ClusterSettings settings = services.settings();
    this.logins = gateways.logins;
    this.interpreters =
        new MemberInterpreters(
            services,
            zeppelin,
            gateways,
            notebook.getInterpreterSettingManager(),
            () -> openNotes().owners());
    Peers peers = new Peers(services.metadata(), services.clients());
    this.tree = new MemberTree(services, zeppelin, gateways, known, this);
    Subscriptions subscriptions =
        new Subscriptions(
            gateways.rights,
            logins::userAndRoles,
            gateways.access::permissionsKnown,
            this::notebookServer);
    this.pageLinks =
        new PageLinks(
            this::stateForPages,
            () ->
                notebookServer()
                    .map(NotebookServer::getConnectionManager)
                    .map(Websockets::all)
                    .orElse(List.of()),
            Websockets::pong);
    this.browsers =
        new Browsers(
            zeppelin,
            logins::accepted,
            this::notebookServer,
            subscriptions,
            () -> notices.current().map(Notices.Notice::text),
            pageLinks,
            gateways.audit.messages());
    this.noteRuns =
        new ZeppelinRuns(
            services,
            zeppelin,
            notebook,
            gateways.rights,
            logins::roles,
            gateways.audit::scheduledRun,
            this);
    this.recovery =
        new Recovery(
            paragraphJobs,
            services.storage().isPresent(),
            notebook,
            zeppelin,
            interpreters.variables(),
            noteId -> SessionEntries.ofNote(noteId, services.metadata().local()),
            noteId -> {
              wasRead(noteId);
              return search().claimed(noteId);
            },
            noteRuns.coordinator(),
            noteRuns::startPromised);
    this.localNotes =
        new ZeppelinNotes(
            known,
            storage,
            tree::find,
            zeppelin,
            browsers,
            tree.follower(),
            tree.local(),
            gateways.kept,
            recovery,
            new ParagraphUsers(services.metadata(), logins::roles));
    this.openNotes =
        new OpenNotes(
            services.metadata(),
            services.servers(),
            peers,
            localNotes,
            gateways.fence,
            browsers,
            call ->
                call.getPath().equals(FileImport.CALL)
                    ? imports().handle(call)
                    : backupSaves().handle(call, gateways.rest::handle),
            services.retries()::submit,
            settings.config(),
            services.release(),
            System::nanoTime);

    this.saver =
        new NoteSaver(
            openNotes.owners(),
            localNotes,
            DaemonThreads.pool("cluster-note-saves"),
            services.servers().operations());
    this.contexts = new RequestContexts(openNotes.owners(), localNotes, saver, this);
    tree.connect(peers, openNotes, saver, gateways.storages.files(), storage);
    this.backupSaves =
        new BackupSaves(services.metadata(), peers, saver, settings.config(), services.release());
    this.warming =
        new Warming(
            services,
            interpreters.cluster(),
            new Forecast(
                notebook.getInterpreterSettingManager(),
                settings.zeppelin(),
                interpreters.next(),
                interpreters.settings()::version),
            new WarmUp(
                interpreters.cluster(),
                new ProcessLinks(
                    notebook.getInterpreterSettingManager(), services.connector(), zeppelin),
                gateways.access.credentials(),
                settings.config().get(Settings.WARM_TIMEOUT_MS)),
            new WarmNotes(
                zeppelin,
                settings.zeppelin(),
                known,
                storage,
                openNotes.owners(),
                this::notebookServer),
            noteRuns,
            logins::roles);
    this.paragraphNotices = new ParagraphNotices(subscriptions);
    this.idleNotices = new IdleNotices(interpreters.idle().records(), subscriptions);
    this.messages =
        new MessageRouter(
            settings.zeppelin(),
            logins::accepted,
            browsers,
            openNotes.requests(),
            new MessageGate(gateways.rights, services.metadata(), known, zeppelin),
            subscriptions,
            contexts,
            pageLinks,
            gateways.audit.messages(),
            socket -> {
              interpreters.live().opened(socket);
              warming.opened(socket);
              idleNotices.opened(socket);
            },
            names -> lateList(gateways.access.permissions().service(), names),
            services.servers().operations());
    this.access =
        new MemberAccess(
            services,
            openNotes.owners(),
            known,
            gateways.access,
            subscriptions,
            () -> showNotes(gateways.access.permissions().service()));
    this.cron =
        new ScheduledNotes(services, zeppelin, known, storage, openNotes, gateways.jobs, noteRuns);

    this.jobs =
        new JobPages(
            services, zeppelin, known, storage, openNotes.owners(), gateways.rights, subscriptions);
    this.search =
        new SearchPages(
            services,
            zeppelin,
            known,
            openNotes,
            gateways.searchIndex::get,
            gateways.indexWrites,
            tree.follower()::catchUp);
    this.imports =
        gateways
            .own
            .repo()
            .map(
                own ->
                    new FileImport(
                        services.metadata(), zeppelin, settings.zeppelin(), known, own, this));
    this.runCounts = new RunCounts(runs());
    this.webhook =
        settings.webhookUrl().map(url -> new Webhook(settings.config(), url, tree.local()::path));
    webhook.ifPresent(hook -> runs().addListener(hook::report));
    webhook.ifPresent(hook -> noteRuns().coordinator().addLateListener(hook::report));

    this.draining =
        new Draining(
            services.servers(),
            (drain, all) -> openNotes.giveAway(all),
            interpreters.cluster()::giveAway,
            settings.config().get(Settings.DRAIN_WAIT_MS),
            System::nanoTime);
  }

  void start() {
    NoteReport notes =
        new NoteReport(
            services.metadata(), browsers::watching, interpreters.cluster().runs()::byNote);
    services.servers().details().add(notes::addTo);
    services
        .servers()
        .details()
        .add(
            new OwnFacts(
                    new MemberFacts(services, notebook.getInterpreterSettingManager()),
                    System::nanoTime)
                ::addTo);
    interpreters.cluster().start();
    tree.start();
    interpreters.settings().start();
    interpreters.plain().start();
    interpreters.checkPorts();
    openNotes.start();
    openNotes.followPages(new MemberMoves(services, localNotes, saver, contexts));
    saver.start();
    access.start();
    cron.start();
    noteRuns.coordinator().start();
    search.start();
    pageLinks.start();
    services.servers().addDrainListener(drain -> pageLinks.stateChanged());

    warming.start();
    idleNotices.start();
    interpreters
        .idle()
        .start(
            noteRuns.coordinator()::usedProcesses,
            () -> runs().running().stream().map(Run::noteId).collect(Collectors.toSet()));
    draining.start();
    services.service().serve(interpreters.idle());
    services
        .service()
        .serve(interpreters.cluster().rpc(), openNotes.rpc(), cron.rpc(), jobs, search);
    services.service().serve(new AdminHandler(interpreters.logs(), notices, browsers));
    JoinedServers.watch(services.metadata(), interpreters.events()::sendToJoined);
    JoinedServers.watch(services.metadata(), notices::sendToJoined);
    services.servers().requireLine(Releases.line(Releases.presentVersion()));
    services.openSession();
  }

  @Override
  public Optional<LoadedNote> loaded(String noteId) throws IOException {
    return localNotes.inMemory(noteId).map(ZeppelinNote::new);
  }

  Operations operations() {
    return services.servers().operations();
  }

  @Override
  public boolean hasSession() {
    return services.servers().session().isPresent();
  }

  @Override
  public void pagesOutdated(String noteId) {
    browsers.outdated(noteId);
  }

  /** A save publishes a schedule that has come from the storage. */
  @Override
  public void wasRead(String noteId) {
    if (cron.needsSave(noteId)) {
      saver.changed(noteId);
    }
  }

  private PageLinks.State stateForPages() {
    if (!hasSession()) {
      return PageLinks.State.CUT;
    }
    return services.unready().isPresent() ? PageLinks.State.LEAVING : PageLinks.State.READY;
  }

  FileImport imports() {
    return imports.orElseThrow(
        () ->
            new ServerChangeException(
                "The notes are in a shared storage. Put the files there, and reload the notes"));
  }

  @Override
  public void add(Note note, AuthenticationInfo user, Permission permission) throws IOException {
    String noteId = note.getId();
    tree.actions()
        .add(note, user, session -> access().gateway().ofRestored(session, noteId, permission));
  }

  @Override
  public Permission defaultPermission(AuthenticationInfo user) {
    return access().gateway().ofNew(user);
  }

  @Override
  public Set<String> userAndRoles(String user) {
    return logins.userAndRoles(user);
  }

  @Override
  public void move(String noteId, String path, AuthenticationInfo user) throws IOException {
    tree.actions().moveNote(noteId, path, user);
  }

  @Override
  public void imported(String noteId, boolean added) throws IOException {
    if (!added) {
      Note note = zeppelin.withNote(notebook, noteId, loaded -> loaded);
      notebookServer().ifPresent(server -> server.broadcastNote(note));
    }
    search.imported(noteId);
    cron.refreshed(noteId);
  }

  /**
   * Lists the notes as Zeppelin does; empty while the metadata has no tree.
   *
   * @param allowed decides by the permissions of a note
   */
  Optional<List<NoteInfo>> list(Predicate<String> allowed) throws IOException {
    if (!tree.hasTree()) {
      return Optional.empty();
    }
    ZeppelinConfiguration configuration = services.settings().zeppelin();
    String hidden =
        configuration.getBoolean(ConfVars.ZEPPELIN_NOTEBOOK_HOMESCREEN_HIDE)
            ? configuration.getString(ConfVars.ZEPPELIN_NOTEBOOK_HOMESCREEN)
            : null;
    List<NoteInfo> notes = new ArrayList<>();
    access.permissions().forEachAllowed(allowed, (id, path) -> notes.add(new NoteInfo(id, path)));
    notes.removeIf(note -> note.getId().equals(hidden));
    return Optional.of(notes);
  }

  boolean hasOwnStorage() {
    return services.storage().isPresent();
  }

  private Optional<String> lateList(AuthorizationService permissions, Set<String> names) {
    try {
      return access.noteList().isLate()
          ? list(noteId -> permissions.isReader(noteId, names))
              .map(notes -> NoteListJson.message(notes).toJson())
          : Optional.empty();
    } catch (IOException e) {
      // The page gets the list with all others.
      return Optional.empty();
    }
  }

  private void showNotes(AuthorizationService permissions) {
    if (!tree.hasTree()) {
      notebookServer().ifPresent(NotebookServer::broadcastNoteListUpdate);
      return;
    }
    // One request to the leader serves all users.
    access.permissions().beginListingLater();
    try {
      notebookServer()
          .map(NotebookServer::getConnectionManager)
          .ifPresent(
              pages ->
                  pages.forAllUsers(
                      (user, names) -> show(pages, user, id -> permissions.isReader(id, names))));
    } finally {
      access.permissions().endListing();
    }
  }

  private void show(ConnectionManager pages, String user, Predicate<String> allowed) {
    try {
      list(allowed).ifPresent(notes -> pages.multicastToUser(user, NoteListJson.message(notes)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The interpreter settings have a reference to Zeppelin's websocket server, because it also
   * listens to processes.
   */
  @Override
  public Optional<NotebookServer> notebookServer() {
    return Optional.ofNullable(interpreters.output())
        .filter(NotebookServer.class::isInstance)
        .map(NotebookServer.class::cast);
  }

  void close() {
    warming.close();
    draining.close();
    openNotes.leave();
    // For the notes that were not released in time.
    saver.flushAll(LAST_SAVES_MILLIS);
    saver.close();
    search.close();
    jobs.close();
    cron.close();
    noteRuns.coordinator().close();
    cleanup.close();
    interpreters.closer().closeAll();
    access.close();
    openNotes.close();
    pageLinks.close();
    tree.close();
    interpreters.close();
    services.servers().close();
    webhook.ifPresent(Webhook::close);
  }

  MemberInterpreters interpreters() {
    return interpreters;
  }

  NoteCleanup cleanup() {
    return cleanup;
  }

  /** The notes in the memory of this server's Zeppelin. */
  @Override
  public ZeppelinNotes localNotes() {
    return localNotes;
  }

  MemberTree tree() {
    return tree;
  }

  Browsers browsers() {
    return browsers;
  }

  Metadata metadata() {
    return services.metadata();
  }

  ParagraphNotices paragraphNotices() {
    return paragraphNotices;
  }

  MessageRouter messages() {
    return messages;
  }

  @Override
  public OpenNotes openNotes() {
    return openNotes;
  }

  @Override
  public NoteSaver saver() {
    return saver;
  }

  RequestContexts contexts() {
    return contexts;
  }

  BackupSaves backupSaves() {
    return backupSaves;
  }

  MemberAccess access() {
    return access;
  }

  @Override
  public Recovery recovery() {
    return recovery;
  }

  @Override
  public Jobs paragraphJobs() {
    return paragraphJobs;
  }

  String clusterId() {
    return services.clusterId();
  }

  ZeppelinRuns noteRuns() {
    return noteRuns;
  }

  /** The runs of whole notes in the cluster. */
  Runs runs() {
    return noteRuns.coordinator();
  }

  @Override
  public InterpreterCluster processes() {
    return interpreters.cluster();
  }

  ZeppelinProcesses processCalls() {
    return interpreters.processes();
  }

  @Override
  public boolean isStopping() {
    return interpreters.closer().isStopping();
  }

  @Override
  public List<Schedule> schedules() {
    return cron.schedules();
  }

  @Override
  public Optional<String> awaitedRun() {
    return rest.awaitedRun();
  }

  ScheduledNotes cron() {
    return cron;
  }

  Warming warming() {
    return warming;
  }

  RunCounts runCounts() {
    return runCounts;
  }

  Optional<Webhook> webhook() {
    return webhook;
  }

  JobPages jobs() {
    return jobs;
  }

  SearchPages search() {
    return search;
  }
}
