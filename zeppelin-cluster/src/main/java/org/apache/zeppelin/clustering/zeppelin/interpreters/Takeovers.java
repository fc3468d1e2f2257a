// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.zeppelin.clustering.interpreters.ProcessUse.ManagerState;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/**
 * Finds the processes that are between two managers. The metadata has only the beginning of a
 * takeover, so this class asks the new manager for its end. Thread-safe; questions block.
 */
public final class Takeovers implements MetadataListener {
  private final Function<String, ManagerState> managers;

  /** The log index of each takeover whose end no manager has confirmed, by interpreter group. */
  private final Map<String, Long> begun = new ConcurrentHashMap<>();

  /**
   * @param managers asks the manager of a group's process
   */
  public Takeovers(Function<String, ManagerState> managers) {
    this.managers = managers;
  }

  @Override
  public void changed(RowChange change) {
    Optional<ProcessEntry> before = change.before(Schema.PROCESSES).map(Row::value);
    if (before.isEmpty() || !before.get().isSetHost()) {
      return;
    }
    String group = before.get().getInterpreterGroupId();
    Optional<ProcessEntry> after = change.after(Schema.PROCESSES).map(Row::value);
    if (after.isEmpty()) {
      begun.remove(group);
    } else if (!after.get().getManagerSession().equals(before.get().getManagerSession())) {
      begun.put(group, change.index());
    }
  }

  /** True while a new manager takes the group's process over. Usually needs no call. */
  public boolean isUnderWay(String group) {
    Long index = begun.get(group);
    if (index == null) {
      return false;
    }
    ManagerState state = managers.apply(group);
    if (state == ManagerState.SETTLED) {
      begun.remove(group, index);
    }
    return state == ManagerState.CHANGING;
  }

  /** True if the group's process lacks a manager that serves it, for example after a crash. */
  public boolean isDue(String group) {
    return managers.apply(group) != ManagerState.SETTLED;
  }
}
