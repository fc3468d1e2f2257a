// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.FileOwners;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.runs.report.Webhook;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/**
 * What follows from the module's {@link Settings}, Zeppelin's settings and this machine. Read and
 * checked once at the start. Immutable.
 */
@TouchesZeppelin("read the settings")
public final class ClusterSettings {

  /** Zeppelin's own setting, also the option --run of bin/zeppelin.sh. */
  private static final String RUN_AT_START = "zeppelin.notebook.run.id";

  private static final String WEB_ADDRESS = "zeppelin.server.addr";

  private static final String NO_RECOVERY =
      "org.apache.zeppelin.interpreter.recovery.NullRecoveryStorage";

  /** From the Raft port to the default service port. */
  public static final int SERVICE_PORT_OFFSET = 1_000;

  /** What a server needs in zeppelin.cluster.dir, which can also have files of others. */
  private static final List<String> DATA = List.of("member", "raft", "notes");

  private final ZeppelinConfiguration zeppelin;
  private final SettingReader reader;
  private final Path home;
  private final ClusterAddress address;
  private final SecuritySettings security;
  private final ListenAddress listen;
  private final boolean insecure;
  private final StorageChoice storage;
  private final Optional<URI> webhookUrl;
  private final Config config;

  private ClusterSettings(ZeppelinConfiguration zeppelin, Path home, Config given) {
    this.zeppelin = zeppelin;
    this.reader = new SettingReader(zeppelin);
    this.home = home;
    ClusterAddress typed = ClusterAddress.read(reader, home);
    this.address = typed.as(MetadataServer.ownId(given.with(Settings.SERVER, typed.self())));
    SecurityReader securities = new SecurityReader(given);
    this.security = securities.read(ownHost());
    this.listen =
        address.listen(given.get(Settings.BIND), security.kind() != SecuritySettings.Kind.NONE);
    this.insecure = securities.insecure(security, listen.address, address.resolved());
    this.webhookUrl = given.get(Settings.RUNS_WEBHOOK_URL_FILE).map(Webhook::readUrl);
    this.storage = new StorageChoice(reader, home);
    storage.requireDecided();
    SettingRules.check(given);
    int port = given.get(Settings.SERVICE_PORT);
    // Only the owner of a note has the fields that Zeppelin does not save.
    boolean movable = reader.text("zeppelin.note.file.exclude.fields", "").isEmpty();
    this.config =
        given
            .with(Settings.SERVER, self())
            .with(Settings.ADDR, servers())
            .with(Settings.BIND, listen.address)
            .with(
                Settings.SERVICE_PORT,
                port == 0 ? Membership.port(self()) + SERVICE_PORT_OFFSET : port)
            .with(Settings.NOTE_MOVE_MS, movable ? given.get(Settings.NOTE_MOVE_MS) : 0)
            // Servers compare their settings, and the others need not have this one.
            .with(Settings.NOTES_STORAGE, "own");
  }

  /** Returns whether Zeppelin's settings enable the cluster. */
  public static boolean wanted(ZeppelinConfiguration configuration) {
    return !new SettingReader(configuration).text(Settings.ADDR.key(), "").isEmpty();
  }

  /** See {@link StorageChoice#isRemote}. Works without a cluster. */
  public static boolean hasRemoteNotes(ZeppelinConfiguration configuration) {
    Path home = Path.of(configuration.getAbsoluteDir("."));
    return new StorageChoice(new SettingReader(configuration), home).isRemote();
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
    Path home = Path.of(configuration.getAbsoluteDir(".")).normalize();
    Config given = Config.read(reader, home);
    Path directory = given.get(Settings.DIR);
    Optional<String> foreign = FileOwners.problem(directory, DATA);
    if (foreign.isPresent()) {
      throw new StartRefusedException(foreign.get());
    }
    try {
      return new ClusterSettings(configuration, home, given);
    } catch (InvalidSettingException e) {
      throw given.located(e);
    }
  }

