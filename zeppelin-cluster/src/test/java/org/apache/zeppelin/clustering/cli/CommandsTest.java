// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.FakeServer;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.junit.Before;
import org.junit.Test;
import picocli.CommandLine;

/** Runs the commands with a server that has fixed answers. */
public class CommandsTest extends Terminal {

  private static final Instant START = Instant.now().minus(Duration.ofHours(300));

  private static final String SERVERS =
      "[{\"id\":\"host1:6000\",\"host\":\"host1\",\"port\":0,\"state\":\"ONLINE\",\"role\":\"voter\","
          + "\"leader\":true,\"startTime\":\""
          + START
          + "\",\"cpuCapacity\":8000,\"cpuUsed\":2000,\"memoryCapacity\":100,\"memoryUsed\":10,"
          + "\"processes\":2,\"noteCount\":3,\"diskFree\":1610612736,\"release\":\"0.1.0\"},"
          + "{\"id\":\"host2:6000\",\"host\":\"host2\",\"port\":0,\"state\":\"DRAINING\","
          + "\"role\":\"voter\",\"left\":{\"notes\":1,\"processes\":2,\"runs\":0}}]";

  private static final String STATUS =
      "{\"server\":\"host1:6000\",\"user\":\"ann\",\"admin\":true,\"adminRole\":\"admin\","
          + "\"majority\":true,\"health\":[{\"level\":\"%s\",\"title\":\"host2 does not answer.\","
          + "\"effect\":\"Work goes on.\",\"steps\":[\"Start host2.\",\"Wait.\"]}],\"servers\":"
          + SERVERS
          + ",\"processes\":[{\"interpreterGroupId\":\"spark-ann\",\"user\":\"ann\",\"pid\":17,"
          + "\"server\":\"host1:6000\",\"runs\":1,\"memoryUsed\":2147483648}],"
          + "\"waiting\":[{\"setting\":\"spark\",\"user\":\"bob\",\"obstacles\":["
          + "{\"server\":\"host2:6000\",\"reason\":\"needs 2 GB\"}]}],"
          + "\"notes\":[{\"id\":\"2A\",\"path\":\"/a\\u001b[31m/b\",\"owner\":\"host1:6000\","
          + "\"browsers\":2,\"runs\":1}],\"events\":[],\"notice\":null}";

  @Before
  public void start() throws Exception {
    server.on("GET servers", SERVERS);
  }

