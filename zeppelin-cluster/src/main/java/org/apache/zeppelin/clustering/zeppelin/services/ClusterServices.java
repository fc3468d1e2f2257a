// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.services;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.health.Watchdog;
import org.apache.zeppelin.clustering.health.WebPort;
import org.apache.zeppelin.clustering.health.WebProbe;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.apache.zeppelin.clustering.install.OutsideEdits;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.interpreters.ProcessConnector;
import org.apache.zeppelin.clustering.interpreters.ProcessTls;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.metadata.raft.RaftMetadata;
import org.apache.zeppelin.clustering.metadata.retry.RetryQueue;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.notes.SharedDirectoryCheck;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.rpc.DeferredService;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.RpcServer;
import org.apache.zeppelin.clustering.rpc.RpcSockets;
import org.apache.zeppelin.clustering.rpc.TunnelClients;
import org.apache.zeppelin.clustering.rpc.TunnelServer;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.servers.DrainFile;
import org.apache.zeppelin.clustering.servers.FormatOffer;
import org.apache.zeppelin.clustering.servers.ImportReadiness;
import org.apache.zeppelin.clustering.servers.LeaderSessions;
import org.apache.zeppelin.clustering.servers.ListedMembers;
import org.apache.zeppelin.clustering.servers.LostServers;
import org.apache.zeppelin.clustering.servers.MemberControl;
import org.apache.zeppelin.clustering.servers.PeerProbe;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ServerIdentity;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.Parts;
import org.apache.zeppelin.clustering.web.Timeline;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.ComparedSettings;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, starts and closes the services that a server needs before Zeppelin is ready: metadata,
 * session and calls between servers. Does not call Zeppelin.
 */
public final class ClusterServices {

  private static final Logger LOGGER = LoggerFactory.getLogger(ClusterServices.class);
  private static final long DRAIN_FILE_MILLIS = 250;

  /** Short, so that the first probe after an outage of the network succeeds in time. */
  private static final int PROBE_TIMEOUT_MILLIS = 250;

  private static final int PROCESS_CONNECT_TIMEOUT_MILLIS = 5_000;
  private static final int WEB_TIMEOUT_MILLIS = 10_000;

  private final Parts parts = new Parts();
  private final ClusterSettings settings;
  private final Config config;
  private final String release;
  private final Optional<ClusterTls> tls;
  private final MetadataServer metadataServer;
  private final RaftMetadata metadata;
  private final Timeline timeline;
  private final StricterSettings stricter;
  private final LeaderSessions leader;
  private final Servers servers;
  private final ImportReadiness importReadiness = new ImportReadiness();
  private final RetryQueue retries;
  private final RpcClients clients;
  private final Optional<ProcessConnector> connector;
  private final Optional<TunnelServer> tunnels;
  private final DeferredService service;
  private final RpcServer rpc;
  private final OwnStorage storage;
  private final SharedDirectoryCheck directory;
  private final CompletableFuture<Void> directoryChecked = new CompletableFuture<>();
  private final InstallReport report;
  private final OutsideEdits edits;

  /** Not a task of the reconciler: health needs the probes while the JVM lacks threads. */
  private final ScheduledExecutorService probeTimer = DaemonThreads.scheduler("cluster-probe");

  /** Runs the requests of users; until Jetty starts, nothing can wait for it. */
  private volatile Executor webThreads = Runnable::run;

  private volatile Watchdog.Check webPort = () -> false;
  private final Consumer<String> exit;
  private final Watchdog watchdog;

  private volatile boolean joined;

