// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import java.util.HashSet;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.user.AuthenticationInfo;

/** A user whose roles the directory has not given. Only the name grants rights. */
@TouchesZeppelin("execute the code that was started")
public final class UnknownRoles extends AuthenticationInfo {

  public UnknownRoles(String user) {
    super(user, new HashSet<String>(), "");
  }

  /** Why such a user is denied, as a part of a sentence. */
  public static String reason(String user) {
    return "the directory server did not answer with the roles of user " + user;
  }
}
