// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/** Marks, finds and deletes a pod with the real clients of Zeppelin's releases. */
@Category(Slow.class)
@RunWith(Parameterized.class)
public class KubernetesApiTest {

  private static final String CLUSTER = "zeppelin-cluster-0123456789abcdef";
  private static final String LAUNCH = CLUSTER + "-17-aa";
  private static final String OWN = "/api/v1/namespaces/own/";
  private static final String POD =
      "# A comment\nkind: Pod\napiVersion: v1\nmetadata:\n  name: p\n  namespace: own\n"
          + "spec:\n  containers:\n  - name: sh\n    image: zeppelin\n";
  private static final String SERVICE =
      "kind: Service\napiVersion: v1\nmetadata:\n  name: p  # as the pod\n  namespace: own\n";

  /** What the substitute of the API server has, by path. */
  private final Map<String, String> objects = new ConcurrentHashMap<>();

  private final String release;
  private HttpServer server;
  private Map<String, String> settings;
  private KubernetesApi api;
  private Pods pods;

  public KubernetesApiTest(String release) {
    this.release = release;
  }

  /** Those of Zeppelin 0.10, of 0.11.2 and 0.12.0, and of 0.12.1. */
  @Parameterized.Parameters(name = "{0}")
  public static List<String> releases() {
    return List.of("5.3.1", "5.12.4", "6.13.4");
  }

  @Before
  public void startAnApiServer() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    settings =
        Map.of(
            "kubernetes.master", "http://localhost:" + server.getAddress().getPort(),
            "kubernetes.auth.tryKubeConfig", "false",
            "kubernetes.auth.tryServiceAccount", "false");
    settings.forEach(System::setProperty);
    objects.put(
        OWN + "configmaps/release",
        "{\"kind\":\"ConfigMap\",\"apiVersion\":\"v1\","
            + "\"metadata\":{\"name\":\"release\",\"uid\":\"u\"}}");
    api =
        new KubernetesApi(
            Libraries.of("io.fabric8", "kubernetes-client", release).toFile(),
            ClassLoader.getPlatformClassLoader());
    pods = new Pods(api, new PodMarks(api, "own/release", name -> {}), () -> List.of("own"));
  }

  @After
  public void stop() {
    settings.keySet().forEach(System::clearProperty);
    server.stop(0);
  }

  private void answer(HttpExchange call) throws IOException {
    call.getRequestBody().readAllBytes();
    String path = call.getRequestURI().getPath();
    String body = objects.get(path);
    if (call.getRequestMethod().equals("DELETE")) {
      objects.remove(path);
    } else if (path.equals(OWN + "pods") || path.equals(OWN + "services")) {
      body =
          String.format(
              "{\"kind\":\"%sList\",\"apiVersion\":\"v1\",\"items\":[%s]}",
              path.endsWith("pods") ? "Pod" : "Service", objects.getOrDefault(path + "/p", ""));
    }
    byte[] bytes = (body == null ? "{}" : body).getBytes(StandardCharsets.UTF_8);
    call.sendResponseHeaders(body == null ? 404 : 200, bytes.length);
    call.getResponseBody().write(bytes);
    call.close();
  }

  /** Reads the marked template again, as the launcher does. */
  private List<KubernetesObject> marked(String template) throws IOException {
    String bindings =
        String.format(
            "{zeppelin: {cluster: {pod: {tags: '%s,%s'}},"
                + " k8s: {interpreter: {namespace: own, pod: {name: p}}}}}",
            CLUSTER, LAUNCH);
    return api.parse(pods.mark(template, new Gson().fromJson(bindings, Map.class)));
  }

  private static List<String> kinds(List<KubernetesObject> marked) {
    for (KubernetesObject object : marked) {
      assertEquals(Set.of(CLUSTER, LAUNCH), PodStatus.tags(object));
      assertEquals("u", object.list("metadata.ownerReferences").get(0).text("uid"));
    }
    return marked.stream().map(it -> it.text("kind")).collect(Collectors.toList());
  }

  @Test
  public void eachDocumentOfATemplateIsMarkedAndOwned() throws IOException {
    assertEquals(List.of("Pod", "Service"), kinds(marked(POD + "---\n" + SERVICE)));
    assertEquals(List.of("Pod"), kinds(marked(POD)));
  }

  @Test
  public void aMarkedPodIsFoundAndDeletedWithItsService() throws IOException {
    List<KubernetesObject> created = marked(POD + "---\n" + SERVICE);
    objects.put(OWN + "pods/p", created.get(0).toString());
    objects.put(OWN + "services/p", created.get(1).toString());

    Application pod = pods.live(LAUNCH).get(0);
    pods.kill(pod, "");

    assertEquals(Set.of(OWN + "configmaps/release"), objects.keySet());
    assertEquals(Application.State.ENDED, pods.ended(pod).orElseThrow().state());
  }
}
