// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Describes a process that needs a server. Immutable. */
public final class PlacementRequest {

  private final String setting;
  private final String user;
  private final Set<String> labels;
  private final String localServer;
  private final String scope;
  private final Optional<String> policy;

  /**
   * @param setting name of the interpreter setting, for messages
   * @param user user for whom the process starts
   * @param labels labels that the server must have
   * @param localServer id of the requesting server
   * @param scope the user or the note that the process belongs to, or a common value for processes
   *     that all users share
   */
  public PlacementRequest(
      String setting, String user, Set<String> labels, String localServer, String scope) {
    this(setting, user, labels, localServer, scope, Optional.empty());
  }

  /** As above, for an interpreter that can have a policy of its own. */
  public PlacementRequest(
      String setting,
      String user,
      Set<String> labels,
      String localServer,
      String scope,
      Optional<String> policy) {
    this.policy = policy;
    this.setting = Objects.requireNonNull(setting, "setting");
    this.user = Objects.requireNonNull(user, "user");
    this.labels = new TreeSet<>(labels);
    this.localServer = Objects.requireNonNull(localServer, "localServer");
    this.scope = Objects.requireNonNull(scope, "scope");
  }

  public String setting() {
    return setting;
  }

  public String user() {
    return user;
  }

  /** A copy in alphabetical order. */
  public Set<String> labels() {
    return new TreeSet<>(labels);
  }

  public String localServer() {
    return localServer;
  }

  Optional<String> policy() {
    return policy;
  }

  public String scope() {
    return scope;
  }
}
