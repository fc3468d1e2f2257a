// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/** What a resource manager has reported about one application. Immutable. */
public final class Application {

  /** In the order in which an application passes them. */
  public enum State {
    /** It has no container, and so no process. */
    QUEUED,
    /** It may have a process that has not registered at its server yet. */
    STARTING,
    /** Its process is past the registration. That of a pod has only begun. */
    RUNNING,
    ENDED
  }

  private static final int MOST_DIAGNOSIS_CHARS = 4_000;

  private final String id;
  private final Set<String> tags;
  private final State state;
  private final String queue;
  private final String diagnosis;
  private final String link;
  private final boolean pod;

  /** Texts are empty if they are unknown. */
  public Application(
      String id, Set<String> tags, State state, String queue, String diagnosis, String link) {
    this(id, tags, state, queue, diagnosis, link, false);
  }

  /** Its queue is its namespace, and its link is the command that shows it. */
  public static Application pod(
      String name, Set<String> tags, State state, String namespace, String diagnosis) {
    String command = "kubectl describe pod -n " + namespace + " " + name;
    return new Application(name, tags, state, namespace, diagnosis, command, true);
  }

  public Application(
      String id,
      Set<String> tags,
      State state,
      String queue,
      String diagnosis,
      String link,
      boolean pod) {
    this.pod = pod;
    this.id = id;
    // The order is part of the stored bytes.
    this.tags = Collections.unmodifiableSet(new LinkedHashSet<>(tags));
    this.state = state;
    this.queue = queue;
    this.diagnosis =
        diagnosis.substring(0, Math.min(diagnosis.length(), MOST_DIAGNOSIS_CHARS)).strip();
    this.link = link;
  }

  public String id() {
    return id;
  }

  public Set<String> tags() {
    return tags;
  }

  public State state() {
    return state;
  }

  public String queue() {
    return queue;
  }

  /** Why the application waits or has failed, in the words of the resource manager. */
  public String diagnosis() {
    return diagnosis;
  }

  public String link() {
    return link;
  }

  /** True if people would see no difference. */
  public boolean looksLike(Application other) {
    return state == other.state && describe().equals(other.describe());
  }

  public boolean isPod() {
    return pod;
  }

  /** What its resource manager calls the {@link #queue}. */
  public String place() {
    return pod ? "namespace" : "queue";
  }

  /** What an administrator types to end it. */
  public String killCommand() {
    return pod
        ? "kubectl delete pod,service,role,rolebinding --ignore-not-found -n " + queue + " " + id
        : "yarn application -kill " + id;
  }

  /** Lines for the user who waits for the application. */
  public String describe() {
    String verb = state == State.QUEUED ? "waits" : state == State.ENDED ? "has ended" : "starts";
    String name = (pod ? "Pod " : "Application ") + id;
    return String.format("%s %s in %s %s: %s\n%s", name, verb, place(), queue, link, diagnosis)
        .strip();
  }
}
