// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Three machines with logins, nginx and HAProxy in front of them, and users at browsers. */
final class Office implements AutoCloseable {
  static final int SERVERS = 3;

  static final Map<String, String> PASSWORDS =
      Map.of("ann", "spring", "bob", "autumn", "eve", "winter");

  private final Launcher launcher;
  private final Path dir;
  private final Closer parts = Closer.create();
  private RealCluster servers;

  /** Its requests are those of ann, an administrator. */
  RealCluster cluster;

  Balancer nginx;
  Balancer haproxy;

  /** Something that happens while users type. */
  @FunctionalInterface
  interface Event {
    void happen() throws Exception;
  }

  Office(Launcher launcher, Path dir) {
    this.launcher = launcher;
    this.dir = dir;
  }

  static boolean isPossible() {
    return RealCluster.hasMachines()
        && Stream.of("chromedriver", "nginx", "haproxy")
            .allMatch(p -> LocalProgram.find(p).isPresent());
  }

  void open(String... settings) throws Exception {
    Path shiro = Files.createDirectories(dir).resolve("shiro.ini");
    Logins.write(shiro);
    List<String> options = new ArrayList<>(List.of("--fresh", "--shiro", shiro.toString()));
    for (String setting : settings) {
      options.addAll(List.of("--set", setting));
    }
    servers = launcher.onMachines(dir.resolve("cluster"), SERVERS, options.toArray(new String[0]));
    parts.register(servers::close);
    cluster = logIn("ann");
    nginx =
        Balancer.nginx(
            LocalProgram.find("nginx").orElseThrow(),
            cluster,
            SERVERS,
            Files.createDirectories(dir.resolve("nginx")));
    parts.register(nginx::close);
    haproxy =
        Balancer.haproxy(
            LocalProgram.find("haproxy").orElseThrow(),
            cluster,
            SERVERS,
            Files.createDirectories(dir.resolve("haproxy")));
    parts.register(haproxy::close);
  }

  RealCluster logIn(String user) throws IOException, InterruptedException {
    return servers.as(SERVERS, user, PASSWORDS.get(user));
  }

  /** The caller closes the browser. */
  Typist arrive(String user, Balancer balancer, boolean classic) throws Exception {
    Typist typist =
        new Typist(
            cluster,
            user + (classic ? " classic" : " new") + (balancer == nginx ? " nginx" : " haproxy"));
    try {
      typist.logIn(balancer.url(), classic, user, PASSWORDS.get(user));
      return typist;
    } catch (Exception | AssertionError e) {
      typist.close();
      throw e;
    }
  }

  /** Lets one or two users open a new note of the owner, with their pages on a server. */
  void seat(List<Typist> team, int owner, int server) throws Exception {
    String note = cluster.note(owner, "typed-" + System.nanoTime());
    cluster.paragraph(owner, note, String.format(Typist.FORM, "", ""));
    cluster.paragraph(owner, note, "%sample append " + runsFile(note) + " ran");
    cluster.paragraph(owner, note, "%sample echo" + "\nlast".repeat(60));
    List<String> paragraphs = cluster.paragraphIds(owner, note);
    for (Typist typist : team) {
      typist.connectTo(server);
      typist.show(note, paragraphs);
    }
    for (Typist typist : team) {
      typist.moveToLine(team.indexOf(typist) + 1);
    }
  }

  private Path runsFile(String note) {
    return dir.resolve("cluster/shared/runs-" + note);
  }

  /** How often the second paragraph of the note has run. */
  int runs(String note) throws IOException {
    return Files.exists(runsFile(note)) ? Files.readAllLines(runsFile(note)).size() : 0;
  }

  String savedText(int server, Typist typist) throws IOException, InterruptedException {
    return cluster
        .paragraphOf(server, typist.note, typist.paragraphs.get(0))
        .get("text")
        .getAsString();
  }

  /** Waits until the pages and the note have all words of the team, each at its place. */
  void awaitAllWords(List<Typist> team, int server) throws Exception {
    Typist first = team.get(0);
    String text =
        String.format(Typist.FORM, first.typed(), team.size() > 1 ? team.get(1).typed() : "");
    for (Typist typist : team) {
      typist.awaitText(text);
      typist.leaveEditor();
    }
    first.await("the saved text " + text, () -> savedText(server, first), text::equals);
  }

  /** Runs a command of {@code dev/cluster.sh} for a server. */
  void machine(String command, int server) throws IOException, InterruptedException {
    cluster.script(command, String.valueOf(server));
  }

  void drain(int server) throws Exception {
    command(server % SERVERS + 1, "drain", cluster.id(server), "--wait");
  }

  void undrain(int server) throws Exception {
    command(server, "undrain", cluster.id(server));
    cluster.awaitOnline(SERVERS);
  }

  void rollingRestart() throws Exception {
    // The last digit of a machine's address is its number.
    String script =
        "'"
            + System.getProperty("cluster.script")
            + "' %s ${h##*.} --dir '"
            + dir.resolve("cluster")
            + "'";
    command(
        1,
        "rolling-restart",
        "--command",
        "h={host}; " + String.format(script, "stop") + " && " + String.format(script, "start"));
  }

  private void command(int server, String... arguments) throws Exception {
    Path login = Secrets.write(dir.resolve("login"), "ann:" + PASSWORDS.get("ann"));
    List<String> command = CommandLine.command(arguments);
    String urls = cluster.url(server) + "," + cluster.url(server % SERVERS + 1);
    command.addAll(List.of("--login", login.toString(), "--url", urls));
    cluster.execute(command);
  }

  /** The users type in turns until the event is over. */
  static void typeDuring(List<Typist> typists, Event event) throws Exception {
    FutureTask<Void> task =
        new FutureTask<>(
            () -> {
              event.happen();
              return null;
            });
    new Thread(task, "event").start();
    try {
      do {
        for (Typist typist : typists) {
          typist.type(1);
        }
      } while (!task.isDone());
    } finally {
      task.get();
    }
  }

  @Override
  public void close() throws IOException {
    parts.close();
  }
}
