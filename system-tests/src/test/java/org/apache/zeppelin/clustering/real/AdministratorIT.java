// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.Spellings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/**
 * Does what a new administrator does, with install.sh and the start scripts of a real Zeppelin.
 * Each setting has the effect that it seems to have, or is refused before anything is changed.
 */
public class AdministratorIT extends InstallScripts {

  private static final String REFUSAL = "Zeppelin does not start: ";
  private static final String MEMORY = "zeppelin.cluster.process.memory.max.mb";

  private final Caller http = new Caller();
  private List<Integer> ports;
  private String self;
  private String url;
  private Optional<Process> foreground = Optional.empty();

  /** Replaces the imitated release by a real one, with links to its large folders. */
  @Before
  public void linkZeppelin() throws Exception {
    ports = FreePorts.some(3);
    self = "localhost:" + ports.get(0);
    url = "http://localhost:" + ports.get(2);
    Path release =
        Path.of(System.getProperty("cluster.zeppelin", System.getProperty("zeppelin.home")));
    home = Files.createDirectory(top.resolve("real"));
    succeed(
        command(
            "bash",
            "-ec",
            "cd \"$0\"; for f in *; do case $f in bin | conf) cp -RL $f \"$1\";; "
                + "lib) cp -Rs \"$PWD/lib\" \"$1\";; "
                + "notebook | logs | run) ;; *) ln -s \"$PWD/$f\" \"$1\";; esac; done;"
                + " [ -e bin/common.sh ] || cp \"$2\"/machine/bin/* \"$1/bin\"",
            release.toAbsolutePath(),
            home,
            DEV));
    Files.createDirectories(home.resolve("notebook"));
    environment.putAll(
        Map.of(
            "JAVA_HOME",
            Launcher.JAVA,
            "ZEPPELIN_HOME",
            home.toString(),
            "ZEPPELIN_PORT",
            ports.get(2).toString(),
            "ZEPPELIN_LOCAL_IP",
            "127.0.0.1",
            "ZEPPELIN_SEARCH_INDEX_PATH",
            top.resolve("index").toString(),
            "ZEPPELIN_MEM",
            "-Xmx512m",
            "JAVA_TOOL_OPTIONS",
            RealCluster.FAST_START,
            "USE_HADOOP",
            "false",
            "CI",
            "false"));
    if (Files.exists(release.resolve("war"))) {
      environment.put("ZEPPELIN_WAR", release.resolve("war").toString());
    }
  }

  private List<String> checked(String... settings) {
    List<String> command = command(BIN.resolve("install.sh"), home);
    Stream.of(settings)
        .forEach(
            each ->
                command.addAll(
                    each.startsWith("--") ? List.of(each.split(" ", 2)) : List.of("--set", each)));
    return command;
  }

  private List<String> tool(Object... words) {
    List<String> command = command(words);
    command.add(0, BIN.resolve("zeppelin-cluster").toString());
    return command;
  }

  private Path daemon() {
    return home.resolve("bin/zeppelin-daemon.sh");
  }

  /** Returns the reason for a refused start, or an empty text when the web port answers. */
  private String startServer() throws Exception {
    StartedClusters.CLUSTERS.addAndGet(Files.exists(home.resolve("logs")) ? 0 : 1);
    StartedClusters.SERVERS.incrementAndGet();
    Path logs = Files.createDirectories(home.resolve("logs"));
    succeed(command("bash", "-c", "rm -f \"$0\"/*.out", logs));
    if (Files.exists(daemon())) {
      run(command(daemon(), "start"));
    } else {
      Skipped.part("AdministratorIT.daemon", "a release with zeppelin-daemon.sh");
      ProcessBuilder builder = new ProcessBuilder(home.resolve("bin/zeppelin.sh").toString());
      builder.environment().putAll(environment);
      foreground =
          Optional.of(
              builder
                  .directory(home.toFile())
                  .redirectErrorStream(true)
                  .redirectOutput(logs.resolve("zeppelin.out").toFile())
                  .start());
    }

    try {
      Await.until("the web port or a refusal", () -> !refusal(logs).isEmpty() || answers());
    } catch (AssertionError e) {
      throw new AssertionError(run(command("bash", "-c", "tail -n 30 \"$0\"/*", logs)).said, e);
    }
    return refusal(logs);
  }

