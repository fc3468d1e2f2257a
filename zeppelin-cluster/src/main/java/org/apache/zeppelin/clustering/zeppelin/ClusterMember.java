// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.util.Optional;
import org.apache.zeppelin.clustering.drain.Draining;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.notes.NoteReport;
import org.apache.zeppelin.clustering.notes.forwarding.BackupSaves;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.runs.report.Outbox;
import org.apache.zeppelin.clustering.runs.report.RunCounts;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.threads.Parts;
import org.apache.zeppelin.clustering.zeppelin.browsers.Broadcasts;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageRouter;
import org.apache.zeppelin.clustering.zeppelin.browsers.ParagraphNotices;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.cron.ScheduledNotes;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinProcesses;
import org.apache.zeppelin.clustering.zeppelin.notes.FileImport;
import org.apache.zeppelin.clustering.zeppelin.notes.JobPages;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteCleanup;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteLimit;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.search.SearchPages;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.clustering.zeppelin.warm.Warming;
import org.apache.zeppelin.socket.NotebookServer;

/**
 * The parts that need Zeppelin's notebook and interpreter settings. They start from the top of the
 * constructor's list, and close from its end. {@link MemberFactory} has their arguments.
 */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class ClusterMember {

  private static final long LAST_SAVES_MILLIS = 5_000;

  private final Parts parts = new Parts();
  private final ClusterServices services;
  private final Optional<Outbox> webhook;
  private final MemberInterpreters interpreters;
  private final MemberTree tree;
  private final MemberPages pages;
  private final ZeppelinRuns noteRuns;
  private final Recovery recovery;
  private final ZeppelinNotes localNotes;
  private final OpenNotes openNotes;
  private final Broadcasts broadcasts;
  private final MemberAccess access;
  private final NoteLists lists;
  private final NoteCleanup cleanup;
  private final RunCounts runCounts;
  private final ScheduledNotes cron;
  private final JobPages jobs;
  private final SearchPages search;
  private final NoteLimit noteLimit;
  private final NoteSaver saver;
  private final MemberRequests requests;
  private final RequestContexts contexts;
  private final BackupSaves backupSaves;
  private final FileImport imports;
  private final MemberHistory history;
  private final Warming warming;
  private final MessageRouter messages;

  ClusterMember(ClusterServices services, MemberFactory make) {
    this.services = services;
    noteLimit = make.noteLimit();
    parts.onClose(services.servers()::close);
    webhook = make.webhook();
    webhook.ifPresent(outbox -> parts.add(outbox, Outbox::start, Outbox::close));
    interpreters =
        parts.add(make.interpreters(), MemberInterpreters::start, MemberInterpreters::close);
    tree = parts.add(make.tree(), MemberTree::start, MemberTree::close);
    pages = parts.add(make.pages(interpreters), MemberPages::start, MemberPages::close);
    noteRuns = make.noteRuns();
    recovery = make.recovery(interpreters, noteRuns);
    localNotes = make.localNotes(tree, pages.browsers, recovery);
    openNotes =
        parts.add(make.openNotes(localNotes, pages.browsers), OpenNotes::start, OpenNotes::close);
    broadcasts = new Broadcasts(pages.browsers::isRemote, openNotes::sendTogether);
    parts.onClose(
        localNotes.repeatLoads(services.servers().reconciler(), openNotes.owners()::keeps)::close);
    access =
        parts.add(
            make.access(openNotes, pages.subscriptions), MemberAccess::start, MemberAccess::close);
    lists = new NoteLists(services, tree, access, make::knownNames, interpreters::notebookServer);

    parts.onClose(interpreters.closer()::closeAll);
    cleanup = parts.add(new NoteCleanup(), NoteCleanup::close);
    parts.add(noteRuns.coordinator(), RunCoordinator::start, RunCoordinator::close);
    parts.add(make.lockedOutWork(noteRuns), LockedOutWork::start, LockedOutWork::close);
    runCounts = new RunCounts(noteRuns.coordinator());
    webhook.ifPresent(outbox -> outbox.follow(noteRuns.coordinator()));
    cron = parts.add(make.cron(openNotes, noteRuns), ScheduledNotes::start, ScheduledNotes::close);
    jobs = parts.add(make.jobs(localNotes, openNotes, pages.subscriptions), JobPages::close);
    search = parts.add(make.search(openNotes, tree), SearchPages::start, SearchPages::close);

    saver = parts.add(make.saver(openNotes, localNotes), NoteSaver::start, NoteSaver::close);
    make.connect(tree, openNotes, saver);
    requests = new MemberRequests(services, localNotes, pages.browsers, cron, saver, make.rights());
    contexts = new RequestContexts(openNotes.owners(), localNotes, saver, requests);
    backupSaves = make.backupSaves(saver);
    imports = make.imports();
    history = parts.add(make.history(this), MemberHistory::start, MemberHistory::close);
    parts.onStart(
        () -> openNotes.followPages(new MemberMoves(services, localNotes, saver, contexts)));
    make.remoteCopy(imports)
        .ifPresent(copy -> parts.add(copy, RemoteCopy::start, RemoteCopy::finish));
    // For the notes that were not released in time.
    parts.onClose(() -> saver.flushAll(LAST_SAVES_MILLIS));
    parts.onClose(openNotes::leave);

    parts.onStart(() -> interpreters.stopIdle(noteRuns.coordinator()));
    parts.add(make.draining(interpreters, openNotes), Draining::start, Draining::close);
    warming =
        parts.add(make.warming(interpreters, openNotes, noteRuns), Warming::start, Warming::close);
    messages = make.messages(interpreters, pages, openNotes, contexts, warming, lists);
    parts.onStart(() -> join(make));
  }

  /** Handles the calls of other servers, then opens the session. */
  private void join(MemberFactory make) {
    NoteReport notes =
        new NoteReport(
            services.metadata(), pages.browsers::watching, interpreters.cluster().runs()::byNote);
    services.servers().details().add(notes::addTo);
    services.servers().details().add(make.facts()::addTo);
    services.service().serve(interpreters.idle());
    services
        .service()
        .serve(interpreters.cluster().rpc(), openNotes.rpc(), cron.rpc(), jobs, search);
    services.service().serve(make.admin(interpreters, pages.browsers));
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

  Operations operations() {
    return services.servers().operations();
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
    return interpreters.notebookServer();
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

  NoteCleanup cleanup() {
    return cleanup;
  }

  /** The notes in the memory of this server's Zeppelin. */
  ZeppelinNotes localNotes() {
    return localNotes;
  }

  MemberTree tree() {
    return tree;
  }

  Broadcasts broadcasts() {
    return broadcasts;
  }

  Subscriptions subscriptions() {
    return pages.subscriptions;
  }

  Browsers browsers() {
    return pages.browsers;
  }

  Metadata metadata() {
    return services.metadata();
  }

  ParagraphNotices paragraphNotices() {
    return pages.paragraphNotices;
  }

  MessageRouter messages() {
    return messages;
  }

  OpenNotes openNotes() {
    return openNotes;
  }

  NoteSaver saver() {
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

  Recovery recovery() {
    return recovery;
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

  InterpreterCluster processes() {
    return interpreters.cluster();
  }

  ZeppelinProcesses processCalls() {
    return interpreters.processes();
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
