// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.ControlPlane.at;
import static org.apache.zeppelin.clustering.real.ControlPlane.objects;
import static org.apache.zeppelin.clustering.real.ControlPlane.text;
import static org.apache.zeppelin.clustering.real.Kubelet.CORE;
import static org.apache.zeppelin.clustering.real.Kubelet.NAMESPACE;
import static org.apache.zeppelin.clustering.real.Turns.inTurn;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URL;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.client.Caller;

/**
 * Installs the chart into a {@link ControlPlane}, and takes one cluster with logins through its
 * life. Each step ends with a check of the members and of all notes, and writes another note.
 * Server 1 is the pod zeppelin-0.
 */
final class KubernetesScenario {

  private static final String SUFFIX = ".zeppelin-members." + NAMESPACE + ".svc";

  private final Path dir;
  private final ControlPlane api;
  private final Kubelet kubelet;
  private final long beganNanos = System.nanoTime();

  /** The text of each note, by id. */
  private final Map<String, String> notes = new LinkedHashMap<>();

  private final Map<String, String> settings = new TreeMap<>();
  private ZeppelinClient user;
  private String identity;
  private List<String> expectedRestarts = List.of();

  private KubernetesScenario(Path dir) throws IOException {
    this.dir = dir;
    api = new ControlPlane(Files.createDirectory(dir.resolve("control-plane")));
    kubelet = new Kubelet(api, dir);
    user = kubelet.client(Map.of());
  }

  public static void main(String[] arguments) {
    runAndExit(() -> new KubernetesScenario(Path.of(arguments[0])).run());
  }

  /** Ends with status 1 after a failure, and when the JVM that has started it ends. */
  static void runAndExit(Turns.Step scenario) {
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> {
          failure.printStackTrace(System.out);
          Runtime.getRuntime().halt(1);
        });
    new Thread(KubernetesScenario::endWithInput).start();
    try {
      scenario.run();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void endWithInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    Runtime.getRuntime().halt(1);
  }

  private void run() throws IOException, InterruptedException {
    inTurn(this::prepare);
    inTurn(this::firstStart);
    launcherHasItsRightsAndReachesItsServer();
    monitorFindsTheMetrics();
    inTurn(this::rollingUpdate);
    logIsReadableAndAuditLogOutlivesItsPod();
    inTurn(this::deletedPod);
    inTurn(this::lostVolume);
    inTurn(this::threeToFive);
    fiveToThree();
    inTurn(this::removedServersReturn);
    inTurn(this::scalingByHandKeepsTheMajority);
    backupHasTheNotes();
  }

  private void prepare() throws IOException, InterruptedException {
    kubelet.prepare();
    api.start(user);
    kubectl("create", "namespace", NAMESPACE);
    kubectl("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce=restricted");
    // Of the Prometheus Operator, there is only the name of its resource.
    api.send(
        "POST",
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        "{'metadata':{'name':'servicemonitors.monitoring.coreos.com'},'spec':{"
            + "'group':'monitoring.coreos.com','scope':'Namespaced',"
            + "'names':{'plural':'servicemonitors','kind':'ServiceMonitor'},"
            + "'versions':[{'name':'v1','served':true,'storage':true,'schema':{"
            + "'openAPIV3Schema':{'type':'object','x-kubernetes-preserve-unknown-fields':true}}}]}}");
    Path shiro =
        Files.writeString(
            dir.resolve("shiro.ini"),
            "[users]\nann = spring, admin\n"
                + Files.readString(KubernetesIT.REPOSITORY.resolve("conf/shiro-cluster.ini"))
                + "[roles]\nadmin = *\n[urls]\n/** = authc\n");
    kubectl("create", "secret", "generic", "logins", "--from-file=" + shiro);
    for (String setting : Unusual.LONG_ELECTIONS.settings) {
      settings.put(setting.split("=")[0], setting.split("=")[1]);
    }
    // All servers share this machine, so there is no less busy one to wait for.
    settings.put("zeppelin.cluster.placement.threshold.cpu", "1");
    settings.put("zeppelin.cluster.placement.threshold.memory", "1");
    kubelet.start();
    say("control plane");
  }

