// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;

/** Lets an interpreter group launch another process. Zeppelin launches only one for each group. */
@TouchesZeppelin("keep the queued runs of a group whose launch was in vain")
public final class GroupProcess {
  static final NamedMember PROCESS =
      NamedMember.field(
          "keep the queued runs of a group whose launch was in vain",
          "org.apache.zeppelin.interpreter.ManagedInterpreterGroup",
          "remoteInterpreterProcess");

  private GroupProcess() {}

  /** Only for a process that no interpreter has used: each keeps a reference of its own. */
  public static void clear(ManagedInterpreterGroup group) {
    PROCESS.write(group, null);
  }
}
