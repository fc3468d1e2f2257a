// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.ports.FreePorts;

/**
 * The Kubernetes of a {@link Rig}, for the Helm release "zeppelin" in the default namespace. Server
 * 1 is the pod zeppelin-0. JSON in texts has single quotes.
 */
final class KubernetesNode implements AutoCloseable {

  static final String CORE = "/api/v1/namespaces/default";
  static final String CHART = "conf/helm/zeppelin-cluster";
  static final String IMAGE = "zeppelin-cluster:new";

  /** Begins the names of the Services through which the test reaches each server. */
  static final String ENTRANCE = "entrance-";

  private static final int MAX_SERVERS = 5;
  private static final long START_SECONDS = 180;
  private static final long POLL_MILLIS = 500;

  final Rig rig;
  private final Caller http = Caller.http1();
  private final int apiPort = FreePorts.one();
  private final int firstPort;

  KubernetesNode() throws IOException, InterruptedException {
    rig = Rig.kubernetes();
    rig.export("IMAGE", IMAGE);
    rig.sh(
        "kubectl proxy &>../proxy.log &\n"
            + "kubectl get pods --watch"
            + " -o jsonpath='{.metadata.uid} {.status.phase}{\"\\n\"}' &>../phases &");
    rig.forward("127.0.0.1", apiPort, "127.0.0.1:8001");
    await("the API server", () -> list(CORE + "/pods"), any -> true);
    List<String> addresses = new ArrayList<>();
    for (int server = 1; server <= MAX_SERVERS; server++) {
      String service =
          ("{'metadata':{'name':'" + ENTRANCE + server + "'},")
              + "'spec':{'publishNotReadyAddresses':true,'ports':[{'port':8080}],"
              + ("'selector':{'statefulset.kubernetes.io/pod-name':'" + name(server) + "'}}}");
      addresses.add(text(send("POST", CORE + "/services", service), "spec.clusterIP") + ":8080");
    }
    firstPort = rig.cluster(addresses).port;
  }

  /**
   * Writes the values that {@link #type} gives to an installation, so that it fits a small machine.
   */
  void writeValues(Map<String, Object> further, Unusual... exceptions)
      throws IOException, InterruptedException {
    Map<String, String> settings = new HashMap<>();
    for (Unusual exception : exceptions) {
      exception.settings.forEach(it -> settings.put(it.split("=", -1)[0], it.split("=", -1)[1]));
    }
    // All servers share this machine, so there is no less busy one to wait for.
    settings.put("zeppelin.cluster.placement.threshold.cpu", "1");
    settings.put("zeppelin.cluster.placement.threshold.memory", "1");
    Map<String, Object> values = new HashMap<>(further);
    values.put("settings", settings);
    values.put("resources", Map.of("requests", Map.of("cpu", "100m", "memory", "512Mi")));
    values.put(
        "env",
        List.of(
            Map.of("name", "ZEPPELIN_MEM", "value", "-Xmx512m"),
            Map.of("name", "JAVA_OPTS", "value", RealCluster.FAST_START)));
    rig.write("../values.json", new Gson().toJson(values));
  }

  /** Runs commands of the manual. The rig has no registry. */
  String type(String commands) throws IOException, InterruptedException {
    return rig.sh(
        commands
            .replace("docker push ", "give-to-node ")
            .replace("helm install ", "helm install --values ../values.json "));
  }

  /** Removes the release with its volumes at once, whatever state it is in. */
  void purge() throws IOException, InterruptedException {
    rig.sh(
        "helm uninstall zeppelin --ignore-not-found\n"
            + "kubectl delete statefulset --all; kubectl delete pods --all --wait=false");
    for (JsonObject pod : list(CORE + "/pods")) {
      kill(pod);
    }
    rig.sh("kubectl delete pods --all --force --grace-period=0; kubectl delete pvc --all");
  }

  /** Ends all processes of the pod with SIGKILL. */
  void kill(JsonObject pod) throws IOException, InterruptedException {
    for (JsonObject container : objects(pod, "status.containerStatuses")) {
      // It may have ended already.
      rig.attempt("ctr --namespace k8s.io tasks kill --all --signal KILL " + id(container));
    }
  }

  /** The id that containerd has for the status of a container. */
  static String id(JsonObject container) {
    return text(container, "containerID").replace("containerd://", "");
  }

  /** A client for all servers. Its user has this cookie, or none if it is empty. */
  ZeppelinClient client(String cookie) {
    Map<Integer, String> cookies = new HashMap<>();
    for (int server = 1; server <= MAX_SERVERS && !cookie.isEmpty(); server++) {
      cookies.put(server, cookie);
    }
    return new ZeppelinClient(firstPort, cookies, () -> "");
  }

  static String name(int server) {
    return "zeppelin-" + (server - 1);
  }

  JsonObject pod(int server) throws IOException, InterruptedException {
    return send("GET", CORE + "/pods/" + name(server), "");
  }

  static String uid(JsonObject pod) {
    return text(pod, "metadata.uid");
  }