  private void firstStart() throws IOException, InterruptedException {
    kubelet.hidden = "zeppelin-2";
    upgrade(3);
    for (int server = 1; server <= 2; server++) {
      awaitLog(server, "No answer from: zeppelin-2" + SUFFIX + ":6000. ");
      assertFalse(Files.exists(data(server).resolve("server/member")));
    }
    kubelet.hidden = "";
    awaitPods(3);
    String cookie = user.logIn(1, "ann", "spring").get(1);
    user = kubelet.client(Map.of(1, cookie, 2, cookie, 3, cookie, 4, cookie, 5, cookie));
    check("first start", 3);
  }

  private void launcherHasItsRightsAndReachesItsServer() throws IOException, InterruptedException {
    // No pod of this namespace is played.
    helm(
        "install",
        "spark",
        KubernetesIT.CHART,
        "--namespace=other",
        "--create-namespace",
        "--set=image=zeppelin,launcher.enabled=true,existingSecret=own");
    assertEquals(
        404, api.call("GET", "/api/v1/namespaces/other/secrets/spark-members", "").statusCode());
    String launcher = "--as=system:serviceaccount:other:spark";
    for (String right : List.of("create pods", "watch pods", "delete services", "delete roles")) {
      String[] words = right.split(" ");
      kubectl("auth", "can-i", words[0], words[1], launcher, "--namespace=other");
    }
    // As Zeppelin's template does for Spark. The API server checks that no right is gained.
    kubectl(
        "create",
        "role",
        "driver",
        "--verb=create,get,update,list,delete,watch",
        "--resource=pods,services,configmaps",
        launcher,
        "--namespace=other");
    kubectl(
        "create",
        "rolebinding",
        "driver",
        "--role=driver",
        "--serviceaccount=other:default",
        launcher,
        "--namespace=other");
    assertMayNot("get", "secrets", launcher, "--namespace=other");
    assertMayNot("create", "pods", launcher);
    assertMayNot("create", "pods", "--as=system:serviceaccount:" + NAMESPACE + ":zeppelin");
    for (int server = 1; server <= 3; server++) {
      PlayedPod pod = pod(server);
      // The address that the launcher gives to its pods.
      String name = pod.environment().get("ZEPPELIN_K8S_SERVICE_NAME") + "." + NAMESPACE + ".svc";
      assertTrue(name, Files.readAllLines(kubelet.hosts()).contains(pod.address + " " + name));
      new Socket(pod.address, pod.port("rpc")).close();
    }
  }

  private void assertMayNot(String... arguments) {
    String[] command =
        Stream.concat(Stream.of("auth", "can-i"), Stream.of(arguments)).toArray(String[]::new);
    String said = assertThrows(IOException.class, () -> kubectl(command)).getMessage();
    assertTrue(said, said.endsWith("\nno\n"));
  }

  private void monitorFindsTheMetrics() throws IOException, InterruptedException {
    JsonObject monitor =
        api.list("/apis/monitoring.coreos.com/v1/namespaces/" + NAMESPACE + "/servicemonitors")
            .get(0);
    String selector =
        at(monitor, "spec.selector.matchLabels").getAsJsonObject().entrySet().stream()
            .map(label -> label.getKey() + "%3D" + label.getValue().getAsString())
            .collect(Collectors.joining(","));
    List<JsonObject> services = api.list(CORE + "/services?labelSelector=" + selector);
    assertEquals(1, services.size());
    JsonObject labels = at(services.get(0), "metadata.labels").getAsJsonObject();
    assertEquals("zeppelin", labels.get(text(monitor, "spec.jobLabel")).getAsString());
    JsonObject endpoint = objects(monitor, "spec.endpoints").get(0);
    URL url =
        new URL(
            "http", pod(1).address, pod(1).port(text(endpoint, "port")), text(endpoint, "path"));
    String metrics = Caller.http1().get(url.toString(), 60).body();
    assertTrue(metrics, metrics.contains("zeppelin_cluster_members"));
    say("launcher and monitor");
  }

  private void rollingUpdate() throws IOException, InterruptedException {
    String secret = secret();
    List<PlayedPod> before = pods(3);
    settings.put("zeppelin.interpreter.output.limit", "204800");
    upgrade(3);
    assertEquals(secret, secret());
    for (int server = 3; server >= 1; server--) {
      awaitSuccessor(server, before.get(server - 1));
      assertDrained(before.get(server - 1));
    }
    check("rolling update", 3);
    assertEquals(
        "204800",
        user.get(1, "/configurations/all")
            .getAsJsonObject()
            .get("zeppelin.interpreter.output.limit")
            .getAsString());
  }