  /** The effective values: this server and its addresses are filled in. */
  public Config config() {
    return config;
  }

  /**
   * The servers in zeppelin.cluster.addr. They form a new cluster, or one of them gives this server
   * access to the existing cluster.
   */
  public List<String> servers() {
    return address.servers();
  }

  /** Warnings that need no action, without the final full stop. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(new GivenSettings(zeppelin).warnings());
    hiddenWebPort().filter(any -> !isWebPortForgotten()).ifPresent(warnings::add);
    security.warning().ifPresent(warnings::add);

    return warnings;
  }

  /** Sentences about settings that do not have the effect that the administrator expects. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>(new GivenSettings(zeppelin).problems());
    String forProxy = ", or to " + zeppelin.getServerAddress() + " for a proxy on this machine.";
    hiddenWebPort()
        .filter(any -> isWebPortForgotten())
        .ifPresent(sentence -> problems.add(sentence + forProxy));
    storage.openChoice().ifPresent(problems::add);
    storage.ignoredCopy().ifPresent(problems::add);
    return problems;
  }

  private Optional<String> hiddenWebPort() {
    return Optional.of(zeppelin.getServerAddress())
        .filter(SecurityReader::loopback)
        .map(
            host ->
                "The web port listens only on "
                    + host
                    + ", so no user or load balancer on another machine reaches it. Set "
                    + WEB_ADDRESS
                    + " to 0.0.0.0 after you have configured logins");
  }

  /** True if the servers are on several machines, and nobody has chosen the address. */
  private boolean isWebPortForgotten() {
    return zeppelin.getString("ZEPPELIN_ADDR", WEB_ADDRESS, "").isEmpty()
        && !resolvedServers().stream().map(Membership::host).allMatch(SecurityReader::loopback);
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

  /** Id of this server. */
  public String self() {
    return address.self();
  }

  /** Host name that other servers use to connect to this one. */
  public String ownHost() {
    return Membership.host(address.self());
  }

  public String bind() {
    return listen.address;
  }

  /** Present if a line of /etc/hosts and the address of the ports do not fit together. */
  public Optional<String> bindWarning() {
    return listen.warning;
  }

  public int servicePort() {
    return config.get(Settings.SERVICE_PORT);
  }

  public ZeppelinPorts ports() {
    return new ZeppelinPorts(reader, self(), resolvedServers(), servicePort());
  }

  public int webPort() {
    return zeppelin.useSsl() ? zeppelin.getServerSslPort() : zeppelin.getServerPort();
  }

  /** The URL of this server's web interface, with the host of its id. */
  public String webUrl() {
    String path = ("/" + zeppelin.getServerContextPath()).replaceAll("/+", "/");
    String scheme = zeppelin.useSsl() ? "https://" : "http://";
    return scheme + Membership.host(self()) + ":" + webPort() + path;
  }

  /** The class of Zeppelin's recovery storage. With one, interpreter processes outlive a stop. */
  public Optional<String> recoveryStorage() {
    return Optional.of(reader.text("zeppelin.recovery.storage.class", ""))
        .filter(name -> !name.isEmpty() && !name.equals(NO_RECOVERY));
  }

  /** What becomes of the storage that Zeppelin's settings name. */
  public StorageChoice storage() {
    return storage;
  }

  /** The directory of own storage. */
  public Path notesDirectory() {
    return config.get(Settings.DIR).resolve("notes");
  }

  /** Empty if no webhook reports runs. Can hold a secret. */
  public Optional<URI> webhookUrl() {
    return webhookUrl;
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
            + servicePort()
            + " on "
            + bind()
            + " need no authentication ("
            + Settings.INSECURE
            + " is true). Every client that reaches them can run code on this server. Allow access"
            + " only from a trusted network");
  }

  /** Zeppelin's own settings. */
  public ZeppelinConfiguration zeppelin() {
    return zeppelin;
  }
}
