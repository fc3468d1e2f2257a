// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;

/**
 * Reserves for administrators the calls of Zeppelin's REST API that choose what a server runs or
 * reads outside the confinement, whatever {@code [urls]} of shiro.ini says.
 *
 * <p>No part of an interpreter setting is exempt. Besides the switch, its options, variables,
 * dependencies and many properties of Zeppelin's launchers have such an effect.
 */
public final class LaunchRights {

  private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

  private final Rights rights;
  private final boolean confines;

  /**
   * @param confines false if the site has switched the confinement off for the cluster
   */
  public LaunchRights(Rights rights, boolean confines) {
    this.rights = rights;
    this.confines = confines;
  }

  /**
   * Returns whether the call needs an administrator. Unknown calls about interpreters do.
   *
   * @param path the undecoded path after {@code /api/}
   */
  public boolean reserves(String method, String path) {
    if (!confines || READING.contains(method)) {
      return false;
    }
    String[] parts = NoteRequests.parts(path);
    // The server builds a Helium package with npm, which runs the package's scripts.
    boolean builds = parts.length > 1 && parts[0].equals("helium") && parts[1].equals("enable");
    return builds || (parts[0].equals("interpreter") && !NoteRequests.restart(parts));
  }

  /** Returns the answer to a reserved call; empty if the user may make it. */
  public Optional<Answer> refusal(Asker asker) {
    return rights
        .refusal(Route.Access.ADMINS, asker)
        .map(
            refusal ->
                Outcome.forbidden(
                        "Nothing was changed. Only administrators may change interpreters and"
                            + " their repositories, or enable Helium packages, because that can"
                            + " switch off the confinement of paragraphs. "
                            + refusal.message)
                    .answer());
  }
}
