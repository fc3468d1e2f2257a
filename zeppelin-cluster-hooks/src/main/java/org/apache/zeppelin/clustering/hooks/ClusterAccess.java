// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteAuth;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.apache.zeppelin.user.Credentials;
import org.apache.zeppelin.user.UserCredentials;

/**
 * Calls from the hooks about permissions and credentials. Any thread may call. Calls wait while
 * this server joins the cluster. If a method says that Zeppelin must act itself, the module is
 * copying committed data into Zeppelin.
 */
@TouchesZeppelin("name what woven code passes on")
public interface ClusterAccess {

  /** Returns the reason if this server has no logins while others have. It then serves nobody. */
  Optional<String> missingLogins();

  /** False if the servers differ in zeppelin.notebook.default.owner.username. */
  boolean agreesOnOwner();

  /** Called when Zeppelin has read its file of permissions. */
  void permissionsLoaded(AuthorizationService service, Map<String, NoteAuth> permissions);

  /**
   * Returns the committed users and roles, in a new set.
   *
   * @param method of {@code AuthorizationService}, such as {@code getOwners}
   * @return null when Zeppelin must answer
   */
  Set<String> permitted(String method, String noteId);

  /** False if this server cannot read the permissions of the note. All access is then denied. */
  boolean permissionsKnown(String noteId);

  /**
   * Commits the permissions of a new note, whose owner is the user.
   *
   * @return false when Zeppelin must set them
   * @throws IOException if they could not be committed; the message is for the user
   */
  boolean permissionsOfNew(String noteId, AuthenticationInfo user) throws IOException;

  /**
   * Commits a change of a note's permissions.
   *
   * @param method of {@code AuthorizationService}, such as {@code setOwners}; null to clear all
   *     four sets
   * @return false when Zeppelin must make the change
   * @throws IOException if the change could not be committed; the message is for the user
   */
  boolean permit(String method, String noteId, Set<String> names) throws IOException;

  /** Called for a removed note; false when Zeppelin must delete its permissions. */
  boolean permissionsOfRemoved(String noteId);

  /**
   * Called before Zeppelin writes its file of permissions. Commits the changes of the calling
   * thread.
   *
   * @return true when Zeppelin does not have to write the file
   * @throws IOException if the changes could not be committed; the message is for the user
   */
  boolean permissionsToSave() throws IOException;

  /** Collects the following changes of the calling thread, to commit them as one. */
  void permissionChangeBegins();

  /** Discards the changes that {@link #permissionsToSave} has not committed. */
  void permissionChangeEnds();

  /**
   * Prepares the calling thread to read the permissions of many notes. Calls can be nested, and
   * each needs a {@link #listingEnds}.
   *
   * @throws IOException if this server cannot read them; the message is for the user
   */
  void listingBegins() throws IOException;

  /**
   * Like {@link #listingBegins}, for a list that no user waits for.
   *
   * @return false if the list is sent later; {@link #listingEnds} must not be called then
   */
  boolean showingBegins();

  /**
   * Like {@link #listingBegins}, but does not fail. Access is denied if the permissions cannot be
   * read when they are needed.
   */
  void listingMayBegin();

  /** Ends a listing. */
  void listingEnds();

  /**
   * Lists the notes that a user may see, in the order of their paths.
   *
   * @param filter Zeppelin's {@code Predicate} or {@code Function} of note ids
   * @return null when Zeppelin must answer
   */
  List<NoteInfo> list(Object filter) throws IOException;

  /** Called when a user reloads the notes. Compares the tree with the storage. */
  void notesReloaded() throws IOException;

  /** Called when Zeppelin has read its file of credentials. */
  void credentialsLoaded(Credentials credentials, Map<String, UserCredentials> stored);

  /**
   * Returns a copy of the user's stored credentials.
   *
   * @return null when Zeppelin must answer
   */
  UserCredentials credentials(String user) throws IOException;

  /** Commits the user's credentials; false when Zeppelin must store them. */
  boolean putCredentials(String user, UserCredentials credentials) throws IOException;

  /**
   * Commits the removal of all credentials of the user.
   *
   * @return an array with the removed credentials, or with null if there were none; null when
   *     Zeppelin must remove them
   */
  UserCredentials[] removeCredentials(String user) throws IOException;

  /**
   * Commits the removal of the user's credentials for one data source.
   *
   * @return whether there were any; null when Zeppelin must remove them
   */
  Boolean removeCredential(String user, String entity) throws IOException;
}
