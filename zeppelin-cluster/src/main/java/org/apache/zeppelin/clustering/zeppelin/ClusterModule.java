// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.Caller;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.ClusterAccess;
import org.apache.zeppelin.clustering.hooks.ClusterAudit;
import org.apache.zeppelin.clustering.hooks.ClusterLogins;
import org.apache.zeppelin.clustering.hooks.ClusterNotes;
import org.apache.zeppelin.clustering.hooks.ClusterProcesses;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.hooks.ClusterRuns;
import org.apache.zeppelin.clustering.hooks.ClusterStorages;
import org.apache.zeppelin.clustering.hooks.Startup;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.PublishedLines;
import org.apache.zeppelin.clustering.logs.LogLimit;
import org.apache.zeppelin.clustering.metadata.RestartNeededException;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.Parts;
import org.apache.zeppelin.clustering.web.Timeline;
import org.apache.zeppelin.clustering.zeppelin.browsers.PublicSettings;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.search.SearchService;
import org.apache.zeppelin.service.JobManagerService.NoteJobInfo;
import org.apache.zeppelin.service.ServiceCallback;
import org.apache.zeppelin.service.ServiceContext;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.eclipse.jetty.server.NetworkConnector;
import org.eclipse.jetty.server.handler.ContextHandler;
import org.eclipse.jetty.server.handler.HandlerWrapper;
import org.quartz.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the calls of the hooks in Zeppelin. {@link #start} starts the metadata before Zeppelin
 * creates its objects. {@link #complete} makes this server a member when Zeppelin is ready. {@link
 * #shutdown} leaves the cluster.
 */
@TouchesZeppelin("pass on what woven code asks")
public final class ClusterModule implements Cluster {

  private static final Logger LOGGER = LoggerFactory.getLogger(ClusterModule.class);

  /** The lists that pages load. Users add no input, so no failure can be their mistake. */
  private static final Set<String> LISTS =
      Set.of(
          "notebook",
          "notebook/jobmanager",
          "credential",
          "interpreter",
          "interpreter/setting",
          "security/ticket");

  private final Parts parts = new Parts();
  private final ClusterServices services;
  private final ZeppelinRelease zeppelin;
  private final JoinedMember joined = new JoinedMember();
  private final Gateways gateways;

  /** Created in advance, because an exit must need no memory. */
  private final Runnable keepUnsaved = () -> joined.present().ifPresent(ClusterMember::keepUnsaved);

  private ClusterModule(ClusterSettings settings, ZeppelinRelease zeppelin, String release) {
    this.services =
        parts.add(new ClusterServices(settings, release, this::exit), ClusterServices::close);
    this.zeppelin = zeppelin;
    parts.onClose(() -> joined.present().ifPresent(ClusterMember::close));
    this.gateways = parts.add(new Gateways(services, zeppelin, joined), Gateways::close);
  }

  /** Creates the module without starting it. */
  public static ClusterModule create(ClusterSettings settings, ZeppelinRelease zeppelin) {
    String release = ClusterModule.class.getPackage().getImplementationVersion();
    return new ClusterModule(settings, zeppelin, release == null ? "development" : release);
  }

  /**
   * Starts the metadata, which other servers may need before this server is ready.
   *
   * @throws RuntimeException with a message that says what to change
   */
  public void start() {
    try {
      LogLimit.install();
    } catch (LinkageError e) {
      LOGGER.info("Lines that repeat are not limited: Zeppelin does not use Log4j 1", e);
    }
    try {
      boolean first = services.start(Startup::refuse);
      Monitoring.publishReadiness(services);
      new ConfigurationCopy(services).keepLocal(first);

    } catch (RestartNeededException e) {
      exit(e.getMessage());
    }
  }

  private void exit(String why) {
    Startup.exitForRestart(why, keepUnsaved);
  }

  /** Starts to handle calls from other servers, then opens this server's session. */
  @Override
  public synchronized void complete(Notebook notebook, NoteManager known, NotebookRepo storage) {
    if (joined.present().isPresent()) {
      return;
    }
    gateways.audit.use(known);
    ClusterMember member =
        new ClusterMember(
            services, new MemberFactory(services, zeppelin, gateways, notebook, known, storage));
    member.start();
    joined.set(member);
    gateways.start(member);
    Monitoring.publishMetrics(services, member);
    Reconciler reconciler = services.servers().reconciler();
    List<String> problems = services.settings().problems();
    begin(
        reconciler
            .action("install-report", () -> services.report().publish(services.metadata()))
            .every(1_000));
    begin(reconciler.action("right-settings", this::publishRights).every(1_000));
    begin(reconciler.action("outside-edits", services.edits()::check).every(1_000));
    begin(
        reconciler
            .action("leader-record", () -> Timeline.recordLeaderAndMembers(services.metadata()))
            .every(1_000));
    begin(
        reconciler
            .action("setting-problems", () -> publishProblems(problems, member))
            .every(10_000));
    begin(reconciler.single("scheduler-start", this::startScheduler).backOff(1_000, 1_000));
  }

  private void begin(Task task) {
    parts.add(task, Task::close).wake();
  }

  private void publishRights() throws IOException {
    if (services.servers().session().isPresent()) {
      services.stricter().publish(services.config().get(Settings.DIR));
    }
  }

  /** Unlike the settings of the server, those of interpreters change while it runs. */
  private void publishProblems(List<String> ofServer, ClusterMember member) {
    List<String> all = new ArrayList<>(ofServer);
    all.addAll(member.interpreters().settings().faults());
    gateways.noteLimit.problem().ifPresent(all::add);
    PublishedLines.SETTINGS.publish(services.metadata(), "", all);
    gateways.noteLimit.publish();
  }

  /** The scheduler reads each note once, which can need a majority of servers. */
  private boolean startScheduler() {
    boolean online = services.servers().session().isPresent();
    if (online) {
      zeppelin.startScheduler();
    }
    return online;
  }

  @Override
  public String message(NotebookServer server, NotebookSocket socket, String text) {
    ClusterMember member = joined.await();
    Optional<String> closed = services.stricter().missingLogins();
    if (closed.isPresent() && socket != null) {
      member.messages().refuseAll(socket, closed.get());
      return null;
    }
    String own = member.messages().received(server, socket, text).orElse(null);
    gateways.logins.heard(server, socket);
    if (own == null) {
      gateways.logins.messageHandled();
    }
    return own;
  }

  @Override
  public boolean holds(Object socket, String text) {
    return joined
        .present()
        .filter(member -> member.browsers().holds((NotebookSocket) socket, text))
        .isPresent();
  }

  @Override
  public void answers(Message message) {
    PublicSettings.reduce(message);
    gateways.audit.messages().answered(String.valueOf(message.op));
    joined.present().ifPresent(member -> member.messages().answers(message));
  }

  @Override
  public void messageHandled(NotebookSocket socket, String text) {
    gateways.logins.messageHandled();
    joined.await().messages().handled(socket, text);
  }

  @Override
  public void brokenWhileSending(NotebookSocket socket, int code, String reason) {
    DaemonThreads.start("cluster-broken-connection", () -> zeppelin.closed(socket, code, reason));
  }

  @Override
  public void left(NotebookSocket socket) {
    gateways.logins.left(socket);
    joined
        .present()
        .ifPresent(member -> member.browsers().ended(member.openNotes().requests(), socket));
  }

  @Override
  public Caller caller() {
    return gateways.rest.caller();
  }

  @Override
  public void answered(String path, int status, Throwable failure) {
    if (!LISTS.contains(path)) {
      return;
    }
    Operations.Attempt request =
        services.servers().operations().begin(Operations.Kind.REQUEST, "/api/" + path);
    if (status == 200) {
      request.succeeded();
    } else if (status >= 500 && failure != null) {
      request.failed(failure);
    } else if (status >= 500) {
      request.failed("Status " + status);
    }
  }

  @Override
  public void applicationStarts() {
    NetworkConnector web =
        (NetworkConnector)
            ContextHandler.getCurrentContext().getContextHandler().getServer().getConnectors()[0];
    InetSocketAddress address =
        new InetSocketAddress(Objects.requireNonNullElse(web.getHost(), "0.0.0.0"), web.getPort());
    services.probeWebPort(
        () -> Optional.of(address).filter(any -> web.isStarted()), web.getExecutor());
  }

  @Override
  public ClusterProcesses processes() {
    return gateways.processes;
  }

  @Override
  public ClusterRuns runs() {
    return joined.await().paragraphRuns();
  }

  @Override
  public Class<?> restFilter() {
    return zeppelin.restFilter();
  }

  @Override
  public HandlerWrapper webHandler() {
    return zeppelin.webHandler();
  }

  @Override
  public ClusterRest rest() {
    return gateways.rest;
  }

  @Override
  public ClusterAudit audit() {
    return gateways.audit;
  }

  @Override
  public ClusterLogins logins() {
    return gateways.logins;
  }

  @Override
  public ClusterAccess access() {
    return gateways.access;
  }

  @Override
  public ClusterNotes notes() {
    return gateways.notes;
  }

  @Override
  public ClusterStorages storages() {
    return gateways.storages;
  }

  @Override
  public void schedulerStarted(Scheduler scheduler) {
    gateways.jobs.started(scheduler);
  }

  @Override
  public boolean readsSchedule(String noteId) {
    // A user changes a schedule on the owner of the note.
    Optional<ClusterMember> owner =
        joined.present().filter(member -> member.openNotes().owners().keeps(noteId));
    try {
      return owner.isEmpty() || owner.get().cron().refuses(noteId);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void scheduleRefreshed(String noteId) throws IOException {
    // Before the join, Zeppelin uses the schedules from the storage.
    Optional<ClusterMember> member = joined.present();
    if (member.isPresent()) {
      member.get().cron().refreshed(noteId);
    }
  }

  @Override
  public List<NoteJobInfo> noteJobs(
      AuthorizationService permissions,
      long sinceMillis,
      ServiceContext context,
      ServiceCallback<List<NoteJobInfo>> callback)
      throws IOException {
    return joined.await().jobs().list(permissions, sinceMillis, context, callback);
  }

  @Override
  public boolean broadcast(
      ConnectionManager connections, String noteId, Message message, Object except) {
    Optional<ClusterMember> member = joined.present().filter(any -> noteId != null);
    if (member.isPresent()
        && !member.get().jobs().tell(noteId, message)
        && !gateways.notes.narrows(noteId, message, except)) {
      member.get().broadcasts().send(connections, noteId, message, except);
    }
    return member.isPresent();
  }

  @Override
  public void searchMade(SearchService made) {
    gateways.searchIndex.set(made);
  }

  @Override
  public void index(SearchService index, String noteId, String noteName, Paragraph paragraph)
      throws IOException {
    gateways.indexWrites.update(index, noteId, noteName, paragraph);
  }

  @Override
  public List<Map<String, String>> search(String query, Predicate<String> readable) {
    return joined.await().search().searchAll(query, readable).orElse(null);
  }

  @Override
  public Object[] changeSettings(String method, Object[] arguments)
      throws IOException, InterpreterException {
    return joined.await().interpreters().settings().change(method, arguments);
  }

  @Override
  public void interpretersInstalled() {
    joined.present().ifPresent(member -> member.interpreters().settings().installed());
  }

  @Override
  public void heliumMade(Object made, String configuration) {
    try {
      gateways.helium.made(made, configuration);
    } catch (IOException e) {
      LOGGER.warn("Helium packages of the cluster not applied", e);
    }
    interpretersInstalled();
  }

  @Override
  public void heliumSaved(String configuration) throws IOException {
    gateways.helium.saved(configuration);
    // Changes before the join are compared with the cluster when this server joins.
    Optional<ClusterMember> member = joined.present();
    if (!gateways.helium.following() && member.isPresent()) {
      member.get().interpreters().settings().changeHelium(configuration);
    }
  }

  /** Leaves the cluster: stops the processes that this server manages and ends its session. */
  public synchronized void shutdown() {
    LOGGER.info("Server leaves the cluster server={}", services.servers().id());
    parts.close();
  }
}
