// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.metadata.Membership;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Turns a plain Zeppelin into the first server of a cluster. */
@Command(
    name = "init",
    description = {
      "Turns the Zeppelin on this machine into a cluster of one server, with its notes and logins.",
      "Checks the machine, creates the secret, installs the module, and restarts Zeppelin: as root"
          + " with systemd, and otherwise with its daemon script. A Zeppelin without logins gets"
          + " the user admin. If a check fails, nothing is changed. The command can be repeated.",
      "At a terminal, it asks which folders the notes use. Otherwise it stops, and proposes the"
          + " options --set for them."
    })
final class InitCommand extends SetupCommand {

  private static final String HOME = Settings.INTERPRETER_HOME.key();
  private static final String FOLDERS = Settings.INTERPRETER_FOLDERS.key();

  @Parameters(paramLabel = "ZEPPELIN_HOME", description = "directory of Zeppelin")
  private Path home;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "the address that users will open, such as that of the load balancer (default: ask)")
  private String url = "";

  @Option(
      names = "--anonymous",
      description = "need no logins, so that everybody who reaches the cluster can run code")
  private boolean anonymous;

  @Option(
      names = "--same-files",
      description =
          "all machines have the files and packages that the notes use, so the work need not stay on"
              + " this one (default: ask, or no)")
  private boolean sameFiles;

  @Override
  Path home() {
    return home.toAbsolutePath().normalize();
  }

  @Override
  List<String> arguments() {
    return List.of(
        "init",
        home().toString(),
        "--url=" + url,
        "--anonymous=" + anonymous,
        "--same-files=" + sameFiles);
  }

  @Override
  String readInput() throws CommandException, IOException, InterruptedException {
    if (url.isEmpty()) {
      url =
          Questions.text(
                  "Which address will your users open, such as https://zeppelin.example.org?", "")
              .orElseThrow(
                  () ->
                      new CommandException(
                          ExitStatus.USAGE, "Give the address that users will open with --url"));
    }
    origin();
    if (Questions.arePossible() && (setting(HOME).isEmpty() || setting(FOLDERS).isEmpty())) {
      askAboutFiles(proposal());
    }
    return "";
  }

  private void askAboutFiles(List<String> proposal) {
    if (proposal.isEmpty()) {
      return;
    }
    // Without logins, paragraphs reach all files of the account.
    if (!anonymous) {
      say("With logins, paragraphs reach only the folders that you name.");
      proposal.forEach(this::say);
      say("Enter takes the proposal. For root, this command later offers to take any steps above.");
      ask(HOME, "Which folder is the home of paragraphs, with their relative paths?", proposal);
      ask(FOLDERS, "Which other folders do your notes use, separated by commas?", proposal);
    }
    sameFiles =
        sameFiles
            || Questions.confirms("Do all machines have the files and packages of your notes?");
  }

  private void ask(String key, String question, List<String> proposal) {
    String option = "  --set " + key + "=";
    String proposed =
        proposal.stream()
            .filter(line -> line.matches(Pattern.quote(option) + "(/.*|none)"))
            .map(line -> line.substring(option.length()))
            .findFirst()
            .orElse("");
    if (setting(key).isEmpty()) {
      Questions.text(question, proposed).ifPresent(value -> answer(key, value));
    }
  }

  /** As a browser sends it. */
  private String origin() throws CommandException {
    if (!url.matches("(?i)https?://[\\w.-]+(:\\d{1,5})?(/[!-~]*)?")) {
      throw new CommandException(
          ExitStatus.USAGE, "--url " + url + " is no address such as https://zeppelin.example.org");
    }
    String origin = url.toLowerCase(Locale.ROOT).replaceFirst("(?<=[^:/])/.*", "");
    return origin.replaceFirst(origin.startsWith("https") ? ":443$" : ":80$", "");
  }

  @Override
  List<String> configure(Json zeppelin, String input, Setup setup)
      throws CommandException, IOException {
    List<String> options = new ArrayList<>();
    if (!zeppelin.get("id").text().isEmpty()) {
      if (zeppelin.get("secret").text().isEmpty()) {
        throw new CommandException(
            ExitStatus.USAGE, "Zeppelin has the settings of a cluster already. Start it as usual");
      }
      return options;
    }
    Optional<Path> former = Setup.usedSecret(secrets());
    if (former.isPresent()) {
      throw new CommandException(
          ExitStatus.USAGE,
          "This machine was in a cluster, whose secret is in "
              + former.get()
              + ". If that cluster has other servers, use 'join'. For a new cluster, move the file away");
    }
    set(options, "zeppelin.cluster.addr", ownId(zeppelin));
    set(
        options,
        "zeppelin.cluster.secret.file",
        setup.storeSecret(secrets(), FirstLogin.random(32)));
    // The name of a machine often has a loopback address there, and no other server is known yet.
    set(options, "zeppelin.cluster.bind", ALL_ADDRESSES);
    set(options, "zeppelin.server.addr", ALL_ADDRESSES);
    if (!zeppelin.get("address").text().equals(ALL_ADDRESSES)
        && setting("zeppelin.server.addr").isEmpty()) {
      say("The web port will listen on all addresses, so that the load balancer reaches it.");
    }
    Set<String> origins = new LinkedHashSet<>(List.of(origin()));
    zeppelin.get("origins").items().forEach(origin -> origins.add(origin.text().strip()));
    if (!origins.contains("*")) {
      set(options, "zeppelin.server.allowed.origins", String.join(",", origins));
    }
    if (zeppelin.get("open").isTrue() && !anonymous) {
      addLogins(zeppelin, setup);
    }
    return options;
  }

  private void addLogins(Json zeppelin, Setup setup) throws CommandException, IOException {
    Path shiro = new ZeppelinJvm(home()).conf().resolve("shiro.ini");
    if (Files.exists(shiro)) {
      throw new CommandException(
          ExitStatus.USAGE,
          shiro
              + " lets everybody run code, with '/** = anon'. Change that to authc, or add"
              + " --anonymous");
    }
    FirstLogin login = new FirstLogin();
    setup.write(shiro, login.shiroIni().getBytes(StandardCharsets.UTF_8));
    // An interruption must not lose it.
    setup.write(passwordFile(), login.password().getBytes(StandardCharsets.UTF_8));
    say("Zeppelin has no logins. Creating the user admin.");
    List<Json> notes = zeppelin.get("unrecorded").items();
    if (!notes.isEmpty()) {
      // They can come from a Zeppelin that had logins.
      setup.write(
          Path.of(zeppelin.get("permissions").text()),
          FirstLogin.permissions(notes).getBytes(StandardCharsets.UTF_8));
      say("Zeppelin has no permissions for its notes, so only admin can open and share them.");
    }
  }

  private Path passwordFile() {
    return secrets().resolve("first-password");
  }

  @Override
  void finish(Json zeppelin) throws CommandException, IOException, InterruptedException {
    try (LocalConnection server = LocalConnection.open(new ZeppelinJvm(home()))) {
      await(() -> obstacleOf(zeppelin, server.inspect("servers").get("body").items()));
      if (sameFiles) {
        server.administer("DELETE homes");
      }
    }
    String id = zeppelin.get("id").text();
    String member = id.equals(withPort(Membership.host(id))) ? Membership.host(id) : id;
    say(id + " serves users on port " + zeppelin.get("port").text() + ".");
    if (Files.exists(passwordFile())) {
      say("Log in as admin, with this password: " + Files.readString(passwordFile()));
      Files.delete(passwordFile());
    }
    say("Run this on each other machine:");
    say("  zeppelin-cluster join " + member + " " + home());
    say("It asks for this token. Whoever has the token can read all notes:");
    say("  " + SavedText.read(Path.of(zeppelin.get("secret").text())).strip());
    say("Afterwards, this prints the file for HAProxy, or with nginx that for nginx:");
    say("  zeppelin-cluster load-balancer haproxy --local " + home());
  }
}
