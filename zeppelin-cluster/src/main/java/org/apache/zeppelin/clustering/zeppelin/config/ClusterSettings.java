// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.idle.IdleSettings;
import org.apache.zeppelin.clustering.interpreters.InterpreterSettings;
import org.apache.zeppelin.clustering.interpreters.MachineSettings;
import org.apache.zeppelin.clustering.interpreters.ProcessTls;
import org.apache.zeppelin.clustering.interpreters.placement.PlacementSettings;
import org.apache.zeppelin.clustering.login.LoginSettings;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataSettings;
import org.apache.zeppelin.clustering.notes.forwarding.NoteSettings;
import org.apache.zeppelin.clustering.rpc.RpcClientSettings;
import org.apache.zeppelin.clustering.rpc.RpcLimits;
import org.apache.zeppelin.clustering.runs.RunLimits;
import org.apache.zeppelin.clustering.runs.report.WebhookSettings;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.clustering.servers.ServerSettings;
import org.apache.zeppelin.clustering.storage.StorageSettings;
import org.apache.zeppelin.clustering.storage.transfer.MirrorSettings;
import org.apache.zeppelin.clustering.warm.WarmRules;
import org.apache.zeppelin.clustering.warm.WarmSettings;
import org.apache.zeppelin.clustering.zeppelin.release.SiteSettings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/**
 * All settings of the module, read and checked once at the start. conf/zeppelin-cluster-site.xml
 * describes them. Immutable.
 */
@TouchesZeppelin("read the settings")
public final class ClusterSettings {

  /** Zeppelin's own setting, also the option --run of bin/zeppelin.sh. */
  private static final String RUN_AT_START = "zeppelin.notebook.run.id";

  private static final String NO_RECOVERY =
      "org.apache.zeppelin.interpreter.recovery.NullRecoveryStorage";

  /** Limit of the parameters that a run takes along to another server. */
  public static final String RUN_PARAMETERS = "zeppelin.cluster.runs.parameters.max.bytes";

  private static final int SERVICE_PORT_OFFSET = 1_000;
  // A user gets an error within 5 s if an operation fails.
  private static final long FORWARD_MILLIS = 4_500;
  private static final long FORWARD_CALL_MILLIS = 4_000;
  private static final long HANDLING_MILLIS = 2_000;
  private static final long CLOCK_DIFFERENCE_MILLIS = 300_000;
  private static final int MAX_WAITING_TEXTS = 10_000;

  /**
   * Messages of browsers and REST calls from other servers may each occupy an eighth of the
   * connections while they wait. One server uses at most half of the connections, so at least half
   * of its own stay free for other calls.
   */
  private static final int WAITING_CALLS_PART = 8;

  private final ClusterAddress address;
  private final String bind;
  private final Optional<String> bindWarning;
  private final int servicePort;
  private final int webPort;
  private final Set<String> labels;
  private final double weight;
  private final int maxProcesses;
  private final SecuritySettings security;
  private final boolean insecure;
  private final String adminRole;
  private final ServerSettings serverSettings;
  private final MetadataSettings metadata;
  private final PlacementSettings placement;
  private final WarmSettings warm;
  private final boolean pageFailover;
  private final long noteMoveMillis;
  private final IdleSettings idle;
  private final MachineSettings machine;
  private final InterpreterSettings interpreters;
  private final String recoveryStorage;
  private final boolean keepOnStop;
  private final boolean confEnvironment;
  private final RpcLimits rpcLimits;
  private final RpcClientSettings rpcClients;
  private final ProcessTls processTls;
  private final int maxTunnels;
  private final NoteSettings notes;
  private final int maxNotes;
  private final StorageSettings storage;
  private final Optional<MirrorSettings> mirror;
  private final Optional<WebhookSettings> webhook;
  private final long formerCheckMillis;
  private final Optional<Path> sharedDirectory;
  private final boolean directoryIsFirst;
  private final LoginSettings logins;
  private final long cronWaitMillis;
  private final int cronRuns;
  private final int importBytes;
  private final int runsKept;
  private final RunLimits runLimits;
  private final int runParameterBytes;
  private final long drainWaitMillis;
  private final Optional<Path> drainFile;
  private final long valuesTimeoutMillis;
  private final ZeppelinConfiguration zeppelin;
  private final Set<String> names;

