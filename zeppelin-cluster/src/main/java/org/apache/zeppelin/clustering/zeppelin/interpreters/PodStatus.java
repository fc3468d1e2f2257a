// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;

/** Turns what Kubernetes reports about a pod into an {@link Application}. Pure functions. */
final class PodStatus {

  static final String DELETED = "The pod was deleted.";

  /** No retry of the kubelet can succeed. */
  private static final Set<String> HOPELESS = Set.of("InvalidImageName", "ErrImageNeverPull");

  private PodStatus() {}

  static Application of(KubernetesObject pod) {
    return application(pod, state(pod), diagnosis(pod, true));
  }

  /** For a process that was in use. Its last output can have the code of any of its users. */
  static Application withoutOutput(KubernetesObject pod) {
    return application(pod, state(pod), diagnosis(pod, false));
  }

  /** Only a pod without a node is queued, because the kubelet reports a started container late. */
  private static State state(KubernetesObject pod) {
    if (hasExited(pod)
        || isDeleted(pod)
        || statuses(pod).anyMatch(it -> HOPELESS.contains(waiting(it)))) {
      return State.ENDED;
    }
    if (!pod.has("spec.nodeName")) {
      return State.QUEUED;
    }
    return pod.text("status.phase").equals("Running") ? State.RUNNING : State.STARTING;
  }

  /** For an object whose pod does not exist. */
  static Application ofLeftover(KubernetesObject object) {
    return application(object, State.ENDED, DELETED);
  }

  /** The process of a deleted pod can run until the pod is gone. */
  static boolean isDeleted(KubernetesObject pod) {
    return pod.has("metadata.deletionTimestamp");
  }

  /** A sidecar or a restart of the container keeps the phase at Running. */
  static boolean hasExited(KubernetesObject pod) {
    String main = container(pod).map(it -> it.text("name")).orElse("");
    return List.of("Failed", "Succeeded").contains(pod.text("status.phase"))
        || pod.list("status.containerStatuses").stream()
            .filter(status -> status.text("name").equals(main))
            .anyMatch(it -> it.has("state.terminated") || it.has("lastState.terminated"));
  }

  /** The container of the interpreter process. Zeppelin gives it this variable. */
  static Optional<KubernetesObject> container(KubernetesObject pod) {
    List<KubernetesObject> all = pod.list("spec.containers");
    return all.stream()
        .filter(
            container ->
                container.list("env").stream()
                    .anyMatch(variable -> variable.text("name").equals("INTERPRETER_GROUP_ID")))
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  static Set<String> tags(KubernetesObject object) {
    return object.keys("metadata.labels").stream()
        .filter(LaunchMark::isTag)
        .collect(Collectors.toSet());
  }

  private static Application application(KubernetesObject object, State state, String diagnosis) {
    return Application.pod(
        object.name(), tags(object), state, object.text("metadata.namespace"), diagnosis);
  }

  private static String diagnosis(KubernetesObject pod, boolean output) {
    Stream<String> unscheduled =
        pod.list("status.conditions").stream()
            .filter(it -> !pod.has("spec.nodeName") && it.text("type").equals("PodScheduled"))
            .map(it -> joined(it.text("reason"), it.text("message")));
    String text =
        Stream.of(
                Stream.of(
                    isDeleted(pod) ? DELETED : "",
                    joined(pod.text("status.reason"), pod.text("status.message"))),
                unscheduled,
                statuses(pod).map(status -> ofContainer(status, output)))
            .flatMap(lines -> lines)
            .filter(line -> !line.isEmpty())
            .collect(Collectors.joining("\n"));
    return text.isEmpty() ? pod.text("status.phase") : text;
  }

  private static Stream<KubernetesObject> statuses(KubernetesObject pod) {
    return Stream.concat(
        pod.list("status.initContainerStatuses").stream(),
        pod.list("status.containerStatuses").stream());
  }

  /** Empty for a container that runs, or has ended without an error. */
  private static String ofContainer(KubernetesObject status, boolean output) {
    String name = "Container " + status.text("name");
    String end = status.has("state.terminated") ? "state.terminated" : "lastState.terminated";
    if (status.has(end) && !status.text(end + ".exitCode").equals("0")) {
      return joined(
          name + " exited with status " + status.text(end + ".exitCode"),
          status.text(end + ".reason"),
          output ? status.text(end + ".message") : "");
    }
    return waiting(status).isEmpty()
        ? ""
        : joined(name, waiting(status), status.text("state.waiting.message"));
  }

  private static String waiting(KubernetesObject status) {
    return status.text("state.waiting.reason");
  }

  private static String joined(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(": "));
  }
}