  private void logIsReadableAndAuditLogOutlivesItsPod() throws IOException, InterruptedException {
    String log = text(user.get(1, "/cluster/servers/" + id(2) + "/log").getAsJsonObject(), "text");
    assertTrue(log, log.contains("INFO ["));
    // The only login was before the rolling update.
    String audit = Shell.run("sh", "-c", "cat \"$0\"/audit.log*", data(1).toString());
    assertTrue(audit, audit.contains("\"action\":\"login\""));
  }

  private void deletedPod() throws IOException, InterruptedException {
    user.run(1, "%sample echo started").success();
    int server = user.numberOf(1, text(user.process(1, "sample"), "server"));
    int other = server % 3 + 1;
    user.await("an eviction within the budget", () -> evict(other).statusCode(), s -> s == 201);
    String note = user.note(other, "running");
    String paragraph = user.paragraph(other, note, "%sample sleep 5000\necho done");
    user.start(other, note, paragraph);
    awaitStatus(other, note, paragraph, "RUNNING");
    PlayedPod deleted = pod(server);
    kubectl("delete", "pod", deleted.name, "--wait=false");
    user.await(
        "the refusal of a second disruption",
        () -> evict(other),
        answer -> answer.statusCode() == 429 && answer.body().contains("disruption budget"));
    awaitSuccessor(server, deleted);
    assertDrained(deleted);
    check("deleted pod", 3);
    awaitStatus(other, note, paragraph, "FINISHED");
  }

  /** Only asks whether the API server would do it. */
  private HttpResponse<String> evict(int server) throws IOException, InterruptedException {
    String name = pod(server).name;
    return api.call(
        "POST",
        CORE + "/pods/" + name + "/eviction?dryRun=All",
        "{'apiVersion':'policy/v1','kind':'Eviction','metadata':{'name':'" + name + "'}}");
  }

  private void lostVolume() throws IOException, InterruptedException {
    Path volume = data(1);
    PlayedPod lost = pod(1);
    kubectl("delete", "pvc", "data-zeppelin-0", "--wait=false");
    kubectl("delete", "pod", lost.name, "--force", "--grace-period=0", "--wait=false");
    awaitSuccessor(1, lost);
    assertNotEquals(volume, data(1));
    check("lost volume", 3);
  }

  private void threeToFive() throws IOException, InterruptedException {
    List<PlayedPod> before = pods(3);
    kubectl("scale", "statefulset", "zeppelin", "--replicas=4");
    awaitLog(4, "waits to be added");
    user.awaitText(
        "the name of the unlisted pod",
        () -> Files.readString(kubelet.hosts()),
        "zeppelin-3" + SUFFIX);
    // The leader adds before it removes. So its refusal shows that it has passed over the new pod.
    String refusal = "Members do not follow their file, retrying reasons=[Server " + id(3);
    assertFalse(logs(before).contains(refusal));
    Map<String, String> list = Map.of("members", String.join("\n", ids(2)));
    kubectl("patch", "configmap", "zeppelin", "--patch=" + new Gson().toJson(Map.of("data", list)));
    user.await(
        "the refusal to remove a server in use", () -> logs(before).contains(refusal), is -> is);
    assertEquals(ids(3), members());
    upgrade(5, "--force-conflicts");
    check("three to five", 5);
    assertEquals(before, pods(3));
  }

  private void fiveToThree() throws IOException, InterruptedException {
    List<PlayedPod> before = pods(5);
    user.post(1, "/cluster/leader", Map.of("server", id(5)));
    kubelet.staleFiles = true;
    upgrade(3);
    awaitPods(3);
    assertDrained(before.get(3));
    assertDrained(before.get(4));
    assertEquals("the stop removes no member", ids(5), members());
    kubelet.staleFiles = false;
    check("five to three", 3);
    assertEquals(before.subList(0, 3), pods(3));
  }

  private void removedServersReturn() throws IOException, InterruptedException {
    expectedRestarts = List.of("zeppelin-3", "zeppelin-4");
    upgrade(5);
    awaitLog(4, "its data were moved to /data/server.removed-");
    check("five again", 5);
    for (int server = 4; server <= 5; server++) {
      String[] kept = data(server).toFile().list((in, name) -> name.startsWith("server.removed-"));
      assertEquals(1, kept.length);
      assertTrue(Files.exists(data(server).resolve(kept[0]).resolve("member")));
    }
  }