  /**
   * @param exit ends the JVM of a server that only a restart can help; gets the reason
   */
  public ClusterServices(ClusterSettings settings, String release, Consumer<String> exit) {
    this.exit = exit;
    this.watchdog = new Watchdog(() -> webPort.fails(), exit);
    this.settings = settings;
    this.config = settings.config();
    this.release = release;
    this.report = new InstallReport(originals());
    this.edits = new OutsideEdits(originals(), report, settings.self());

    File disk = config.get(Settings.DIR).toFile();
    if (disk.isDirectory()) {
      // In /tmp, a process of the previous start could replace the libraries that Netty unpacks.
      System.setProperty("org.apache.ratis.thirdparty.io.netty.native.workdir", disk.getPath());
    }
    this.tls = ClusterTls.open(settings.security());
    tls.ifPresent(own -> parts.onClose(own::close));
    this.metadataServer = parts.add(new MetadataServer(config, tls), MetadataServer::close);
    this.metadata = metadataServer.metadata();
    this.stricter =
        new StricterSettings(
            metadata, ComparedSettings.ofRights(settings), config.get(Settings.ANONYMOUS));
    this.timeline = new Timeline(() -> metadata.status().servers());
    this.servers =
        new Servers(
            metadata,
            new ServerIdentity(
                settings.self(),
                settings.ownHost(),
                settings.servicePort(),
                settings.webPort(),
                System.currentTimeMillis(),
                List.copyOf(config.get(Settings.LABELS)),
                release,
                config.get(Settings.WEIGHT),
                config.get(Settings.PROCESSES_MAX)),
            config);
    servers.followDisk(metadataServer::disk);
    metadata.reportTo(servers.operations());
    tls.ifPresent(own -> servers.details().add(details -> addCertificate(own, details)));
    servers
        .details()
        .add(
            details ->
                details.setDiskCapacity(disk.getTotalSpace()).setDiskFree(disk.getUsableSpace()));
    RpcSockets sockets =
        tls.map(t -> RpcSockets.tls(t, metadataServer::admits))
            .orElseGet(RpcSockets::plain)
            .of(metadataServer::identity, metadataServer::accepts);
    this.clients = parts.add(new RpcClients(config, sockets, System::nanoTime), RpcClients::close);
    this.connector = tls.map(t -> parts.add(connector(sockets), ProcessConnector::close));
    this.tunnels =
        connector.map(
            targets ->
                new TunnelServer(
                    targets,
                    config.get(Settings.INTERPRETER_TUNNELS_MAX),
                    PROCESS_CONNECT_TIMEOUT_MILLIS));
    this.service = new DeferredService(settings.self());
    this.storage =
        new OwnStorage(
            metadata,
            servers.reconciler(),
            new Peers(metadata, clients),
            config,
            settings.notesDirectory(),
            settings.storage().formerDirectory(),
            Releases.present().fileNames(),
            servers.scheduleClock());
    parts.onClose(storage::close);
    service.serve(storage.rpc());
    servers.heartbeats().reportNotes(storage::state);
    storage.followDisks(() -> servers.loads().getServers());
    this.retries = parts.add(new RetryQueue(config, metadata::commit), RetryQueue::close);
    this.directory =
        parts.add(
            new SharedDirectoryCheck(
                metadata, settings.storage().copyDirectory(), metadataServer::stepDown),
            SharedDirectoryCheck::close);
    this.leader =
        parts.add(
            new LeaderSessions(config, new ConnectProbe(PROBE_TIMEOUT_MILLIS)),
            LeaderSessions::close);
    leader.followSilence(servers::silentNanos);
    this.rpc =
        parts.add(
            new RpcServer(
                new InetSocketAddress(settings.bind(), settings.servicePort()),
                service.calls(),
                config,
                sockets,
                System::nanoTime,
                tunnels),
            RpcServer::close);
    parts.onClose(metadataServer::stepDown);
    parts.onClose(probeTimer::shutdownNow);
    parts.onClose(watchdog::close);
    parts.onClose(servers.reconciler()::close);
  }

  private static void addCertificate(ClusterTls tls, ServerDetails details) {
    details.setCertificateMillis(tls.remaining().toMillis()).setRenewalDue(tls.isRenewalDue());
  }

  /** The time until this server's certificate expires; empty without TLS. */
  public Optional<Duration> certificateRemaining() {
    return tls.map(ClusterTls::remaining);
  }

  /** Returns why load balancers should send no users to this server; empty if they should. */
  public Optional<String> unready() {
    return servers.unready(storage.isUsable()).or(stricter::missingLogins);
  }

  public StricterSettings stricter() {
    return stricter;
  }

