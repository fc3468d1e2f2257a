// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates this server when the metadata of interpreter processes change. */
final class ProcessWatch implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessWatch.class);

  private final Metadata metadata;
  private final String serverId;
  private final KeyChanges changes;
  private final ProcessManager manager;
  private final ProcessSuccession succession;
  private final ManagedProcesses managed;
  private final LocalGroups groups;
  private final LostProcesses lost;

  ProcessWatch(
      Metadata metadata,
      String serverId,
      KeyChanges changes,
      ProcessManager manager,
      ProcessSuccession succession,
      ManagedProcesses managed,
      LocalGroups groups,
      LostProcesses lost) {
    this.metadata = metadata;
    this.serverId = serverId;
    this.changes = changes;
    this.manager = manager;
    this.succession = succession;
    this.managed = managed;
    this.groups = groups;
    this.lost = lost;
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    if (!key.startsWith(ProcessCommands.key(""))) {
      return;
    }
    String group = key.substring(ProcessCommands.key("").length());
    if (before.isPresent() && ended(before.get(), after)) {
      LOGGER.info("Interpreter process removed group={} epoch={}", group, before.get().getEpoch());
      Optional<String> loss = Optional.ofNullable(before.get().getValue().getProcess().getLost());
      loss.ifPresent(reason -> lost.add(group, before.get().getEpoch(), reason));
      if (managed.get(group).isEmpty()) {
        groups.forget(group, before.get().getEpoch(), loss.orElse("its process has ended"));
      }
      managed.ended(group, before.get().getEpoch());
      manager.superseded(group, after);
    } else if (before.isPresent() && after.isPresent()) {
      moved(group, before.get(), after.get());
      stopping(group, before.get(), after.get());
    }
    after
        .filter(entry -> entry.getValue().getProcess().isSetWebUrl())
        .ifPresent(
            entry ->
                groups.webUrl(group, entry.getEpoch(), entry.getValue().getProcess().getWebUrl()));
    changes.changed(key);
  }

  private void moved(String group, Entry before, Entry after) {
    ProcessEntry old = before.getValue().getProcess();
    ProcessEntry now = after.getValue().getProcess();
    boolean moved = !old.getManagerSession().equals(now.getManagerSession());
    if (moved && old.isSetHost() && now.getState() == ProcessState.RUNNING) {
      if (!now.getManager().equals(serverId)) {
        succession.movedAway(group, after);
      }
      groups.moved(RunningProcess.of(after));
    }
  }

  /**
   * Removes the group here when the stop of its process is announced. The stop takes seconds, in
   * which runs would fail; they wait for the next process instead. The manager keeps the group
   * until the process has ended.
   */
  private void stopping(String group, Entry before, Entry after) {
    boolean announced =
        before.getValue().getProcess().getState() == ProcessState.RUNNING
            && after.getValue().getProcess().getState() == ProcessState.STOPPING;
    if (announced && before.getEpoch() == after.getEpoch()) {
      if (managed.get(group).isEmpty()) {
        groups.stopping(group, after.getEpoch());
      }
      manager.stopAnnounced();
    }
  }

  private static boolean ended(Entry before, Optional<Entry> after) {
    boolean ran = before.getValue().getProcess().isSetHost();
    return ran && (after.isEmpty() || after.get().getEpoch() != before.getEpoch());
  }

  /**
   * Handles the processes of a lost manager. The leader takes them over at once. Another server
   * that needs one of them may do so first.
   */
  @Override
  public void sessionExpired(long index, Session session, String reason) {
    for (Entry entry : metadata.local().list(ProcessCommands.key(""))) {
      String group = entry.getValue().getProcess().getInterpreterGroupId();
      boolean managedThere =
          entry.getValue().getProcess().getManagerSession().equals(session.getId());
      if (managedThere && managed.get(group).isEmpty()) {
        if (ClaimDecision.of(Optional.of(entry), id -> false) != ClaimDecision.ADOPT) {
          groups.forget(group, entry.getEpoch(), "its manager " + session.getOwner() + " was lost");
        }
        changes.changed(entry.getKey());
      }
    }
    succession.takeOverLost();
  }
}