  private ClusterSettings(
      SettingReader reader, ZeppelinConfiguration zeppelin, String home, int webPort) {
    this.zeppelin = zeppelin;
    this.address = ClusterAddress.read(reader);
    this.webPort = webPort;
    String ownHost = Membership.host(address.self());
    int port = reader.whole("zeppelin.cluster.service.port", 0, 0);
    this.servicePort = port == 0 ? Membership.port(address.self()) + SERVICE_PORT_OFFSET : port;
    this.labels = reader.words("zeppelin.cluster.labels");
    this.weight = reader.decimal("zeppelin.cluster.weight", 1.0);
    this.maxProcesses = reader.whole("zeppelin.cluster.processes.max", 0, 0);
    SecurityReader securities = new SecurityReader(reader, Path.of(home));
    String name = reader.text("zeppelin.cluster.name", "zeppelin");
    this.security = securities.read(name, ownHost);
    ListenAddress listen =
        address.listen(
            reader.text(ListenAddress.BIND, ""), security.kind() != SecuritySettings.Kind.NONE);
    this.bind = listen.address;
    this.bindWarning = listen.warning;
    this.insecure = securities.insecure(security, bind, address.resolved());
    this.adminRole = reader.text("zeppelin.cluster.admin.role", "admin");
    this.rpcLimits = ConnectionReader.limits(reader);
    this.storage = StorageReader.read(reader, Path.of(home), rpcLimits);
    this.sharedDirectory =
        storage.own() ? Optional.empty() : StorageChoice.usedDirectory(reader, Path.of(home));
    this.directoryIsFirst = StorageChoice.directoryPosition(reader) == 0;
    int format = StorageReader.format(storage.own());
    this.serverSettings = serverSettings(reader, format);
    this.metadata = metadataSettings(reader, name, Path.of(home), format);
    this.mirror = MirrorReader.read(reader, Path.of(home), storage.own());
    this.webhook = WebhookReader.read(reader, Path.of(home));
    this.formerCheckMillis = reader.number("zeppelin.cluster.notes.former.check.ms", 60_000, 100);
    this.placement = PlacementReader.read(reader);
    this.warm =
        new WarmSettings(
            reader.flag(WarmRules.WARM, true),
            reader.fraction("zeppelin.cluster.warm.memory.fraction", 0.25),
            reader.number("zeppelin.cluster.warm.lead.ms", 90_000, 0),
            reader.number("zeppelin.cluster.warm.timeout.ms", 300_000, 1_000));
    this.idle = PlacementReader.idle(reader);
    this.machine = PlacementReader.machine(reader);
    this.interpreters =
        new InterpreterSettings(
            reader.number("zeppelin.cluster.start.timeout.ms", 660_000, 1_000),
            reader.number("zeppelin.cluster.call.timeout.ms", 10_000, 100),
            reader.number("zeppelin.cluster.placement.wait.ms", 600_000, 0),
            reader.number("zeppelin.cluster.placement.recheck.ms", 1_000, 10),
            reader.whole(InterpreterSettings.CLOSE_TIMEOUT, 30_000, 100),
            reader.number("zeppelin.cluster.interpreter.grace.ms", 120_000, 0));
    this.rpcClients = ConnectionReader.clients(rpcLimits);
    this.recoveryStorage = reader.text("zeppelin.recovery.storage.class", "");
    this.keepOnStop = reader.flag("zeppelin.cluster.interpreter.keep.on.stop");
    this.confEnvironment = reader.flag("zeppelin.cluster.interpreter.conf.environment", true);
    this.processTls = ConnectionReader.processTls(reader, security);
    this.maxTunnels = reader.whole("zeppelin.cluster.interpreter.tunnels.max", 512, 1);
    this.notes =
        new NoteSettings(
            FORWARD_MILLIS,
            HANDLING_MILLIS,
            FORWARD_CALL_MILLIS,
            MAX_WAITING_TEXTS,
            Math.max(1, rpcLimits.maxConnections() / WAITING_CALLS_PART),
            reader.number("zeppelin.cluster.note.idle.ms", 300_000, 1_000),
            reader.number("zeppelin.cluster.note.idle.max.bytes", 64 << 20, 0));
    long moveMillis = reader.number("zeppelin.cluster.note.move.ms", 10_000, 0);
    // Only the owner has the fields that Zeppelin does not save.
    this.noteMoveMillis =
        reader.optional("zeppelin.note.file.exclude.fields").isEmpty() ? moveMillis : 0;
    this.pageFailover = reader.flag("zeppelin.cluster.page.failover", true);
    this.maxNotes = reader.whole("zeppelin.cluster.notes.max", 150_000, 1);
    this.logins =
        new LoginSettings(
            reader.number("zeppelin.cluster.login.stale.max.ms", 1_000, 0),
            reader.number("zeppelin.cluster.login.touch.interval.ms", 60_000, 1_000),
            CLOCK_DIFFERENCE_MILLIS,
            FORWARD_MILLIS,
            reader.number("zeppelin.cluster.login.roles.max.age.ms", 10_000, 0),
            reader.whole("zeppelin.cluster.login.max.per.user", 1_000, 1),
            reader.whole("zeppelin.cluster.login.max.bytes", 65_536, 1_024),
            reader.whole("zeppelin.cluster.login.begun.writes.per.minute", 1_200, 10),
            reader.whole("zeppelin.cluster.login.begun.max", 1_000, 1),
            reader.whole("zeppelin.cluster.token.max.per.user", 20, 0),
            reader.whole("zeppelin.cluster.token.max.days", 365, 1));
    this.cronWaitMillis = reader.number("zeppelin.cluster.cron.wait.ms", 2_000, 100);
    this.cronRuns = reader.whole("zeppelin.cluster.cron.runs.max", 10, 1);
    this.importBytes = reader.whole("zeppelin.cluster.import.max.bytes", 32 << 20, 1);
    this.runsKept = reader.whole("zeppelin.cluster.runs.history.count", 20, 1);
    this.runLimits =
        new RunLimits(
            reader.number(RunLimits.TIMEOUT, 0, 0), reader.number(RunLimits.OVERDUE, 3_600_000, 0));
    this.runParameterBytes = reader.whole(RUN_PARAMETERS, 65_536, 0);
    this.drainWaitMillis = reader.number("zeppelin.cluster.drain.wait.ms", 600_000, 0);
    this.drainFile = reader.optional("zeppelin.cluster.drain.file").map(Path.of(home)::resolve);
    this.valuesTimeoutMillis = reader.number("zeppelin.cluster.values.timeout.ms", 3_000, 100);
    this.names = reader.names();
  }

