// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.Room;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.interpreters.placement.ExpectedMemory;
import org.apache.zeppelin.clustering.interpreters.placement.Shortage;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ConfEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.servers.MachineReports;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes room for the starts that this server has claimed, on any server. Thread-safe. */
public final class Evictions implements Room {

  private static final Logger LOGGER = LoggerFactory.getLogger(Evictions.class);

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final IdleProcesses here;
  private final LocalIdle local;
  private final long budgetBytes;
  private final long callMillis;

  /**
   * @param here handles the calls for processes of this server
   */
  public Evictions(
      Metadata metadata,
      Servers servers,
      Peers peers,
      IdleProcesses here,
      LocalIdle local,
      Config settings,
      long callMillis) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.here = here;
    this.local = local;
    this.budgetBytes = (long) settings.get(Settings.PLACEMENT_USER_MEMORY_MB) << 20;
    this.callMillis = callMillis;
  }

  /** A user's only process may always start. */
  @Override
  public Optional<String> overBudget(GroupRequest request) {
    if (budgetBytes == 0) {
      return Optional.empty();
    }
    long held = eviction(request).bytesOfUser();
    long needed = needed(request);
    if (held <= allowed(request)) {
      return Optional.empty();
    }
    return Optional.of(
        "The processes of user "
            + request.userName()
            + " count "
            + Words.size(held)
            + " of memory, and this one needs "
            + Words.size(needed)
            + ". The limit is "
            + Words.size(budgetBytes)
            + " ("
            + Settings.PLACEMENT_USER_MEMORY_MB
            + "). Stop one of your interpreters first.");
  }

  private long needed(GroupRequest request) {
    return Math.max(
        ExpectedMemory.bytes(request.properties()),
        expected(request.settingId(), pending(request.interpreterGroupId())));
  }

  /** What the user's other processes may count. */
  private long allowed(GroupRequest request) {
    return budgetBytes == 0 ? Long.MAX_VALUE : Math.max(0, budgetBytes - needed(request));
  }

  private long expected(String settingId, PropertyDiff conf) {
    return ExpectedMemory.bytes(local.properties(settingId), conf.getChanged());
  }

  /** What a {@code %conf} paragraph has set for a process that does not run yet. */
  private PropertyDiff pending(String group) {
    return metadata
        .local()
        .value(Schema.CONFS, group)
        .map(ConfEntry::getProperties)
        .orElseGet(PropertyDiffs::none);
  }

  @Override
  public boolean make(GroupRequest request, Map<String, Shortage> shortages) {
    if (shortages.isEmpty()) {
      return false;
    }
    Eviction eviction = eviction(request);
    if (eviction.isEnding(shortages)) {
      here.loadChanges();
    }
    eviction
        .victim(shortages, here::warmWorks)
        .filter(victim -> victim.warm || here.isLoadCurrent())
        .ifPresent(victim -> evict(RunningProcess.of(victim.entry)));
    return eviction.helps(shortages);
  }

  private void evict(RunningProcess process) {
    try {
      if (process.manager().equals(servers.id())) {
        here.evictProcess(process.ref());
      } else {
        peers.callIdempotent(
            process.manager(),
            callMillis,
            RpcCall.of(client -> client.evictProcess(process.ref())));
      }
    } catch (TException e) {
      LOGGER.info("Process not evicted process={}: {}", process, e.getMessage());
    }
  }

  private Eviction eviction(GroupRequest request) {
    MachineReports reports = new MachineReports(servers.loads().getServers());
    MetadataView view = metadata.local();
    List<Eviction.Holder> all = new ArrayList<>();
    for (Row<ProcessEntry> entry : view.rows(Schema.PROCESSES)) {
      ProcessEntry process = entry.value();
      PropertyDiff conf =
          process.isSetProperties()
              ? process.getProperties()
              : pending(process.getInterpreterGroupId());
      long bytes = expected(process.getSettingId(), conf);
      all.add(
          new Eviction.Holder(
              entry,
              reports.countsFor(entry),
              WarmProcesses.isUnused(view, entry),
              reports.details(entry),
              bytes));
    }
    return new Eviction(request.interpreterGroupId(), request.userName(), all, allowed(request));
  }
}