  /** Like {@link #unready}, for new users. Pages that are open stay during the import. */
  public Optional<String> readiness() {
    return unready().or(() -> importReadiness.obstacle(isImporting(), System.nanoTime()));
  }

  private boolean isImporting() {
    return metadata
        .local()
        .row(Schema.NOTE_STORE)
        .map(store -> !new ImportOrder(store).isComplete())
        .orElse(false);
  }

  private ProcessConnector connector(RpcSockets sockets) {
    return new ProcessConnector(
        settings.self(),
        new Machine(settings.ownHost()),
        metadata::local,
        ProcessTls.valueOf(config.get(Settings.INTERPRETER_TLS).toUpperCase(Locale.ROOT)),
        new TunnelClients(
            sockets, config.get(Fixed.RPC_CONNECT_MS), 2 * PROCESS_CONNECT_TIMEOUT_MILLIS),
        config.get(Settings.SESSION_TIMEOUT_MS) + config.get(Settings.CALL_TIMEOUT_MS),
        System::nanoTime);
  }

  /**
   * Starts the metadata, which other servers may need before this server is ready. Blocks until
   * this server is a member of a cluster with a present format.
   *
   * @param refuse ends the server if a problem is found after this method has returned
   * @return true if this server had no metadata
   * @throws RuntimeException with a message that says what to change
   */
  public boolean start(Consumer<RuntimeException> refuse) {
    LOGGER.info(
        "Server starts server={} servers={} version={}",
        settings.self(),
        settings.servers(),
        release);
    settings.warnings().forEach(LOGGER::warn);
    settings.problems().forEach(LOGGER::warn);
    settings.unresolvedNames().forEach(LOGGER::warn);
    settings.bindWarning().ifPresent(LOGGER::warn);
    settings.securityWarning().ifPresent(LOGGER::warn);
    // Before the waits below: a server that waits can be stopped at once.
    Optional<DrainFile> drainFile = config.get(Settings.DRAIN_FILE).map(this::watchDrainFile);
    tls.ifPresent(ClusterTls::start);
    try {
      rpc.start();
    } catch (IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
    metadata.watch(timeline);
    OptionalInt stored = MetadataServer.storedFormat(settings.config().get(Settings.DIR));
    boolean first = stored.isEmpty();
    settings.storage().record();
    metadataServer.onFailure(exit);
    metadataServer.start(directory.addTo(leader));

    metadata.watch(new LostServers(clients, this::lost));
    leader.start(metadata);
    try {
      metadataServer.awaitMember(LOGGER::warn);
      if (!OldFormats.allowsSessions(stored.orElse(0))) {
        new FormatOffer(metadata, settings.config().get(Format.ACCEPTED), release)
            .await(() -> metadataServer.problem().isEmpty(), LOGGER::warn)
            .ifPresent(
                why -> {
                  throw new StartRefusedException(why);
                });
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("This server was stopped before it joined the cluster", e);
    }
    // A new server learns this only now. Others can still be replaying older formats.
    if (first && !StorageChange.hasUsableTree(metadata.local())) {
      settings.storage().requireConsent();
    }
    joined = true;
    metadataServer.identify();
    metadataServer.watchDisks(settings.notesDirectory(), new DurableFiles());
    storage.start();
    if (!config.get(Settings.MIRROR_URL).isEmpty()) {
      storage.startMirror(servers::session);
    }
    config
        .get(Settings.MEMBERS_FILE)
        .ifPresent(file -> followMembersFile(new MembersFile(file), drainFile));
    // Zeppelin fails if another server creates it at the same moment, and reports other failures.
    settings.storage().usedDirectory().map(Path::toFile).ifPresent(File::mkdirs);
    // In the background: a server without a majority must start, and tell its users so.
    DaemonThreads.start("cluster-directory-check", () -> checkDirectory(refuse));
    return first;
  }

  private DrainFile watchDrainFile(Path file) {
    DrainFile drain =
        new DrainFile(
            file,
            metadata,
            servers,
            () -> joined && metadataServer.problem().isEmpty(),
            members()::lead);
    servers.reconciler().action("drain-file", drain::run).every(DRAIN_FILE_MILLIS).wake();
    return drain;
  }

  private void followMembersFile(MembersFile file, Optional<DrainFile> drain) {
    ListedMembers listed =
        new ListedMembers(
            file,
            metadata,
            members(),
            memberControl(),
            // The outdated file of a server that leaves is no reason for a restart.
            () ->
                drain.filter(DrainFile::isLeaving).isPresent()
                    ? Optional.empty()
                    : metadataServer.problem(),
            exit);
    servers.reconciler().action("members-file", listed::run).every(1_000).wake();
  }

  private void checkDirectory(Consumer<RuntimeException> refuse) {
    try {
      directory
          .problem()
          .map(StartRefusedException::new)
          .ifPresentOrElse(refuse, this::directoryPassed);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      refuse.accept(e);
    }
  }

  private void directoryPassed() {
    settings.storage().markCopyDirectory();
    directoryChecked.complete(null);
  }

  /**
   * Opens this server's session as soon as the directory of the copy has passed its check. Without
   * a session, a server owns no note.
   */
  public void openSession() {
    directoryChecked.thenRun(servers::start);
    watchdog.start();
    servers.operations().watchSchedulers(DaemonThreads::busyNanos);
    PeerProbe probe = new PeerProbe(servers, new Peers(metadata, clients), clients);
    for (Runnable each : List.of(probe, new WebProbe(servers.operations(), () -> webThreads))) {
      DaemonThreads.repeat(
          probeTimer,
          each,
          PeerProbe.PERIOD_MILLIS,
          PeerProbe.PERIOD_MILLIS,
          TimeUnit.MILLISECONDS);
    }
  }

  /** Lets health and the watchdog check the web port. See {@link WebPort} for the parameters. */
  public void probeWebPort(Supplier<Optional<InetSocketAddress>> address, Executor threads) {
    webThreads = threads;
    webPort = new WebPort(address, threads, WEB_TIMEOUT_MILLIS);
  }

  private void lost(String server) {
    servers.operations().forget();
    connector.ifPresent(c -> c.cut(server));
    tunnels.ifPresent(t -> t.cut(server));
  }

  public Config config() {
    return config;
  }

  public ClusterSettings settings() {
    return settings;
  }

  /** The release of this module. */
  public String release() {
    return release;
  }

  /** Differs in a cluster that was restored from a backup. */
  public String clusterId() {
    return metadataServer.identity().toString();
  }

  public Metadata metadata() {
    return metadata;
  }

  /** See {@link MetadataServer#diskHangs}. */
  public boolean diskHangs(String content) {
    return metadataServer.diskHangs(content);
  }

  /** Commits by this server. */
  public OperationMetrics commits() {
    return metadata.commits();
  }

  /** The latest events of the cluster. */
  public Timeline timeline() {
    return timeline;
  }

  /** Reads and changes the members of the cluster. */
  public Members members() {
    return metadataServer.members();
  }

  /** Changes the members only if the cluster keeps its majority and its notes. */
  public MemberControl memberControl() {
    return new MemberControl(metadata, members(), servers, storage::canSpare);
  }

  public Servers servers() {
    return servers;
  }

  public RpcClients clients() {
    return clients;
  }

  /**
   * Connects to interpreter processes on other machines; empty if the servers have no certificates.
   */
  public Optional<ProcessConnector> connector() {
    return connector;
  }

  public SharedDirectoryCheck directoryCheck() {
    return directory;
  }

  /** The notes on the disks of the servers. */
  public OwnStorage storage() {
    return storage;
  }

  /** Zeppelin's files as they were at the first start. */
  public OriginalFiles originals() {
    return new OriginalFiles(config.get(Settings.DIR));
  }

  public OutsideEdits edits() {
    return edits;
  }

  public InstallReport report() {
    return report;
  }

  public RetryQueue retries() {
    return retries;
  }

  /**
   * Handles calls from other servers. Calls fail until {@link DeferredService#serve} was called.
   */
  public DeferredService service() {
    return service;
  }

  public void close() {
    parts.close();
  }
}
