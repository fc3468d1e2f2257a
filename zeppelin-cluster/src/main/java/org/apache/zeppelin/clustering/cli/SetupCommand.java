// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.doctor.SetupRelay;
import org.apache.zeppelin.clustering.zeppelin.folders.AccountMove;
import picocli.CommandLine.Option;

/**
 * The course of {@code init} and {@code join}: configure, start, and wait. Each step looks at what
 * is there, so the command can be repeated.
 *
 * <p>Root only starts the server. For the other steps it runs the command again as Zeppelin's user,
 * because that user can change the scripts which they read.
 */
abstract class SetupCommand extends Subcommand {

  static final String ALL_ADDRESSES = "0.0.0.0";

  private static final int RAFT_PORT = 6000;
  private static final Path SECRETS = Path.of("/var/lib/zeppelin-secrets");
  private static final Duration START = Duration.ofMinutes(4);
  private static final long POLL_MILLIS = 1_000;
  private static final int CONNECT_MILLIS = 2_000;

  /** The exit status of the first step if the server is a member that runs already. */
  private static final int RUNS = 100;

  /** The exit status of the first step if only root can go on, with {@link AccountMove}. */
  private static final int IN_THE_WAY = 101;

  /** Names the only {@link Step} of a command that root has started for Zeppelin's user. */
  private static final String STEP = "ZEPPELIN_SETUP_STEP";

  private enum Step {
    /** Prints the {@link #proposal}. */
    PROPOSE,
    CONFIGURE,
    /** The web port is that of a service, which root stops next. */
    CONFIGURE_BESIDE_SERVICE,
    FINISH
  }

