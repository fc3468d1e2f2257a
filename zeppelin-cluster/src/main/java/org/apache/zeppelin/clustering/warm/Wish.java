// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.placement.ExpectedMemory;

/** A process that will probably be needed soon. Immutable. */
public final class Wish {

  private final GroupRequest request;
  private final String sessionId;
  private final Set<String> roles;
  private final List<String> classes;
  private final List<WarmUpStep> steps;
  private final long keepMillis;
  private final long bytes;

  /**
   * @param roles of the user
   * @param classes all interpreters of a session
   * @param keepMillis time until the process is expected to be used; 0 for at once
   */
  public Wish(
      GroupRequest request,
      String sessionId,
      Set<String> roles,
      List<String> classes,
      List<WarmUpStep> steps,
      long keepMillis) {
    this.request = request;
    this.sessionId = sessionId;
    this.roles = Set.copyOf(roles);
    this.classes = List.copyOf(classes);
    this.steps = List.copyOf(steps);
    this.keepMillis = keepMillis;
    this.bytes = ExpectedMemory.bytes(request.properties());
  }

  /** This wish, with the interpreters and the time that an earlier one for its process adds. */
  Wish after(Wish earlier) {
    List<WarmUpStep> all = new ArrayList<>(steps);
    if (earlier.request.settingVersion() == request.settingVersion()) {
      earlier.steps.stream()
          .filter(step -> steps.stream().noneMatch(own -> own.className().equals(step.className())))
          .forEach(all::add);
      all.sort(Comparator.comparing(step -> !step.opens()));
    }
    return new Wish(
        request, sessionId, roles, classes, all, Math.max(keepMillis, earlier.keepMillis));
  }

  public GroupRequest request() {
    return request;
  }

  public String group() {
    return request.interpreterGroupId();
  }

  public String sessionId() {
    return sessionId;
  }

  public Set<String> roles() {
    return roles;
  }

  public List<String> classes() {
    return classes;
  }

  public List<WarmUpStep> steps() {
    return steps;
  }

  public long keepMillis() {
    return keepMillis;
  }

  /** The expected memory of the process. */
  public long bytes() {
    return bytes;
  }
}