  private static ServerSettings serverSettings(SettingReader reader, int format) {
    long heartbeat = reader.number("zeppelin.cluster.heartbeat.interval.ms", 1_000, 50);
    long session = reader.number("zeppelin.cluster.session.timeout.ms", 5_000, 1_000);
    if (session < 3 * heartbeat) {
      throw SettingReader.wrong(
          "zeppelin.cluster.session.timeout.ms",
          String.valueOf(session),
          "at least three times zeppelin.cluster.heartbeat.interval.ms, which is " + heartbeat);
    }
    return new ServerSettings(
        heartbeat,
        session,
        reader.number("zeppelin.cluster.load.window.ms", 10_000, heartbeat),
        reader.number("zeppelin.cluster.request.timeout.ms", 10_000, 3_000),
        format);
  }

  /** Needs {@link #address} and {@link #bind}. */
  private MetadataSettings metadataSettings(
      SettingReader reader, String clusterName, Path home, int format) {
    int electionMin = reader.whole("zeppelin.cluster.election.timeout.min.ms", 600, 50);
    int electionMax = reader.whole("zeppelin.cluster.election.timeout.max.ms", 1_200, 100);
    if (electionMax <= electionMin) {
      throw SettingReader.wrong(
          "zeppelin.cluster.election.timeout.max.ms",
          String.valueOf(electionMax),
          "more than zeppelin.cluster.election.timeout.min.ms, which is " + electionMin);
    }
    return MetadataSettings.builder()
        .serverId(address.self())
        .servers(address.servers())
        .membersFile(reader.optional(MembersFile.SETTING).map(home::resolve).map(MembersFile::new))
        .bindAddress(bind)
        .storageDir(home.resolve(reader.text("zeppelin.cluster.dir", "cluster")))
        .clusterName(clusterName)
        .electionTimeoutMinMillis(electionMin)
        .electionTimeoutMaxMillis(electionMax)
        .diskTimeoutMillis(reader.whole("zeppelin.cluster.disk.timeout.ms", 5_000, 4_000))
        .requestTimeoutMillis(reader.whole("zeppelin.cluster.request.timeout.ms", 10_000, 3_000))
        .snapshotThreshold(reader.whole("zeppelin.cluster.snapshot.threshold", 10_000, 10))
        .maxMessageBytes(reader.whole("zeppelin.cluster.message.max.bytes", 8_388_608, 65_536))
        .retryQueueMaxEntries(reader.whole("zeppelin.cluster.retry.max.entries", 10_000, 1))
        .retryQueueMaxBytes(reader.number("zeppelin.cluster.retry.max.bytes", 16_777_216, 65_536))
        .format(format)
        .build();
  }

