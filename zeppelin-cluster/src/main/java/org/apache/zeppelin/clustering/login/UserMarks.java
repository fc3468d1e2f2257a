// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.LockOutEntry;

/**
 * The values by which a lock-out recognises the programs of a user. Each interpreter process has
 * one in its environment. Its programs inherit it, and keep it when they get another parent.
 *
 * <p>All processes that only one user can use have the same mark, so a lock-out also finds the
 * programs of those that have ended. Any other process has a mark of its own, which counts only if
 * the lock-out has stopped this process.
 */
public final class UserMarks {

  public static final String VARIABLE = "ZEPPELIN_CLUSTER_USER_MARK";

  private UserMarks() {}

  /**
   * @param user for whom the process starts
   */
  public static String ofProcess(String user, String setting, String group, long epoch) {
    // The group of a client session has the name of that session.
    boolean personal = isPersonal(user, setting, group) || !group.startsWith(setting + "-");
    return personal ? ofUser(user) : ofShared(user, epoch);
  }

  /** True if the group is isolated for this user, or for one run. */
  public static boolean isPersonal(String user, String setting, String group) {
    return (group + "-").startsWith(setting + "-" + user + "-")
        || group.startsWith(setting + "-isolated-");
  }

  /** The marks of the programs that a lock-out ends. */
  public static Set<String> ofLockOut(String user, LockOutEntry entry) {
    Set<String> marks = new HashSet<>(Set.of(ofUser(user)));
    if (entry.isSetProcesses()) {
      entry.getProcesses().forEach(epoch -> marks.add(ofShared(user, epoch)));
    }
    return marks;
  }

  private static String ofShared(String user, long epoch) {
    return ofUser(user) + "-" + epoch;
  }

  /** A name can have characters that a variable does not keep. */
  private static String ofUser(String user) {
    return Hashing.sha256().hashString(LockOuts.id(user), StandardCharsets.UTF_8).toString();
  }
}
