// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this server the manager of its processes when it gets a new session. Thread-safe. */
final class ProcessRenewal {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessRenewal.class);

  private final Metadata metadata;
  private final Servers servers;
  private final ManagedProcesses managed;
  private final ProcessManager manager;
  private final EntryChanges changes;
  private final ProcessSuccession succession;

  ProcessRenewal(
      Metadata metadata,
      Servers servers,
      ManagedProcesses managed,
      ProcessManager manager,
      EntryChanges changes,
      ProcessSuccession succession) {
    this.metadata = metadata;
    this.servers = servers;
    this.managed = managed;
    this.manager = manager;
    this.changes = changes;
    this.succession = succession;
  }

  /**
   * Assigns the managed processes to the new session after the old one has ended.
   *
   * @throws MetadataException if the outcome is unknown; call this again then
   */
  void keepUnder(String session) {
    for (ManagedProcess process : managed.all()) {
      try {
        keepUnder(session, process);
      } catch (StaleException e) {
        Optional<Entry> now = Blocking.await(metadata.get(process.entry().getKey()));
        if (now.filter(entry -> isTakenOver(process, entry)).isPresent()) {
          succession.movedAway(process.interpreterGroupId(), now.get());
        } else if (now.filter(entry -> isKept(process, entry)).isPresent()) {
          // An earlier attempt timed out, but was applied.
          process.refresh(now.get());
          keepRefreshed(session, process);
        } else {
          manager.stop(process, "another server has changed its entry");
        }
      }
    }
  }

  private void keepUnder(String session, ManagedProcess process) throws StaleException {
    process.change(
        entry ->
            changes.commitAsManager(
                entry, now -> ProcessCommands.managedBy(now, servers.id(), session)));
  }

  private void keepRefreshed(String session, ManagedProcess process) {
    try {
      keepUnder(session, process);
    } catch (StaleException e) {
      LOGGER.info("Process entry changed again group={}", process.interpreterGroupId(), e);
    }
  }

  private boolean isKept(ManagedProcess process, Entry now) {
    return now.getEpoch() == process.epoch()
        && now.getValue().getProcess().getState() == ProcessState.RUNNING
        && now.getValue().getProcess().getManager().equals(servers.id());
  }

  private boolean isTakenOver(ManagedProcess process, Entry now) {
    ProcessEntry entry = now.getValue().getProcess();
    return now.getEpoch() == process.epoch()
        && entry.getState() == ProcessState.RUNNING
        && !entry.getManager().equals(servers.id());
  }
}
