// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.KubernetesNode.CHART;
import static org.apache.zeppelin.clustering.real.KubernetesNode.CORE;
import static org.apache.zeppelin.clustering.real.KubernetesNode.at;
import static org.apache.zeppelin.clustering.real.KubernetesNode.name;
import static org.apache.zeppelin.clustering.real.KubernetesNode.objects;
import static org.apache.zeppelin.clustering.real.KubernetesNode.text;
import static org.apache.zeppelin.clustering.real.KubernetesNode.uid;
import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.rules.TestWatcher;
import org.junit.runner.Description;
import org.junit.runners.MethodSorters;

/**
 * Runs the commands of docs/containers.md on a real node, with logins and the pod security standard
 * "restricted". The cases share one installation, and get a new one after a failure.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class KubernetesIT {

  private static final String UPGRADE = "helm upgrade zeppelin " + CHART + " --reuse-values ";
  private static final String CLI = "cli=/opt/zeppelin-cluster/bin/zeppelin-cluster\n";

  /** The text of each note, by id. */
  private static final Map<String, String> NOTES = new LinkedHashMap<>();

  private static KubernetesNode node;
  private static ManualPage page;
  private static ZeppelinClient ann;
  private static boolean installed;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Rule
  public final TestWatcher afterFailure =
      new TestWatcher() {
        @Override
        protected void failed(Throwable failure, Description test) {
          installed = false;
        }
      };

  @BeforeClass
  public static void up() throws Exception {
    page = ManualPage.read("docs/containers.md");
    node = new KubernetesNode();
    node.type("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted");
    // Of the Prometheus Operator, there is only the name of its resource.
    node.send(
        "POST",
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        "{'metadata':{'name':'servicemonitors.monitoring.coreos.com'},'spec':{"
            + "'group':'monitoring.coreos.com','scope':'Namespaced',"
            + "'names':{'plural':'servicemonitors','kind':'ServiceMonitor'},"
            + "'versions':[{'name':'v1','served':true,'storage':true,'schema':{"
            + "'openAPIV3Schema':{'type':'object',"
            + "'x-kubernetes-preserve-unknown-fields':true}}}]}}");
    node.rig.write(
        "shiro.ini",
        "[users]\nann = spring, admin\n"
            + Logins.MAIN
            + Logins.STORE
            + "[roles]\nadmin = *\n[urls]\n/** = authc\n");
    node.writeValues(
        Map.of(
            "backup", Map.of("intervalSeconds", 15),
            "audit", Map.of("enabled", true),
            "serviceMonitor", Map.of("enabled", true)),
        Unusual.LONG_ELECTIONS,
        Unusual.NO_WARMING);
    node.type(installation("docker "));
  }

  @AfterClass
  public static void down() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  @Test
  public void aNewInstallationAnswersAtItsForwardedPort() throws Exception {
    purge();

    // The last command does not return.
    node.type(installation("kubectl |helm ") + " &>../forward.log &\necho $! >../forward.pid");

    String answer = "curl -sw 'status %{http_code}' localhost:8080/health/readiness";
    ZeppelinClient nobody = node.client("");
    assertHas(
        nobody.await(
            "the forwarded port",
            () -> node.rig.attempt(answer + "; cat ../forward.log").output,
            said -> !said.contains("status 000") || said.contains("error: ")),
        "status 200");
    node.type("kill $(<../forward.pid)");
    assertNotEquals(200, nobody.call(1, "GET", "/notebook", null).statusCode());
    logIn();
    check(3);
  }

  @Test
  public void withoutAFileOfLoginsThereIsAnAdministratorWhosePasswordStays() throws Exception {
    purge();
    try {
      String said = node.type("helm install zeppelin " + CHART + " --set image=$IMAGE");
      String print = said.lines().filter(line -> line.contains("kubectl")).findFirst().get();
      String password = node.type(print);
      node.awaitReady(3);
      ZeppelinClient nobody = node.client("");
      assertNotEquals(200, nobody.call(1, "GET", "/notebook", null).statusCode());
      String login =
          "kubectl exec zeppelin-1 -- wget --no-proxy -qO- localhost:8080/api/login"
              + " --post-data 'userName=admin&password=";
      assertHas(node.type(login + password + "'"), "\"principal\":\"admin\"");
      assertNotEquals(0, node.rig.attempt(login + "wrong'").status);
      node.type(UPGRADE);
      assertEquals(password, node.type(print));

      node.type("kubectl delete secret zeppelin-logins");
      assertHas(node.rig.attempt(UPGRADE).output, "Choose the logins");
    } finally {
      purge();
    }
  }

  @Test
  public void aParagraphIsConfined() throws Exception {
    requireInstallation();
    String secret = node.type("kubectl exec zeppelin-0 -- cat /var/lib/zeppelin-secrets/secret");
    String note = NOTES.values().iterator().next();
    String read =
        "id -u; cat /var/lib/zeppelin-secrets/secret /opt/zeppelin/conf/shiro.ini;"
            + (" grep -raho " + note + " /data /backup; true");

    String said = ann.run(2, "%sample sh " + read).success();

    assertHas(said, "1000");
    String pod = name(ann.manager(1, "sample"));
    String unconfined = node.type("kubectl exec " + pod + " -- sh -c '" + read + "'");
    for (String hidden : List.of(secret, "ann = spring", note)) {
      assertHas(unconfined, hidden);
      assertFalse(said, said.contains(hidden));
    }
  }

  /** No plugin of the rig enforces the policy. */
  @Test
  public void aPolicyLeavesOnlyTheWebPortOpenWhereTheMonitorFindsTheMetrics() throws Exception {
    requireInstallation();
    JsonObject policy = node.policy("zeppelin");
    List<JsonObject> rules = objects(policy, "spec.ingress");
    List<String> servers = KubernetesNode.names(node.servers());
    assertEquals(servers, node.selected(policy, "spec.podSelector"));
    assertEquals(2, rules.size());
    assertEquals(servers, node.selected(objects(rules.get(0), "from").get(0), "podSelector"));
    assertEquals("{\"ports\":[{\"protocol\":\"TCP\",\"port\":8080}]}", rules.get(1).toString());

    JsonObject monitor =
        node.list("/apis/monitoring.coreos.com/v1/namespaces/default/servicemonitors").get(0);
    String selector = KubernetesNode.labels(monitor, "spec.selector").replace("=", "%3D");
    List<JsonObject> services = node.list(CORE + "/services?labelSelector=" + selector);
    assertEquals(1, services.size());
    JsonObject labels = at(services.get(0), "metadata.labels").getAsJsonObject();
    assertEquals("zeppelin", labels.get(text(monitor, "spec.jobLabel")).getAsString());
    JsonObject endpoint = objects(monitor, "spec.endpoints").get(0);
    String proxy = "/services/" + text(services.get(0), "metadata.name") + ":";
    proxy += text(endpoint, "port") + "/proxy" + text(endpoint, "path");
    assertHas(node.call("GET", CORE + proxy, "").body(), "zeppelin_cluster_members");
  }

  @Test
  public void deletedPodFinishesItsParagraphAndEndsWithoutAnError() throws Exception {
    requireInstallation();
    ann.run(1, "%sample echo started").success();
    int server = ann.manager(1, "sample");
    int other = server % 3 + 1;
    ann.await("an eviction within the budget", () -> evict(other).statusCode(), s -> s == 201);
    StartedParagraph running = new StartedParagraph(ann, other, "%sample sleep 8000\necho done");
    ann.awaitText("the run", running::read, "RUNNING");
    JsonObject deleted = node.pod(server);

    node.type("kubectl delete pod --wait=false " + name(server));

    ann.await(
        "the refusal of a second disruption",
        () -> evict(other),
        answer -> answer.statusCode() == 429 && answer.body().contains("disruption budget"));
    assertEquals("done", running.awaitEnd("FINISHED"));
    assertEquals("Succeeded", node.lastPhase(deleted));
    assertDrained(deleted);
    check(3);
    String log = text(ann.get(1, "/cluster/servers/" + id(2) + "/log").getAsJsonObject(), "text");
    assertHas(log, "INFO [");
  }

  /** Only asks whether the API server would do it. */
  private static HttpResponse<String> evict(int server) throws IOException, InterruptedException {
    return node.call(
        "POST",
        CORE + "/pods/" + name(server) + "/eviction?dryRun=All",
        "{'apiVersion':'policy/v1','kind':'Eviction','metadata':{'name':'" + name(server) + "'}}");
  }

  @Test
  public void lostVolumeIsFilledByTheOthers() throws Exception {
    requireInstallation();
    String claim = CORE + "/persistentvolumeclaims/data-zeppelin-0";
    String lost = text(node.send("GET", claim, ""), "spec.volumeName");

    node.type("pod=zeppelin-0\n" + page.blocks("A lost volume").get(0));

    check(3);
    assertNotEquals(lost, text(node.send("GET", claim, ""), "spec.volumeName"));
  }

  /** The release has a namespace of its own, and its pods find no node. */
  @Test
  public void otherReleaseHasItsRightsUpdatesOnlyWhenReadyAndLeavesADeadNode() throws Exception {
    String upgrade = "helm upgrade --install zeppelin " + CHART + " -n other --create-namespace";
    upgrade += " --set image=i,launcher.enabled=true,existingSecret=own,nodeSelector.is=missing";
    node.type("kubectl create namespace other");
    node.send(
        "POST",
        "/apis/networking.k8s.io/v1/namespaces/other/networkpolicies",
        "{'metadata':{'name':'deny-all'},'spec':{'podSelector':{}}}");
    assertHas(node.rig.attempt(upgrade).output, "deny-all", "set openWebPort=false");
    upgrade += ",openWebPort=false";
    node.type(upgrade);
    String policy = node.type("kubectl get networkpolicy zeppelin -n other -o jsonpath={.spec}");
    assertTrue(policy, policy.contains("\"from\"") && !policy.contains("\"ports\""));
    String other = "/api/v1/namespaces/other";
    assertEquals(404, node.call("GET", other + "/secrets/zeppelin-members", "").statusCode());
    String launcher = " --as=system:serviceaccount:other:zeppelin";
    assertHas(node.type("kubectl auth can-i create pods -n other" + launcher), "yes");
    for (String right : List.of("get secrets -n other", "create pods")) {
      assertEquals("no\n", node.rig.attempt("kubectl auth can-i " + right + launcher).output);
    }
    String plain = "kubectl auth can-i create pods --as=system:serviceaccount:default:zeppelin";
    assertEquals("no\n", node.rig.attempt(plain).output);

    String pods = other + "/pods/";
    node.await("three pods", () -> node.list(other + "/pods"), all -> all.size() == 3);
    for (String ready : List.of("zeppelin-1", "zeppelin-2")) {
      node.send(
          "PATCH",
          pods + ready + "/status",
          "{'status':{'phase':'Running','conditions':[{'type':'Ready','status':'True'}]}}");
    }
    String last = uid(node.send("GET", pods + "zeppelin-2", ""));
    String change = upgrade + ",drainSeconds=5";
    assertHas(node.rig.attempt(change).output, "zeppelin-0 is not ready");
    // What restarts no pod is not refused.
    node.type(upgrade + ",replicas=4");
    node.type("kubectl annotate pod -n other zeppelin-0 zeppelin-cluster/update-anyway=true");
    node.type(change);
    awaitSuccessor(pods + "zeppelin-2", last);

    node.send("POST", "/api/v1/nodes", "{'metadata':{'name':'dead'}}");
    String stranded = uid(node.send("GET", pods + "zeppelin-2", ""));
    node.send(
        "POST",
        pods + "zeppelin-2/binding",
        "{'metadata':{'name':'zeppelin-2'},'target':{'kind':'Node','name':'dead'}}");
    node.type("node=dead\n" + page.blocks("Nodes").get(1));
    awaitSuccessor(pods + "zeppelin-2", stranded);
    node.type("helm uninstall zeppelin -n other; kubectl delete node dead");
  }

  private static void awaitSuccessor(String pod, String former) throws Exception {
    node.await("a new " + pod, () -> uid(node.send("GET", pod, "")), now -> !now.equals(former));
  }

  @Test
  public void restoreBringsBackARemovedNote() throws Exception {
    requireInstallation();
    String removed = NOTES.keySet().iterator().next();
    // The first of these backups can have begun before the last note was saved.
    int written = backups();
    node.await("two scheduled backups", KubernetesIT::backups, now -> now >= written + 2);
    node.type(page.blocks("Volumes and backups").get(0));
    ann.delete(1, "/notebook/" + removed);
    String later = ann.note(2, "later");
    List<String> steps = page.blocks("Restore all notes");

    node.type(steps.get(0));
    String said = node.rig.attempt(steps.get(1)).output;
    Matcher newest = Pattern.compile("/tmp/backup/\\S+/[12]\\b").matcher(said);
    assertTrue(said, newest.find());
    node.type(CLI + "backup=" + newest.group() + "\n" + steps.get(2));

    logIn();
    check(3);
    assertFalse(ann.notePaths(3).containsKey(later));
  }

  private static int backups() throws IOException, InterruptedException {
    return node.log(node.pod(1)).split("Scheduled backup written", -1).length;
  }

  @Test
  public void scalingRemovesServersBeforeTheyStopAndKeepsTheMajority() throws Exception {
    requireInstallation();
    List<String> staying = uids(2);
    node.type(page.blocks("Scaling").get(0));
    passOnTheMembers();
    check(5);
    ann.lead(5);
    List<JsonObject> surplus = node.servers().subList(3, 5);

    node.type(UPGRADE + "--set replicas=3");

    for (JsonObject pod : surplus) {
      String log = awaitLog(pod, "waits until the leader removes it|Server can be stopped");
      String name = text(pod, "metadata.name");
      boolean votes =
          ann.await("the members", () -> ann.servers(1), any -> true).stream()
              .anyMatch(it -> text(it, "id").startsWith(name) && text(it, "role").equals("voter"));
      assertFalse("a voter stops", votes && log.contains("Server can be stopped"));
    }
    passOnTheMembers();
    node.await(
        "three members",
        () -> ann.servers(1),
        all -> {
          all.forEach(it -> assertNotEquals(it.toString(), "OFFLINE", text(it, "state")));
          return all.size() == 3;
        });
    for (JsonObject pod : surplus) {
      assertEquals("Succeeded", node.lastPhase(pod));
    }
    check(3);

    node.type(UPGRADE + "--set replicas=4");
    passOnTheMembers();
    node.awaitReady(4);
    assertHas(node.log(node.pod(4)), "its data were moved to /data/server.removed-");
    node.type("kubectl exec zeppelin-3 -- sh -c 'ls /data/server.removed-*/member'");
    checkNotes(4);
    assertEquals(staying, uids(2));
    scaleFromFourToOneByHand();
  }

  /** The first three pods vote, so the second and the third must not both stop. */
  private static void scaleFromFourToOneByHand() throws Exception {
    List<JsonObject> surplus = node.servers().subList(1, 3);
    node.type("kubectl scale statefulset zeppelin --replicas=1");
    int stopping = 0;
    for (JsonObject pod : surplus) {
      String log = awaitLog(pod, "no majority of the voters would|Server can be stopped");
      stopping += log.contains("Server can be stopped") ? 1 : 0;
    }
    assertTrue("pods that stop: " + stopping, stopping < 2);
    write(1);
    assertEquals(4, ann.servers(1).size());
    node.type(UPGRADE + "--force-conflicts --set replicas=3");
    // Two pods that wait for each other stop only at the end of their grace period.
    installed = false;
  }

  /** A change of a pod makes the kubelet update its files, which it otherwise does each minute. */
  private static void passOnTheMembers() throws IOException, InterruptedException {
    // A pod may be missing at this moment. Its successor starts with the new list.
    node.rig.attempt("kubectl annotate pods --overwrite --all changed=" + UUID.randomUUID());
  }

  /**
   * Helm deletes the Service first, and the pods stop in any order. This is the worst one: the
   * leader goes first, and the others have no idle connection on which they could elect another.
   */
  @Test
  public void uninstallEndsAllPodsAndKeepsTheNotes() throws Exception {
    requireInstallation();
    ann.lead(3);
    node.type("kubectl delete service zeppelin-members");
    String lookup = "getent hosts zeppelin-0.zeppelin-members.default.svc.cluster.local";
    ann.await("the end of the names", () -> node.rig.attempt(lookup).status, status -> status != 0);
    for (int server = 1; server <= 2; server++) {
      closeIdleConnections(server);
    }
    node.kill(node.pod(3));

    node.type("helm uninstall zeppelin");

    ann.await("no pods", () -> KubernetesNode.names(node.servers()), List::isEmpty);
    node.type(installation("helm |kubectl rollout "));
    logIn();
    check(3);
  }

  /**
   * Leaves only the connection on which the server polls the other follower each second. A new one
   * fails, as it does when gRPC has forgotten the address of the name.
   */
  private static void closeIdleConnections(int server) throws Exception {
    String container =
        KubernetesNode.id(objects(node.pod(server), "status.containerStatuses").get(0));
    String peer = text(node.pod(3 - server), "status.podIP") + ":6000";
    node.rig.shAsRoot(
        ("pid=$(ctr -n k8s.io tasks list | awk '/^" + container + "/ {print $2}')\n")
            + "nsenter -t $pid -n iptables -I OUTPUT -p tcp --syn --dport 6000 -j DROP\n"
            + ("nsenter -t $pid -n ss -HOtin state established dst " + peer + " |\n")
            + "  sed -En 's/^[0-9 ]+\\S+:([0-9]+) .* lastsnd:([0-9]+).*/\\2 \\1/p' | sort -n |\n"
            + "  awk '$1 > 1500 {print $2}' | xargs -rI PORT nsenter -t $pid -n ss -Kt sport PORT");
  }

  @Test
  public void upgradeFromTheLastReleaseKeepsVolumesAndLogins() throws Exception {
    purge();
    Path files = folder.getRoot().toPath().resolve("old.tar");
    String repository = Released.ROOT.toString();
    Shell.run("git", "-C", repository, "archive", "-o" + files, Released.LAST, "conf", "dev");
    node.rig.copy(files, "../old.tar");
    node.type("cd ..; mkdir -p old/lib; tar -xf old.tar -C old; mv old/dev old/bin");
    node.rig.copy(Path.of(Released.jar(Released.LAST)), "../old/lib/zeppelin-cluster-last.jar");
    node.type(
        "cp shiro.ini ../old; cd ../old; IMAGE=zeppelin-cluster:old\n"
            + installation("docker |kubectl (create|rollout) |helm "));
    logIn();
    check(3);
    String secret = "kubectl get secret zeppelin-members -o jsonpath='{.data.secret}'";
    String formerSecret = node.type(secret);
    List<JsonObject> former = node.servers();

    String upgrade = ManualPage.read("docs/upgrade.md").blocks("In Kubernetes").get(0);
    String limit = "settings.zeppelin\\\\.interpreter\\\\.output\\\\.limit=204800";
    node.type(upgrade.replace("--set ", "--set " + limit + " --set "));

    check(3);
    for (JsonObject pod : former) {
      assertDrained(pod);
    }
    assertEquals(formerSecret, node.type(secret));
    assertHas(ann.get(1, "/configurations/all"), "output.limit\":\"204800\"");
    ann.awaitText(
        "the new format",
        () -> node.log(node.pod(1)) + node.log(node.pod(2)) + node.log(node.pod(3)),
        "Raise the format of the metadata");
    // The only login was before the upgrade.
    String audit = page.blocks("Audit log").get(0).replace(" tail ", " cat ");
    assertHas(node.type(audit), "\"action\":\"login\"");
  }

  /** The lines of the page's installation that begin with this pattern. */
  private static String installation(String begin) {
    return page.blocks("Install")
        .get(0)
        .lines()
        .filter(line -> line.matches("(" + begin + ").*"))
        .collect(Collectors.joining("\n"));
  }

  private static void purge() throws IOException, InterruptedException {
    installed = false;
    NOTES.clear();
    node.purge();
    node.type("kubectl delete secret logins --ignore-not-found");
  }

  private static void requireInstallation() throws IOException, InterruptedException {
    if (!installed) {
      purge();
      node.type(installation("kubectl create |helm "));
      logIn();
      check(3);
    }
  }

  /** The login on server 1 is valid on all. */
  private static void logIn() throws IOException, InterruptedException {
    node.awaitReady(3);
    ann = node.client(node.client("").logIn(1, "ann", "spring").get(1));
    installed = true;
  }

  /** Like {@link #checkNotes}, and no container has been restarted. */
  private static void check(int servers) throws IOException, InterruptedException {
    checkNotes(servers);
    for (JsonObject pod : node.servers()) {
      assertEquals(text(pod, "metadata.name") + " restarts", 0, KubernetesNode.restarts(pod));
    }
  }

  /** Waits for the pods and the members, reads all notes at each server, and adds a note. */
  private static void checkNotes(int servers) throws IOException, InterruptedException {
    node.awaitReady(servers);
    List<String> ids =
        IntStream.rangeClosed(1, servers).mapToObj(KubernetesIT::id).collect(Collectors.toList());
    int voters = servers % 2 == 1 ? servers : servers - 1;
    node.await(
        servers + " members with all notes",
        () -> ann.servers(1),
        all ->
            all.stream().map(s -> text(s, "id")).collect(Collectors.toList()).equals(ids)
                && all.stream().allMatch(s -> text(s, "state").equals("ONLINE"))
                && all.stream().filter(s -> text(s, "role").equals("voter")).count() == voters
                && all.stream().allMatch(s -> text(s, "notes.complete").equals("true")));
    ann.await("the Service of the users", KubernetesIT::served, pods -> pods == servers);
    for (int server = 1; server <= servers; server++) {
      for (Map.Entry<String, String> note : NOTES.entrySet()) {
        JsonObject read = ann.get(server, "/notebook/" + note.getKey()).getAsJsonObject();
        assertEquals(note.getValue(), text(objects(read, "paragraphs").get(0), "text"));
      }
    }
    write(servers);
  }

  private static void write(int server) throws IOException, InterruptedException {
    String text = UUID.randomUUID().toString();
    NOTES.put(ann.note(server, "note" + System.nanoTime(), text), text);
  }

  /** The number of pods to which the Service of the users sends requests. */
  private static long served() throws IOException, InterruptedException {
    String slices = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
    return node.list(slices + "?labelSelector=kubernetes.io/service-name%3Dzeppelin").stream()
        .flatMap(slice -> objects(slice, "endpoints").stream())
        .filter(endpoint -> text(endpoint, "conditions.ready").equals("true"))
        .count();
  }

  private static void assertDrained(JsonObject pod) throws IOException {
    String log = node.log(pod);
    int drained = log.indexOf("Drain started");
    int released = log.indexOf("Server can be stopped");
    assertTrue(
        log,
        0 <= drained && drained < released && released < log.indexOf("Server leaves the cluster"));
  }

  /** Waits until the log has the pattern, and returns the log. */
  private static String awaitLog(JsonObject pod, String pattern) throws Exception {
    Pattern wanted = Pattern.compile(pattern);
    node.await(
        "'" + pattern + "' of " + text(pod, "metadata.name"),
        () -> wanted.matcher(node.log(pod)).find(),
        found -> found);
    return node.log(pod);
  }

  private static List<String> uids(int servers) throws IOException, InterruptedException {
    return node.servers().stream()
        .limit(servers)
        .map(KubernetesNode::uid)
        .collect(Collectors.toList());
  }

  private static String id(int server) {
    return name(server) + ".zeppelin-members.default.svc:6000";
  }
}
