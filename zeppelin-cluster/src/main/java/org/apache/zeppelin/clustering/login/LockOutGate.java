// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import org.apache.shiro.subject.PrincipalCollection;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enforces {@link LockOuts} in this server's Shiro. Thread safe. */
public final class LockOutGate {

  private static final Logger LOGGER = LoggerFactory.getLogger(LockOutGate.class);

  private final Metadata metadata;

  public LockOutGate(Metadata metadata) {
    this.metadata = metadata;
  }

  /** Refuses the request with status 403 if a realm has accepted a user who is locked out. */
  public void admit(PrincipalCollection principals) {
    String user = SessionForm.user(principals);
    // Another server may just have lifted the lock-out.
    if (LockOuts.has(metadata.local(), user)
        && LoginUnavailableException.rethrow(() -> LockOuts.has(metadata.latest(), user))) {
      LOGGER.info("Login refused: the user is locked out user={}", Words.printable(user));
      throw LoginUnavailableException.lockedOut(user);
    }
  }
}
