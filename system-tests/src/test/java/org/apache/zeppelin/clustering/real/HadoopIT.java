// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.FileSearch.filesWith;
import static org.apache.zeppelin.clustering.real.OnYarn.SAMPLE;
import static org.apache.zeppelin.clustering.real.OnYarn.SPARK;
import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.real.Hadoop.Application;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.ExternalResource;
import org.junit.rules.RuleChain;
import org.junit.rules.TestName;
import org.junit.rules.Verifier;
import org.junit.runners.MethodSorters;

/**
 * Tests interpreter processes on a real YARN, whose machine cannot see the files of the servers.
 * After each case, YARN must have exactly the applications that the cluster lists, and a foreign
 * one that looks like them.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING) // The cases that stop all servers come last.
public class HadoopIT {
  @ClassRule public static final HadoopServers SHARED = new HadoopServers();

  private static final long REACTION_SECONDS = 30;
  private static final long POLL_MILLIS = 400;

  /** Begins YARN's diagnosis for a queue whose application masters have taken all memory. */
  private static final String FULL_QUEUE =
      "Application is added to the scheduler and is not yet activated";

  private static RealCluster cluster;
  private static Hadoop hadoop;

  /** Whether the servers have Hadoop's client; empty while they are stopped. */
  private static Optional<Boolean> client = Optional.of(true);

  /** The name of the interpreter setting of this case. */
  private String setting;

  private boolean created;

  private String foreign;

  private final TestName name = new TestName();

  /** Runs only after a case that has passed. */
  private final Verifier noTraces =
      new Verifier() {
        @Override
        protected void verify() throws Exception {
          if (!client.orElse(false)) {
            return;
          }
          awaitOnlyListedApplications();
          removeSetting();
          awaitOnlyListedApplications();
          assertEquals("ACCEPTED", hadoop.application(foreign).state);
        }
      };

  private final ExternalResource emptyNode =
      new ExternalResource() {
        @Override
        protected void after() {
          try {
            // First, because the removal waits for a process that hangs.
            hadoop.killAll();
            removeSetting();
          } catch (Exception e) {
            throw new AssertionError("Cannot clean up after the case", e);
          }
        }
      };

  @Rule public final RuleChain rules = RuleChain.outerRule(name).around(emptyNode).around(noTraces);

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
    hadoop = new Hadoop(cluster, SHARED.dir());
  }

  @Before
  public void submitAForeignApplication() throws Exception {
    setting = name.getMethodName().toLowerCase(Locale.ROOT);
    runServers(!setting.startsWith("withoutaclient"));
    hadoop.killAll();
    submitForeign();
  }

  private void submitForeign() throws Exception {
    foreign =
        hadoop.submitSleeper(setting + "-shared_process", "SPARK", List.of("of-the-site"), 128);
    hadoop.awaitContainer(foreign);
  }

  @Test
  public void powerOffLosesNothingOfSpark() throws Exception {
    powerOffWhileAParagraphPrints(SPARK);
  }

  @Test
  public void powerOffLosesNothingOfSample() throws Exception {
    powerOffWhileAParagraphPrints(SAMPLE);
  }

  private void powerOffWhileAParagraphPrints(OnYarn kind) throws Exception {
    int manager = startWithVariable(kind);
    int owner = next(manager);
    Path runs = hadoop.disk().resolve("tmp/" + setting);
    StartedParagraph printing =
        start(owner, kind.printUntil("/tmp/" + setting, "/tmp/gate-" + setting));
    cluster.await("the begin of the paragraph", () -> Files.exists(runs), begun -> begun);

    cluster.script("power-off", String.valueOf(manager));
    try {
      Files.createFile(runs.resolveSibling("gate-" + setting));
      String output = printing.awaitEnd("FINISHED");
      assertHas(output, "line", "done");
      assertVariableIsKept(kind, next(owner));
      assertEquals(List.of("ran"), Files.readAllLines(runs));
    } finally {
      cluster.script("boot", String.valueOf(manager));
    }
    cluster.awaitOnline(3);
    assertVariableIsKept(kind, manager);
  }

  @Test
  public void changedSettingReplacesWaitingSpark() throws Exception {
    changeWhileWaiting(
        SPARK, "spark.driver.memory", "3g", "println(Runtime.getRuntime.maxMemory > (2L << 30))");
  }

  @Test
  public void changedSettingReplacesWaitingSample() throws Exception {
    changeWhileWaiting(SAMPLE, "CHANGED", "true", "sh echo $CHANGED");
  }

  /**
   * @param probe prints "true" only in a JVM that was started with the changed property
   */
  private void changeWhileWaiting(OnYarn kind, String property, String value, String probe)
      throws Exception {
    createSetting(kind, Map.of());
    String filler = hadoop.fillQueue();
    StartedParagraph before = start(1, kind.set);
    String former = awaitWaiting(1).id;

    cluster.changeProperty(2, setting, property, value);
    StartedParagraph after = start(2, probe);
    awaitWaiting(2);
    hadoop.kill(filler);

    assertEquals("true", after.awaitEnd("FINISHED"));
    before.awaitEnd("ERROR|ABORT");
    assertEquals("KILLED", hadoop.application(former).state);
    assertStates("KILLED", "RUNNING");
  }

  @Test
  public void cancelEndsTheWaitOfSpark() throws Exception {
    cancelInAFullQueue(SPARK);
  }

  @Test
  public void cancelEndsTheWaitOfSample() throws Exception {
    cancelInAFullQueue(SAMPLE);
  }

  private void cancelInAFullQueue(OnYarn kind) throws Exception {
    createSetting(kind, Map.of());
    hadoop.fillQueue();
    StartedParagraph waiting = start(1, kind.set);
    String id = awaitWaiting(1).id;

    waiting.through(2).cancel();

    awaitKilled(id);
    waiting.awaitEnd("ABORT");
    assertStates("KILLED");
    cluster.await(
        "the removal of the staging folder",
        () -> hadoop.filesInHomes(),
        files -> files.contains("Staging") && !files.contains(id));
  }

  /** The driver has registered, and waits for its application inside the first paragraph. */
  @Test
  public void clientModeShowsItsWaitAndLeavesNothing() throws Exception {
    createSetting(SPARK, Map.of("spark.submit.deployMode", "client"));
    String filler = hadoop.fillQueue();
    StartedParagraph cancelled = start(1, SPARK.set);
    String first = awaitWaiting(1).id;
    awaitReason(cancelled, first);
    cancelled.through(2).cancel();
    awaitKilled(first);
    cancelled.awaitEnd("ABORT");

    StartedParagraph run = start(2, "println(sc.getConf.get(\"spark.yarn.tags\"))");
    awaitReason(run, awaitWaiting(2).id);
    hadoop.kill(filler);
    String tags = run.awaitEnd("FINISHED");
    assertTrue(tags, tags.matches("of-the-site,zeppelin-cluster-\\S+"));
    assertStates("KILLED", "RUNNING");
  }

  @Test
  public void clientModeEndsItsWaitAtARestart() throws Exception {
    createSetting(SPARK, Map.of("spark.submit.deployMode", "client"));
    hadoop.fillQueue();
    StartedParagraph waiting = start(1, SPARK.set);
    String id = awaitWaiting(1).id;

    cluster.put(3, "/interpreter/setting/restart/" + setting, null);

    awaitKilled(id);
    waiting.awaitEnd("ERROR|ABORT");
    assertHas(hadoop.application(id).diagnostics, "its interpreter is being stopped");
  }

  @Test
  public void hangingProcessIsKilledByItsLauncher() throws Exception {
    startWithVariable(SAMPLE);
    restartAHangingProcess();
  }

  @Test
  public void hangingProcessIsKilledAfterATakeover() throws Exception {
    startWithVariable(SAMPLE);
    moveToAnotherManager();
    restartAHangingProcess();
  }

  /** A suspended process answers no request to stop. Its port is open until its backlog is full. */
  private void restartAHangingProcess() throws Exception {
    Path begun = hadoop.disk().resolve("tmp/" + setting);
    StartedParagraph hanging = start(2, "sh touch /tmp/" + setting + "; kill -STOP $PPID");
    cluster.await("the begin of the paragraph", () -> Files.exists(begun), is -> is);

    cluster.put(3, "/interpreter/setting/restart/" + setting, null);

    hanging.awaitEnd("ERROR|ABORT");
    assertEquals("again", start(1, "echo again").awaitEnd("FINISHED"));
    awaitKilled(launched().get(0).id);
    assertStates("KILLED", "RUNNING");
  }

  @Test
  public void idleDriverIsStopped() throws Exception {
    createSetting(SPARK, Map.of("zeppelin.cluster.idle.timeout.ms", "5s"));
    start(1, "z.put(\"answer\", 42)").awaitEnd("FINISHED");

    cluster.await("the end of the driver", this::launched, all -> !all.get(0).isLive());

    assertStates("FINISHED");
  }

  /** After the takeover, the process names its launch instead of its group in each event. */
  @Test
  public void jarKeepsValuesAndExactCancelsOverATakeover() throws Exception {
    createSetting(SAMPLE, Map.of("sample.concurrency", "1"));
    start(1, "share mine 42").awaitEnd("FINISHED");
    new StartedParagraph(cluster, 2, "%sample share theirs 7").awaitEnd("FINISHED");
    moveToAnotherManager();

    assertEquals(
        "42", new StartedParagraph(cluster, 3, "%sample shared mine").awaitEnd("FINISHED"));
    assertEquals("7", start(1, "shared theirs").awaitEnd("FINISHED"));
    assertEquals("3", start(1, "bindall count 3\nbound count").awaitEnd("FINISHED"));

    // Zeppelin's own cancel would hit the copy, which has the same id and waits in the process.
    Path effects = hadoop.disk().resolve("tmp/" + setting);
    String append = "append /tmp/" + setting;
    StartedParagraph endless = start(1, append + " endless\nsleep 600000");
    cluster.await("the begin of the paragraph", () -> Files.exists(effects), begun -> begun);
    StartedParagraph copy = endless.startCopy(2, "%" + setting + "\n" + append + " copy");
    cluster.await("the copy in the process", () -> copy.statusIn(setting), "PENDING"::equals);
    endless.through(3).cancel();
    copy.awaitEnd("FINISHED");
    endless.awaitEnd("ABORT");
    assertEquals(List.of("endless", "copy"), Files.readAllLines(effects));
  }

  @Test
  public void droppedPacketsOfYarnEndNothingOfSample() throws Exception {
    startWithVariable(SAMPLE);
    String other = setting + "2";
    cluster.post(1, "/interpreter/setting", SAMPLE.setting(cluster, other, Map.of()));
    String filler = hadoop.fillQueue();
    StartedParagraph waiting = new StartedParagraph(cluster, 2, "%" + other + " echo started");
    awaitWaiting(2);
    int[] logged = {cluster.log(1).length(), cluster.log(2).length(), cluster.log(3).length()};

    firewall(
        "add table ip rm; add chain ip rm in { type filter hook input priority 0; };"
            + " add rule ip rm in iifname != lo tcp dport 8032 drop");
    try {
      for (int server : List.of(1, 2, 3)) {
        cluster.awaitText(
            "a failed search",
            () -> cluster.log(server).substring(logged[server - 1]),
            "Applications not listed");
      }
    } finally {
      firewall("delete table ip rm");
    }
    hadoop.kill(filler);

    assertEquals("started", waiting.awaitEnd("FINISHED"));
    assertEquals("42", start(3, SAMPLE.get).awaitEnd("FINISHED"));
    assertStates("RUNNING", "RUNNING");
    cluster.delete(1, "/interpreter/setting/" + other);
  }

  /** Spark's launcher would wait until its timeout, and Zeppelin's never checks its process. */
  @Test
  public void resourceManagerRestartsWithoutItsApplications() throws Exception {
    startWithVariable(SAMPLE);
    String other = setting + "2";
    cluster.post(1, "/interpreter/setting", SPARK.setting(cluster, other, Map.of()));
    hadoop.fillQueue();
    StartedParagraph waiting = new StartedParagraph(cluster, 2, "%" + other + " 1");
    String id = awaitWaiting(2).id;
    awaitReason(waiting, id);

    hadoop.restartResourceManager();
    submitForeign();

    awaitOnlyListedApplications();
    assertHas(waiting.awaitEnd("ERROR"), id, "does not know");
    assertEquals("again", start(3, "echo again").awaitEnd("FINISHED"));
    assertStates("RUNNING");
    cluster.delete(1, "/interpreter/setting/" + other);
  }

  @Test
  public void optionsOfSparkSubmitStayBesideOurTagsAndJar() throws Exception {
    Path shared = SHARED.dir().resolve("shared");
    Path file = Files.writeString(shared.resolve("of-the-site.txt"), "text");
    Path defaults =
        Files.writeString(
            shared.resolve("spark.properties"),
            Files.readString(hadoop.disk().resolve("conf/spark-defaults.conf"))
                + "spark.yarn.tags from-a-file\n");
    String options = "--properties-file " + defaults + " --files " + file;
    createSetting(SPARK, Map.of("spark.yarn.tags", "", "SPARK_SUBMIT_OPTIONS", options));
    hadoop.fillQueue();

    StartedParagraph waiting = start(1, SPARK.set);

    Application submitted = awaitWaiting(1);
    assertHas(
        submitted.tags + cluster.script("run", "hadoop", "hadoop fs -ls -R /user"),
        "from-a-file",
        submitted.id + "/of-the-site.txt",
        submitted.id + "/zeppelin-cluster.process");
    waiting.cancel();
    awaitKilled(submitted.id);
    waiting.awaitEnd("ABORT");
  }

  @Test
  public void whenAllServersStopTogetherTheApplicationsEnd() throws Exception {
    startWithVariable(SAMPLE);
    String findings = doctor();
    assertTrue(findings, findings.contains("No problem found") && !findings.contains("YARN"));

    stopServers();

    assertStates("FINISHED");
    assertEquals("ACCEPTED", hadoop.application(foreign).state);
  }

  /** The disk of server 3 says that the others have stopped, also after they have started again. */
  @Test
  public void whenTheLastServerReturnsAloneItEndsNothingOfSample() throws Exception {
    startWithVariable(SAMPLE);
    client = Optional.empty();
    for (String server : List.of("1", "2", "3")) {
      cluster.script("stop", server);
      assertStates("RUNNING");
    }
    assertHas(
        cluster.log(3), "stopped for good, run: yarn application -kill " + launched().get(0).id);

    routesOfServer3("add");
    try {
      onAllServers("start", "--env", "USE_HADOOP=true");
      client = Optional.of(true);
      cluster.awaitOnline(2);
      assertVariableIsKept(SAMPLE, 1);
      cluster.put(1, "/interpreter/setting/restart/" + setting, null);
      start(1, SAMPLE.set).awaitEnd("FINISHED");
      int logged = cluster.log(3).length();

      cluster.script("stop", "3");

      String stop = cluster.log(3).substring(logged);
      assertHas(stop, "Server stops, stopping its interpreter processes");
      assertFalse(stop, stop.contains("Last server stops"));
      assertStates("FINISHED", "RUNNING");
      assertEquals("42", start(2, SAMPLE.get).awaitEnd("FINISHED"));
    } finally {
      routesOfServer3("delete");
      if (client.isPresent()) {
        cluster.script("start", "3");
      }
    }
    cluster.awaitOnline(3);
  }

  private static void routesOfServer3(String change) throws Exception {
    String machine = SHARED.dir().resolve("machines/3").toString();
    for (int other : List.of(1, 2)) {
      Shell.run(
          RealCluster.machineScript(),
          "run-as-root",
          machine,
          LocalProgram.require("ip"),
          "route",
          change,
          "unreachable",
          cluster.host(other));
    }
  }

  /** No server can kill the former application, so it starts first, and tries to register. */
  @Test
  public void withoutAClientOnlyThePresentLaunchRegisters() throws Exception {
    // The node has room for one such driver.
    createSetting(SPARK, Map.of("spark.driver.memoryOverhead", "7g"));
    String filler = hadoop.fillQueue();
    StartedParagraph before = start(1, SPARK.set);
    String former = awaitWaiting(1).id;
    assertHas(doctor("USE_HADOOP=false"), "no client for YARN", setting, "shows no reason");

    cluster.changeProperty(2, setting, "spark.driver.memory", "3g");
    before.awaitEnd("ERROR|ABORT");
    StartedParagraph after = start(1, "println(Runtime.getRuntime.maxMemory > (2L << 30))");
    String present = awaitWaiting(2).id;
    assertEquals("ACCEPTED", hadoop.application(former).state);
    hadoop.kill(filler);

    cluster.await(
        "the end of the former application",
        StartedParagraph.RUN_SECONDS,
        POLL_MILLIS,
        () -> hadoop.application(former),
        application -> !application.isLive());
    assertHas(cluster.log(1) + cluster.log(2) + cluster.log(3), "is being started here");
    assertEquals("true", after.awaitEnd("FINISHED"));
    assertEquals("RUNNING", hadoop.application(present).state);
  }

  /** Changes the firewall of Hadoop's machine. */
  private static void firewall(String commands) throws Exception {
    String machine = SHARED.dir().resolve("machines/hadoop").toString();
    Shell.run(
        RealCluster.machineScript(), "run-as-root", machine, LocalProgram.require("nft"), commands);
  }

  private static String doctor(String... variables) throws Exception {
    return cluster.script(
        "run",
        "1",
        String.join(" ", variables)
            + " /opt/zeppelin-cluster/bin/zeppelin-cluster doctor /opt/zeppelin || true");
  }

  private static void runServers(boolean withClient) throws Exception {
    if (!client.equals(Optional.of(withClient))) {
      if (client.isPresent()) {
        stopServers();
      }
      onAllServers("start", "--env", "USE_HADOOP=" + withClient);
      client = Optional.of(withClient);
    }
    cluster.awaitOnline(3);
  }

  private static void stopServers() throws Exception {
    client = Optional.empty();
    onAllServers("stop");
  }

  private static void onAllServers(String command, String... options) throws Exception {
    List<Callable<String>> calls = new ArrayList<>();
    for (String server : List.of("1", "2", "3")) {
      calls.add(
          () ->
              cluster.script(
                  ObjectArrays.concat(new String[] {command, server}, options, String.class)));
    }
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<String> call : threads.invokeAll(calls)) {
        call.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  private void awaitReason(StartedParagraph waiting, String id) throws Exception {
    assertHas(hadoop.application(id).diagnostics, FULL_QUEUE);
    for (ZeppelinClient.Question<?> place :
        List.<ZeppelinClient.Question<?>>of(waiting::read, () -> cluster.processes(3))) {
      cluster.await(
          "the reason of the wait",
          REACTION_SECONDS,
          POLL_MILLIS,
          () -> place.ask().toString(),
          shown -> List.of(id, "default", FULL_QUEUE, ":8088/").stream().allMatch(shown::contains));
    }
  }

  @Test
  public void waitHasAReasonAndEndsAtARestart() throws Exception {
    createSetting(SAMPLE, Map.of());
    hadoop.fillQueue();
    StartedParagraph waiting = start(1, SAMPLE.set);
    String id = awaitWaiting(1).id;

    awaitReason(waiting, id);
    try (Chromium browser = Chromium.start(LocalProgram.require("chromedriver"), cluster)) {
      browser.open(cluster.url(2) + "/api/cluster/console/");
      cluster.awaitText("the application on the page", browser::text, id + " in queue default");
      assertHas(
          browser.run("return document.querySelector('small a[href*=proxy]').href"), ":8088/", id);
      assertHas(
          browser.run("return document.querySelector('small a[href*=proxy]').parentNode.title"),
          FULL_QUEUE);
    }
    cluster.put(3, "/interpreter/setting/restart/" + setting, null);

    awaitKilled(id);
    waiting.awaitEnd("ERROR|ABORT");
    assertStates("KILLED");
  }

  @Test
  public void timeoutOfAStartLeavesNoApplication() throws Exception {
    // Must be enough for spark-submit.
    createSetting(SPARK, Map.of("zeppelin.interpreter.connect.timeout", "25000"));
    hadoop.fillQueue();

    StartedParagraph waiting = start(1, SPARK.set);
    String id = awaitWaiting(1).id;

    String error = waiting.awaitEnd("ERROR");
    assertEquals(launched().toString(), 1, launched().size());
    awaitKilled(id);
    assertHas(error, id);
  }

  @Test
  public void stopAndDrainKeepSparkAndItsQuery() throws Exception {
    int manager = startWithVariable(SPARK);
    start(next(manager), OnYarn.START_QUERY).awaitEnd("FINISHED");

    drainAndStopTheManagers(SPARK);

    assertEquals("true", start(1, "println(query.isActive)").awaitEnd("FINISHED"));
  }

  @Test
  public void stopAndDrainKeepSample() throws Exception {
    startWithVariable(SAMPLE);
    drainAndStopTheManagers(SAMPLE);
  }

  private void drainAndStopTheManagers(OnYarn kind) throws Exception {
    int drained = cluster.manager(1, setting);
    try {
      cluster.script("drain", String.valueOf(drained), "--restart-processes", "--wait", "60");
      assertVariableIsKept(kind, next(drained));
    } finally {
      cluster.script("undrain", String.valueOf(drained));
    }
    cluster.awaitOnline(3);

    int stopped = cluster.manager(1, setting);
    cluster.script("stop", String.valueOf(stopped));
    try {
      assertVariableIsKept(kind, next(stopped));
    } finally {
      cluster.script("start", String.valueOf(stopped));
    }
    cluster.awaitOnline(3);
  }

  @Test
  public void noSecretLeavesInALaunch() throws Exception {
    String shipped = "function downloadInterpreterLibraries";
    createSetting(SAMPLE, Map.of());
    // The launcher deletes its staging directory when the application runs.
    String filler = hadoop.fillQueue();
    StartedParagraph run = start(1, SAMPLE.set);
    awaitWaiting(1);
    Path blocks = hadoop.disk().resolve("data");
    assertFalse(filesWith(blocks, shipped).isEmpty());
    List<String> staged = filesWith(blocks, SHARED.secret, SHARED.password);

    hadoop.kill(filler);
    run.awaitEnd("FINISHED");

    assertFalse(filesWith(hadoop.disk().resolve("local"), shipped).isEmpty());
    assertEquals(
        "in HDFS, and on the node",
        List.of(List.of(), List.of()),
        List.of(staged, filesWith(hadoop.disk(), SHARED.secret, SHARED.password)));
  }

  @Test
  public void earlyFailureNamesItsCauseInSpark() throws Exception {
    failBeforeTheRegistration(SPARK);
  }

  @Test
  public void earlyFailureNamesItsCauseInSample() throws Exception {
    failBeforeTheRegistration(SAMPLE);
  }

  private void failBeforeTheRegistration(OnYarn kind) throws Exception {
    // Spark makes its JVMs ignore unknown options.
    createSetting(kind, Map.of(kind.jvmOptions, "-javaagent:/missing.jar"));

    StartedParagraph run = start(1, kind.set);
    cluster.await(
        "the failure of the application",
        StartedParagraph.RUN_SECONDS,
        POLL_MILLIS,
        this::launched,
        all -> !all.isEmpty() && !all.get(0).isLive());

    cluster.await(
        "the failure of the paragraph",
        REACTION_SECONDS,
        POLL_MILLIS,
        run::read,
        paragraph -> paragraph.get("status").getAsString().equals("ERROR"));
    assertHas(run.awaitEnd("ERROR"), "JAR manifest missing", launched().get(0).id);
    assertStates("FAILED");
  }

  /** The end of the application with our tags shows that the cluster has seen the other ones. */
  @Test
  public void onlyApplicationsWithOurTagsAreEnded() throws Exception {
    startWithVariable(SAMPLE);
    Application ours = launched().get(0);
    assertFalse("no tags: " + ours, ours.tags.isEmpty());
    cluster.put(1, "/interpreter/setting/restart/" + setting, null);
    cluster.await("the end of " + ours, () -> hadoop.application(ours.id), it -> !it.isLive());
    List<String> ofAnotherCluster =
        ours.tags.stream()
            .map(tag -> tag.replaceFirst("[0-9a-f]{12,16}", "0123456789abcdef"))
            .collect(Collectors.toList());

    String untagged = hadoop.submitSleeper(ours.name, ours.type, List.of(), 128);
    String other = hadoop.submitSleeper(ours.name, ours.type, ofAnotherCluster, 128);
    String orphan = hadoop.submitSleeper(ours.name, ours.type, ours.tags, 128);

    cluster.await(
        "the end of the orphan", () -> hadoop.application(orphan), it -> it.state.equals("KILLED"));
    assertEquals("ACCEPTED", hadoop.application(untagged).state);
    assertEquals("ACCEPTED", hadoop.application(other).state);
  }

  private void moveToAnotherManager() throws Exception {
    int manager = cluster.manager(1, setting);
    try {
      cluster.script("drain", String.valueOf(manager));
    } finally {
      cluster.script("undrain", String.valueOf(manager));
    }
    cluster.awaitOnline(3);
    assertNotEquals(manager, cluster.manager(1, setting));
  }

  private static int next(int server) {
    return server % 3 + 1;
  }

  private void createSetting(OnYarn kind, Map<String, String> more) throws Exception {
    cluster.post(1, "/interpreter/setting", kind.setting(cluster, setting, more));
    created = true;
  }

  private StartedParagraph start(int server, String code) throws Exception {
    return new StartedParagraph(cluster, server, "%" + setting + "\n" + code);
  }

  private void removeSetting() throws Exception {
    if (created && client.isPresent()) {
      created = false;
      cluster.delete(1, "/interpreter/setting/" + setting);
    }
  }

  /** Returns the manager of the new process. */
  private int startWithVariable(OnYarn kind) throws Exception {
    createSetting(kind, Map.of());
    start(1, kind.set).awaitEnd("FINISHED");
    return cluster.manager(1, setting);
  }

  private void assertVariableIsKept(OnYarn kind, int server) throws Exception {
    assertStates("RUNNING");
    assertEquals("42", start(server, kind.get).awaitEnd("FINISHED"));
    assertStates("RUNNING");
  }

  /** The applications of this case, the oldest first. Their names contain that of the setting. */
  private List<Application> launched() throws IOException, InterruptedException {
    return hadoop.launched().stream()
        .filter(application -> application.name.contains(setting))
        .collect(Collectors.toList());
  }

  private void assertStates(String... states) throws Exception {
    List<Application> all = launched();
    assertEquals(
        all.toString(),
        List.of(states),
        all.stream().map(application -> application.state).collect(Collectors.toList()));
  }

  /** Waits until the application with this number is in the queue. The first has the number 1. */
  private Application awaitWaiting(int number) throws Exception {
    return cluster
        .await(
            "application " + number + " in the queue",
            this::launched,
            all -> all.size() >= number && all.get(number - 1).state.equals("ACCEPTED"))
        .get(number - 1);
  }

  private static void awaitKilled(String id) throws Exception {
    cluster.await(
        "the end of " + id,
        REACTION_SECONDS,
        POLL_MILLIS,
        () -> hadoop.application(id),
        application -> application.state.equals("KILLED"));
  }

  private static void awaitOnlyListedApplications() throws Exception {
    hadoop.awaitOnlyApplicationsIn(() -> CommandLine.run(cluster, 1, "processes"));
  }
}
