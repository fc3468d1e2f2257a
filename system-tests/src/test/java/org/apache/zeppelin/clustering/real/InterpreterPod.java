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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.chaos.Shell;

/**
 * Runs a pod of Zeppelin's launcher on a machine of {@code dev/machine.sh}, and reports its status
 * as a kubelet does. Its image has no file of the module. SPARK_HOME replaces the init container.
 */
final class InterpreterPod {

  /** An image that cannot be pulled. */
  static final String MISSING_IMAGE = "missing";

  /** A pod with this variable is left to the scheduler. */
  static final String TOO_LARGE = "TOO_LARGE";

  private static final int MESSAGE_CHARS = 2_048;

  final String name;
  final String address;

  private final ControlPlane api;
  private final Path dir;
  private final JsonObject pod;
  private final JsonObject container;
  private final Map<String, Path> volumes;
  private final Path machine;
  private final CompletableFuture<Void> deleted = new CompletableFuture<>();
  private final CompletableFuture<Void> outOfMemory = new CompletableFuture<>();

  InterpreterPod(
      ControlPlane api, Path dir, JsonObject pod, String address, Map<String, Path> volumes) {
    this.api = api;
    this.dir = dir;
    this.pod = pod;
    this.address = address;
    this.volumes = volumes;
    name = text(pod, "metadata.name");
    container = objects(pod, "spec.containers").get(0);
    machine = dir.resolve("machines").resolve(address);
  }

  /** False for Spark's executors and other pods that are not of the launcher, too. */
  static boolean hasRoom(JsonObject pod) {
    Map<String, String> variables = variables(pod);
    return variables.containsKey("INTERPRETER_GROUP_ID")
        && !"true".equals(variables.get(TOO_LARGE));
  }

  static Map<String, String> variables(JsonObject pod) {
    Map<String, String> variables = new HashMap<>();
    objects(objects(pod, "spec.containers").get(0), "env")
        .forEach(variable -> variables.put(text(variable, "name"), text(variable, "value")));
    return variables;
  }

  /** Ends the pod without a grace period. */
  void delete() {
    deleted.complete(null);
  }

  /** The pod loses its network with its process, so that its connections stay silent. */
  void exceedMemory() {
    outOfMemory.complete(null);
  }

  /** Returns when the pod is deleted. */
  void run(Consumer<Object> faults) {
    try {
      if (text(container, "image").equals(MISSING_IMAGE)) {
        report("Pending", "'waiting':{'reason':'ImagePullBackOff','message':'Back-off pulling'}");
      } else {
        report("Running", "'running':{}");
        runContainer();
      }
      deleted.join();
      api.call("DELETE", Kubelet.CORE + "/pods/" + name, "{'gracePeriodSeconds':0}");
    } catch (IOException | InterruptedException | RuntimeException e) {
      faults.accept(name + ": " + e);
    }
  }

  private void runContainer() throws IOException, InterruptedException {
    boot();
    List<String> command = new ArrayList<>(List.of(RealCluster.machineScript(), "run"));
    command.addAll(List.of(machine.toString(), "env", "-C", "/opt/zeppelin"));
    at(container, "args")
        .getAsJsonArray()
        .forEach(it -> command.add(it.getAsString().replace("$(ZEPPELIN_HOME)", "/opt/zeppelin")));
    // Beside a log of a server, so that it is kept after a failure.
    Path log = dir.resolve("n1/logs/" + name + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().clear();
    builder.environment().putAll(Kubelet.environment());
    builder.environment().put("ZEPPELIN_INTP_JAVA_OPTS", RealCluster.FAST_START);
    builder.environment().putAll(variables(pod));
    Process process = builder.start();
    CompletableFuture.anyOf(process.onExit(), deleted, outOfMemory).join();
    Shell.run(RealCluster.machineScript(), "power-off", machine.toString());
    int status = process.waitFor();
    if (deleted.isDone()) {
      return;
    }
    String reason = outOfMemory.isDone() ? "OOMKilled" : status == 0 ? "Completed" : "Error";
    String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    String message =
        status != 0 && text(container, "terminationMessagePolicy").equals("FallbackToLogsOnError")
            ? output.substring(Math.max(0, output.length() - MESSAGE_CHARS))
            : "";
    report(
        status == 0 ? "Succeeded" : "Failed",
        String.format(
            "'terminated':{'exitCode':%d,'reason':'%s','message':'%s'}",
            status, reason, message.replaceAll("[^\\w.:/=-]", " ")));
  }

  private void boot() throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("env", "JAVA_HOME=" + System.getProperty("java.home")));
    command.addAll(List.of(RealCluster.machineScript(), "boot", machine.toString(), name, address));
    command.addAll(List.of("1000:0", "--layer", dir + "/plain", "/opt/zeppelin"));
    command.addAll(List.of("--bind", dir + "/dns", "/dns", "--hosts", "/dns/hosts"));
    for (JsonObject mount : objects(container, "volumeMounts")) {
      String volume = text(mount, "name");
      command.add("--bind");
      command.add(
          volume.equals("spark-home")
              ? System.getenv("SPARK_HOME")
              : volumes.get(volume).toString());
      command.add(text(mount, "mountPath"));
    }
    Shell.run(command.toArray(new String[0]));
  }

  /** Has no effect if the object is gone. */
  private void report(String phase, String state) throws IOException, InterruptedException {
    api.call(
        "PATCH",
        Kubelet.CORE + "/pods/" + name + "/status",
        String.format(
            "{'status':{'phase':'%s','podIP':'%s','podIPs':[{'ip':'%2$s'}],"
                + "'conditions':[{'type':'Ready','status':'%s'}],"
                + "'containerStatuses':[{'name':'%s','state':{%s}}]}}",
            phase,
            address,
            phase.equals("Running") ? "True" : "False",
            text(container, "name"),
            state));
  }
}
