// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.ControlPlane.at;
import static org.apache.zeppelin.clustering.real.ControlPlane.objects;
import static org.apache.zeppelin.clustering.real.ControlPlane.text;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.chaos.Shell;

/**
 * Stands in for the scheduler, the kubelet, the volumes and DNS of one node. Plays each pod of one
 * namespace as a {@link PlayedPod} or an {@link InterpreterPod}, with an address that no pod had
 * before.
 */
final class Kubelet {

  static final String NAMESPACE = "notebooks";
  static final String CORE = "/api/v1/namespaces/" + NAMESPACE;
  static final String SLICES =
      "/apis/discovery.k8s.io/v1/namespaces/" + NAMESPACE + "/endpointslices";

  private static final String NET = "198.18.0.";
  static final String NODE_ADDRESS = NET + "254";

  /** Begins the line of output for each pod. */
  static final String STARTS = "Starting the pod ";

  /** DNS publishes an address so long after its EndpointSlice, when its server has started. */
  private static final long DNS_DELAY_NANOS = TimeUnit.SECONDS.toNanos(4);

  /** What has gone wrong in the background. */
  final List<Object> faults = new CopyOnWriteArrayList<>();

  /** The name of the pod, for each restart of a container. A real kubelet delays these. */
  final List<String> restarts = new CopyOnWriteArrayList<>();

  /** A pod whose name DNS does not publish. */
  volatile String hidden = "";

  /** True while running pods do not see changes of ConfigMaps, which takes a kubelet a minute. */
  volatile boolean staleFiles;

  private final ControlPlane api;
  private final Path dir;

  /** By uid, until their objects are gone. */
  private final Map<String, PlayedPod> pods = new ConcurrentHashMap<>();

  /** By uid, also those that are gone. */
  final Map<String, InterpreterPod> interpreters = new ConcurrentHashMap<>();

  private final Map<String, Long> addressNanos = new HashMap<>();
  private int started;

  Kubelet(ControlPlane api, Path dir) {
    this.api = api;
    this.dir = dir;
  }

  /** Creates the image, and a bridge in the network namespace of this JVM, which has no other. */
  void prepare() throws IOException, InterruptedException {
    Shell.run("mount", "-t", "tmpfs", "run", "/run");
    Shell.run("ip", "link", "set", "lo", "up");
    Shell.run(RealCluster.machineScript(), "add-subnet", "node", "0");
    Shell.run(
        "bash",
        KubernetesIT.script("image.sh"),
        dir + "/image",
        CommandLine.zeppelinHome(),
        System.getProperty("cluster.jar"),
        KubernetesIT.REPOSITORY.toString());
  }

  void start() throws IOException, InterruptedException {
    Files.setAttribute(Files.createDirectory(dir.resolve("dns")), "unix:mode", 0755);
    api.send("POST", "/api/v1/nodes", "{'metadata':{'name':'node'}}");
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(this::attempt, 0, 500, TimeUnit.MILLISECONDS);
  }

  /** The newest pod with this name. */
  PlayedPod pod(String name) throws IOException {
    return pods.values().stream()
        .filter(pod -> pod.name.equals(name))
        .findAny()
        .orElseThrow(() -> new IOException("There is no pod " + name));
  }

  /** Calls the servers of the release "zeppelin". Server 1 is the pod zeppelin-0. */
  ZeppelinClient client(Map<Integer, String> cookies) {
    return new ZeppelinClient(0, cookies, () -> " " + faults + LogExcerpts.of(dir)) {
      @Override
      public String url(int server) {
        try {
          PlayedPod pod = pod("zeppelin-" + (server - 1));
          return "http://" + pod.address + ":" + pod.port("web");
        } catch (IOException e) {
          throw new AssertionError(e);
        }
      }
    };
  }

  /** The directory of the present volume of a claim; empty if there is none. */
  Optional<Path> volume(String claim) throws IOException, InterruptedException {
    return api.list(CORE + "/persistentvolumeclaims").stream()
        .filter(each -> text(each, "metadata.name").equals(claim))
        .filter(each -> at(each, "metadata.deletionTimestamp") == null)
        .map(each -> dir.resolve("volumes").resolve(text(each, "metadata.uid")))
        .findAny();
  }

  Path hosts() {
    return dir.resolve("dns/hosts");
  }

  /** The variables that every container has. */
  static Map<String, String> environment() {
    return Map.of(
        "PATH",
        "/usr/sbin:/usr/bin:/sbin:/bin",
        "JAVA_HOME",
        System.getProperty("java.home"),
        "LANG",
        "C.UTF-8",
        "ZEPPELIN_HOME",
        "/opt/zeppelin",
        "KUBERNETES_SERVICE_HOST",
        NODE_ADDRESS,
        "KUBERNETES_SERVICE_PORT",
        String.valueOf(ControlPlane.API_PORT));
  }

  private void attempt() {
    try {
      follow();
    } catch (IOException | InterruptedException | RuntimeException e) {
      faults.add(e);
    }
  }

  private void follow() throws IOException, InterruptedException {
    Map<String, JsonObject> present = new HashMap<>();
    api.list(CORE + "/pods").forEach(pod -> present.put(text(pod, "metadata.uid"), pod));
    for (String uid : List.copyOf(pods.keySet())) {
      if (!present.containsKey(uid)) {
        pods.remove(uid).kill();
      }
    }
    for (Map.Entry<String, InterpreterPod> each : interpreters.entrySet()) {
      JsonObject pod = present.remove(each.getKey());
      if (pod == null || at(pod, "metadata.deletionTimestamp") != null) {
        each.getValue().delete();
      }
    }
    List<JsonObject> maps = api.list(CORE + "/configmaps");
    for (Map.Entry<String, JsonObject> each : present.entrySet()) {
      PlayedPod pod = pods.get(each.getKey());
      JsonElement grace = at(each.getValue(), "metadata.deletionGracePeriodSeconds");
      if (pod == null) {
        if (grace == null) {
          schedule(each.getValue(), maps);
        }
        continue;
      }
      if (grace != null) {
        pod.delete(grace.getAsLong());
      } else if (!staleFiles) {
        // A kubelet does not update the files of a pod that stops.
        project(each.getValue(), "configMap", "name", maps);
      }
    }
    publishNames();
  }

