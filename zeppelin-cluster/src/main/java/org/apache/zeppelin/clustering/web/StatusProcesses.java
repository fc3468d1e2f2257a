// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/** The processes in the answer to {@code GET /api/cluster/status}. Pure functions. */
final class StatusProcesses {

  private static final Gson GSON = new Gson();

  /** Fields that name servers and machines. */
  private static final List<String> ADDRESSES =
      List.of("server", "host", "port", "pid", "attached");

  private StatusProcesses() {}

  /**
   * @param viewer selects the processes and notes that the user may see
   */
  static JsonArray of(ClusterStatus status, Viewer viewer) {
    JsonArray all = new JsonArray();
    for (Entry entry : status.metadata().list(Keys.PROCESS_PREFIX)) {
      ProcessEntry process = entry.getValue().getProcess();
      if (viewer.sees(process.getUserName())) {
        all.add(json(status, entry, process, viewer));
      }
    }
    return all;
  }

  private static JsonObject json(
      ClusterStatus status, Entry entry, ProcessEntry process, Viewer viewer) {
    JsonObject json = GSON.toJsonTree(new ProcessJson(entry, status.loads())).getAsJsonObject();
    if (!viewer.admin()) {
      ADDRESSES.forEach(json::remove);
    }
    json.addProperty("user", process.getUserName());
    json.addProperty("runs", runs(status.loads(), process.getInterpreterGroupId()));
    ProcessDetails details = details(status.loads(), process);
    // The note that started the process is known before its manager reports.
    Set<String> notes = new LinkedHashSet<>();
    if (details.isSetNoteIds()) {
      notes.addAll(details.getNoteIds());
    }
    notes.add(process.getNoteId());
    json.add("noteIds", GSON.toJsonTree(viewer.readable(notes)));
    if (details.isSetLastUseMillis()) {
      json.addProperty("lastUse", ClusterApi.time(details.getLastUseMillis()));
    }
    if (details.isSetCpuUsed()) {
      json.addProperty("cpuUsed", details.getCpuUsed());
    }
    if (details.isSetMemoryUsed()) {
      json.addProperty("memoryUsed", details.getMemoryUsed());
    }
    json.addProperty("warm", WarmProcesses.isUnused(status.metadata(), entry));
    if (isIdle(status, process, details)) {
      json.addProperty("idleSeconds", TimeUnit.MILLISECONDS.toSeconds(details.getIdleMillis()));
      json.addProperty("evictable", details.isEvictable());
      if (details.isSetStopMillis()) {
        json.addProperty("stopTime", ClusterApi.time(details.getStopMillis()));
      }
    }
    return json;
  }

  /** The runs are newer than the details. */
  private static boolean isIdle(
      ClusterStatus status, ProcessEntry process, ProcessDetails details) {
    return details.isSetIdleMillis()
        && process.getState() == ProcessState.RUNNING
        && runs(status.loads(), process.getInterpreterGroupId()) == 0;
  }

  /** Sums of the processes that nobody uses, and of the warm starts of the present servers. */
  static JsonObject unused(ClusterStatus status) {
    List<ProcessDetails> warm = new ArrayList<>();
    List<ProcessDetails> idle = new ArrayList<>();
    for (Entry entry : status.metadata().list(Keys.PROCESS_PREFIX)) {
      ProcessEntry process = entry.getValue().getProcess();
      ProcessDetails details = details(status.loads(), process);
      if (WarmProcesses.isUnused(status.metadata(), entry)) {
        warm.add(details);
      } else if (isIdle(status, process, details)) {
        idle.add(details);
      }
    }
    List<ServerDetails> servers =
        status.loads().stream()
            .filter(ServerLoad::isSetDetails)
            .map(ServerLoad::getDetails)
            .collect(Collectors.toList());
    JsonObject json = new JsonObject();
    json.addProperty("warm", warm.size());
    json.addProperty("warmMemory", warm.stream().mapToLong(ProcessDetails::getMemoryUsed).sum());
    json.addProperty("idle", idle.size());
    json.addProperty("idleMemory", idle.stream().mapToLong(ProcessDetails::getMemoryUsed).sum());
    json.addProperty("warmStarts", servers.stream().mapToLong(ServerDetails::getWarmStarts).sum());
    json.addProperty("warmUses", servers.stream().mapToLong(ServerDetails::getWarmUses).sum());
    return json;
  }

  private static ProcessDetails details(List<ServerLoad> loads, ProcessEntry process) {
    return loads.stream()
        .filter(load -> load.getServer().equals(process.getManager()))
        .filter(load -> load.isSetDetails() && load.getDetails().isSetProcesses())
        .map(load -> load.getDetails().getProcesses().get(process.getInterpreterGroupId()))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseGet(ProcessDetails::new);
  }

  private static int runs(List<ServerLoad> loads, String interpreterGroupId) {
    return loads.stream()
        .filter(ServerLoad::isSetRuns)
        .mapToInt(load -> load.getRuns().getOrDefault(interpreterGroupId, 0))
        .sum();
  }
}