  /** The pods with these labels, as in {@code kubectl --selector}. */
  List<JsonObject> pods(String selector) throws IOException, InterruptedException {
    return list(CORE + "/pods?labelSelector=" + selector.replace("=", "%3D"));
  }

  List<JsonObject> servers() throws IOException, InterruptedException {
    return pods("app.kubernetes.io/instance=zeppelin");
  }

  /** Waits until exactly this number of servers has a pod, and all are ready. */
  void awaitReady(int servers) throws IOException, InterruptedException {
    await(
        servers + " ready pods",
        () -> servers().stream().map(KubernetesNode::state).collect(Collectors.toList()),
        states -> states.size() == servers && states.stream().allMatch("True"::equals));
    for (int server = 1; server <= servers; server++) {
      client("").awaitReadiness(server, 200, "");
    }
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

  static int restarts(JsonObject pod) {
    return objects(pod, "status.containerStatuses").stream()
        .mapToInt(container -> container.get("restartCount").getAsInt())
        .sum();
  }

  /** The output of all containers that the pod of a server has had, also after its deletion. */
  String log(JsonObject pod) throws IOException {
    Path folder =
        rig.archive()
            .resolve("../../log/kept/default_" + text(pod, "metadata.name") + "_" + uid(pod))
            .resolve("zeppelin");
    StringBuilder all = new StringBuilder();
    for (int start = 0; Files.exists(folder.resolve(start + ".log")); start++) {
      all.append(Files.readString(folder.resolve(start + ".log")));
    }
    return all.toString();
  }

  /** Waits for the end of a pod. For the phase Failed, {@code kubectl get pods} shows "Error". */
  String lastPhase(JsonObject pod) throws IOException, InterruptedException {
    return await(
            "the end of " + text(pod, "metadata.name"),
            () ->
                Files.readAllLines(rig.archive().resolveSibling("phases")).stream()
                    .filter(line -> line.matches(uid(pod) + " (Succeeded|Failed)"))
                    .findFirst()
                    .orElse(""),
            line -> !line.isEmpty())
        .split(" ", -1)[1];
  }

  /** The names of the pods that a label selector in an object of the API selects. */
  List<String> selected(JsonObject object, String path) throws IOException, InterruptedException {
    return names(pods(labels(object, path)));
  }

  /** A label selector of an object, as for {@link #pods}. */
  static String labels(JsonObject object, String path) {
    return at(object, path + ".matchLabels").getAsJsonObject().entrySet().stream()
        .map(label -> label.getKey() + "=" + label.getValue().getAsString())
        .collect(Collectors.joining(","));
  }

  static List<String> names(List<JsonObject> objects) {
    return objects.stream().map(it -> text(it, "metadata.name")).collect(Collectors.toList());
  }

  JsonObject policy(String name) throws IOException, InterruptedException {
    return send("GET", "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/" + name, "");
  }

  /** Waits long enough for the start of pods. */
  <T> T await(String what, ZeppelinClient.Question<T> question, Predicate<T> fits)
      throws IOException, InterruptedException {
    return client("").await(what, START_SECONDS, POLL_MILLIS, question, fits);
  }

  @Override
  public void close() throws IOException {
    rig.close();
  }

  /** Returns the response, also if it is an error. PATCH is a strategic merge. */
  HttpResponse<String> call(String method, String path, String json)
      throws IOException, InterruptedException {
    String type = method.equals("PATCH") ? "strategic-merge-patch+json" : "json";
    String url = "http://127.0.0.1:" + apiPort + path;
    return http.send(method, url, "application/" + type, json.replace('\'', '"'), 30);
  }

  /** Like {@link #call}, but fails for an error. */
  JsonObject send(String method, String path, String json)
      throws IOException, InterruptedException {
    HttpResponse<String> response = call(method, path, json);
    if (response.statusCode() / 100 != 2) {
      throw new IOException(method + " " + path + ": " + response.body());
    }
    return new Gson().fromJson(response.body(), JsonObject.class);
  }

  List<JsonObject> list(String path) throws IOException, InterruptedException {
    return objects(send("GET", path, ""), "items");
  }

  /** The value at a path such as {@code metadata.name}; null if there is none. */
  static JsonElement at(JsonObject object, String path) {
    JsonElement found = object;
    for (String name : path.split("\\.")) {
      found = found == null || found.isJsonNull() ? null : found.getAsJsonObject().get(name);
    }
    return found == null || found.isJsonNull() ? null : found;
  }

  /** Empty if there is no such value. */
  static String text(JsonObject object, String path) {
    JsonElement found = at(object, path);
    return found == null ? "" : found.getAsString();
  }

  /** Empty if there is no such list. */
  static List<JsonObject> objects(JsonObject object, String path) {
    List<JsonObject> objects = new ArrayList<>();
    JsonElement found = at(object, path);
    if (found != null) {
      found.getAsJsonArray().forEach(each -> objects.add(each.getAsJsonObject()));
    }
    return objects;
  }
}
