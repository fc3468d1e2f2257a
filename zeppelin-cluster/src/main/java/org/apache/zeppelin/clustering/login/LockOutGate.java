// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.shiro.session.Session;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.Subject;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;

/** Enforces {@link LockOuts} in this server's Shiro. Thread safe. */
public final class LockOutGate implements MetadataListener {

  private final Metadata metadata;

  /** When this server applied the last lock-out of a user, by the clock of its own sessions. */
  private final Map<String, Long> appliedMillis = new ConcurrentHashMap<>();

  public LockOutGate(Metadata metadata) {
    this.metadata = metadata;
  }

  @Override
  public void changed(RowChange change) {
    if (!change.deletes()) {
      change
          .id(Schema.LOCK_OUTS)
          .ifPresent(id -> appliedMillis.put(id, System.currentTimeMillis()));
    }
  }

  /** Refuses the request with status 403 if a realm has accepted a user who is locked out. */
  public void admit(PrincipalCollection principals) {
    String user = SessionForm.user(principals);
    // Another server may just have lifted the lock-out.
    if (LockOuts.has(metadata.local(), user)
        && LoginUnavailableException.rethrow(() -> LockOuts.has(metadata.latest(), user))) {
      throw LoginUnavailableException.lockedOut(user);
    }
  }

  /**
   * Logs the subject out if its session is older than a lock-out, even a lifted one. For sessions
   * that Shiro keeps in this server's memory, where the cluster cannot end them.
   */
  public void endIfOlder(Subject subject) {
    Session session = subject.getSession(false);
    if (session == null || !subject.isAuthenticated()) {
      return;
    }
    String user = SessionForm.user(subject.getPrincipals());
    long applied = appliedMillis.getOrDefault(LockOuts.id(user), 0L);
    if (session.getStartTimestamp().toInstant().toEpochMilli() <= applied
        || LockOuts.has(metadata.local(), user)) {
      subject.logout();
    }
  }
}
