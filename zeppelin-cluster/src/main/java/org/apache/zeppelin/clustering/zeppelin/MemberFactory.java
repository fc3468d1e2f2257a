// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.drain.Draining;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.forwarding.BackupSaves;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.runs.report.Outbox;
import org.apache.zeppelin.clustering.runs.report.Webhook;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.web.Notices;
import org.apache.zeppelin.clustering.web.SessionEntries;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageGate;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageRouter;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.cron.StoppedSchedules;
import org.apache.zeppelin.clustering.zeppelin.interpreters.LockedOutPrograms;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ParagraphSends;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessLinks;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.notes.FileImport;
import org.apache.zeppelin.clustering.zeppelin.notes.JobPages;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteLimit;
import org.apache.zeppelin.clustering.zeppelin.notes.OutsideNotes;
import org.apache.zeppelin.clustering.zeppelin.notes.OwnNotebookRepo;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.clustering.zeppelin.notes.RestGateway;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.runs.RunRights;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.search.SearchPages;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.clustering.zeppelin.warm.Forecast;
import org.apache.zeppelin.clustering.zeppelin.warm.WarmNotes;
import org.apache.zeppelin.clustering.zeppelin.warm.WarmUp;
import org.apache.zeppelin.clustering.zeppelin.warm.Warming;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.socket.NotebookSocket;

