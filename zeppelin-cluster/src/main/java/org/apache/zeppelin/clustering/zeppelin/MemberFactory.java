// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.drain.Draining;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.forwarding.BackupSaves;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.runs.report.Outbox;
import org.apache.zeppelin.clustering.runs.report.Webhook;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.web.Notices;
import org.apache.zeppelin.clustering.web.SessionEntries;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageGate;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageRouter;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessLinks;
import org.apache.zeppelin.clustering.zeppelin.notes.FileImport;
import org.apache.zeppelin.clustering.zeppelin.notes.JobPages;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteLimit;
import org.apache.zeppelin.clustering.zeppelin.notes.OutsideNotes;
import org.apache.zeppelin.clustering.zeppelin.notes.OwnNotebookRepo;
import org.apache.zeppelin.clustering.zeppelin.notes.ParagraphUsers;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.search.SearchPages;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.clustering.zeppelin.warm.Forecast;
import org.apache.zeppelin.clustering.zeppelin.warm.WarmNotes;
import org.apache.zeppelin.clustering.zeppelin.warm.WarmUp;
import org.apache.zeppelin.clustering.zeppelin.warm.Warming;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.repo.NotebookRepo;

/**
 * Calls the constructors of the parts of a {@link ClusterMember}. A part gets earlier parts as
 * arguments. It reaches later ones through {@link #member}, from its start on.
 */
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
  private volatile ClusterMember built;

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

  /** Builds the member, and starts none of its parts. Call this once. */
  ClusterMember build() {
    built = new ClusterMember(services, this);
    return built;
  }

  private ClusterMember member() {
    if (built == null) {
      throw new IllegalStateException("A part has used a later one before its start");
    }
    return built;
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

  MemberInterpreters interpreters() {
    return new MemberInterpreters(
        services,
        zeppelin,
        gateways,
        notebook.getInterpreterSettingManager(),
        () -> member().openNotes());
  }

  MemberTree tree() {
    return new MemberTree(services, zeppelin, known, this::member);
  }

  MemberPages pages(MemberInterpreters interpreters) {
    return new MemberPages(services, zeppelin, gateways, interpreters);
  }

  /** The user's name and roles; empty if the roles are unknown. */
  Optional<Set<String>> knownNames(String user) {
    return gateways.logins.knownUserAndRoles(user);
  }

  ZeppelinRuns noteRuns() {
    return new ZeppelinRuns(
        services,
        zeppelin,
        notebook,
        gateways.rights,
        gateways.logins::requireRoles,
        gateways.audit::scheduledRun,
        new MemberRuns(gateways, this::member));
  }

  LockedOutWork lockedOutWork(ZeppelinRuns noteRuns) {
    return new LockedOutWork(
        services.metadata(),
        services.servers().reconciler(),
        noteRuns.coordinator(),
        gateways.queues);
  }

  Recovery recovery(MemberInterpreters interpreters, ZeppelinRuns noteRuns) {
    return new Recovery(
        gateways.runs.jobs(),
        notebook,
        zeppelin,
        interpreters.variables(),
        noteId -> SessionEntries.ofNote(noteId, services.metadata().local()),
        noteId -> {
          member().requests().wasRead(noteId);
          return member().search().claimed(noteId);
        },
        noteRuns.coordinator(),
        noteRuns::startPromised);
  }

  ZeppelinNotes localNotes(MemberTree tree, Browsers browsers, Recovery recovery) {
    return new ZeppelinNotes(
        known,
        storage,
        tree::find,
        zeppelin,
        browsers,
        tree.follower(),
        tree.local(),
        gateways.kept,
        recovery,
        new ParagraphUsers(services.metadata(), gateways.logins::roles));
  }

  OpenNotes openNotes(ZeppelinNotes localNotes, Browsers browsers) {
    return new OpenNotes(
        services.metadata(),
        services.servers(),
        peers,
        localNotes,
        browsers,
        this::handleForwarded,
        services.retries()::submit,
        settings.config(),
        services.release(),
        System::nanoTime);
  }

  MemberAccess access(OpenNotes openNotes, Subscriptions subscriptions) {
    return new MemberAccess(
        services,
        openNotes.owners(),
        known,
        gateways.access,
        subscriptions,
        new MemberSharing(this::member),
        () -> member().lists().showNotes(gateways.access.permissions().service()));
  }

  MemberHistory history(ClusterMember member) {
    return new MemberHistory(
        services.storage(), gateways.versions, services.servers().reconciler(), member);
  }

  ScheduledNotes cron(OpenNotes openNotes, ZeppelinRuns noteRuns) {
    return new ScheduledNotes(
        services, zeppelin, known, storage, openNotes, gateways.jobs, noteRuns);
  }

  JobPages jobs(ZeppelinNotes localNotes, OpenNotes openNotes, Subscriptions subscriptions) {
    return new JobPages(
        services, zeppelin, known, localNotes, openNotes.owners(), gateways.rights, subscriptions);
  }

  SearchPages search(OpenNotes openNotes, MemberTree tree) {
    return new SearchPages(
        services,
        zeppelin,
        known,
        openNotes,
        gateways.searchIndex::get,
        gateways.indexWrites,
        tree.follower()::catchUp);
  }

  NoteSaver saver(OpenNotes openNotes, ZeppelinNotes localNotes) {
    return new NoteSaver(
        openNotes.owners(),
        localNotes,
        DaemonThreads.pool("cluster-note-saves"),
        services.servers().operations());
  }

  void connect(MemberTree tree, OpenNotes openNotes, NoteSaver saver) {
    tree.connect(peers, openNotes, saver, storage);
  }

  BackupSaves backupSaves(NoteSaver saver) {
    return new BackupSaves(
        services.metadata(), peers, saver, settings.config(), services.release());
  }

  FileImport imports() {
    return new FileImport(
        services.metadata(),
        gateways.noteLimit,
        settings.zeppelin(),
        known,
        gateways.own.repo(),
        new MemberImports(zeppelin, notebook, gateways.logins, this::member));
  }

  Optional<RemoteCopy> remoteCopy(FileImport imports) {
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
            new OutsideNotes(
                services.metadata(), disks, own, imports, new MemberCopy(this::member)),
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

  Warming warming(MemberInterpreters interpreters, OpenNotes openNotes, ZeppelinRuns noteRuns) {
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
            openNotes.owners(),
            interpreters::notebookServer),
        noteRuns,
        gateways.logins::roles);
  }

  MessageRouter messages(
      MemberInterpreters interpreters,
      MemberPages pages,
      OpenNotes openNotes,
      RequestContexts contexts,
      Warming warming,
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
          pages.idleNotices.opened(socket);
        },
        names -> lists.lateList(gateways.access.permissions().service(), names),
        services.servers().operations());
  }

  AdminHandler admin(MemberInterpreters interpreters, Browsers browsers) {
    return new AdminHandler(interpreters.logs(), gateways.notices, browsers);
  }

  Notices notices() {
    return gateways.notices;
  }

  private RestAnswer handleForwarded(RestCall call) {
    switch (call.getPath()) {
      case FileImport.CALL:
        return member().imports().handle(call);
      case MemberHistory.CALL:
        return member().history().handle(call);
      default:
        return member().backupSaves().handle(call, gateways.rest::handle);
    }
  }
}