  private static String refusal(Path logs) throws IOException {
    StringBuilder said = new StringBuilder();
    try (DirectoryStream<Path> outputs = Files.newDirectoryStream(logs, "*.out")) {
      for (Path output : outputs) {
        Files.readAllLines(output, StandardCharsets.ISO_8859_1).stream()
            .filter(line -> line.startsWith(REFUSAL))
            .forEach(said::append);
      }
    }
    return said.toString();
  }

  private boolean answers() throws InterruptedException {
    try {
      // With logins, the answer is a redirect.
      return List.of(200, 302).contains(call("GET", "notebook", "").statusCode());
    } catch (IOException e) {
      return false;
    }
  }

  @After
  public void stopServer() throws Exception {
    if (foreground.isPresent()) {
      foreground.get().destroy();
      foreground.get().waitFor();
    } else if (Files.exists(daemon())) {
      run(command(daemon(), "stop"));
    }
  }

  private HttpResponse<String> call(String method, String path, String body)
      throws IOException, InterruptedException {
    return http.send(method, url + "/api/" + path, Caller.JSON, body, 180);
  }

  @Test
  public void aMistakeChangesNoFile() throws Exception {
    String addr = "zeppelin.cluster.addr=" + self;
    Files.writeString(env(), "export ZEPPELIN_ADDR=127.0.0.1\n");
    Path key =
        Files.writeString(
            top.resolve("key"),
            "zeppelin.credentials.encryptKey=short\nzeppelin.server.rpc.portRange=1-2\nzeppelin.notebook.public=ture");
    refused(
        checked(
            addr,
            "zeppelin.cluster.idle.timeout.ms=2 fortnights",
            "zeppelin.cluster.idle.timout.ms=2h",
            "zeppelin.cluster.backup.dir=~/backup",
            MEMORY + "=300M",
            "zeppelin.server.prot=80",
            "zeppelin.server.ssl.port=80a",
            "zeppelin.server.addr=localhost",
            "--unset zeppelin.cluster.lables",
            "--set-from " + key),
        "16, 24 or 32",
        "FIRST:LAST",
        "true or false",
        "timeout.ms=2 fortnights: invalid value; use milliseconds",
        "set in install.sh --set",
        "nearest setting is zeppelin.cluster.idle.timeout.ms",
        home + "/~/backup",
        "property of an interpreter",
        "nearest setting is zeppelin.server.port",
        "ssl.port has an invalid value",
        "ZEPPELIN_ADDR overrides it",
        "nearest setting is zeppelin.cluster.labels");
    refused(
        checked(addr, "zeppelin.cluster.secret.file=" + top.resolve("none")), "there is no file");
    refused(checked("zeppelin.cluster.addr=localhost:" + ports.get(2)), "three different ports");
  }