  /** Three of five pods are to stop. At least one of them has to wait until members are removed. */
  private void scalingByHandKeepsTheMajority() throws IOException, InterruptedException {
    List<PlayedPod> before = pods(5);
    user.post(1, "/cluster/leader", Map.of("server", id(5)));
    kubectl("scale", "statefulset", "zeppelin", "--replicas=2");
    for (PlayedPod pod : before.subList(2, 5)) {
      user.await(
          "the drain of " + pod.name,
          pod::log,
          log -> log.matches("(?s).*(no majority of the voters would|Server can be stopped).*"));
    }
    long stopping = 0;
    for (PlayedPod pod : before.subList(2, 5)) {
      stopping += pod.log().contains("Server can be stopped") ? 1 : 0;
    }
    assertTrue("pods that stop: " + stopping, stopping < 3);
    write("scaled by hand", 1);
    assertEquals(ids(5), members());
    upgrade(3, "--force-conflicts");
    awaitSuccessor(3, before.get(2));
    check("three after scaling by hand", 3);
  }

  private void backupHasTheNotes() throws IOException, InterruptedException {
    Path backups = kubelet.volume("backup-zeppelin-1").orElseThrow();
    String first = notes.keySet().iterator().next();
    user.await(
        "a scheduled backup",
        () -> files(backups, "[^/]+/[12]/notebook/.*_" + first + "\\.zpln"),
        found -> !found.isEmpty());
    awaitLog(2, "Scheduled backup written");
    say("backup");
  }

  /** Waits for the pods and the members, reads all notes at each server, and adds a note. */
  private void check(String step, int servers) throws IOException, InterruptedException {
    awaitPods(servers);
    user.await(
        step + ": " + servers + " voters with all notes",
        () -> user.servers(1),
        all ->
            all.stream().map(s -> text(s, "id")).collect(Collectors.toList()).equals(ids(servers))
                && all.stream().allMatch(s -> text(s, "state").equals("ONLINE"))
                && all.stream().allMatch(s -> text(s, "role").equals("voter"))
                && all.stream().allMatch(s -> text(s, "notes.complete").equals("true")));
    user.await(step + ": the Service of the users", this::served, names -> names.size() == servers);
    for (int server = 1; server <= servers; server++) {
      String own = Files.readString(data(server).resolve("server/raft/identity"));
      identity = identity == null ? own : identity;
      assertEquals(step + ": identity of server " + server, identity, own);
      for (Map.Entry<String, String> note : notes.entrySet()) {
        JsonObject read = user.get(server, "/notebook/" + note.getKey()).getAsJsonObject();
        assertEquals(note.getValue(), text(objects(read, "paragraphs").get(0), "text"));
      }
    }
    write(step, servers);
    assertEquals(List.of(), kubelet.faults);
    assertEquals(
        step + ": restarts of containers",
        expectedRestarts,
        kubelet.restarts.stream().sorted().collect(Collectors.toList()));
    say(step);
  }

  private void write(String step, int server) throws IOException, InterruptedException {
    notes.put(user.note(server, step, "after " + step), "after " + step);
  }

