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
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.client.Caller;

/**
 * Runs etcd and the real API server and controllers of Kubernetes. They use fixed ports in the
 * network of {@link Kubelet}, and end with the namespaces of this JVM. JSON in texts has single
 * quotes.
 */
final class ControlPlane {

  /** Spark calls kubernetes.default.svc without a port. */
  static final int API_PORT = 443;

  private static final int PROXY_PORT = 8001;

  private final Path dir;
  private final String kubeconfig;
  private final Caller http = Caller.http1();

  ControlPlane(Path dir) {
    this.dir = dir;
    this.kubeconfig = "--kubeconfig=" + dir.resolve("kubeconfig");
  }

  void start(ZeppelinClient waits) throws IOException, InterruptedException {
    String token = UUID.randomUUID().toString();
    Path tokens = Files.writeString(dir.resolve("tokens"), token + ",admin,1,system:masters\n");
    Path key = dir.resolve("accounts.key");
    Shell.run("openssl", "genrsa", "-out", key.toString(), "2048");
    Files.writeString(
        dir.resolve("kubeconfig"),
        "{apiVersion: v1, kind: Config, current-context: test,"
            + " contexts: [{name: test, context: {cluster: test, user: admin}}],"
            + (" clusters: [{name: test, cluster: {server: 'https://" + Kubelet.NODE_ADDRESS + "',")
            + " certificate-authority: apiserver.crt}}],"
            + (" users: [{name: admin, user: {token: '" + token + "'}}]}\n"));
    // In memory, so that its fsyncs do not compete with those of the servers.
    launch(2379, "etcd", "--data-dir=/run/etcd");
    launch(
        API_PORT,
        "kube-apiserver",
        "--etcd-servers=http://127.0.0.1:2379",
        "--bind-address=0.0.0.0",
        "--secure-port=" + API_PORT,
        "--advertise-address=" + Kubelet.NODE_ADDRESS,
        "--endpoint-reconciler-type=none",
        "--service-cluster-ip-range=10.78.0.0/24",
        "--cert-dir=" + dir,
        "--token-auth-file=" + tokens,
        "--authorization-mode=RBAC",
        "--service-account-issuer=test",
        "--service-account-key-file=" + key,
        "--service-account-signing-key-file=" + key);
    launch(PROXY_PORT, "kubectl", kubeconfig, "proxy", "--port=" + PROXY_PORT);
    waits.await("the API server", () -> call("GET", "/readyz", "").statusCode(), s -> s == 200);
    launch(
        10257,
        "kube-controller-manager",
        kubeconfig,
        "--bind-address=127.0.0.1",
        "--leader-elect=false",
        "--controllers=statefulset,endpointslice,disruption,pvc-protection,garbagecollector");
  }

  /** It finds no room on the node, and says so in each pod that {@link Kubelet} does not take. */
  void startScheduler() throws IOException, InterruptedException {
    launch(10259, "kube-scheduler", kubeconfig, "--bind-address=127.0.0.1", "--leader-elect=false");
  }

  /** Writes the files with which a pod of this service account calls the API server. */
  void writeLogin(String account, Path folder) throws IOException, InterruptedException {
    String path = Kubelet.CORE + "/serviceaccounts/" + account + "/token";
    Map<String, String> files =
        Map.of(
            "token", text(send("POST", path, "{'spec':{}}"), "status.token"),
            "ca.crt", Files.readString(dir.resolve("apiserver.crt")),
            "namespace", Kubelet.NAMESPACE);
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path written = Files.writeString(folder.resolve(file.getKey()), file.getValue());
      Files.setAttribute(written, "unix:mode", 0644);
    }
  }

  private void launch(int port, String... command) throws IOException, InterruptedException {
    LocalProgram.start(Files.createDirectory(dir.resolve(command[0])), port, command);
  }

  /** Returns the output. If the program fails, the exception contains it. */
  String run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("env", "HOME=" + dir, program, kubeconfig));
    command.addAll(List.of(arguments));
    return Shell.run(command.toArray(new String[0]));
  }

  /** Returns the response, also if it is an error. PATCH is a strategic merge. */
  HttpResponse<String> call(String method, String path, String json)
      throws IOException, InterruptedException {
    String type = method.equals("PATCH") ? "strategic-merge-patch+json" : "json";
    String url = "http://127.0.0.1:" + PROXY_PORT + path;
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
