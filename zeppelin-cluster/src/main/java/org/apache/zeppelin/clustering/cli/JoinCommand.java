// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a newly unpacked Zeppelin a server of a running cluster. */
@Command(
    name = "join",
    description = {
      "Makes the Zeppelin on this machine a server of a running cluster, also in the place of a"
          + " lost one. It must have no notes of its own.",
      "Takes the settings and logins from the cluster, compares the machines, installs the module,"
          + " starts Zeppelin as init does, and adds it. If a check fails, nothing is changed. The"
          + " command can be repeated."
    })
final class JoinCommand extends SetupCommand {

  private static final String NAME = "zeppelin.cluster.name";

  @Parameters(
      index = "0",
      paramLabel = "SERVER[:PORT]",
      description = "a running server, with the name that 'zeppelin-cluster servers' shows")
  private String server;

  @Parameters(index = "1", paramLabel = "ZEPPELIN_HOME", description = "directory of Zeppelin")
  private Path home;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "file with the token that init has printed, which is the cluster's secret (default: ask,"
              + " or read the standard input)")
  private Path tokenFile;

  @Override
  Path home() {
    return home.toAbsolutePath().normalize();
  }

  @Override
  List<String> arguments() {
    return List.of("join", server, home().toString());
  }

  @Override
  @SuppressWarnings("SystemConsoleNull") // A console without a terminal reads the standard input.
  String readInput() throws CommandException, IOException {
    String token;
    if (tokenFile != null) {
      token = SavedText.read(tokenFile);
    } else if (System.console() != null) {
      char[] typed = System.console().readPassword("Token that init has printed: ");
      token = typed == null ? "" : new String(typed);
    } else {
      token =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    }
    if (token == null || token.isBlank()) {
      throw new CommandException(
          ExitStatus.USAGE,
          "The token is missing. It is in the file that zeppelin.cluster.secret.file names on "
              + server);
    }
    return token.strip();
  }

  private RelayJvm connect(Path secret) throws CommandException, InterruptedException {
    return RelayJvm.setup(
        new ZeppelinJvm(home()), withPort(server), secret.toString(), setting(NAME).orElse(""));
  }

  /** Returns the body of the answer. */
  private static Json ask(RelayJvm relay, String member, String call, String body)
      throws CommandException {
    Json answer = relay.ask(member + " " + call + " " + body);
    if (!answer.get("status").text().equals("OK")) {
      throw new CommandException(ExitStatus.REFUSED, answer.get("message").text());
    }
    return answer.get("body");
  }

  private List<Json> servers(RelayJvm relay) throws CommandException {
    return ask(relay, withPort(server), "GET servers", "").items();
  }

  @Override
  List<String> configure(Json zeppelin, String token, Setup setup)
      throws CommandException, IOException, InterruptedException {
    boolean plain = zeppelin.get("id").text().isEmpty();
    if (plain && zeppelin.get("ownNotes").isTrue()) {
      throw new CommandException(
          ExitStatus.PROBLEM,
          home()
              + " has notes of its own, which the cluster would not get. Join with a newly unpacked"
              + " Zeppelin, and add these notes with 'zeppelin-cluster import'");
    }
    Path secret = secret(zeppelin, token, setup);
    say("Reading the settings of " + server + ".");
    Json cluster;
    List<Json> members;
    try (RelayJvm relay = connect(secret)) {
      cluster = ask(relay, withPort(server), "GET settings", "");
      members = servers(relay);
    } catch (CommandException e) {
      throw new CommandException(
          e.exitStatus(),
          "Cannot ask "
              + withPort(server)
              + ": "
              + e.getMessage()
              + ".\nNothing was changed. Check the token, the name of that server, and that the"
              + " firewall lets this machine reach its ports 6000 and 7000.");
    }
    requireAlike(cluster.get("differences").items());
    String id = ownId(zeppelin);
    Set<String> addresses = new TreeSet<>(Set.of(id));
    for (Json member : members) {
      // The checks would fail for a lost machine. The last step completes the list.
      if (!member.get("state").text().equals("OFFLINE")
          && !addresses.add(member.get("id").text())) {
        throw new CommandException(
            ExitStatus.REFUSED,
            "A server " + id + " runs already. Give this one another name with --host");
      }
    }
    List<String> options = new ArrayList<>();
    if (plain) {
      setup.adopt(cluster.get("files"));
      // The other server may have named an address of its machine.
      set(options, "zeppelin.cluster.bind", ALL_ADDRESSES);
      set(options, "zeppelin.server.addr", ALL_ADDRESSES);
    }
    set(options, "zeppelin.cluster.addr", String.join(",", addresses));
    set(options, "zeppelin.cluster.server", id);
    set(options, "zeppelin.cluster.secret.file", secret);
    return options;
  }

  /** A server that has a secret keeps it, because that is its way into the cluster of its data. */
  private Path secret(Json zeppelin, String token, Setup setup)
      throws CommandException, IOException {
    String named = zeppelin.get("secret").text();
    Optional<Path> present =
        named.isEmpty()
            ? Setup.usedSecret(secrets())
            : Optional.of(Path.of(named)).filter(Files::exists);
    if (present.isEmpty()) {
      return setup.storeSecret(secrets(), token);
    }
    Path file = present.get();
    if (!SavedText.read(file).lines().map(String::strip).anyMatch(token::equals)) {
      throw new CommandException(
          ExitStatus.USAGE,
          file
              + " has another secret than this token. If this machine belongs to no other"
              + " cluster, move that file away");
    }
    return file;
  }

  private static void requireAlike(List<Json> differences) throws CommandException {
    if (!differences.isEmpty()) {
      throw new CommandException(
          ExitStatus.PROBLEM,
          differences.stream().map(each -> each.text() + "\n").collect(Collectors.joining())
              + "Nothing was changed.");
    }
  }

  @Override
  void finish(Json zeppelin) throws CommandException, InterruptedException {
    String id = zeppelin.get("id").text();
    try (RelayJvm relay = connect(Path.of(zeppelin.get("secret").text()))) {
      say("Adding " + id + " to the cluster.");
      await(
          () -> {
            List<Json> members = servers(relay);
            if (members.stream().noneMatch(each -> ServerIds.same(each.get("id").text(), id))) {
              ask(relay, withPort(server), "POST servers", Json.object("address", id).toString());
            }
            return obstacleOf(zeppelin, members);
          });
      List<String> members =
          servers(relay).stream().map(each -> each.get("id").text()).collect(Collectors.toList());
      members.forEach(member -> tellAddresses(relay, member, String.join(",", members)));
      say(id + " serves users. The cluster has " + Words.count(members.size(), "server") + ".");
      if (members.size() == 2) {
        say("Both must run. Join a third machine, so that one may fail.");
      }
    }
  }

  private void tellAddresses(RelayJvm relay, String member, String addresses) {
    boolean stored;
    try {
      stored = ask(relay, member, "PUT addresses", addresses).isTrue();
    } catch (CommandException e) {
      stored = false;
    }
    if (!stored) {
      say("On " + member + ", set zeppelin.cluster.addr=" + addresses + ", or remove that server.");
    }
  }
}
