// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.ControlPlane.at;
import static org.apache.zeppelin.clustering.real.ControlPlane.objects;
import static org.apache.zeppelin.clustering.real.ControlPlane.text;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.client.Caller;

/**
 * Runs a pod as a real server on a machine of {@code dev/machine.sh}, with the user, environment,
 * mounts, probes and preStop hook of the pod's object. Reports its status to the API server.
 */
final class PlayedPod {

  private static final Caller HTTP = Caller.http1();

  final String name;
  final String address;

  private final ControlPlane api;
  private final Path dir;
  private final JsonObject pod;
  private final JsonObject container;
  private final Map<String, Path> volumes;
  private final Path machine;
  private final Path log;
  private final long logStart;
  private final CountDownLatch deleted = new CountDownLatch(1);
  private volatile long graceSeconds;
  private volatile Process process;
  private volatile boolean killed;

  /**
   * @param volumes directories by the name of their volume
   */
  PlayedPod(ControlPlane api, Path dir, JsonObject pod, String address, Map<String, Path> volumes)
      throws IOException {
    this.api = api;
    this.dir = dir;
    this.pod = pod;
    this.address = address;
    this.volumes = volumes;
    name = text(pod, "metadata.name");
    container = objects(pod, "spec.containers").get(0);
    machine = dir.resolve("machines").resolve(address);
    // Where LogExcerpts and OpenClusters expect it.
    int server = Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)) + 1;
    log = Files.createDirectories(dir.resolve("n" + server + "/logs")).resolve("zeppelin.log");
    logStart = Files.exists(log) ? Files.size(log) : 0;
    if (!text(pod, "spec.enableServiceLinks").equals("false") || container.has("command")) {
      throw new IOException("Variables of Services and other commands are not played");
    }
  }

  /** The output of all containers of this pod. */
  String log() throws IOException {
    byte[] all = Files.readAllBytes(log);
    return new String(all, (int) logStart, all.length - (int) logStart, StandardCharsets.UTF_8);
  }

  /** The port of the container with this name. */
  int port(String port) {
    return objects(container, "ports").stream()
        .filter(each -> text(each, "name").equals(port))
        .map(each -> each.get("containerPort").getAsInt())
        .findAny()
        .orElseThrow();
  }

  /** Begins the graceful end. */
  void delete(long grace) {
    graceSeconds = grace;
    deleted.countDown();
  }

  /** Sends SIGTERM without the preStop hook. The container is then restarted. */
  void stopContainer() {
    process.children().forEach(ProcessHandle::destroy);
  }

  /** Runs a program in the container. Its output is in the {@link #log}. */
  void execute(String... program) throws IOException, InterruptedException {
    start(List.of(program)).waitFor();
  }

  /** Ends the pod at once, as the loss of its node does. */
  void kill() {
    killed = true;
    deleted.countDown();
    if (process != null) {
      process.children().forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Returns when the pod has ended. Restarts a container that ends by itself, and reports that. */
  void run(Consumer<Object> faults, Runnable restarted) {
    try {
      do {
        if (process != null) {
          restarted.run();
          powerOff();
        }
        report(false);
        boot();
        process = start(List.of("bin/zeppelin.sh"));
        watch();
      } while (!deleted.await(1, TimeUnit.SECONDS));
      if (!killed) {
        terminate();
      }
      powerOff();
      api.call(
          "DELETE",
          Kubelet.CORE + "/pods/" + name,
          "{'gracePeriodSeconds':0,'preconditions':{'uid':'" + text(pod, "metadata.uid") + "'}}");
    } catch (IOException | InterruptedException | RuntimeException e) {
      faults.accept(name + ": " + e);
    }
  }

  /** Each container gets a new root directory. */
  private void boot() throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("env", "JAVA_HOME=" + System.getProperty("java.home")));
    command.addAll(List.of(RealCluster.machineScript(), "boot", machine.toString(), name, address));
    command.add(security("runAsUser") + ":" + security("runAsGroup"));
    command.addAll(List.of("--group", security("fsGroup")));
    command.addAll(List.of("--layer", dir + "/image", "/opt/zeppelin"));
    command.addAll(List.of("--bind", dir + "/dns", "/dns", "--hosts", "/dns/hosts"));
    for (JsonObject mount : objects(container, "volumeMounts")) {
      command.add("--bind");
      command.add(volumes.get(text(mount, "name")).resolve(text(mount, "subPath")).toString());
      command.add(text(mount, "mountPath"));
    }
    Shell.run(command.toArray(new String[0]));
  }

  private void powerOff() throws IOException, InterruptedException {
    Shell.run(RealCluster.machineScript(), "power-off", machine.toString());
  }

  private String security(String field) {
    return text(pod, "spec.securityContext." + field);
  }

  /** Runs a program in the container, as the only child of the returned process. */
  private Process start(List<String> program) throws IOException {
    List<String> command = new ArrayList<>(List.of(RealCluster.machineScript(), "run"));
    command.addAll(List.of(machine.toString(), "env", "-C", "/opt/zeppelin"));
    command.addAll(program);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().clear();
    builder.environment().putAll(environment());
    return builder.start();
  }

  /** That of the image, and that of the container. */
  Map<String, String> environment() {
    Map<String, String> own = new LinkedHashMap<>();
    Map<String, String> fields = Map.of("metadata.name", name, "status.podIP", address);
    for (JsonObject variable : objects(container, "env")) {
      String field = text(variable, "valueFrom.fieldRef.fieldPath");
      String value = field.isEmpty() ? text(variable, "value") : fields.get(field);
      for (Map.Entry<String, String> earlier : own.entrySet()) {
        value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
      }
      own.put(text(variable, "name"), value);
    }
    Kubelet.environment().forEach(own::putIfAbsent);
    own.putIfAbsent("ZEPPELIN_WAR", "/opt/zeppelin/war");
    own.putIfAbsent("ZEPPELIN_ANGULAR_WAR", "/opt/zeppelin/war");
    return own;
  }

  /** Probes the container until it ends, or the pod is deleted. */
  private void watch() throws IOException, InterruptedException {
    Probe startup = new Probe("startupProbe");
    Probe readiness = new Probe("readinessProbe");
    Probe liveness = new Probe("livenessProbe");
    boolean ready = false;
    while (!deleted.await(200, TimeUnit.MILLISECONDS) && process.isAlive()) {
      if (!startup.passed) {
        startup.runIfDue();
      }
      if (startup.passed) {
        readiness.runIfDue();
        liveness.runIfDue();
      }
      if (startup.failed() || liveness.failed()) {
        throw new IOException("A kubelet would restart the container, because a probe fails");
      }
      if (ready != (readiness.passed && !readiness.failed())) {
        ready = !ready;
        report(ready);
      }
    }
  }

  private void terminate() throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(graceSeconds);
    for (ProcessHandle first : process.children().toArray(ProcessHandle[]::new)) {
      List<String> command = new ArrayList<>();
      at(container, "lifecycle.preStop.exec.command")
          .getAsJsonArray()
          .forEach(word -> command.add(word.getAsString()));
      // A container ends with its main process, also during the hook.
      CompletableFuture.anyOf(start(command).onExit(), process.onExit())
          .completeOnTimeout(null, end - System.nanoTime(), TimeUnit.NANOSECONDS)
          .join();
      first.destroy();
    }
    if (!process.waitFor(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      throw new IOException("The container did not end within its grace period");
    }
  }

  /** Has no effect if the object is gone. */
  private void report(boolean ready) throws IOException, InterruptedException {
    api.call(
        "PATCH",
        Kubelet.CORE + "/pods/" + name + "/status",
        String.format(
            "{'metadata':{'uid':'%s'},'status':{'phase':'Running','podIP':'%s',"
                + "'podIPs':[{'ip':'%2$s'}],'conditions':[{'type':'Ready','status':'%s'}]}}",
            text(pod, "metadata.uid"), address, ready ? "True" : "False"));
  }

  /** An HTTP probe with its period, timeout and threshold. */
  private final class Probe {
    private final JsonObject spec;
    private long dueNanos = System.nanoTime();
    private int failures;

    /** Whether it has ever succeeded. */
    private boolean passed;

    private Probe(String kind) {
      spec = container.getAsJsonObject(kind);
    }

    private void runIfDue() throws InterruptedException {
      if (System.nanoTime() - dueNanos >= 0) {
        dueNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(number("periodSeconds"));
        failures = succeeds() ? 0 : failures + 1;
        passed |= failures == 0;
      }
    }

    private boolean succeeds() throws InterruptedException {
      String host = address + ":" + port(text(spec, "httpGet.port"));
      String url = "http://" + host + text(spec, "httpGet.path");
      try {
        return HTTP.get(url, number("timeoutSeconds")).statusCode() == 200;
      } catch (IOException e) {
        return false;
      }
    }

    private boolean failed() {
      return failures >= number("failureThreshold");
    }

    private int number(String field) {
      return spec.get(field).getAsInt();
    }
  }
}
