// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.zeppelin.interpreters.KubernetesApi.Kind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ties the objects of the site's templates to one launch, before Zeppelin's launcher creates them.
 * Each tag becomes the key of a label. Thread-safe.
 *
 * <p>If a template does not pass {@code -i} and the group in {@code args}, the process registers
 * under its group. A late registration of another pod can then fail a start, but cannot take its
 * place: the launcher calls its pod by the name of its Service.
 */
final class PodMarks {

  static final String TAGS = "zeppelin.cluster.pod.tags";
  static final String NAMESPACE = "zeppelin.k8s.interpreter.namespace";

  private static final Logger LOGGER = LoggerFactory.getLogger(PodMarks.class);
  private static final String PROCESS_NAME = "zeppelin.cluster.pod.process";
  private static final String POD_NAME = "zeppelin.k8s.interpreter.pod.name";
  private static final String OWNER_LABEL = "zeppelin-cluster/owner";
  private static final int MAX_LABEL_LENGTH = 63;
  private static final String LAST_OUTPUT = "terminationMessagePolicy";

  private final KubernetesApi api;
  private final String owner;
  private final Consumer<String> expect;

  /**
   * @param owner a ConfigMap as NAMESPACE/NAME, or empty
   * @param expect gets the name with which a process will register, if it is not that of its group
   */
  PodMarks(KubernetesApi api, String owner, Consumer<String> expect) {
    this.api = api;
    this.owner = owner;
    this.expect = expect;
  }

  /** The properties during a launch, which the launcher passes to its templates. */
  static Map<String, String> overrides(GroupRequest request) {
    return Map.of(TAGS, String.join(",", request.tags()), PROCESS_NAME, request.processName());
  }

  static String namespace(Map<?, ?> bindings) {
    return binding(bindings, NAMESPACE);
  }

  /**
   * Returns the marked objects of one template. After a failure, the launch goes on without marks.
   *
   * @param bindings the values that the launcher has filled in, as nested maps
   */
  String mark(String yaml, Map<?, ?> bindings) {
    String tags = binding(bindings, TAGS);
    if (tags.isEmpty()) {
      return yaml;
    }
    List<KubernetesObject> objects;
    try {
      objects = api.parse(yaml);
    } catch (IOException e) {
      LOGGER.warn("Pod not marked tags={}: {}", tags, e.getMessage());
      return yaml;
    }
    Optional<KubernetesObject> configMap = owner(namespace(bindings));
    StringBuilder marked = new StringBuilder();
    for (KubernetesObject object : objects) {
      // The end of a further pod of the site would look like that of the process.
      if (!object.text("kind").equals("Pod") || object.name().equals(binding(bindings, POD_NAME))) {
        for (String tag : tags.split(",", -1)) {
          object.part("metadata").part("labels").set(tag, "true");
        }
        labelOwner(object);
        PodStatus.container(object).ifPresent(it -> adapt(it, binding(bindings, PROCESS_NAME)));
      }
      configMap.ifPresent(it -> addOwner(object, it));
      marked.append("---\n").append(object).append('\n');
    }
    return objects.isEmpty() ? yaml : marked.toString();
  }

  /** The chart's NetworkPolicy selects pods by this label, so it needs no call that could fail. */
  private void labelOwner(KubernetesObject object) {
    String name = owner.substring(owner.indexOf('/') + 1);
    if (!name.isEmpty() && name.length() <= MAX_LABEL_LENGTH) {
      object.part("metadata").part("labels").set(OWNER_LABEL, name);
    }
  }

  private void adapt(KubernetesObject container, String processName) {
    // The status of a failed container then has its last lines, which need no further right.
    if (!container.has(LAST_OUTPUT)) {
      container.set(LAST_OUTPUT, "FallbackToLogsOnError");
    }
    // Another form of the command keeps the group, and the states of pods decide who may register.
    List<String> arguments = new ArrayList<>(container.texts("args"));
    int option =
        Collections.indexOfSubList(arguments, List.of("-i", LaunchMark.groupOf(processName)));
    if (option >= 0) {
      arguments.set(option + 1, processName);
      container.set("args", arguments);
      expect.accept(processName);
    }
  }

  private static String binding(Map<?, ?> bindings, String name) {
    Object found = bindings;
    for (String part : name.split("\\.", -1)) {
      found = found instanceof Map ? ((Map<?, ?>) found).get(part) : null;
    }
    return found instanceof String ? (String) found : "";
  }

  /** Kubernetes would delete an object at once if its owner were in another namespace. */
  private Optional<KubernetesObject> owner(String namespace) {
    if (!owner.startsWith(namespace + "/")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          api.get(Kind.CONFIG_MAP, namespace, owner.substring(namespace.length() + 1))
              .orElseThrow(() -> new IOException("the ConfigMap does not exist")));
    } catch (IOException e) {
      LOGGER.warn("Pod gets no owner configMap={}: {}", owner, e.getMessage());
      return Optional.empty();
    }
  }

  private static void addOwner(KubernetesObject object, KubernetesObject configMap) {
    object
        .part("metadata")
        .append("ownerReferences")
        .set("apiVersion", "v1")
        .set("kind", "ConfigMap")
        .set("name", configMap.name())
        .set("uid", configMap.text("metadata.uid"));
  }
}