  /** The pods to which the Service of the users sends requests. */
  private Set<String> served() throws IOException, InterruptedException {
    return api
        .list(Kubelet.SLICES + "?labelSelector=kubernetes.io/service-name%3Dzeppelin")
        .stream()
        .flatMap(slice -> objects(slice, "endpoints").stream())
        .filter(endpoint -> text(endpoint, "conditions.ready").equals("true"))
        .map(endpoint -> text(endpoint, "targetRef.name"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String logs(List<PlayedPod> pods) throws IOException {
    StringBuilder all = new StringBuilder();
    for (PlayedPod pod : pods) {
      all.append(pod.log());
    }
    return all.toString();
  }

  private static void assertDrained(PlayedPod pod) throws IOException {
    String log = pod.log();
    int drained = log.indexOf("Drain started");
    int released = log.indexOf("Server can be stopped");
    assertTrue(
        log,
        0 <= drained && drained < released && released < log.indexOf("Server leaves the cluster"));
  }

  private void awaitPods(int pods) throws IOException, InterruptedException {
    user.await(
        pods + " ready pods",
        () ->
            api.list(CORE + "/pods").stream()
                .map(KubernetesScenario::state)
                .collect(Collectors.toList()),
        states -> states.size() == pods && states.stream().allMatch("True"::equals));
  }

  private static String state(JsonObject pod) {
    return at(pod, "metadata.deletionTimestamp") != null
        ? "deleted"
        : objects(pod, "status.conditions").stream()
            .filter(condition -> text(condition, "type").equals("Ready"))
            .map(condition -> text(condition, "status"))
            .findAny()
            .orElse("pending");
  }

  private void awaitSuccessor(int server, PlayedPod former)
      throws IOException, InterruptedException {
    user.await(
        "a new pod " + former.name, () -> pod(server).address, now -> !now.equals(former.address));
  }

  private void awaitLog(int server, String line) throws IOException, InterruptedException {
    user.await(
        "'" + line + "' of server " + server,
        () -> pod(server).log().contains(line),
        found -> found);
  }

  private void awaitStatus(int server, String note, String paragraph, String status)
      throws IOException, InterruptedException {
    user.await(
        status, () -> text(user.paragraphOf(server, note, paragraph), "status"), status::equals);
  }

  private void upgrade(int replicas, String... options) throws IOException, InterruptedException {
    Map<String, Object> values = new HashMap<>();
    values.put("image", "zeppelin");
    values.put("shiroSecret", "logins");
    values.put("settings", settings);
    values.put("backup", Map.of("intervalSeconds", 30));
    values.put("audit", Map.of("enabled", true));
    values.put("serviceMonitor", Map.of("enabled", true));
    values.put(
        "env",
        List.of(
            Map.of("name", "ZEPPELIN_MEM", "value", "-Xmx512m"),
            Map.of("name", "JAVA_OPTS", "value", RealCluster.FAST_START),
            Map.of("name", "ZEPPELIN_INTP_JAVA_OPTS", "value", RealCluster.FAST_START)));
    Path file = Files.writeString(dir.resolve("values.json"), new Gson().toJson(values));
    List<String> command = new ArrayList<>(List.of("upgrade", "--install", "zeppelin"));
    command.addAll(List.of(KubernetesIT.CHART, "--values=" + file, "--set=replicas=" + replicas));
    command.addAll(List.of(options));
    helm(command.toArray(new String[0]));
  }

  private void helm(String... arguments) throws IOException, InterruptedException {
    api.run("helm", inNamespace(arguments));
  }

  private void kubectl(String... arguments) throws IOException, InterruptedException {
    api.run("kubectl", inNamespace(arguments));
  }

  /** A later option replaces the namespace. */
  private static String[] inNamespace(String... arguments) {
    return Stream.concat(Stream.of("--namespace=" + NAMESPACE), Stream.of(arguments))
        .toArray(String[]::new);
  }

  private String secret() throws IOException, InterruptedException {
    return at(api.send("GET", CORE + "/secrets/zeppelin-members", ""), "data.secret").getAsString();
  }

  private List<String> members() throws IOException, InterruptedException {
    return user.servers(1).stream().map(server -> text(server, "id")).collect(Collectors.toList());
  }

  private static String id(int server) {
    return "zeppelin-" + (server - 1) + SUFFIX + ":6000";
  }

  private static List<String> ids(int servers) {
    return IntStream.rangeClosed(1, servers)
        .mapToObj(KubernetesScenario::id)
        .collect(Collectors.toList());
  }

  private PlayedPod pod(int server) throws IOException {
    return kubelet.pod("zeppelin-" + (server - 1));
  }

  private List<PlayedPod> pods(int servers) throws IOException {
    List<PlayedPod> pods = new ArrayList<>();
    for (int server = 1; server <= servers; server++) {
      pods.add(pod(server));
    }
    return pods;
  }

  private Path data(int server) throws IOException, InterruptedException {
    return kubelet.volume("data-zeppelin-" + (server - 1)).orElseThrow();
  }

  /** The files whose path below the directory matches. */
  private static List<Path> files(Path top, String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(top)) {
      return all.filter(file -> top.relativize(file).toString().matches(pattern))
          .collect(Collectors.toList());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void say(String step) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
    System.out.println(seconds + " s: " + step);
  }
}
