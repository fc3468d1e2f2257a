// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import java.util.Set;
import java.util.function.Function;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.login.DirectoryException;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.jobs.UnknownRoles;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.user.AuthenticationInfo;

/** What the user of a job or a run may do now, long after the request. Thread-safe. */
@TouchesZeppelin("run a whole note as state of the cluster")
public final class RunRights {
  private final ZeppelinRelease zeppelin;
  private final NoteRights rights;
  private final Function<String, Set<String>> roles;

  /**
   * @param roles returns the current roles of a user, as a new set
   */
  public RunRights(
      ZeppelinRelease zeppelin, NoteRights rights, Function<String, Set<String>> roles) {
    this.zeppelin = zeppelin;
    this.rights = rights;
    this.roles = roles;
  }

  /** True if a user with these names, including those of the roles, may run the note. */
  public boolean mayRun(String noteId, Set<String> names) {
    return rights.allows(Right.RUN, noteId, names);
  }

  /** The REST calls of Zeppelin 0.10 give their user no roles, so those are looked up. */
  public boolean mayRun(String noteId, AuthenticationInfo user) {
    return mayRun(noteId, NoteRights.names(user))
        || (user != null
            && (user.getRoles() == null || user.getRoles().isEmpty())
            && mayRun(noteId, NoteRights.names(withPresentRoles(user.getUser()))));
  }

  /** See {@link NoteRights#isNamed}. Looks up the roles of a user who has none. */
  public boolean isNamed(String noteId, AuthenticationInfo user) {
    return rights.isNamed(noteId, NoteRights.names(user))
        || ((user.getRoles() == null || user.getRoles().isEmpty())
            && rights.isNamed(noteId, NoteRights.names(withPresentRoles(user.getUser()))));
  }

  /** See {@link NoteRights#isNamed}. */
  public boolean isNamed(String noteId, Set<String> names) {
    return rights.isNamed(noteId, names);
  }

  /** True if Zeppelin lets the user change no shared paragraph of this personalised note. */
  boolean changesOnlyOwnCopies(String noteId, AuthenticationInfo user) {
    return zeppelin.reservesSharedParagraphsForOwners()
        && !rights.allows(Right.OWN, noteId, NoteRights.names(user));
  }

  /** Unknown roles are left out: work that needs no role goes on without the directory. */
  public AuthenticationInfo withPresentRoles(String user) {
    try {
      return new AuthenticationInfo(user, roles.apply(user), "");
    } catch (DirectoryException e) {
      return new UnknownRoles(user);
    }
  }

  /** Why {@link #mayRun} has denied the user, as a part of a sentence. */
  public String denial(String user) {
    return withPresentRoles(user) instanceof UnknownRoles
        ? UnknownRoles.reason(user)
        : "user " + user + " may no longer run this note";
  }
}