/** Calls the constructors of the parts of a {@link ClusterMember}, each with the earlier parts. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberFactory {
  private final ClusterServices services;
  private final ZeppelinRelease zeppelin;
  private final Gateways gateways;
  private final Notebook notebook;
  private final NoteManager known;
  private final NotebookRepo storage;
  private final ClusterSettings settings;
  private final Peers peers;

  MemberFactory(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      Gateways gateways,
      Notebook notebook,
      NoteManager known,
      NotebookRepo storage) {
    this.services = services;
    this.zeppelin = zeppelin;
    this.gateways = gateways;
    this.notebook = notebook;
    this.known = known;
    this.storage = storage;
    this.settings = services.settings();
    this.peers = new Peers(services.metadata(), services.clients());
  }

  Optional<Outbox> webhook() {
    return settings
        .webhookUrl()
        .map(url -> new Webhook(settings.config(), url, settings.webUrl()))
        .map(hook -> new Outbox(services.metadata(), services.servers(), settings.config(), hook));
  }

  NoteRights rights() {
    return gateways.rights;
  }

  NoteLimit noteLimit() {
    return gateways.noteLimit;
  }

  OwnFacts facts() {
    return new OwnFacts(
        new MemberFacts(services, notebook.getInterpreterSettingManager()), System::nanoTime);
  }

  MemberNotes notes(MemberNotes.Later later) {
    MemberPages pages =
        new MemberPages(services, zeppelin, gateways, notebook.getInterpreterSettingManager());
    return new MemberNotes(services, zeppelin, gateways, known, storage, pages, later);
  }

  MemberInterpreters interpreters(OpenNotes openNotes) {
    return new MemberInterpreters(
        services, zeppelin, gateways, notebook.getInterpreterSettingManager(), openNotes);
  }

  MemberTree tree(MemberNotes notes, MemberAccess access) {
    return new MemberTree(services, notes, access, storage);
  }

  /** The user's name and roles; empty if the roles are unknown. */
  Optional<Set<String>> knownNames(String user) {
    return gateways.logins.knownUserAndRoles(user);
  }

  private RunRights runRights() {
    return new RunRights(zeppelin, gateways.rights, gateways.logins::requireRoles);
  }

  Jobs paragraphJobs(MemberNotes notes, MemberInterpreters interpreters, ParagraphSends sends) {
    return new Jobs(
        new MemberJobs(services, notes, interpreters, runRights(), gateways.noteLimit, sends),
        interpreters.queues,
        interpreters.paragraph);
  }

  RestGateway rest() {
    return gateways.rest;
  }

  ZeppelinRuns noteRuns(MemberRuns member) {
    return new ZeppelinRuns(
        services, zeppelin, notebook, runRights(), gateways.audit::scheduledRun, member);
  }

  LockedOutWork lockedOutWork(ZeppelinRuns noteRuns, MemberInterpreters interpreters) {
    return new LockedOutWork(
        services.metadata(),
        services.servers().reconciler(),
        noteRuns.coordinator(),
        interpreters.queues);
  }

  LockedOutPrograms lockedOutPrograms() {
    return new LockedOutPrograms(services.metadata(), services.servers().reconciler());
  }

  Recovery recovery(
      Jobs jobs,
      MemberInterpreters interpreters,
      ZeppelinRuns noteRuns,
      MemberRequests requests,
      SearchPages search) {
    return new Recovery(
        jobs,
        notebook,
        zeppelin,
        interpreters.variables(),
        noteId -> SessionEntries.ofNote(noteId, services.metadata().local()),
        noteId -> {
          requests.wasRead(noteId);
          return search.claimed(noteId);
        },
        noteRuns.coordinator(),
        noteRuns::startPromised);
  }

  /**
   * @param show gets Zeppelin's permissions, and sends the list of notes to the pages
   */
  MemberAccess access(
      MemberNotes notes, MemberSharing sharing, Consumer<AuthorizationService> show) {
    return new MemberAccess(
        services,
        notes.open.owners(),
        known,
        gateways.access,
        notes.pages.subscriptions,
        sharing,
        () -> show.accept(gateways.access.permissions().service()));
  }

  MemberHistory history(MemberNotes notes) {
    return new MemberHistory(
        services.storage(), gateways.versions, services.servers().reconciler(), notes);
  }

  RenamedUsers renamedUsers(
      MemberNotes notes, ScheduledNotes cron, MemberHistory history, MemberAccess access) {
    return new RenamedUsers(notes.local, cron, history, access, gateways.logins::requireRoles);
  }

  ScheduledNotes cron(OpenNotes openNotes, ZeppelinRuns noteRuns) {
    return new ScheduledNotes(
        services, zeppelin, known, storage, openNotes, gateways.jobs, noteRuns);
  }

  StoppedSchedules stoppedSchedules(MemberNotes notes) {
    return new StoppedSchedules(
        services.servers().reconciler(),
        gateways.jobs,
        noteId ->
            notes.open.owners().owns(noteId) && !notes.pages.browsers.unwatched(noteId)
                ? notes.local.inMemory(noteId)
                : Optional.empty(),
        runRights(),
        notes.pages.subscriptions);
  }

  JobPages jobs(MemberNotes notes) {
    return new JobPages(
        services,
        zeppelin,
        known,
        notes.local,
        notes.open.owners(),
        gateways.rights,
        notes.pages.subscriptions);
  }

  SearchPages search(MemberNotes notes) {
    return new SearchPages(
        services,
        zeppelin,
        known,
        notes.open,
        gateways.searchIndex::get,
        gateways.indexWrites,
        notes.follower::catchUp);
  }

  BackupSaves backupSaves(NoteSaver saver) {
    return new BackupSaves(
        services.metadata(), peers, saver, settings.config(), services.release());
  }

  FileImport imports(
      MemberNotes notes,
      MemberTree tree,
      MemberAccess access,
      SearchPages search,
      ScheduledNotes cron) {
    return new FileImport(
        services.metadata(),
        gateways.noteLimit,
        settings.zeppelin(),
        known,
        gateways.own.repo(),
        new MemberImports(
            zeppelin, notebook, gateways.logins, notes, tree.actions(), access, search, cron));
  }

  Optional<RemoteCopy> remoteCopy(FileImport imports, MemberCopy member) {
    if (!settings.storage().allowsCopy()) {
      return Optional.empty();
    }
    OwnStorage disks = services.storage();
    OwnNotebookRepo own = gateways.own.repo();
    disks.keepsCopy(
        new RemoteCopy(
            services.metadata(),
            services.servers().reconciler(),
            services.servers()::session,
            settings.config(),
            gateways.own.files(),
            new OutsideNotes(services.metadata(), disks, own, imports, member),
            System::nanoTime));
    return disks.remoteCopy();
  }

  Draining draining(MemberInterpreters interpreters, OpenNotes openNotes) {
    return new Draining(
        services.servers(),
        (drain, all) -> openNotes.giveAway(all),
        interpreters.cluster()::giveAway,
        settings.config().get(Settings.DRAIN_WAIT_MS),
        System::nanoTime);
  }

  Warming warming(MemberInterpreters interpreters, MemberNotes notes, ZeppelinRuns noteRuns) {
    return new Warming(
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
            notes.open.owners(),
            notes.pages::server),
        noteRuns,
        gateways.logins::roles);
  }

  MessageRouter messages(
      MemberInterpreters interpreters,
      MemberPages pages,
      OpenNotes openNotes,
      RequestContexts contexts,
      Warming warming,
      Consumer<NotebookSocket> showNotices,
      NoteLists lists) {
    return new MessageRouter(
        settings.zeppelin(),
        gateways.logins::accepted,
        pages.browsers,
        openNotes.requests(),
        new MessageGate(gateways.rights, services.metadata(), known, zeppelin),
        pages.subscriptions,
        contexts,
        pages.links,
        gateways.audit.messages(),
        socket -> {
          interpreters.live().opened(socket);
          warming.opened(socket);
          showNotices.accept(socket);
        },
        names -> lists.lateList(gateways.access.permissions().service(), names),
        services.servers().operations());
  }

  AdminHandler admin(MemberInterpreters interpreters, Browsers browsers) {
    return new AdminHandler(
        interpreters.logs(),
        gateways.notices,
        browsers,
        rest(),
        gateways.audit,
        new JoiningServers(settings));
  }

  Notices notices() {
    return gateways.notices;
  }
}
