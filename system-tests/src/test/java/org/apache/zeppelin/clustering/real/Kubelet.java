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
 * namespace as a {@link PlayedPod} with an address that no pod had before.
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

  private final Map<String, Long> addressNanos = new HashMap<>();
  private int started;

  /**
   * @param dir has the directory {@code image}
   */
  Kubelet(ControlPlane api, Path dir) {
    this.api = api;
    this.dir = dir;
  }

  /** Creates a bridge in the network namespace of this JVM, which has no other network. */
  static void makeNetwork() throws IOException, InterruptedException {
    Shell.run("mount", "-t", "tmpfs", "run", "/run");
    Shell.run("ip", "link", "set", "lo", "up");
    Shell.run(RealCluster.machineScript(), "add-subnet", "node", "0");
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
    Files.setAttribute(directory, "unix:gid", at(pod, "spec.securityContext.fsGroup").getAsInt());
    Files.setAttribute(directory, "unix:mode", mode);
  }

  /** As in DNS, only ready endpoints have a name. */
  private void publishNames() throws IOException, InterruptedException {
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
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
        if (text(endpoint, "conditions.ready").equals("true")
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
