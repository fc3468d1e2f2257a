// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.zeppelin.interpreters.KubernetesApi.Kind;
import org.junit.Test;

/** Tests the templates, states and refusals that {@code PodsIT} does not produce. */
public class PodsTest {

  private static final String CLUSTER = "zeppelin-cluster-0123456789abcdef";
  private static final String LAUNCH = CLUSTER + "-17-aa";

  private final KubernetesApi api = mock(KubernetesApi.class);
  private final Pods pods =
      new Pods(
          api,
          new PodMarks(api, "own/release", name -> {}),
          () -> List.of("own", "other", "a typo"));

  /** Has the method of the client's exception. */
  public static final class Forbidden extends RuntimeException {
    public int getCode() {
      return 403;
    }
  }

  private static IOException forbidden() {
    return new IOException("forbidden", new Forbidden());
  }

  private static KubernetesObject json(String text) {
    return new KubernetesObject(new Gson().fromJson(text, JsonObject.class));
  }

  /** The interpreter has the second container. */
  private static KubernetesObject pod(String name, String launch, String metadata, String status) {
    return json(
        String.format(
            "{kind: Pod, metadata: {name: %s, namespace: own, labels: {%s: true, %s: true}%s},"
                + " spec: {nodeName: n, containers: [{name: proxy},"
                + " {name: sh, env: [{name: INTERPRETER_GROUP_ID}]}]}, status: {%s}}",
            name, CLUSTER, launch, metadata, status));
  }

  private static KubernetesObject running(String container) {
    return pod("p", LAUNCH, "", "phase: Running, containerStatuses: [{" + container + "}]");
  }

  private Optional<Application> ended(KubernetesObject pod) throws IOException {
    when(api.get(Kind.POD, "own", "p")).thenReturn(Optional.of(pod));
    return pods.ended(PodStatus.of(pod));
  }

  @Test
  public void aPodHasTheTagsOfItsLaunchWithAndWithoutALife() {
    for (String life : List.of("", "0123456789ab")) {
      LaunchMark mark = new LaunchMark(ClusterIdentity.NEW.completed(42), life, "sh-ann", 17);
      KubernetesObject pod = json("{metadata: {labels: {zeppelin-cluster-cafe: true}}}");
      mark.tags().forEach(tag -> pod.part("metadata").part("labels").set(tag, "true"));

      assertEquals(Set.copyOf(mark.tags()), PodStatus.of(pod).tags());
    }
  }

  @Test
  public void onlyTheExitOfTheInterpreterEndsAPodWithSidecars() throws IOException {
    String exit = "{terminated: {exitCode: 137, reason: OOMKilled, message: private}}";
    assertEquals(Optional.empty(), ended(running("name: proxy, state: " + exit)));
    for (String state : List.of("state", "lastState")) {
      assertEquals(
          "Container sh exited with status 137: OOMKilled",
          ended(running("name: sh, " + state + ": " + exit)).orElseThrow().diagnosis());
    }
  }

  @Test
  public void aDeletedPodEndsAStartButItsProcessMayStillRun() throws IOException {
    KubernetesObject deleted = pod("p", LAUNCH, ", deletionTimestamp: now", "phase: Running");
    assertEquals(State.ENDED, PodStatus.of(deleted).state());
    assertEquals(Optional.empty(), ended(deleted));
  }

  @Test
  public void onlyAnImageThatCanNeverBePulledEndsAStart() {
    Map.of("ErrImagePull", State.STARTING, "InvalidImageName", State.ENDED)
        .forEach(
            (reason, state) ->
                assertEquals(
                    state,
                    PodStatus.of(
                            pod(
                                "p",
                                LAUNCH,
                                "",
                                "containerStatuses: [{state: {waiting: {reason: "
                                    + reason
                                    + "}}}]"))
                        .state()));
  }

  @Test
  public void aForbiddenNamespaceHidesNoOther() throws IOException {
    when(api.list(Kind.POD, "other", CLUSTER)).thenThrow(forbidden());
    when(api.list(Kind.POD, "own", CLUSTER))
        .thenReturn(List.of(running("name: sh")))
        .thenThrow(forbidden());

    assertEquals("p", pods.live(CLUSTER).get(0).id());
    assertThrows(IOException.class, () -> pods.live(CLUSTER));
    verify(api, never()).list(any(), eq("a typo"), any());
  }

  @Test
  public void aKillSparesOtherLaunchesAndSkipsForbiddenKinds() throws IOException {
    KubernetesObject orphan = pod("orphan", LAUNCH, "", "");
    when(api.list(eq(Kind.INGRESS), any(), any())).thenThrow(forbidden());
    when(api.list(eq(Kind.POD), any(), any()))
        .thenReturn(List.of(orphan, pod("used", CLUSTER + "-18-aa", "", "")));

    pods.kill(PodStatus.of(orphan), "");

    verify(api).delete(Kind.POD, "own", "orphan");
    verify(api, never()).delete(any(), any(), eq("used"));
  }

  @Test
  public void aFurtherPodGetsNoMarkAndAnotherNamespaceNoOwner() throws IOException {
    when(api.get(eq(Kind.CONFIG_MAP), any(), eq("release")))
        .thenReturn(Optional.of(json("{metadata: {name: release, uid: u}}")));
    for (String namespace : List.of("own", "other")) {
      KubernetesObject main = json("{kind: Pod, metadata: {name: p}}");
      KubernetesObject further = json("{kind: Pod, metadata: {name: helper}}");
      when(api.parse("template")).thenReturn(List.of(main, further));

      pods.mark("template", bindings(namespace));

      assertTrue(PodStatus.tags(main).contains(LAUNCH));
      assertEquals("release", main.text("metadata.labels.zeppelin-cluster/owner"));
      assertFalse(further.has("metadata.labels"));
      assertEquals(namespace.equals("own"), main.has("metadata.ownerReferences"));
    }
  }

  @Test
  public void withoutTheClientALaunchKeepsItsTemplate() {
    KubernetesApi missing = new KubernetesApi(new File("missing"));
    Pods without = new Pods(missing, new PodMarks(missing, "", name -> {}), () -> List.of("own"));
    assertEquals("template", without.mark("template", bindings("own")));
    assertThrows(IOException.class, () -> without.live(CLUSTER));
  }

  private static Map<?, ?> bindings(String namespace) {
    return new Gson()
        .fromJson(
            String.format(
                "{zeppelin: {cluster: {pod: {tags: '%s,%s'}},"
                    + " k8s: {interpreter: {namespace: %s, pod: {name: p}}}}}",
                CLUSTER, LAUNCH, namespace),
            Map.class);
  }
}