  @Test
  public void usualSpellingsHaveTheirEffect() throws Exception {
    Path secrets =
        Files.writeString(
            top.resolve("secrets"), "zeppelin.credentials.encryptKey = s3cret0123456789\r\n");
    String said =
        succeed(
            checked(
                "zeppelin.cluster.addr=" + self.toUpperCase(Locale.ROOT) + ",",
                "zeppelin.cluster.service.port=" + ports.get(1),
                "zeppelin.cluster.idle.timeout.ms=2h",
                "zeppelin.cluster.backup.dir=my backups",
                "--set-from " + secrets));
    assertHas(said, "zeppelin.server.addr");
    Files.writeString(
        home.resolve("conf/zeppelin-site.xml"),
        "<configuration><property><name>zeppelin.cluster.lables</name><value>gpu</value></property></configuration>");
    // Release 0.2.0 has saved this property.
    Files.writeString(
        home.resolve("conf/interpreter.json"),
        "{'interpreterSettings':{'old':{'id':'old','name':'old','group':'"
            + group()
            + "','interpreterGroup':[],"
            + "'dependencies':[],'option':{'remote':true},'properties':{'"
            + MEMORY
            + "':{'value':'lots','type':'string'}}}}}");
    assertEquals("", startServer());
    assertHas(call("GET", "cluster/servers", "").body(), "\"id\":\"" + self);
    assertHas(
        call("GET", "cluster/servers/" + self.toUpperCase(Locale.ROOT) + "/log", "").body(),
        "\"next\"");
    assertEquals(
        400, call("GET", "cluster/processes/" + "x".repeat(2_000) + "/log", "").statusCode());

    String login = url + "/api/login";
    // What HttpURLConnection sends.
    Caller program = http.withHeader("Accept", "text/html, image/gif, image/jpeg, */*; q=.2");
    assertEquals(405, program.get(login, 60).statusCode());
    HttpResponse<String> page =
        http.withHeader("Accept", "text/html,application/xhtml+xml,*/*;q=0.8").get(login, 60);
    assertEquals(302, page.statusCode());
    assertEquals("/", URI.create(page.headers().firstValue("Location").orElseThrow()).getPath());
    savesOnlyPropertiesWithAnEffect();
    Await.until(
        "a backup with its gaps",
        () ->
            run(tool("backup", top.resolve("backup"), "--url", url))
                .said
                .contains("zeppelin-cluster.options"));
    Await.until(
        "health names the backups",
        () -> call("GET", "cluster/status", "").body().contains(home + "/my backups"));
    Await.until(
        "health names the misspelled key",
        () -> call("GET", "cluster/status", "").body().contains("lables is unknown"));
    assertHas(call("GET", "cluster/status", "").body(), "Interpreter old: " + MEMORY);
    stopServer();

    Files.delete(home.resolve("conf/zeppelin-site.xml"));
    refused(checked("zeppelin.cluster.name=other"), "belongs to cluster=zeppelin");
    refused(checked("zeppelin.cluster.dir=other"), "without its data in " + home + "/cluster");
    succeed(checked("--unset zeppelin.cluster.idle.timeout.ms"));
    said = succeed(tool("settings", home));
    assertHas(
        said,
        "zeppelin.cluster.addr=" + self + "  # install.sh --set",
        "encryptKey=(hidden)  # install.sh --set-from");
    assertFalse(said, said.contains("idle.timeout") || said.contains("s3cret"));
  }

  @Test
  public void aMemberNeverStartsWithoutTheModule() throws Exception {
    succeed(
        checked(
            "zeppelin.cluster.addr=" + self,
            "zeppelin.cluster.service.port=" + ports.get(1),
            "zeppelin.cluster.dir=data",
            "--no-verify"));
    assertEquals("", startServer());
    Await.until(
        "a backup", () -> run(tool("backup", top.resolve("backup"), "--url", url)).status == 0);
    assertEquals(200, call("POST", "notebook", "{'name':'kept','notePath':'kept'}").statusCode());
    stopServer();

    Files.writeString(env(), "# written by a tool\n");
    assertHas(startServer(), "zeppelin-env.sh does not load the module", "Run install.sh again");
    assertFalse(answers());
    refused(checked("--unset zeppelin.cluster.addr"), "has the data of a member");
    refused(checked("--unset zeppelin.cluster.dir"), "without its data");

    uninstall("--export", top.resolve("last").toString());

    succeed(tool("restore", top.resolve("last")));
    assertEquals("", startServer());
    assertHas(call("GET", "notebook", "").body(), "kept");
  }

  private String group() {
    return Files.exists(home.resolve("interpreter/md")) ? "md" : "sample";
  }

  private void savesOnlyPropertiesWithAnEffect() throws Exception {
    String setting =
        "{'name':'small','group':'"
            + group()
            + "','dependencies':[],'option':{'remote':true},'properties':{'KEY':{'name':'KEY','value':'VALUE'}}}";
    Await.until(
        "the server is online", () -> call("GET", "cluster/servers", "").body().contains("ONLINE"));
    assertHas(
        call("POST", "interpreter/setting", setting.replace("KEY", MEMORY).replace("VALUE", "lots"))
            .body(),
        "300MB",
        "Nothing was saved");
    assertHas(
        call(
                "POST",
                "interpreter/setting",
                setting
                    .replace("KEY", "zeppelin.cluster.process.memory.max")
                    .replace("VALUE", "300M"))
            .body(),
        "nearest setting");
    assertEquals(
        200,
        call("POST", "interpreter/setting", setting.replace("KEY", MEMORY).replace("VALUE", "300M"))
            .statusCode());
  }