  private int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--url", server.url() + "/"));
    return execute(new FakeTicker(), all.toArray(new String[0]));
  }

  private String status(String level) {
    return String.format(STATUS, level);
  }

  @Test
  public void statusNamesTheProcessesThatAreNotConfined() {
    server.on("GET status", status("ok").replace("\"pid\":17", "\"confined\":false"));
    assertEquals(0, run("status"));
    assertTrue(out.toString(), out.toString().contains("not confined: spark-ann"));
  }

  @Test
  public void drainNeedsOneServer() {
    assertEquals(2, run("drain"));
    assertEquals(2, run("drain", "host1", "--local", "zeppelin"));
    assertTrue(err.toString(), err.toString().contains("either SERVER or --local"));
  }

  @Test
  public void statusShowsProblemsWithTheirSteps() {
    server.on("GET status", status("warning"));
    assertEquals(err.toString(), ExitStatus.PROBLEM, run("status"));
    List<String> lines = List.of(out.toString().split("\\R"));
    assertEquals("host2 does not answer.", lines.get(0));
    assertEquals("  1. Start host2.", lines.get(2));
    assertTrue(out.toString(), out.toString().contains("needs 2 GB"));
    assertFalse("colour without a terminal", out.toString().contains("\u001b"));
  }

  @Test
  public void statusFailsWhileAServerIsAwayAlsoIfThatIsPlanned() {
    server.on(
        "GET status",
        "{\"health\":[{\"level\":\"info\",\"title\":\"host3 is away for a restart.\"}],"
            + "\"servers\":[{\"id\":\"host3:6000\",\"state\":\"OFFLINE\"}]}");
    assertEquals(ExitStatus.PROBLEM, run("status"));
    assertTrue(out + err.toString(), out.toString().startsWith("host3 is away for a restart."));
  }

  @Test
  public void jsonIsTheAnswerOfTheServer() {
    server.on("GET status", status("ok"));
    assertEquals(0, run("status", "--json"));
    assertEquals(Json.parse(status("ok")).toString(), out.toString().trim());
  }

  @Test
  public void listsAreAligned() {
    server.on("GET status", status("ok"));
    assertEquals(0, run("servers"));
    String[] lines = out.toString().split("\\R");
    assertEquals(3, lines.length);
    assertTrue(lines[1], lines[1].matches("host1:6000 +leader +up 12 days +25 % +10 % +1.5 GB .*"));
    assertTrue(lines[2], lines[2].contains("draining, 1 note, 2 processes left"));
    assertEquals(lines[0].indexOf("STATE"), lines[1].indexOf("up 12"));
  }

  @Test
  public void silentServerHasTheTimeSinceWhenItIsSilent() {
    server.on(
        "GET status",
        "{\"servers\":[{\"id\":\"host3:6000\",\"state\":\"OFFLINE\",\"since\":\""
            + START
            + "\"}]}");
    assertEquals(0, run("servers"));
    assertTrue(out.toString(), out.toString().contains("does not answer, last 12 days ago"));
  }

  @Test
  public void notesAndProcessesAreListedWithoutControlCharacters() {
    server.on("GET status", status("ok"));
    assertEquals(0, run("notes"));
    assertEquals(0, run("processes"));
    assertTrue(out.toString(), out.toString().contains("/a [31m/b"));
    assertTrue(out.toString(), out.toString().contains("2.0 GB"));
  }

  @Test
  public void warmAndIdleProcessesAreShownAndCanBeKept() {
    server.on(
        "GET status",
        "{\"processes\":[{\"warm\":true},"
            + "{\"idleSeconds\":9,\"stopTime\":\"2000-01-01T00:00:00Z\"}],"
            + "\"unused\":{\"warm\":1,\"warmMemory\":1024,\"idle\":1,\"idleMemory\":2048,"
            + "\"warmStarts\":4,\"warmUses\":3}}");
    server.on("POST processes/md/keep", 200, "OK", "It is kept", "null");
    assertEquals(0, run("processes"));
    for (String part : List.of(" warm", "idle, stops in 0 s")) {
      assertTrue(out.toString(), out.toString().contains(part));
    }
    assertEquals(out.toString(), 3, out.toString().lines().count());
    assertEquals(
        "Warm: 1 with 1.0 KB. Idle: 1 with 2.0 KB. Warm starts: 4, used: 3.",
        err.toString().strip());
    assertEquals(err.toString(), 0, run("keep", "md"));
  }

  @Test
  public void aPidOnAnotherMachineThanItsServerIsExplained() {
    String process = "{'interpreterGroupId':'%s','server':'a:1','machine':'%s'}".replace('\'', '"');
    String both = String.format(process + "," + process, "md", "a:1", "sh", "b:1");
    server.on("GET status", "{\"processes\":[" + both + "]}");
    assertEquals(0, run("processes"));
    assertEquals("sh and its PID are on the machine of b:1.", err.toString().strip());
  }

  @Test
  public void theApplicationOfAProcessIsNamed() {
    String status =
        "{'processes':[{'interpreterGroupId':'spark','application':"
            + "{'id':'application_1_2','queue':'etl','link':'http://rm','diagnosis':'full'}}]}";
    server.on("GET status", status.replace('\'', '"'));
    assertEquals(0, run("processes"));
    assertEquals("spark is application_1_2 in queue etl: http://rm full", err.toString().strip());
  }

  @Test
  public void userWithoutTheRoleDoesNotSeeServers() {
    server.on("GET status", "{\"user\":\"bob\",\"admin\":false,\"adminRole\":\"boss\"}");
    assertEquals(ExitStatus.NOT_PERMITTED, run("servers"));
    assertTrue(err.toString(), err.toString().contains("requires the role boss"));
  }

  @Test
  public void drainWaitsUntilTheServerIsEmpty() {
    server
        .on("POST servers/host2:6000/drain", "null")
        .on("GET servers", SERVERS)
        .on("GET servers", SERVERS.replace("\"notes\":1,\"processes\":2", "\"notes\":0"));
    assertEquals(err.toString(), 0, run("drain", "host2", "--wait", "--processes", "restart"));
    assertTrue(
        server.requests().contains("POST servers/host2:6000/drain {\"processes\":\"restart\"}"));
    assertTrue(err.toString(), err.toString().contains("1 note, 2 processes left"));
    assertTrue(out.toString(), out.toString().contains("You can stop it now"));
  }

  @Test
  public void drainNamesTheSchedulesThatWait() {
    server.on("POST servers/host2:6000/drain", 200, "OK", "These schedules wait: /Sales", "null");
    assertEquals(err.toString(), 0, run("drain", "host2:6000"));
    assertTrue(out.toString(), out.toString().startsWith("These schedules wait: /Sales."));
  }

  @Test
  public void drainReportsItsTimeLimit() {
    server.on("POST servers/host2:6000/drain", "null");
    assertEquals(ExitStatus.PROBLEM, run("drain", "host2:6000", "--wait", "--timeout", "0"));
    assertTrue(err.toString(), err.toString().contains("undrain host2:6000"));
  }

  @Test
  public void actionsSendTheirRequests() {
    server
        .on("DELETE servers/host2:6000/drain", "null")
        .on("POST servers", "null")
        .on("DELETE servers/host2:6000", "null")
        .on("POST leader", "null")
        .on("POST processes/spark/ann%20b/stop", "null")
        .on("POST processes/md/restart", 200, "OK", "It starts with the next run", "null")
        .on("POST processes/md/move", "null")
        .on("GET homes", "[{\"name\":\"ann\",\"machine\":\"host1\",\"of\":\"user ann\"}]")
        .on("POST homes", "null")
        .on("POST homes/release", "null")
        .on("DELETE homes", "null")
        .on("POST notice", "null")
        .on("DELETE notice", "null")
        .on("POST backup", "null");
    String[][] commands = {
      {"undrain", "host2"},
      {"add", "host4:6000"},
      {"remove", "host2"},
      {"lead", "HOST2"},
      {"stop", "spark/ann b"},
      {"restart", "md"},
      {"move", "md", "host1"},
      {"homes"},
      {"homes", "--set", "cn=ann=host2"},
      {"homes", "--release", "ann"},
      {"homes", "--release-all"},
      {"notice", "Pause at 12"},
      {"notice", "--remove"},
      {"backup", "/backup"}
    };
    for (String[] command : commands) {
      assertEquals(command[0] + ": " + err, 0, run(command));
    }
    List<String> sent = new ArrayList<>(server.requests());
    sent.removeIf("GET servers"::equals);
    assertEquals(
        List.of(
            "DELETE servers/host2:6000/drain",
            "POST servers {\"address\":\"host4:6000\"}",
            "DELETE servers/host2:6000",
            "POST leader {\"server\":\"host2:6000\"}",
            "POST processes/spark/ann%20b/stop {}",
            "POST processes/md/restart {}",
            "POST processes/md/move {\"server\":\"host1:6000\"}",
            "GET homes",
            "POST homes {\"name\":\"cn=ann\",\"machine\":\"host2\"}",
            "POST homes/release {\"name\":\"ann\"}",
            "DELETE homes",
            "POST notice {\"text\":\"Pause at 12\"}",
            "DELETE notice",
            "POST backup {\"directory\":\"/backup\"}"),
        sent);
    assertTrue(out.toString(), out.toString().contains("It starts with the next run."));
  }

  @Test
  public void aServerCanHaveAnIpv6Address() throws Exception {
    server.close();
    String path = "servers/%5B::1%5D:6000";
    server =
        new FakeServer()
            .on("GET servers", "[{\"id\":\"[::1]:6000\"}]")
            .on("POST " + path + "/drain", "null")
            .on("DELETE " + path + "/drain", "null")
            .on("DELETE " + path, "null");
    for (String command : List.of("drain", "undrain", "remove")) {
      assertEquals(command + ": " + err, 0, run(command, "[::1]:6000"));
    }
  }

  @Test
  public void refusedActionShowsTheReason() {
    server.on("POST leader", 409, "CONFLICT", "host2 has no vote", "null");
    assertEquals(ExitStatus.REFUSED, run("lead", "host2"));
    assertEquals("host2 has no vote", err.toString().trim());
  }

  @Test
  public void unknownServerIsAWrongArgument() {
    assertEquals(ExitStatus.USAGE, run("lead", "host9"));
    assertTrue(err.toString(), err.toString().contains("no server host9"));
  }

  @Test
  public void logsAreReadToTheEnd() {
    server
        .on("GET servers/host1:6000/log", "{\"text\":\"a\\n\",\"next\":2,\"end\":4}")
        .on("GET servers/host1:6000/log?from=2", "{\"text\":\"b\\n\",\"next\":4,\"end\":4}");
    assertEquals(err.toString(), 0, run("logs", "host1:6000"));
    assertEquals("a\nb\n", out.toString());
  }

  @Test
  public void textsOfUsersCannotControlTheTerminal() {
    String text = "a\\u001b]0;x\\u0007\\u009b2J\\tb\\r\\nc";
    server
        .on("GET processes/md/log", "{\"text\":\"" + text + "\",\"next\":4,\"end\":4}")
        .on("POST processes/md/stop", 409, "CONFLICT", text, "null")
        .on("GET events?after=0", "[{\"id\":3,\"text\":\"" + text + "\"}]");
    assertEquals(err.toString(), 0, run("logs", "md"));
    assertEquals("a ]0;x  2J\tb\nc", out.toString());
    assertEquals(ExitStatus.REFUSED, run("stop", "md"));
    assertEquals("a ]0;x  2J\tb\nc", err.toString().stripTrailing());
    out.getBuffer().setLength(0);
    assertEquals(0, run("events"));
    assertEquals("a ]0;x  2J b  c", out.toString().strip());
  }

  @Test
  public void followedLogContinuesWithTheNewFile() {
    server
        .on("GET servers/host1:6000/log", "{\"text\":\"a\\n\",\"next\":2,\"end\":2}")
        .on("GET servers/host1:6000/log?from=2", "{\"text\":\"\",\"next\":2,\"end\":1}")
        .on("GET servers/host1:6000/log?from=0", "{\"text\":\"b\",\"next\":1,\"end\":1}");
    assertEquals(ExitStatus.REFUSED, run("logs", "-f", "host1:6000"));
    assertEquals("a\nb", out.toString());
    assertTrue(err.toString(), err.toString().contains("log?from=1"));
  }

  @Test
  public void eventsHaveLocalTimes() {
    server.on(
        "GET events?after=0", "[{\"id\":3,\"time\":\"2026-01-02T03:04:05Z\",\"text\":\"x\"}]");
    assertEquals(0, run("events"));
    assertTrue(out.toString(), out.toString().matches("2026-01-0\\d \\d\\d:04:05  x\\s+"));
  }

  @Test
  public void everyHelpListsTheExitStatuses() {
    for (String command : Main.commandLine().getSubcommands().keySet()) {
      out.getBuffer().setLength(0);
      assertEquals(0, run(command, "--help"));
      assertTrue(command + ": " + out, out.toString().contains("no server answers"));
    }
  }

  @Test
  public void completionKnowsAllCommands() {
    assertEquals(0, runAsTyped("completion"));
    assertTrue(out.toString(), out.toString().contains("complete -F _complete_zeppelin-cluster"));
    assertTrue(out.toString(), out.toString().contains("undrain"));
  }

  @Test
  public void aServerHasAllItsUsualNames() {
    server
        .on("DELETE servers/host2:6000/drain", "null")
        .on("GET servers/host2:6000/log", "{\"text\":\"\",\"next\":0,\"end\":0}");
    for (String name :
        List.of("host2", "HOST2", "host2.", "Host2.:6000", "host2:6000,", " host2\r")) {
      assertEquals(name + ": " + err, 0, run("undrain", name));
    }
    assertEquals(err.toString(), 0, run("logs", "HOST2"));
  }

  @Test
  public void theAddressOfAPageIsAUrl() {
    server.on("GET status", status("ok"));
    for (String end : List.of("/#/notebook/2A", "/?a=b#/", "/api/cluster/console/", ", ")) {
      assertEquals(
          end + ": " + err,
          0,
          execute(Ticker.SYSTEM, "status", "--url=" + server.url() + end, "--login="));
    }
  }

  @Test
  public void urlsCanMixHttpAndHttps() throws Exception {
    server.on("GET status", status("ok"));
    try (ServerSocket https = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      FutureTask<Integer> firstByte =
          new FutureTask<>(
              () -> {
                try (https;
                    Socket client = https.accept()) {
                  return client.getInputStream().read();
                }
              });
      new Thread(firstByte).start();
      int status = runAsTyped("status --url HTTPS://127.0.0.1:" + https.getLocalPort() + ",URL");
      assertEquals(err.toString(), 0, status);
      assertEquals("a handshake of TLS", 22, (int) firstByte.get(10, TimeUnit.SECONDS));
    }
  }

  @Test
  public void timesHaveUnits() {
    server.on("POST servers/host2:6000/drain", "null").on("POST tokens", "{}");
    assertEquals(ExitStatus.PROBLEM, run("drain", "host2", "--wait", "--timeout=1min"));
    assertTrue(err.toString(), err.toString().contains("Time limit of 60 s"));
    assertEquals(0, run("tokens", "--create", "ci", "--days", "2 weeks"));
    assertTrue(server.requests().contains("POST tokens {\"name\":\"ci\",\"days\":\"14\"}"));
    assertEquals(ExitStatus.USAGE, run("drain", "host2", "--timeout", "1,5h"));
    assertTrue(err.toString(), err.toString().contains("such as 90s"));
  }

  /** A shell replaces the tilde neither after {@code --login=} nor in quotes. */
  @Test
  public void aTildeIsTheHomeOfTheUser() {
    assertEquals(ExitStatus.USAGE, run("status", "--login=~/no such login"));
    assertTrue(err.toString(), err.toString().matches("--login /[^~]*no such login: (?s).*"));
  }

  @Test
  public void spacesAroundTheSignAreNoPartOfAName() {
    server.on("POST homes", "null");
    assertEquals(0, run("homes", "--set", "ann = host2"));
    assertEquals(List.of("POST homes {\"name\":\"ann\",\"machine\":\"host2\"}"), server.requests());
  }

  private int runAsTyped(String line) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    return execute(Ticker.SYSTEM, line.replace("URL", server.url()).split(" "));
  }

  @Test
  public void theConnectionCanComeBeforeTheCommand() {
    server.on("POST notice", "null");
    assertEquals(0, runAsTyped("--url URL notice status"));
    assertEquals(0, runAsTyped("--login= --url=URL notice -- -5"));
    assertEquals(
        List.of("POST notice {\"text\":\"status\"}", "POST notice {\"text\":\"-5\"}"),
        server.requests());
    assertEquals(0, runAsTyped("--url URL --help"));
    assertEquals(0, runAsTyped("--url URL help"));
    assertEquals(0, runAsTyped("--url URL help drain"));
    assertEquals(ExitStatus.USAGE, runAsTyped("--url URL restore /backup"));
    assertEquals("--url needs --only", err.toString().strip());
  }

  @Test
  public void aMistakeGetsItsLineAndAHint() {
    String[][] mistakes = {
      {"--url URL statu", "Unknown command: 'statu'", "Did you mean status"},
      {"--url URL", "Missing required subcommand", "See 'zeppelin-cluster --help'."},
      {"--url", "Missing required subcommand", "See 'zeppelin-cluster --help'."},
      {"help dance", "Unknown subcommand 'dance'.", "See 'zeppelin-cluster --help'."},
      {"drain a --wiat", "Unknown option: '--wiat'", "See 'zeppelin-cluster drain --help'."},
      {"drain a --wai", "Unknown option: '--wai'", "Did you mean --wait?"},
      {"lead a b", "Unexpected argument: 'b'", "See 'zeppelin-cluster lead --help'."},
      {"backup", "Missing required parameter: 'DIRECTORY'", "See 'zeppelin-cluster backup --help'."}
    };
    for (String[] mistake : mistakes) {
      assertEquals(mistake[0], ExitStatus.USAGE, runAsTyped(mistake[0]));
      String[] lines = err.toString().split("\\R");
      assertEquals(err.toString(), 2, lines.length);
      assertEquals(mistake[1], lines[0]);
      assertTrue(lines[1], lines[1].contains(mistake[2]));
      assertEquals("", out.toString());
    }
  }

  @Test
  public void progressGoesToStandardError() {
    server.on("POST backup", "null").on("POST restore", "{}");
    assertEquals(0, runAsTyped("backup /b --url URL"));
    assertEquals("The backup in /b is complete.", out.toString().strip());
    assertTrue(err.toString(), err.toString().startsWith("Writing the backup to /b"));
    assertEquals(0, runAsTyped("restore /b --only /a --dry-run --url URL"));
    assertEquals("Dry run, nothing was changed.", out.toString().strip());
    assertTrue(err.toString(), err.toString().startsWith("Reading /a from /b"));
  }

  @Test
  public void theStepOfABackupIsEmptyIfTheServerLacksIt() throws Exception {
    ClusterClient client =
        CommandLine.populateCommand(new ConnectionOptions(), "--url", server.url()).client();
    assertEquals("", BackupCommand.step(client.onlyFirst()));
    server.on("GET backup", "{\"progress\":\"Writing note 1 of 2\"}");
    assertEquals("Writing note 1 of 2", BackupCommand.step(client.onlyFirst()));
  }

  @Test
  public void aBackupThatLacksANoteFails() {
    server.on("POST backup", 500, "SERVICE_UNAVAILABLE", "It lacks: Note /plan", "null");
    assertEquals(ExitStatus.PROBLEM, run("backup", "/b"));
    assertTrue(err.toString(), err.toString().contains("It lacks: Note /plan"));
  }
}