  /** Returns whether Zeppelin's settings enable the cluster. */
  public static boolean wanted(ZeppelinConfiguration configuration) {
    return !new SettingReader(configuration).text(ClusterAddress.ADDR, "").isEmpty();
  }

  /**
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  public static ClusterSettings read(ZeppelinConfiguration configuration) {
    SettingReader reader = new SettingReader(configuration);
    String noteId = reader.text(RUN_AT_START, "");
    if (!noteId.isEmpty()) {
      throw new InvalidSettingException(
          RUN_AT_START,
          noteId,
          "a server of a cluster cannot run a note at its start",
          "remove it and send POST /api/notebook/job/" + noteId + " to a running server");
    }
    int webPort =
        configuration.useSsl() ? configuration.getServerSslPort() : configuration.getServerPort();
    return new ClusterSettings(reader, configuration, configuration.getAbsoluteDir("."), webPort);
  }

  /**
   * The servers in zeppelin.cluster.addr. They form a new cluster, or one of them gives this server
   * access to the existing cluster.
   */
  public List<String> servers() {
    return address.servers();
  }

  /** A warning for each setting of the module that is set but has no effect. */
  public List<String> warnings() {
    Set<String> given = new TreeSet<>(SiteSettings.names(zeppelin));
    given.addAll(System.getProperties().stringPropertyNames());
    given.addAll(new Environment(System.getenv()).names());
    return UnknownSettings.warnings(given, names);
  }

  /** The servers of zeppelin.cluster.addr whose names had an address at the start. */
  public List<String> resolvedServers() {
    return address.resolved();
  }

  /** For each other name, what to do about it, without the final full stop. */
  public List<String> unresolvedNames() {
    return address.unresolved().stream()
        .map(
            host ->
                "The name "
                    + host
                    + " in zeppelin.cluster.addr does not resolve on this machine. Correct it, or"
                    + " add it to DNS or to the hosts file; running servers keep trying it")
        .collect(Collectors.toList());
  }

  /** The names of all settings that have an effect. */
  Set<String> names() {
    return names;
  }

  /** Id of this server. */
  public String self() {
    return address.self();
  }

  /** Host name that other servers use to connect to this one. */
  public String ownHost() {
    return Membership.host(address.self());
  }

  public String bind() {
    return bind;
  }

  /** Present if a line of /etc/hosts and the address of the ports do not fit together. */
  public Optional<String> bindWarning() {
    return bindWarning;
  }

  public int servicePort() {
    return servicePort;
  }

  public int webPort() {
    return webPort;
  }

  public Set<String> labels() {
    return labels;
  }

  public double weight() {
    return weight;
  }

  public int maxProcesses() {
    return maxProcesses;
  }

  public ServerSettings serverSettings() {
    return serverSettings;
  }

  public MetadataSettings metadata() {
    return metadata;
  }

  public IdleSettings idle() {
    return idle;
  }

  public MachineSettings machine() {
    return machine;
  }

  public PlacementSettings placement() {
    return placement;
  }

  public WarmSettings warm() {
    return warm;
  }

  /** How long a page is the only user of a note before the note moves to it; 0 for never. */
  public long noteMoveMillis() {
    return noteMoveMillis;
  }

