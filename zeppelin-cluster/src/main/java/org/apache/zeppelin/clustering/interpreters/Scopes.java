// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whose files a process needs. A <i>scope</i> is all users, a user, a note, or a user in a note. An
 * isolated run and a client session have the scopes of the same user's interactive run. Immutable.
 */
public final class Scopes {

  public static final String SHARED = "shared_process";
  static final String NOTE = "note/";

  /** For a process without a home. */
  static final Scopes NONE = new Scopes("", "", "", false, false, Set.of(), Map.of());

  final String own;
  final String user;
  final String noteId;
  final boolean isolatedRun;
  final boolean usesFiles;
  final Set<String> labels;
  final Map<String, String> neighbours;

  /** The placement policy that an administrator has given to the interpreter. */
  final Optional<String> policy;

  /** True if the process must not start on another machine than its home. */
  final boolean homeOnly;

  /**
   * @param own the {@link #name} of the scope of the process
   * @param user who runs the paragraph; empty if unknown, like the note
   * @param usesFiles false for a process that follows a home, but founds none
   * @param labels that the interpreter requires of a server
   * @param neighbours the scope of each group with files that the note uses, by its id
   */
  public Scopes(
      String own,
      String user,
      String noteId,
      boolean isolatedRun,
      boolean usesFiles,
      Set<String> labels,
      Map<String, String> neighbours) {
    this.own = own;
    this.user = user;
    this.noteId = noteId;
    this.isolatedRun = isolatedRun;
    this.usesFiles = usesFiles;
    this.labels = Set.copyOf(labels);
    this.neighbours = ImmutableSortedMap.copyOf(usesFiles ? neighbours : Map.of());
    this.policy = Optional.empty();
    this.homeOnly = false;
  }

  private Scopes(Scopes other, Set<String> labels, Optional<String> policy, boolean homeOnly) {
    this.own = other.own;
    this.user = other.user;
    this.noteId = other.noteId;
    this.isolatedRun = other.isolatedRun;
    this.usesFiles = other.usesFiles;
    this.labels = labels;
    this.neighbours = other.neighbours;
    this.policy = policy;
    this.homeOnly = homeOnly;
  }

  /** Returns a copy with the policy of the interpreter; empty for that of the cluster. */
  public Scopes placedBy(Optional<String> ownPolicy) {
    return new Scopes(this, labels, ownPolicy, homeOnly);
  }

  /** Returns a copy that allows only the home among the machines with these labels. */
  Scopes homeOnly(Set<String> required) {
    return new Scopes(this, required, policy, true);
  }

  /** The scope of an interpreter that is isolated in these ways. */
  public static String name(boolean perUser, String user, boolean perNote, String noteId) {
    if (perNote && !noteId.isEmpty()) {
      return perUser ? user + "-" + noteId : NOTE + noteId;
    }
    return perUser && !user.isEmpty() ? user : SHARED;
  }

  /**
   * The scopes of the process and its neighbours. A narrow scope follows a wide one, on whose files
   * more notes depend.
   */
  List<String> widestFirst() {
    return Stream.concat(Stream.of(own), neighbours.values().stream())
        .distinct()
        .sorted(
            Comparator.comparing((String scope) -> !scope.equals(SHARED))
                .thenComparing((String scope) -> !scope.equals(user))
                .thenComparing((String scope) -> !scope.startsWith(NOTE)))
        .collect(Collectors.toList());
  }
}