  @Option(
      names = "--host",
      paramLabel = "NAME[:PORT]",
      description =
          "the name by which the other servers reach this one (default: the name of this machine),"
              + " and its Raft port (default: 6000)")
  private String host = "";

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "a further setting, as for install.sh; can be repeated")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = "--move-account",
      description =
          "as root: stop Zeppelin and give its account the home "
              + AccountMove.NEW_HOME
              + ", if paragraphs need the present one (default: ask, or no)")
  private boolean moveAccount;

  /** Gives a reason to go on waiting; empty at the end. */
  interface Obstacle {
    /**
     * @throws CommandException if a server does not answer, which it may do for a while
     */
    Optional<String> find() throws CommandException, InterruptedException;
  }

  abstract Path home();

  /** The command with its own options, for another process. */
  abstract List<String> arguments();

  /** Asks what the options leave open. Returns a secret that {@link #configure} needs. */
  abstract String readInput() throws CommandException, IOException, InterruptedException;

  /**
   * Checks this Zeppelin and writes its files.
   *
   * @param zeppelin what {@code SetupRelay} says about it
   * @return options for install.sh
   */
  abstract List<String> configure(Json zeppelin, String input, Setup setup)
      throws CommandException, IOException, InterruptedException;

  /** Returns when the server serves users. */
  abstract void finish(Json zeppelin) throws CommandException, IOException, InterruptedException;

  @Override
  public final Integer call() throws CommandException, IOException, InterruptedException {
    if (System.getenv(STEP) != null) {
      return run(
          Step.valueOf(System.getenv(STEP)),
          new String(System.in.readAllBytes(), StandardCharsets.UTF_8));
    }
    Archive.file("bin/install.sh");
    ServerControl server = new ServerControl(home(), user());
    String input = readInput();
    Step first = server.runsService() ? Step.CONFIGURE_BESIDE_SERVICE : Step.CONFIGURE;
    int status = runAsUser(server, first, input);
    if (status == IN_THE_WAY) {
      if (!moveAccount && !Questions.confirms("Stop Zeppelin, and take these steps now?")) {
        say("With --move-account, this command takes the steps for the account's home.");
        return ExitStatus.PROBLEM;
      }
      server.moveAccount();
      say(
          "The account has the home "
              + AccountMove.NEW_HOME
              + ". It keeps it, also if a check fails.");
      status = runAsUser(server, Step.CONFIGURE, input);
    }
    if (status == ExitStatus.OK) {
      say("Starting Zeppelin" + (server.usesSystemd() ? " as the service zeppelin." : "."));
      server.restart();
    }
    return status == ExitStatus.OK || status == RUNS ? runAsUser(server, Step.FINISH, "") : status;
  }

  private String user() throws CommandException, IOException {
    String owner = Files.getOwner(new ZeppelinJvm(home()).conf()).getName();
    if (owner.equals(ServerControl.ROOT)) {
      throw new CommandException(
          ExitStatus.USAGE,
          home()
              + " belongs to root, so all paragraphs would run as root. Give it to the user that"
              + " runs Zeppelin, as with: chown -R zeppelin "
              + home()
              + "/");
    }
    if (!ServerControl.isRoot() && !owner.equals(System.getProperty("user.name"))) {
      throw new CommandException(ExitStatus.USAGE, "Run this command as " + owner + ", or as root");
    }
    return owner;
  }

  private int runAsUser(ServerControl server, Step next, String input)
      throws CommandException, IOException, InterruptedException {
    if (!ServerControl.isRoot()) {
      return run(next, input);
    }
    boolean newFolder = !Files.exists(SECRETS);
    if (newFolder) {
      ServerControl.run(home(), List.of("install", "-dm700", "-o", user(), SECRETS.toString()));
    }
    Process process = asUser(server, next).redirectOutput(ProcessBuilder.Redirect.INHERIT).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(StandardCharsets.UTF_8));
    }
    int status = process.waitFor();
    if (newFolder) {
      // Only if it has stayed empty.
      SECRETS.toFile().delete();
    }
    return status;
  }

  private ProcessBuilder asUser(ServerControl server, Step step) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", STEP + "=" + step));
    command.add(Archive.file("bin/zeppelin-cluster").toString());
    command.addAll(arguments());
    command.add("--host=" + host);
    settings.forEach(setting -> command.add("--set=" + setting));
    return new ProcessBuilder(server.asUser(command))
        .directory(home().toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  /** What doctor proposes for the folders of paragraphs; no lines if there is nothing to choose. */
  final List<String> proposal() throws CommandException, IOException, InterruptedException {
    Process process = asUser(new ServerControl(home(), user()), Step.PROPOSE).start();
    process.getOutputStream().close();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != ExitStatus.OK) {
      throw new CommandException(ExitStatus.PROBLEM, "Nothing was changed: see above");
    }
    return printed.lines().map(Words::printable).collect(Collectors.toList());
  }

  private int run(Step next, String input)
      throws CommandException, IOException, InterruptedException {
    ZeppelinJvm jvm = new ZeppelinJvm(home());
    if (next == Step.PROPOSE) {
      try (RelayJvm relay = RelayJvm.setup(jvm, SetupRelay.PROPOSE)) {
        relay.greeting().get("lines").items().forEach(line -> say(line.text()));
      }
      return ExitStatus.OK;
    }
    Json zeppelin;
    try (RelayJvm relay = RelayJvm.setup(jvm)) {
      zeppelin = relay.greeting();
    }
    if (next == Step.FINISH) {
      finish(zeppelin);
      return ExitStatus.OK;
    }
    String id = zeppelin.get("id").text();
    if (!id.isEmpty() && listens(Membership.host(id), Membership.port(id))) {
      say(id + " is running already, and keeps its settings. install.sh changes them.");
      return RUNS;
    }
    Optional<DaemonServer> daemon =
        DaemonServer.find(home(), user()).filter(any -> next == Step.CONFIGURE);
    if (next == Step.CONFIGURE && daemon.isEmpty()) {
      requireFree(zeppelin.get("address").text(), (int) zeppelin.get("port").number());
    }
    Optional<Path> otherConf = daemon.flatMap(DaemonServer::conf);
    if (otherConf.isPresent() && !Files.isSameFile(otherConf.get(), jvm.conf())) {
      throw new CommandException(
          ExitStatus.USAGE,
          "Zeppelin runs with the settings in "
              + otherConf.get()
              + ". Name that folder in the variable ZEPPELIN_CONF_DIR");
    }
    String own = ownId(zeppelin);
    requireFree(Membership.host(own), Membership.port(own));
    requireFree(Membership.host(own), Membership.port(own) + ClusterSettings.SERVICE_PORT_OFFSET);
    List<String> lost =
        daemon
            .filter(any -> zeppelin.get("ownNotes").isTrue())
            .map(running -> running.variablesLostIn(zeppelin.get("variables")))
            .orElse(List.of());
    if (!lost.isEmpty()) {
      // Before the other checks, so that one attempt names all that is to be done.
      say(
          "After a restart, these variables of Zeppelin would be missing or different: "
              + String.join(", ", lost)
              + ".");
      say(
          "Set those that your notes need in conf/zeppelin-env.sh. To confirm that, stop Zeppelin as "
              + user()
              + ": "
              + home().resolve("bin/zeppelin-daemon.sh")
              + " stop");
    }
    try (Setup setup = new Setup(home(), jvm.conf())) {
      List<String> options = new ArrayList<>(configure(zeppelin, input, setup));
      settings.forEach(setting -> options.addAll(List.of("--set", setting)));
      say("Installing the module, and checking this machine.");
      try {
        setup.install(options);
      } catch (CommandException e) {
        boolean forRoot = System.getenv(STEP) != null && lost.isEmpty();
        // A proposal of folders has these steps too, but the administrator has yet to choose.
        if (!forRoot
            || !e.getMessage().contains(AccountMove.USERMOD)
            || e.getMessage().contains("--set zeppelin.")) {
          throw e;
        }
        e.getMessage().lines().forEach(this::say);
        return IN_THE_WAY;
      }
      if (!lost.isEmpty()) {
        throw new CommandException(
            ExitStatus.PROBLEM,
            "Nothing was changed. Repeat the command when Zeppelin is stopped.");
      }
      setup.keep();
    }
    return ExitStatus.OK;
  }

  private static void requireFree(String address, int port) throws CommandException {
    if (listens(address, port)) {
      throw new CommandException(
          ExitStatus.PROBLEM,
          "Zeppelin needs the port "
              + port
              + ". Stop the program that has it, and repeat the command");
    }
  }

  /** The entry of this server in {@code zeppelin.cluster.addr}. */
  final String ownId(Json zeppelin) throws IOException {
    String known = zeppelin.get("id").text();
    return host.isEmpty() && !known.isEmpty()
        ? known
        : withPort(host.isEmpty() ? InetAddress.getLocalHost().getHostName() : host);
  }

  static String withPort(String name) {
    return name.matches(".*:\\d+") ? name : name + ":" + RAFT_PORT;
  }

  /** The value of a {@code --set}. */
  final Optional<String> setting(String key) {
    return settings.stream()
        .filter(setting -> setting.startsWith(key + "="))
        .map(setting -> setting.substring(key.length() + 1))
        .reduce((first, second) -> second);
  }

  /** As if the administrator had given a {@code --set}. */
  final void answer(String key, String value) {
    settings.add(key + "=" + value);
  }

  /** Adds an option for install.sh, unless the administrator has given this setting. */
  final void set(List<String> options, String key, Object value) {
    if (setting(key).isEmpty()) {
      options.addAll(List.of("--set", key + "=" + value));
    }
  }

  /** Not in the home of the account, which often becomes that of the paragraphs. */
  final Path secrets() {
    return Files.isWritable(SECRETS) ? SECRETS : home().resolve(".secrets");
  }

  /** Prints each new obstacle. Gives up if no server has answered for {@link #START}. */
  final void await(Obstacle obstacle) throws CommandException, InterruptedException {
    String said = "";
    for (long answered = System.nanoTime(); ; Thread.sleep(POLL_MILLIS)) {
      try {
        Optional<String> found = obstacle.find();
        if (found.isEmpty()) {
          return;
        }
        answered = System.nanoTime();
        if (!found.get().equals(said)) {
          said = found.get();
          say(said);
        }
      } catch (CommandException e) {
        if (System.nanoTime() - answered > START.toNanos()) {
          throw new CommandException(
              ExitStatus.UNREACHABLE,
              e.getMessage()
                  + "\nZeppelin's log in "
                  + home().resolve("logs")
                  + " has the cause, or else 'journalctl -u zeppelin'. Correct it, and repeat the command.");
        }
      }
    }
  }

  /**
   * @param servers the answer to {@code GET servers}
   */
  static Optional<String> obstacleOf(Json zeppelin, List<Json> servers) throws CommandException {
    String id = zeppelin.get("id").text();
    Json server =
        servers.stream()
            .filter(each -> ServerIds.same(each.get("id").text(), id))
            .filter(each -> each.get("state").text().equals("ONLINE"))
            .filter(each -> !each.get("notes").get("notesToImport").isAbsent())
            .filter(
                each ->
                    listens(zeppelin.get("address").text(), (int) zeppelin.get("port").number()))
            .findFirst()
            .orElseThrow(
                () -> new CommandException(ExitStatus.UNREACHABLE, id + " has not started"));
    if (server.get("notes").get("notesToImport").number() > 0) {
      return Optional.of("Importing the notes.");
    }
    return Optional.of("Reading the notes from the other servers.")
        .filter(any -> !server.get("notes").get("complete").isTrue());
  }

  private static boolean listens(String name, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(name, port), CONNECT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