  /** Whether a script in Zeppelin's pages looks after their connection. */
  public boolean pageFailover() {
    return pageFailover;
  }

  public InterpreterSettings interpreters() {
    return interpreters;
  }

  /** The class of Zeppelin's recovery storage. With one, interpreter processes outlive a stop. */
  public Optional<String> recoveryStorage() {
    return Optional.of(recoveryStorage)
        .filter(name -> !name.isEmpty() && !name.equals(NO_RECOVERY));
  }

  /** Whether a stop without a drain leaves the interpreter processes to other servers. */
  public boolean keepOnStop() {
    return keepOnStop;
  }

  /** Whether {@code %conf} paragraphs may set environment variables and the launcher. */
  public boolean confEnvironment() {
    return confEnvironment;
  }

  public RpcLimits rpcLimits() {
    return rpcLimits;
  }

  /** Whether connections to interpreter processes on other machines use TLS. */
  public ProcessTls processTls() {
    return processTls;
  }

  /**
   * Maximum number of connections to interpreter processes on this machine that this server
   * forwards for other servers.
   */
  public int maxTunnels() {
    return maxTunnels;
  }

  public LoginSettings logins() {
    return logins;
  }

  /** The number of notes from which users cannot add more. */
  public int maxNotes() {
    return maxNotes;
  }

  public NoteSettings notes() {
    return notes;
  }

  /** The directory of notes that all servers must share; empty with any other kind of storage. */
  public Optional<Path> sharedDirectory() {
    return sharedDirectory;
  }

  /** True if {@link #sharedDirectory} is the storage in which Zeppelin looks for notes. */
  public boolean directoryIsFirst() {
    return directoryIsFirst;
  }

  /** Where the notes are stored. */
  public StorageSettings storage() {
    return storage;
  }

  /** Empty if there is no Git mirror. */
  public Optional<MirrorSettings> mirror() {
    return mirror;
  }

  /** Empty if no webhook reports runs. */
  public Optional<WebhookSettings> webhook() {
    return webhook;
  }

  /** Time between two searches for new files in the imported directory of notes. */
  public long formerCheckMillis() {
    return formerCheckMillis;
  }

  /**
   * How long the other servers wait for the owner of a scheduled note to run it. Then they ask the
   * owner to run it.
   */
  public long cronWaitMillis() {
    return cronWaitMillis;
  }

  /** How many scheduled runs this server executes at a time. */
  public int cronRuns() {
    return cronRuns;
  }

  /** The size of the largest file that the command "import" may send. */
  public int importBytes() {
    return importBytes;
  }

  /** How many ended runs of each note are kept. */
  public int runsKept() {
    return runsKept;
  }

  public RunLimits runLimits() {
    return runLimits;
  }

  /** A run with more bytes of parameters is not continued on another server. */
  public int runParameterBytes() {
    return runParameterBytes;
  }

  /** How long a drained server waits for notes and processes that are in use. */
  public long drainWaitMillis() {
    return drainWaitMillis;
  }

  /** The file with which a script drains this server; empty if there is none. */
  public Optional<Path> drainFile() {
    return drainFile;
  }

  /** How long {@code z.get} waits for the other interpreter processes of the cluster. */
  public long valuesTimeoutMillis() {
    return valuesTimeoutMillis;
  }

  /** How servers authenticate each other. */
  public SecuritySettings security() {
    return security;
  }

  /**
   * Empty unless other machines can reach this server's ports and no authentication is configured.
   */
  public Optional<String> securityWarning() {
    if (!insecure) {
      return Optional.empty();
    }
    return Optional.of(
        "The ports "
            + Membership.port(self())
            + " and "
            + servicePort
            + " on "
            + bind
            + " need no authentication ("
            + SecuritySettings.INSECURE
            + " is true). Every client that reaches them can run code on this server. Allow access"
            + " only from a trusted network");
  }

  /** The role of Zeppelin's users that may change the cluster. */
  public String adminRole() {
    return adminRole;
  }

  /** Zeppelin's own settings. */
  public ZeppelinConfiguration zeppelin() {
    return zeppelin;
  }

  public RpcClientSettings rpcClients() {
    return rpcClients;
  }
}
