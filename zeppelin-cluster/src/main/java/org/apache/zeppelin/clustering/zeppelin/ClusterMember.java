// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.drain.Draining;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.NoteReport;
import org.apache.zeppelin.clustering.notes.forwarding.BackupSaves;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.runs.report.Outbox;
import org.apache.zeppelin.clustering.runs.report.RunCounts;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.threads.Parts;
import org.apache.zeppelin.clustering.zeppelin.browsers.Broadcasts;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.browsers.IdleNotices;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageRouter;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.cron.StoppedSchedules;
import org.apache.zeppelin.clustering.zeppelin.interpreters.LockedOutPrograms;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ParagraphSends;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.notes.FileImport;
import org.apache.zeppelin.clustering.zeppelin.notes.JobPages;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteCleanup;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteLimit;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.clustering.zeppelin.notes.RestGateway;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.search.SearchPages;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.clustering.zeppelin.warm.Warming;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * The parts that need Zeppelin's notebook and interpreter settings. The constructor builds them in
 * phases, each from earlier ones, and then lists the order of their start. They close in the
 * reverse order. {@link MemberFactory} has their arguments.
 *
 * <p>To add a part, call its constructor in {@code MemberFactory}, and add it to {@code parts}
 * here, below the parts that it needs.
 */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class ClusterMember implements MemberNotes.Later {

  private static final long LAST_SAVES_MILLIS = 5_000;

  private final Parts parts = new Parts();
  private final ClusterServices services;
  private final Optional<Outbox> webhook;
  private final RestGateway rest;
  private final MemberNotes notes;
  private final MemberInterpreters interpreters;
  private final MemberTree tree;
  private final Jobs paragraphJobs;
  private final ZeppelinRuns noteRuns;
  private final Recovery recovery;
  private final Broadcasts broadcasts;
  private final MemberAccess access;
  private final NoteLists lists;
  private final RunCounts runCounts;
  private final ScheduledNotes cron;
  private final JobPages jobs;
  private final SearchPages search;
  private final NoteLimit noteLimit;
  private final MemberRequests requests;
  private final RequestContexts contexts;
  private final BackupSaves backupSaves;
  private final FileImport imports;
  private final MemberHistory history;
  private final Warming warming;
  private final MessageRouter messages;
  private final ParagraphRuns paragraphRuns;
  private final RenamedUsers renamedUsers;

  ClusterMember(ClusterServices services, MemberFactory make) {
    this.services = services;
    noteLimit = make.noteLimit();
    rest = make.rest();
    webhook = make.webhook();

    // Notes
    notes = make.notes(this);
    MemberPages pages = notes.pages;
    broadcasts =
        new Broadcasts(
            pages.browsers::isRemote, notes.open::sendTogether, services.servers().reconciler());
    history = make.history(notes);
    search = make.search(notes);
    jobs = make.jobs(notes);
    backupSaves = make.backupSaves(notes.saver);

    // Processes, jobs and runs
    interpreters = make.interpreters(notes.open);
    IdleNotices idleNotices = new IdleNotices(interpreters.idle().records(), pages.subscriptions);
    ParagraphSends sends = new ParagraphSends(interpreters.paragraph);
    paragraphJobs = make.paragraphJobs(notes, interpreters, sends);
    noteRuns =
        make.noteRuns(
            new MemberRuns(
                rest,
                notes,
                interpreters,
                history,
                paragraphJobs,
                this::recovery,
                () -> cron().schedules()));
    paragraphJobs.onFailure(noteRuns::jobFailed);
    runCounts = new RunCounts(noteRuns.coordinator());
    webhook.ifPresent(outbox -> outbox.follow(noteRuns.coordinator()));
    cron = make.cron(notes.open, noteRuns);
    warming = make.warming(interpreters, notes, noteRuns);
    NoteCleanup cleanup = new NoteCleanup();

    // Requests of users
    requests =
        new MemberRequests(services, notes.local, pages.browsers, cron, notes.saver, make.rights());
    contexts = new RequestContexts(notes.open.owners(), notes.local, notes.saver, requests);
    recovery = make.recovery(paragraphJobs, interpreters, noteRuns, requests, search);
    access =
        make.access(
            notes,
            new MemberSharing(notes, contexts, history),
            rights -> lists().showNotes(rights));
    lists = new NoteLists(services, notes.follower, access, make::knownNames, pages::server);
    tree = make.tree(notes, access);
    imports = make.imports(notes, tree, access, search, cron);
    renamedUsers = make.renamedUsers(notes, cron, history, access);
    StoppedSchedules stoppedSchedules = make.stoppedSchedules(notes);
    Consumer<NotebookSocket> notices = idleNotices::opened;
    messages =
        make.messages(
            interpreters,
            pages,
            notes.open,
            contexts,
            warming,
            notices.andThen(stoppedSchedules::opened),
            lists);
    paragraphRuns =
        new ParagraphRuns(
            interpreters.paragraph,
            sends,
            paragraphJobs,
            interpreters,
            noteRuns,
            contexts,
            cron,
            warming,
            access,
            pages.paragraphNotices,
            cleanup);

    parts.onClose(services.servers()::close);
    webhook.ifPresent(outbox -> parts.add(outbox, Outbox::start, Outbox::close));
    parts.add(interpreters, MemberInterpreters::start, MemberInterpreters::close);
    parts.add(tree, MemberTree::start, MemberTree::close);
    parts.add(pages, MemberPages::start, MemberPages::close);
    parts.onStart(idleNotices::start);
    parts.add(notes.open, OpenNotes::start, OpenNotes::close);
    parts.onClose(
        notes.local.repeatLoads(services.servers().reconciler(), notes.open.owners()::keeps)
            ::close);
    parts.add(access, MemberAccess::start, MemberAccess::close);
    parts.onClose(interpreters.closer()::closeAll);
    parts.add(cleanup, NoteCleanup::close);
    parts.add(noteRuns.coordinator(), RunCoordinator::start, RunCoordinator::close);
    parts.add(
        make.lockedOutWork(noteRuns, interpreters), LockedOutWork::start, LockedOutWork::close);
    parts.add(make.lockedOutPrograms(), LockedOutPrograms::start, LockedOutPrograms::close);
    parts.add(cron, ScheduledNotes::start, ScheduledNotes::close);
    parts.add(stoppedSchedules, StoppedSchedules::start, StoppedSchedules::close);
    parts.add(jobs, JobPages::close);
    parts.add(search, SearchPages::start, SearchPages::close);
    parts.add(notes.saver, NoteSaver::start, NoteSaver::close);
    parts.add(history, MemberHistory::start, MemberHistory::close);
    parts.onStart(
        () ->
            notes.open.followPages(new MemberMoves(services, notes.local, notes.saver, contexts)));
    make.remoteCopy(imports, new MemberCopy(notes, access, cron))
        .ifPresent(copy -> parts.add(copy, RemoteCopy::start, RemoteCopy::finish));
    // For the notes that were not released in time.
    parts.onClose(this::keepUnsaved);
    parts.onClose(notes.open::leave);
    parts.onStart(() -> interpreters.stopIdle(noteRuns.coordinator()));
    parts.add(make.draining(interpreters, notes.open), Draining::start, Draining::close);
    parts.add(warming, Warming::start, Warming::close);
    parts.onStart(() -> join(make));
  }

  /** Saves all notes for the last time, or keeps their changes on this disk. Waits up to 10 s. */
  void keepUnsaved() {
    history.keepUnsaved(notes.saver.flushAll(LAST_SAVES_MILLIS));
  }

  /** Handles the calls of other servers, then opens the session. */
  private void join(MemberFactory make) {
    NoteReport report =
        new NoteReport(
            services.metadata(), browsers()::watching, interpreters.cluster().runs()::byNote);
    services.servers().details().add(report::addTo);
    services.servers().details().add(make.facts()::addTo);
    services.service().serve(interpreters.idle());
    services
        .service()
        .serve(interpreters.cluster().rpc(), notes.open.rpc(), cron.rpc(), jobs, search);
    services.service().serve(make.admin(interpreters, browsers()));
    services.servers().onJoin("joined-variables", interpreters.events()::sendToJoined);
    services.servers().onJoin("joined-notice", make.notices()::sendToJoined);
    services.servers().requireLine(Releases.line(Releases.presentVersion()));
    services.openSession();
  }

  void start() {
    parts.start();
  }

  void close() {
    parts.close();
  }

  @Override
  public Recovery recovery() {
    return recovery;
  }

  @Override
  public RestAnswer handleForwarded(RestCall call) {
    switch (call.getPath()) {
      case FileImport.CALL:
        return imports.handle(call);
      case MemberHistory.CALL:
        return history.handle(call);
      case MemberHistory.UNSAVED_CALL:
        return history.addUnsaved(call);
      default:
        return backupSaves.handle(call, rest::handle);
    }
  }

  @Override
  public void removed(String noteId) {
    cron.unschedule(noteId);
  }

  MemberNotes notes() {
    return notes;
  }

  ParagraphRuns paragraphRuns() {
    return paragraphRuns;
  }

  RenamedUsers renamedUsers() {
    return renamedUsers;
  }

  StoredExports exports() {
    return new StoredExports(services.storage(), services.config().get(Settings.DIR), notes);
  }

  FileImport imports() {
    return imports;
  }

  MemberHistory history() {
    return history;
  }

  Optional<RemoteCopy> remoteCopy() {
    return services.storage().remoteCopy();
  }

  Optional<NotebookServer> notebookServer() {
    return notes.pages.server();
  }

  NoteLists lists() {
    return lists;
  }

  MemberRequests requests() {
    return requests;
  }

  MemberInterpreters interpreters() {
    return interpreters;
  }

  /** The notes in the memory of this server's Zeppelin. */
  ZeppelinNotes localNotes() {
    return notes.local;
  }

  MemberTree tree() {
    return tree;
  }

  Broadcasts broadcasts() {
    return broadcasts;
  }

  Browsers browsers() {
    return notes.pages.browsers;
  }

  MessageRouter messages() {
    return messages;
  }

  OpenNotes openNotes() {
    return notes.open;
  }

  NoteSaver saver() {
    return notes.saver;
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

  ZeppelinRuns noteRuns() {
    return noteRuns;
  }

  /** Answers a REST call whose job this server has continued. */
  ClusterRest.Answer result(String noteId, String callId) throws IOException {
    return paragraphJobs.results().answer(noteRuns.note(noteId), callId);
  }

  /** The runs of whole notes in the cluster. */
  Runs runs() {
    return noteRuns.coordinator();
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

  Optional<Outbox> webhook() {
    return webhook;
  }

  JobPages jobs() {
    return jobs;
  }

  SearchPages search() {
    return search;
  }

  NoteLimit noteLimit() {
    return noteLimit;
  }
}
