// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.lang.reflect.InvocationTargetException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;

/** Creates interpreter groups that their setting does not list, so that no note gets them. */
@TouchesZeppelin("launch a process that no note uses yet")
public final class UnlistedGroups {

  static final NamedMember NEW =
      new NamedMember(
          "launch a process that no note uses yet",
          "org.apache.zeppelin.interpreter.InterpreterSetting",
          "createInterpreterGroup",
          "java.lang.String");

  private UnlistedGroups() {}

  public static ManagedInterpreterGroup create(InterpreterSetting setting, String id) {
    try {
      return (ManagedInterpreterGroup) NEW.call(setting, id);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Zeppelin did not create interpreter group " + id, e);
    }
  }
}