  @Test
  public void doctorNamesTheOwnerOfTheDataAndTheAddressOfTheWebPort() throws Exception {
    assumeTrue("needs root", Files.getOwner(home).getName().equals("root"));
    succeed(checked("zeppelin.cluster.addr=" + self, "--no-verify"));
    assertHas(run(tool("doctor", home)).said, "zeppelin.server.addr");
    Path log =
        Files.createFile(Files.createDirectories(home.resolve("cluster/raft")).resolve("log"));
    succeed(
        command(
            "bash",
            "-ec",
            "chmod 755 \"$0\"; chown -hR nobody \"$1\"; chown root \"$2\"; chmod 600 \"$2\"",
            top,
            home,
            log));
    succeed(
        command(
            "bash",
            "-ec",
            "cd \"$0\"/lib; for f in *.jar; do [ ! -L $f ] || cp --remove-destination \"$(readlink -f $f)\" $f; done",
            home));
    String jar = home.resolve("lib").resolve(modules().get(0)).toString();
    String java = Launcher.JAVA + "/bin/java";
    assertHas(
        run(command("runuser", "-u", "nobody", "--", java, "-jar", jar, "doctor", home)).said,
        log + " belongs to the user root",
        "chown -R nobody");
  }

  /** One round gives each setting a spelling through each way in, and one gives it a mistake. */
  @Test
  public void noWayInMisreadsAValueSilently() throws Exception {
    long seed = Long.getLong("seed", 82);
    Random random = new Random(seed);
    for (String way : List.of("--set", "--set-from", "variable", "option", "site")) {
      Map<String, String> right = new TreeMap<>();
      Map<String, String> wrong = new TreeMap<>();
      List<String> expected = new ArrayList<>();
      Path base = home;
      for (Setting<?> setting : Settings.ofServers()) {
        Spellings value =
            Spellings.of(setting, random, setting == Settings.NOTES_COPY_DIR ? base : home);
        base = setting == Settings.DIR ? Path.of(value.meant) : base;
        expected.add(setting + "=" + value.meant + "  # ");
        pick(value.right, random).ifPresent(text -> right.put(setting.key(), text));
        pick(value.wrong, random).ifPresent(text -> wrong.put(setting.key(), text));
      }
      assertHas(settingsThrough(way, right), expected.toArray(new String[0]));
      String said = settingsThrough(way, wrong);
      wrong.forEach((key, text) -> assertHas(said, "PROBLEM  " + key + "="));
    }
  }

  /** The encoding of variables depends on the locale, and Zeppelin replaces ${HOME} in them. */
  private static Optional<String> pick(List<String> texts, Random random) {
    List<String> ascii =
        texts.stream()
            .filter(text -> text.matches("\\p{ASCII}*") && !text.startsWith("${"))
            .collect(Collectors.toList());
    return ascii.isEmpty()
        ? Optional.empty()
        : Optional.of(ascii.get(random.nextInt(ascii.size())));
  }

  private String settingsThrough(String way, Map<String, String> texts) throws Exception {
    succeed(
        command(
            "bash",
            "-c",
            "rm -f \"$0\"/zeppelin-{env.sh,cluster*,site.xml}",
            home.resolve("conf")));
    environment.keySet().removeIf(name -> name.startsWith("ZEPPELIN_CLUSTER_"));
    switch (way) {
      case "--set":
        succeed(
            checked(
                Stream.concat(Stream.of("--no-verify"), lines(texts, "%s=%s\n").lines())
                    .toArray(String[]::new)));
        break;
      case "--set-from":
        Path file =
            Files.writeString(
                top.resolve("windows"),
                "\ufeff" + lines(texts, "%s = %s\r\n"),
                StandardCharsets.UTF_16LE);
        succeed(checked("--no-verify", "--set-from " + file));
        break;
      case "variable":
        texts.forEach((key, text) -> environment.put(Setting.variable(key), text));
        break;
      case "option":
        Map<String, String> escaped = new TreeMap<>(texts);
        escaped.replaceAll((key, text) -> text.replaceAll("[\\\\\"]", "\\\\$0"));
        Files.writeString(
            env(),
            "JAVA_OPTS=@"
                + Files.writeString(
                    home.resolve("conf/zeppelin-cluster.options"),
                    lines(escaped, "\"-D%s=%s\"\n")));
        break;
      default:
        Files.writeString(
            home.resolve("conf/zeppelin-site.xml"),
            "<configuration>"
                + lines(texts, "<property><name>%s</name><value>\n  %s\n</value></property>")
                + "</configuration>");
    }
    return run(tool("settings", home)).said;
  }

  private static String lines(Map<String, String> texts, String format) {
    return texts.entrySet().stream()
        .map(each -> String.format(format, each.getKey(), each.getValue()))
        .collect(Collectors.joining());
  }
}
