// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the changes of process entries on to the supervisor, and to this server's groups. */
final class ProcessChanges implements MetadataListener {
  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessChanges.class);

  private final Metadata metadata;
  private final Supervisor supervisor;
  private final LocalGroups groups;
  private final KeyChanges changes;
  private final LossDiagnosis losses;
  private final PendingConf conf;

  ProcessChanges(
      Metadata metadata,
      Supervisor supervisor,
      LocalGroups groups,
      KeyChanges changes,
      LossDiagnosis losses,
      PendingConf conf) {
    this.metadata = metadata;
    this.supervisor = supervisor;
    this.groups = groups;
    this.changes = changes;
    this.losses = losses;
    this.conf = conf;
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    if (!key.startsWith(Keys.PROCESS_PREFIX)) {
      conf.changed(index, key, after.isEmpty());
      return;
    }
    if (before.isPresent()) {
      // The manager keeps its group until the process has ended.
      boolean managed = supervisor.follows(ProcessCommands.ref(before.get()));
      ProcessEntry old = before.get().getValue().getProcess();
      long epoch = before.get().getEpoch();
      if (old.isSetHost()) {
        after
            .filter(entry -> entry.getEpoch() == epoch)
            .ifPresentOrElse(
                entry -> updated(old, entry, managed), () -> removed(old, epoch, managed));
      }
    }
    after.ifPresent(this::showWebUrl);
    changes.changed(key);
  }

  private void removed(ProcessEntry old, long epoch, boolean managed) {
    String group = old.getInterpreterGroupId();
    LOGGER.info("Interpreter process removed group={} epoch={}", group, epoch);
    Optional<String> loss = Optional.ofNullable(old.getLost());
    loss.ifPresent(reason -> losses.add(group, epoch, reason));
    if (!managed) {
      groups.forget(group, epoch, loss.orElse("its process has ended"));
    }
  }

  private void updated(ProcessEntry old, Entry entry, boolean managed) {
    ProcessEntry now = entry.getValue().getProcess();
    if (now.getState() == ProcessState.RUNNING) {
      if (!old.getManagerSession().equals(now.getManagerSession())) {
        groups.moved(RunningProcess.of(entry));
      }
      if (now.isSilent() && !old.isSilent()) {
        groups.silent(now.getInterpreterGroupId(), entry.getEpoch());
      }
    } else if (old.getState() == ProcessState.RUNNING && !managed) {
      // A stop takes seconds, in which runs would fail. They wait for the next process instead.
      groups.stopping(now.getInterpreterGroupId(), entry.getEpoch());
    }
  }

  private void showWebUrl(Entry entry) {
    ProcessEntry process = entry.getValue().getProcess();
    if (process.isSetWebUrl()) {
      groups.webUrl(process.getInterpreterGroupId(), entry.getEpoch(), process.getWebUrl());
    }
  }

  @Override
  public void sessionExpired(long index, Session session, String reason) {
    for (Entry entry : metadata.local().list(Keys.PROCESS_PREFIX)) {
      ProcessEntry process = entry.getValue().getProcess();
      if (process.getManagerSession().equals(session.getId())
          && !supervisor.follows(ProcessCommands.ref(entry))) {
        if (ClaimDecision.of(Optional.of(entry), id -> false) != ClaimDecision.ADOPT) {
          groups.forget(
              process.getInterpreterGroupId(),
              entry.getEpoch(),
              "its manager " + session.getOwner() + " was lost");
        }
        changes.changed(entry.getKey());
      }
    }
    supervisor.tick();
  }
}