  /** A pod stays pending until it has its volumes. */
  private void schedule(JsonObject pod, List<JsonObject> maps)
      throws IOException, InterruptedException {
    boolean server = at(pod, "spec.subdomain") != null;
    if (!server && !InterpreterPod.hasRoom(pod)) {
      return;
    }
    Map<String, Path> volumes = new HashMap<>();
    for (JsonObject volume : objects(pod, "spec.volumes")) {
      String claim = text(volume, "persistentVolumeClaim.claimName");
      Optional<Path> source = claim.isEmpty() ? Optional.of(files(pod, volume)) : volume(claim);
      if (source.isEmpty()) {
        return;
      }
      if (!Files.exists(source.get())) {
        own(Files.createDirectories(source.get()), 02775, pod);
      }
      if (volume.has("projected")) {
        api.writeLogin(text(pod, "spec.serviceAccountName"), source.get());
      }
      volumes.put(text(volume, "name"), source.get());
    }
    project(pod, "configMap", "name", maps);
    project(pod, "secret", "secretName", api.list(CORE + "/secrets"));
    String name = text(pod, "metadata.name");
    api.send(
        "POST",
        CORE + "/pods/" + name + "/binding",
        "{'metadata':{'name':'" + name + "'},'target':{'name':'node'}}");
    started++;
    if (!server) {
      InterpreterPod interpreter = new InterpreterPod(api, dir, pod, NET + started, volumes);
      interpreters.put(text(pod, "metadata.uid"), interpreter);
      new Thread(() -> interpreter.run(faults::add), name).start();
      return;
    }
    System.out.println(STARTS + name);
    PlayedPod played = new PlayedPod(api, dir, pod, NET + started, volumes);
    pods.put(text(pod, "metadata.uid"), played);
    publishNames();
    new Thread(() -> played.run(faults::add, () -> restarts.add(name)), name).start();
  }

  private Path files(JsonObject pod, JsonObject volume) {
    return dir.resolve("volumes").resolve(text(pod, "metadata.uid") + "-" + text(volume, "name"));
  }

  /** Writes the keys of ConfigMaps or Secrets as the files of a pod's volumes of this kind. */
  private void project(JsonObject pod, String kind, String reference, List<JsonObject> sources)
      throws IOException {
    for (JsonObject volume : objects(pod, "spec.volumes")) {
      for (JsonObject source : sources) {
        if (!text(source, "metadata.name").equals(text(volume, kind + "." + reference))) {
          continue;
        }
        for (Map.Entry<String, JsonElement> key : source.getAsJsonObject("data").entrySet()) {
          byte[] value = key.getValue().getAsString().getBytes(StandardCharsets.UTF_8);
          Path file = files(pod, volume).resolve(key.getKey());
          replace(
              file,
              kind.equals("secret") ? Base64.getDecoder().decode(value) : value,
              at(volume, kind + ".defaultMode").getAsInt());
        }
      }
    }
  }

  /** Files in the directory inherit its group. */
  private static void own(Path directory, int mode, JsonObject pod) throws IOException {
    JsonElement group = at(pod, "spec.securityContext.fsGroup");
    Files.setAttribute(directory, "unix:gid", group == null ? 0 : group.getAsInt());
    Files.setAttribute(directory, "unix:mode", mode);
  }

  /** As in DNS, only ready endpoints have a name. */
  private void publishNames() throws IOException, InterruptedException {
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
    hosts.append(NODE_ADDRESS + " kubernetes.default.svc\n");
    interpreters.values().forEach(pod -> hosts.append(pod.address + " " + pod.name + "\n"));
    pods.values().forEach(pod -> hosts.append(pod.address + " " + pod.name + "\n"));
    for (JsonObject slice : api.list(SLICES)) {
      String service =
          at(slice, "metadata.labels")
              .getAsJsonObject()
              .get("kubernetes.io/service-name")
              .getAsString();
      for (JsonObject endpoint : objects(slice, "endpoints")) {
        String address = endpoint.getAsJsonArray("addresses").get(0).getAsString();
        String name = text(endpoint, "hostname");
        long since = addressNanos.computeIfAbsent(address, any -> System.nanoTime());
        boolean ready = text(endpoint, "conditions.ready").equals("true");
        if (ready && text(endpoint, "targetRef.name").equals(service)) {
          hosts.append(address + " " + service + "." + NAMESPACE + ".svc\n");
        }
        if (ready
            && !name.isEmpty()
            && !name.equals(hidden)
            && System.nanoTime() - since >= DNS_DELAY_NANOS) {
          hosts.append(address + " " + name + "." + service + "." + NAMESPACE + ".svc\n");
        }
      }
    }
    replace(hosts(), hosts.toString().getBytes(StandardCharsets.UTF_8), 0644);
  }

  private static void replace(Path file, byte[] content, int mode) throws IOException {
    if (!Files.exists(file) || !Arrays.equals(content, Files.readAllBytes(file))) {
      Path next = Files.write(file.resolveSibling(".next"), content);
      Files.setAttribute(next, "unix:mode", mode);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
