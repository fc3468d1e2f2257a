// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;

/**
 * Checks whether a user can run paragraphs in an interpreter process. This depends on how the
 * interpreter setting binds processes to users and notes. A user who can run paragraphs in a
 * process may also read the values that it shares.
 */
@TouchesZeppelin("know who can run paragraphs in a process")
public final class ProcessUsers {

  private final InterpreterSettingManager settings;
  private final Function<String, Optional<ProcessEntry>> processes;
  private final Function<String, Set<String>> roles;
  private final BiPredicate<String, String> mayRun;
  private final Predicate<String> exists;

  /**
   * @param processes returns the process of an interpreter group
   * @param roles returns the current roles of a user
   * @param mayRun tests whether a user may run a note; arguments are user name and note id
   * @param exists tests whether a note has permissions; Zeppelin lets everybody run a missing one
   */
  public ProcessUsers(
      InterpreterSettingManager settings,
      Function<String, Optional<ProcessEntry>> processes,
      Function<String, Set<String>> roles,
      BiPredicate<String, String> mayRun,
      Predicate<String> exists) {
    this.settings = settings;
    this.processes = processes;
    this.roles = roles;
    this.mayRun = mayRun;
    this.exists = exists;
  }

  /** The user for whom the group's process was started; empty when there is none. */
  public Optional<String> firstUserOf(String interpreterGroupId) {
    return processes
        .apply(interpreterGroupId)
        .map(ProcessEntry::getUserName)
        .filter(user -> !user.isEmpty());
  }

  /** True when the user can run paragraphs in the group's process. */
  public boolean mayUse(String user, String interpreterGroupId) {
    return processes.apply(interpreterGroupId).filter(process -> mayUse(user, process)).isPresent();
  }

  private boolean mayUse(String user, ProcessEntry process) {
    InterpreterSetting setting = settings.get(process.getSettingId());
    if (setting == null || !isAuthorized(user, setting)) {
      return false;
    }
    InterpreterOption option = setting.getOption();
    if (option.isExistingProcess()) {
      return true;
    }
    boolean ofUser = option.perUserIsolated();
    boolean ofNote = option.perNoteIsolated() || isOfOneRun(process);
    return (!ofUser || user.equals(process.getUserName()))
        && (!ofNote || (mayRun.test(user, noteOf(process)) && exists.test(noteOf(process))));
  }

  private boolean isAuthorized(String user, InterpreterSetting setting) {
    if (!setting.getOption().permissionIsSet()) {
      return true;
    }
    List<String> names = new ArrayList<>(roles.apply(user));
    names.add(user);
    return setting.isUserAuthorized(names);
  }

  /**
   * True for a process that Zeppelin starts for a single run of a note, such as a scheduled one.
   */
  private static boolean isOfOneRun(ProcessEntry process) {
    return process.getInterpreterGroupId().startsWith(process.getSettingName() + "-isolated-");
  }

  /**
   * The note that started the process. If the entry has no note, the group's id ends with the
   * note's id.
   */
  private static String noteOf(ProcessEntry process) {
    String group = process.getInterpreterGroupId();
    return process.getNoteId().isEmpty()
        ? group.substring(group.lastIndexOf('-') + 1)
        : process.getNoteId();
  }
}
