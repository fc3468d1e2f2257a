// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.zeppelin.interpreters.KubernetesApi.Kind;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;

/** Finds and deletes what Zeppelin's launcher for Kubernetes creates. Thread-safe. */
@TouchesZeppelin("know where the launcher for Kubernetes creates its pods")
public final class Pods implements ResourceManager {

  static final String LAUNCHER = "K8sStandardInterpreterLauncher";

  private static final Path OWN_NAMESPACE =
      Path.of("/var/run/secrets/kubernetes.io/serviceaccount/namespace");

  private final KubernetesApi api;
  private final PodMarks marks;
  private final Supplier<Collection<String>> configured;

  /** The namespaces of this server's launches. A {@code %conf} paragraph can name any. */
  private final Set<String> used = ConcurrentHashMap.newKeySet();

  /**
   * @param configured the namespaces that the settings name
   */
  Pods(KubernetesApi api, PodMarks marks, Supplier<Collection<String>> configured) {
    this.api = api;
    this.marks = marks;
    this.configured = configured;
  }

  /** Empty unless Zeppelin runs its interpreters in pods. */
  public static Optional<Pods> of(
      ZeppelinConfiguration zeppelin,
      String owner,
      InterpreterSettingManager settings,
      Launches launches) {
    Supplier<Collection<String>> configured =
        () -> {
          String usual = namespace(zeppelin);
          Set<String> all = new HashSet<>(Set.of(usual));
          settings
              .get()
              .forEach(
                  it -> all.add(it.getJavaProperties().getProperty(PodMarks.NAMESPACE, usual)));
          return all;
        };
    Consumer<String> expect =
        name -> launches.of(LaunchMark.groupOf(name)).ifPresent(launch -> launch.expect(name));
    return api(zeppelin).map(api -> new Pods(api, new PodMarks(api, owner, expect), configured));
  }

  /** What the cluster cannot do with pods, in sentences for an administrator. Blocks. */
  public static List<String> shortcomings(ZeppelinConfiguration zeppelin, String owner) {
    List<String> found = new ArrayList<>();
    Optional<KubernetesApi> api = api(zeppelin);
    if (api.isEmpty()) {
      return found;
    }
    String namespace = namespace(zeppelin);
    try {
      api.get().list(Kind.POD, namespace, PodMarks.TAGS);
      api.get().list(Kind.SERVICE, namespace, PodMarks.TAGS);
    } catch (IOException e) {
      found.add(
          "This server cannot list the pods and services of namespace "
              + namespace
              + " ("
              + e.getMessage()
              + "). So a wait for a pod shows no reason, a pod that fails at its start lets its"
              + " paragraph wait, and pods and services stay after a takeover. Give Zeppelin's"
              + " account the rights to get, list and delete pods, services, roles and"
              + " rolebindings.");
    }
    if (owner.isEmpty() && System.getenv("POD_UID") != null && System.getenv("POD_NAME") != null) {
      found.add(
          "With POD_UID and POD_NAME, Kubernetes deletes interpreter pods with the pod of their"
              + " server, even after a drain. Set zeppelin.cluster.pods.owner to keep them.");
    }
    return found;
  }

  private static Optional<KubernetesApi> api(ZeppelinConfiguration zeppelin) {
    return zeppelin.getRunMode() == ZeppelinConfiguration.RUN_MODE.K8S
        ? Optional.of(new KubernetesApi(new File(zeppelin.getPluginsDir(), "Launcher/" + LAUNCHER)))
        : Optional.empty();
  }

  private static String namespace(ZeppelinConfiguration zeppelin) {
    try {
      return Files.readString(OWN_NAMESPACE).strip();
    } catch (IOException notInAPod) {
      return zeppelin.getK8sNamepsace();
    }
  }

  /** See {@link PodMarks#mark}. */
  public String mark(String yaml, Map<?, ?> bindings) {
    used.add(PodMarks.namespace(bindings));
    return marks.mark(yaml, bindings);
  }

  @Override
  public List<Application> live(String tag) throws IOException {
    return all(tag).stream().filter(it -> it.state() != State.ENDED).collect(Collectors.toList());
  }

  @Override
  public List<Application> all(String tag) throws IOException {
    return list(Kind.POD, tag).stream().map(PodStatus::of).collect(Collectors.toList());
  }

  /** An ended pod stays until it is deleted, and the Service of a deleted pod stays for ever. */
  @Override
  public List<Application> remains(String tag) throws IOException {
    List<Application> found = new ArrayList<>();
    for (KubernetesObject pod : list(Kind.POD, tag)) {
      if (!PodStatus.isDeleted(pod)) {
        found.add(PodStatus.of(pod));
      }
    }
    for (KubernetesObject service : list(Kind.SERVICE, tag)) {
      if (found.stream().noneMatch(it -> it.tags().equals(PodStatus.tags(service)))) {
        found.add(PodStatus.ofLeftover(service));
      }
    }
    return found;
  }

  @Override
  public Optional<Application> ended(Application seen) throws IOException {
    if (!seen.isPod()) {
      return Optional.empty();
    }
    Optional<KubernetesObject> pod = api.get(Kind.POD, seen.queue(), seen.id());
    if (pod.isPresent()) {
      return pod.filter(PodStatus::hasExited).map(PodStatus::withoutOutput);
    }
    return Optional.of(
        Application.pod(seen.id(), seen.tags(), State.ENDED, seen.queue(), PodStatus.DELETED));
  }

  /** The pod and the Service are last, so that the next check finds what a failure has left. */
  @Override
  public void kill(Application application, String reason) throws IOException {
    String namespace = application.queue();
    String tag = application.tags().iterator().next();
    for (Kind kind : Kind.values()) {
      try {
        for (KubernetesObject object : api.list(kind, namespace, tag)) {
          if (PodStatus.tags(object).equals(application.tags())) {
            api.delete(kind, namespace, object.name());
          }
        }
      } catch (IOException e) {
        // An account without any right to a kind has not created such an object either.
        if (kind == Kind.POD || kind == Kind.SERVICE || !KubernetesApi.isRefusal(e)) {
          throw e;
        }
      }
    }
  }

  /** A wrong namespace in one setting must not hide the pods of the others. */
  private List<KubernetesObject> list(Kind kind, String tag) throws IOException {
    Set<String> namespaces = new TreeSet<>(configured.get());
    namespaces.addAll(used);
    namespaces.removeIf(name -> !name.matches("[a-z0-9][-a-z0-9]*"));
    List<KubernetesObject> found = new ArrayList<>();
    int refusals = 0;
    for (String namespace : namespaces) {
      try {
        found.addAll(api.list(kind, namespace, tag));
      } catch (IOException e) {
        if (!KubernetesApi.isRefusal(e) || ++refusals == namespaces.size()) {
          throw e;
        }
        used.remove(namespace);
      }
    }
    // What this returns can be deleted, so it does not rely on the filter of the server.
    found.removeIf(object -> !PodStatus.tags(object).contains(tag));
    return found;
  }
}
