// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.KubernetesNode.CORE;
import static org.apache.zeppelin.clustering.real.KubernetesNode.at;
import static org.apache.zeppelin.clustering.real.KubernetesNode.name;
import static org.apache.zeppelin.clustering.real.KubernetesNode.objects;
import static org.apache.zeppelin.clustering.real.KubernetesNode.text;
import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assume.assumeTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.real.Turns.Step;
import org.junit.AfterClass;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runners.MethodSorters;
import org.junit.runners.model.MultipleFailureException;

/**
 * Tests the chart with Zeppelin's launcher on a real node. The image of interpreter pods has no
 * file of the module. Each step has an interpreter setting of its own, whose name begins the names
 * of its objects.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class PodsIT {

  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/default";
  private static final List<String> KINDS =
      List.of(
          CORE + "/pods",
          CORE + "/services",
          CORE + "/configmaps",
          RBAC + "/roles",
          RBAC + "/rolebindings");
  private static final String PLAIN_IMAGE = "apache/zeppelin:0.12.1";
  private static final String GPUS = "zeppelin.k8s.interpreter.gpu.nums";
  private static final Map<String, String> TOO_LARGE =
      Map.of("zeppelin.k8s.interpreter.gpu.type", "example.com/gpu", GPUS, "1");
  private static final Map<String, String> MISSING_IMAGE =
      Map.of("zeppelin.k8s.interpreter.container.image", "registry.invalid/missing:1");

  /** Less than Zeppelin's timeout of a start, and than the grace time of a silent process. */
  private static final long REACTION_SECONDS = 55;

  private static final long POLL_MILLIS = 500;

  private static KubernetesNode node;
  private static ZeppelinClient user;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @BeforeClass
  public static void up() throws Exception {
    LocalProgram.requireSpark();
    Path home = Path.of(CommandLine.zeppelinHome());
    assumeTrue(
        "needs -Dcluster.zeppelin=DIR with the launcher for Kubernetes",
        Files.isDirectory(home.resolve("plugins/Launcher/K8sStandardInterpreterLauncher")));
    node = new KubernetesNode();
    user = node.client("");
    node.writeValues(
        Map.of("anonymous", true, "launcher", Map.of("enabled", true, "image", PLAIN_IMAGE)),
        Unusual.LONG_ELECTIONS,
        Unusual.NO_WARMING,
        Unusual.FIXED_OWNERS);
    node.type("docker build -f conf/docker/Dockerfile -t ours . && mkdir ../site ../spark");
    copyResource("site.Dockerfile", "../site/Dockerfile");
    node.type("docker build -t $IMAGE ../site && give-to-node $IMAGE " + PLAIN_IMAGE);
  }

  private static void copyResource(String name, String target) throws Exception {
    node.rig.copy(Path.of(PodsIT.class.getResource("/kubernetes/" + name).toURI()), target);
  }

  @AfterClass
  public static void down() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  @Before
  public void requireInstallation() throws Exception {
    if (node.rig.attempt("helm status zeppelin").status != 0) {
      node.type("helm install zeppelin " + KubernetesNode.CHART + " --set image=$IMAGE");
    }
    node.awaitReady(3);
  }

  @Test
  public void failedAndDeletedPodsFailTheirParagraphs() throws Exception {
    together(
        PodsIT::failedStartNamesItsCause,
        PodsIT::crashFailsTheParagraph,
        PodsIT::deletedPodFailsTheParagraph);
  }

  @Test
  public void waitsForPodsHaveAReasonAndCanBeEnded() throws Exception {
    together(
        PodsIT::waitHasAReasonAndEndsAtACancel,
        PodsIT::waitForAnImageEndsAtARestart,
        PodsIT::changedSettingReplacesTheWaitingPod,
        PodsIT::deletedPodEndsTheWait);
    noOtherPodRegistersForAWaitingOne();
  }

  /** For steps that mostly wait. A failed one does not keep the others from running. */
  private static void together(Step... steps) throws Exception {
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (Step step : steps) {
      threads.add(
          new Thread(
              () -> {
                try {
                  step.run();
                } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
                  failures.add(e);
                }
              }));
    }
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
    MultipleFailureException.assertEmpty(failures);
  }

  private static void waitHasAReasonAndEndsAtACancel() throws IOException, InterruptedException {
    StartedParagraph waiting = start(1, "cancelled", TOO_LARGE, "echo never");
    JsonObject pod = awaitPod("cancelled");
    String name = text(pod, "metadata.name");
    String[] reason = {name, "default", "Unschedulable: 0/1 nodes are available", "kubectl"};
    user.awaitText("the reason in the paragraph", waiting::read, reason);
    user.awaitText("the reason in the list", () -> user.process(3, "cancelled"), reason);
    assertEquals("of-the-site", text(pod, "metadata.labels.team"));
    assertEquals(List.of("pods/" + name, "services/" + name), names("cancelled"));

    waiting.through(2).cancel();

    waiting.awaitEnd("ABORT");
    awaitNothingOf("cancelled");
  }

  private static void waitForAnImageEndsAtARestart() throws IOException, InterruptedException {
    StartedParagraph waiting = start(2, "restarted", MISSING_IMAGE, "echo never");
    user.awaitText("the reason", waiting::read, "registry.invalid/missing", "ImagePull");

    user.put(3, "/interpreter/setting/restart/restarted", null);

    waiting.awaitEnd("ERROR|ABORT");
    awaitNothingOf("restarted");
    assertEquals(1, launches("restarted").size());
  }

  private static void changedSettingReplacesTheWaitingPod()
      throws IOException, InterruptedException {
    StartedParagraph before = start(3, "changed", TOO_LARGE, "echo never");
    String former = text(awaitPod("changed"), "metadata.name");

    user.changeProperty(2, "changed", GPUS, "0");

    assertEquals("0", run(2, "changed", "property " + GPUS));
    before.awaitEnd("ERROR|ABORT");
    awaitNothingOf(former);
  }

  private static void deletedPodEndsTheWait() throws IOException, InterruptedException {
    StartedParagraph waiting = start(1, "withdrawn", TOO_LARGE, "echo never");
    user.awaitText("the reason", waiting::read, "Unschedulable");

    node.send("DELETE", CORE + "/pods/" + text(awaitPod("withdrawn"), "metadata.name"), "");

    assertHas(awaitError(waiting), "The pod was deleted");
    awaitNothingOf("withdrawn");
  }

  /** A pod that pulls its image has a node, so only the name shows that the caller is another. */
  private static void noOtherPodRegistersForAWaitingOne() throws IOException, InterruptedException {
    StartedParagraph waiting = start(2, "claimed", MISSING_IMAGE, "echo never");
    user.awaitText("the reason", waiting::read, "ImagePull");

    String register = "%changed register claimed-shared_process 12321";
    String answer = new StartedParagraph(user, 2, register).awaitEnd("FINISHED|ERROR");

    assertHas(answer, "The server refuses registerInterpreterProcess");
    waiting.cancel();
    waiting.awaitEnd("ABORT");
  }

  private static void failedStartNamesItsCause() throws IOException, InterruptedException {
    Map<String, String> agent = Map.of("ZEPPELIN_INTP_MEM", "-javaagent:/missing.jar");

    String error = awaitError(start(2, "failing", agent, "echo never"));

    assertHas(error, "exited with status 1", "JAR manifest missing", launches("failing").get(0));
    awaitNothingOf("failing");
    assertEquals(1, launches("failing").size());
  }

  /** With cgroup v1, the kernel kills only the largest process, so the shell kills the JVM. */
  private static void crashFailsTheParagraph() throws IOException, InterruptedException {
    start(3, "crashing", Map.of("limit", "400Mi"), "echo started").awaitEnd("FINISHED");

    String greedy = "%crashing sh tail /dev/zero; kill -KILL $PPID";
    String error = awaitError(new StartedParagraph(user, 3, greedy));

    assertHas(error, "OOMKilled");
    assertFalse("the log of a shared process: " + error, error.contains("RemoteInterpreterServer"));
    awaitNothingOf("crashing");
  }

  private static void deletedPodFailsTheParagraph() throws IOException, InterruptedException {
    start(1, "evicted", Map.of(), "echo started").awaitEnd("FINISHED");
    StartedParagraph running = startAndAwait(1, "evicted", "wait /never");

    String pod = text(awaitPod("evicted"), "metadata.name");
    // Otherwise the interpreter handles SIGTERM, and answers with an error of its own.
    node.type("kubectl exec " + pod + " -- pkill -STOP java");

    node.send("DELETE", CORE + "/pods/" + pod + "?gracePeriodSeconds=0", "");

    assertHas(awaitError(running), "The pod was deleted");
    awaitNothingOf("evicted");
  }

  /** The manager's connections end, and nothing answers a request for a new one. */
  @Test
  public void paragraphGoesOnWhenThePodOfItsManagerVanishes() throws Exception {
    start(1, "printing", Map.of(), "echo started").awaitEnd("FINISHED");
    int manager = user.manager(1, "printing");
    JsonObject vanishing = node.pod(manager);
    StartedParagraph running = startAndAwait(manager % 3 + 1, "printing", "stream 100 100");

    String address = text(vanishing, "status.podIP");
    node.rig.shAsRoot("iptables -I FORWARD -p tcp --syn -d " + address + " -j DROP");
    node.type("kubectl delete pod --wait=false " + name(manager));
    node.kill(vanishing);

    // Linux gives up a connect after two minutes, which is longer than this waits.
    await("the end of the run", () -> text(running.read(), "status"), "FINISHED"::equals);
    assertEquals(100, running.awaitEnd("FINISHED").lines().distinct().count());
  }

  /** A value of z.put survives a takeover only in a process that has the module's jar. */
  @Test
  public void podOutlivesADrainAndAStop() throws Exception {
    start(1, "kept", Map.of(), "set x 42\nshare y 43").awaitEnd("FINISHED");
    assertEquals(
        "/tmp/local-repo/zeppelin-cluster.process",
        run(1, "kept", "sh find /opt /tmp -name 'zeppelin-cluster*'"));
    String secret = node.type("kubectl exec zeppelin-0 -- cat /var/lib/zeppelin-secrets/secret");
    JsonObject pod = awaitPod("kept");
    assertFalse(pod.toString().contains(secret) || pod.toString().contains("secretName"));

    int drained = user.manager(1, "kept");
    node.type("kubectl delete pod " + name(drained));
    node.awaitReady(3);
    int stopped = user.manager(drained, "kept");
    int restarts = KubernetesNode.restarts(node.pod(stopped));
    node.rig.attempt("kubectl exec " + name(stopped) + " -- sh -c 'kill 1'");
    node.await("a restart", () -> KubernetesNode.restarts(node.pod(stopped)), it -> it > restarts);

    int other = stopped % 3 + 1;
    assertEquals("42", run(other, "kept", "get x"));
    assertHas(run(other, "kept", "shared y"), "43");
    assertEquals(List.of(text(pod, "metadata.name")), launches("kept"));

    user.put(other, "/interpreter/setting/restart/kept", null);
    awaitNothingOf("kept");
  }

  @Test
  public void onlyOurOrphansEndAndNothingWithoutTheApiServer() throws Exception {
    start(1, "used", Map.of(), "set x 42").awaitEnd("FINISHED");
    start(2, "spared", Map.of(), "set x 43").awaitEnd("FINISHED");
    String ours = at(awaitPod("used"), "metadata.labels").toString();
    String rule = " INPUT -i pods -p tcp --dport 6443 -j REJECT --reject-with tcp-reset";
    node.rig.shAsRoot("iptables -I" + rule);
    try {
      // It becomes an orphan with the end of that launch.
      createObjects("orphan", ours);
      createObjects("cloned", ours.replaceAll("(zeppelin-cluster-\\w+)-\\d+", "$1-1"));
      createObjects(
          "foreign", ours.replaceAll("cluster-[0-9a-f]{12,16}", "cluster-0123456789abcdef"));
      createObjects("unmarked", "{}");
      for (JsonObject server : node.servers()) {
        await("a failure", () -> node.log(server).contains("Applications not listed"), is -> is);
      }
      // One of them has launched the pod, and Zeppelin's launcher would ask the API server.
      for (int server = 1; server <= 3; server++) {
        assertEquals("42", run(server, "used", "get x"));
      }
    } finally {
      node.rig.shAsRoot("iptables -D" + rule);
    }

    user.put(1, "/interpreter/setting/restart/used", null);

    awaitNothingOf("used");
    awaitNothingOf("orphan");
    for (String other : List.of("cloned", "foreign", "unmarked")) {
      assertEquals(4, names(other).size());
    }
    assertEquals("43", run(3, "spared", "get x"));
  }

  @Test
  public void sparkComputesInAnExecutorPodUntilItsNodeIsDrained() throws Exception {
    Path files = folder.getRoot().toPath().resolve("spark.tar");
    String spark = System.getenv("SPARK_HOME");
    Shell.run("tar", "-chf", files.toString(), "-C", spark, "bin", "jars", "python");
    node.rig.copy(files, "../spark/spark.tar");
    copyResource("spark.Dockerfile", "../spark/Dockerfile");
    copyResource("executor.sh", "../spark/executor.sh");
    node.type("docker build -t spark:3.5.3 ../spark && give-to-node spark:3.5.3");
    Map<String, String> small =
        Map.of(
            "zeppelin.spark.useHiveContext", "false",
            "spark.executor.instances", "1",
            "spark.kubernetes.executor.request.cores", "100m");
    user.changeSetting(
        1,
        "spark",
        body -> small.forEach((key, value) -> ZeppelinClient.setProperty(body, key, value)));

    StartedParagraph sum = new StartedParagraph(user, 1, "%spark sc.parallelize(1 to 100, 2).sum");

    node.await("Spark", () -> text(sum.read(), "status"), it -> it.matches("FINISHED|ERROR"));
    assertHas(sum.awaitEnd("FINISHED"), "5050");
    String driver = text(awaitPod("spark"), "metadata.name");
    List<JsonObject> executors = node.pods("spark-role=executor");
    JsonObject owner = objects(executors.get(0), "metadata.ownerReferences").get(0);
    assertEquals(driver, text(owner, "name"));
    assertHas(names("spark"), "roles/" + driver, "rolebindings/" + driver);
    assertPolicyFits(driver, KubernetesNode.names(executors));

    // The only node also has the servers.
    String only = " --pod-selector=interpreterSettingName=spark";
    String drain = ManualPage.read("docs/containers.md").blocks("Nodes").get(0).strip() + only;
    node.rig.export("node", text(executors.get(0), "spec.nodeName"));
    try {
      for (String flag : List.of("--force", "--delete-emptydir-data")) {
        assertNotEquals(flag, 0, node.rig.attempt(drain.replace(flag, "")).status);
      }
      node.type(drain);
    } finally {
      node.type("kubectl uncordon $node");
    }
    awaitNothingOf("spark");
    await("no executor", () -> node.pods("spark-role=executor"), List::isEmpty);
  }

  /** No plugin of the rig enforces the policy, so this compares it with the real pods. */
  private static void assertPolicyFits(String driver, List<String> executors) throws Exception {
    String command = node.type("kubectl get pod " + driver + " -o jsonpath={.spec.containers}");
    JsonObject open = objects(node.policy("zeppelin"), "spec.ingress").get(1);
    assertHas(command, "\"-p\",\"" + text(objects(open, "ports").get(1), "port") + "\"");
    JsonObject policy = node.policy("zeppelin-interpreters");
    assertHas(node.selected(policy, "spec.podSelector"), driver);
    List<JsonObject> rules = objects(policy, "spec.ingress");
    List<List<String>> callers = new ArrayList<>();
    for (JsonObject rule : rules) {
      callers.add(node.selected(objects(rule, "from").get(0), "podSelector"));
    }
    assertEquals(List.of(KubernetesNode.names(node.servers()), executors), callers);
    String ports =
        "%spark println(Seq(sc.getConf.get(\"spark.driver.port\"),"
            + " org.apache.spark.SparkEnv.get.blockManager.blockManagerId.port).mkString(\" \"))";
    assertEquals(
        objects(rules.get(1), "ports").stream()
            .map(port -> text(port, "port"))
            .collect(Collectors.joining(" ")),
        new StartedParagraph(user, 1, ports).awaitEnd("FINISHED"));
  }

  @Test
  public void withoutARightPodsStillStartAndAnUninstallLeavesNothing() throws Exception {
    node.send(
        "PATCH",
        RBAC + "/roles/zeppelin",
        "{'rules':[{'apiGroups':[''],'resources':['pods','services','configmaps'],"
            + "'verbs':['create','get','watch','update','delete']}]}");
    try {
      StartedParagraph run = start(1, "unwatched", Map.of(), "echo works");
      String doctor =
          "kubectl exec zeppelin-0 -- /opt/zeppelin-cluster/bin/zeppelin-cluster doctor";
      assertHas(node.rig.attempt(doctor).output, "cannot list the pods and services of namespace");
      assertEquals("works", run.awaitEnd("FINISHED"));
    } finally {
      node.type("helm uninstall zeppelin");
    }

    String ofOthers =
        ".*/(cloned|foreign|unmarked|kubernetes|kube-root-ca.crt|" + KubernetesNode.ENTRANCE + ".)";
    await(
        "only the objects of others",
        () -> names(""),
        all -> all.stream().allMatch(name -> name.matches(ofOthers)));
  }

  /** What a launch of Spark creates, with these labels. The pod finds no node. */
  private static void createObjects(String name, String labels)
      throws IOException, InterruptedException {
    String begin = "{'metadata':{'name':'" + name + "','labels':" + labels + "}";
    String pod = "{'nodeSelector':{'is':'missing'},'containers':[{'name':'c','image':'i'}]}";
    node.send("POST", CORE + "/pods", begin + ",'spec':" + pod + "}");
    node.send("POST", CORE + "/services", begin + ",'spec':{'clusterIP':'None'}}");
    node.send("POST", RBAC + "/roles", begin + "}");
    node.send(
        "POST",
        RBAC + "/rolebindings",
        begin + ",'roleRef':{'kind':'Role','name':'" + name + "'}}");
  }

  /** Creates a setting of the sample interpreter, and starts the code with it. */
  private static StartedParagraph start(
      int server, String setting, Map<String, String> properties, String code)
      throws IOException, InterruptedException {
    user.sampleSetting(setting, properties);
    user.awaitSetting(server, setting);
    return new StartedParagraph(user, server, "%" + setting + "\n" + code);
  }

  /** Returns when the code has begun in the pod that the setting has. */
  private static StartedParagraph startAndAwait(int server, String setting, String code)
      throws IOException, InterruptedException {
    StartedParagraph running =
        new StartedParagraph(user, server, "%" + setting + "\nsh touch /tmp/began\n" + code);
    String began = "kubectl exec " + launches(setting).get(0) + " -- ls /tmp/began";
    await("the begin of the paragraph", () -> node.rig.attempt(began).status, it -> it == 0);
    return running;
  }

  private static String run(int server, String setting, String code)
      throws IOException, InterruptedException {
    return new StartedParagraph(user, server, "%" + setting + "\n" + code).awaitEnd("FINISHED");
  }

  private static String awaitError(StartedParagraph run) throws IOException, InterruptedException {
    return await("the error", run::read, it -> text(it, "status").equals("ERROR")).toString();
  }

  /** The names of the pods of the setting that have ever got a node. */
  private static List<String> launches(String setting) throws IOException, InterruptedException {
    return node.list(CORE + "/events?fieldSelector=reason%3DScheduled").stream()
        .map(event -> text(event, "involvedObject.name"))
        .filter(name -> name.startsWith(setting))
        .collect(Collectors.toList());
  }

  private static JsonObject awaitPod(String setting) throws IOException, InterruptedException {
    String selector = "interpreterSettingName=" + setting;
    return await("a pod of " + setting, () -> node.pods(selector), all -> !all.isEmpty()).get(0);
  }

  private static void awaitNothingOf(String prefix) throws IOException, InterruptedException {
    await("the end of all objects of " + prefix, () -> names(prefix), List::isEmpty);
  }

  /** The objects whose name begins so, as KIND/NAME. */
  private static List<String> names(String prefix) throws IOException, InterruptedException {
    List<String> names = new ArrayList<>();
    for (String kind : KINDS) {
      KubernetesNode.names(node.list(kind)).stream()
          .filter(name -> name.startsWith(prefix))
          .forEach(name -> names.add(kind.substring(kind.lastIndexOf('/') + 1) + "/" + name));
    }
    return names;
  }

  private static <T> T await(String what, ZeppelinClient.Question<T> question, Predicate<T> fits)
      throws IOException, InterruptedException {
    return user.await(what, REACTION_SECONDS, POLL_MILLIS, question, fits);
  }
}
