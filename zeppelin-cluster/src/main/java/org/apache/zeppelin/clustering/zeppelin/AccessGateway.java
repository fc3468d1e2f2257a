// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.hooks.ClusterAccess;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.access.CredentialGateway;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinCredentials;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinPermissions;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteAuth;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.apache.zeppelin.user.Credentials;
import org.apache.zeppelin.user.UserCredentials;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards Zeppelin's reads and changes of permissions and credentials to the cluster. Zeppelin
 * executes a call itself only while the module copies committed data into it.
 */
@TouchesZeppelin("pass on what woven code asks")
final class AccessGateway implements ClusterAccess {

  private static final Logger LOGGER = LoggerFactory.getLogger(AccessGateway.class);

  private final StricterSettings stricter;
  private final ZeppelinPermissions permissions;
  private final ZeppelinCredentials credentials = new ZeppelinCredentials();
  private final Supplier<ClusterMember> joined;

  /**
   * @param joined waits until this server has joined the cluster
   */
  AccessGateway(
      ZeppelinRelease zeppelin, StricterSettings stricter, Supplier<ClusterMember> joined) {
    this.permissions = new ZeppelinPermissions(zeppelin);
    this.joined = joined;
    this.stricter = stricter;
  }

  @Override
  public Optional<String> missingLogins() {
    return stricter.missingLogins();
  }

  @Override
  public boolean agreesOnOwner() {
    return stricter.agreesOnOwner();
  }

  /** Zeppelin's own copy of the permissions. */
  ZeppelinPermissions permissions() {
    return permissions;
  }

  /** Zeppelin's own copy of the credentials. */
  ZeppelinCredentials credentials() {
    return credentials;
  }

  @Override
  public void permissionsLoaded(AuthorizationService service, Map<String, NoteAuth> loaded) {
    permissions.loaded(service, loaded);
  }

  @Override
  public Set<String> permitted(String method, String noteId) {
    return permissions.following() ? null : member().access().gateway().permitted(method, noteId);
  }

  @Override
  public boolean permissionsKnown(String noteId) {
    return member().access().gateway().known(noteId);
  }

  @Override
  public boolean permissionsOfNew(String noteId, AuthenticationInfo user) {
    // The note has them since it was added.
    return !permissions.following();
  }

  @Override
  public boolean permit(String method, String noteId, Set<String> names) throws IOException {
    if (permissions.following()) {
      return false;
    }
    member().access().gateway().permit(method, noteId, names);
    return true;
  }

  @Override
  public boolean permissionsOfRemoved(String noteId) {
    // The state machine has deleted them with the note.
    return !permissions.following();
  }

  @Override
  public boolean permissionsToSave() throws IOException {
    if (permissions.following()) {
      return false;
    }
    member().access().gateway().save();
    return true;
  }

  @Override
  public void permissionChangeBegins() {
    member().access().gateway().beginTogether();
  }

  @Override
  public void permissionChangeEnds() {
    member().access().gateway().endTogether();
  }

  @Override
  public void listingBegins() throws IOException {
    member().access().permissions().beginListing();
  }

  @Override
  public void listingMayBegin() {
    member().access().permissions().beginListingLater();
  }

  @Override
  public boolean showingBegins() {
    if (!member().access().noteList().isSending()) {
      // No request waits until all users have their lists.
      member().access().noteList().changed();
      return false;
    }
    try {
      listingBegins();
      return true;
    } catch (IOException e) {
      LOGGER.debug("List of notes not sent to browsers yet", e);
      member().access().noteList().failed();
      return false;
    }
  }

  @Override
  @SuppressWarnings("unchecked")
  public List<NoteInfo> list(Object filter) throws IOException {
    Predicate<String> allowed =
        filter instanceof Predicate
            ? (Predicate<String>) filter
            : ((Function<String, Boolean>) filter)::apply;
    return member().lists().list(allowed).orElse(null);
  }

  @Override
  public void listingEnds() {
    member().access().permissions().endListing();
  }

  @Override
  public void notesReloaded() throws IOException {
    member().tree().reload();
  }

  @Override
  public void credentialsLoaded(Credentials made, Map<String, UserCredentials> stored) {
    credentials.loaded(made, stored);
  }

  @Override
  public UserCredentials credentials(String user) throws IOException {
    CredentialGateway gateway = credentialGateway();
    if (gateway == null) {
      return null;
    }
    // Not empty ones: paragraphs that run at the same time can share the object that gets them.
    return member().paragraphRuns().needsNoCredentialsNow()
        ? gateway.at(user, 0)
        : gateway.get(user);
  }

  @Override
  public boolean putCredentials(String user, UserCredentials changed) throws IOException {
    CredentialGateway gateway = credentialGateway();
    if (gateway != null) {
      gateway.put(user, changed);
    }
    return gateway != null;
  }

  @Override
  public UserCredentials[] removeCredentials(String user) throws IOException {
    CredentialGateway gateway = credentialGateway();
    return gateway == null ? null : new UserCredentials[] {gateway.remove(user)};
  }

  @Override
  public Boolean removeCredential(String user, String entity) throws IOException {
    CredentialGateway gateway = credentialGateway();
    return gateway == null ? null : gateway.remove(user, entity);
  }

  /** Returns null if Zeppelin must execute the call itself. */
  private CredentialGateway credentialGateway() {
    return credentials.following() ? null : member().access().credentials();
  }

  private ClusterMember member() {
    return joined.get();
  }
}
