// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.MachineReports;
import org.apache.zeppelin.clustering.servers.RemainingWork;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.wire.NoteDetails;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.servers.wire.StartObstacle;
import org.apache.zeppelin.clustering.servers.wire.WaitingStart;

/**
 * The servers, processes, waiting starts and notes in the answer to {@code GET
 * /api/cluster/status}.
 */
final class StatusLists {

  private static final Gson GSON = new Gson();
  private static final double THOUSANDTHS = 1_000;
  private static final NoteDetails UNUSED = new NoteDetails(0, 0);

  /** Fields that only administrators get. */
  private static final List<String> ADDRESSES =
      List.of("server", "machine", "host", "port", "pid", "attached");

  private final ClusterStatus status;
  private final Viewer viewer;
  private final MachineReports reports;

  /**
   * @param viewer selects the processes and notes that the user may see
   */
  StatusLists(ClusterStatus status, Viewer viewer) {
    this.status = status;
    this.viewer = viewer;
    this.reports = new MachineReports(status.loads());
  }

  /**
   * @param nowMillis wall clock
   */
  JsonArray servers(MetadataStatus raft, Timeline timeline, long nowMillis) {
    RemainingWork work = RemainingWork.of(status.metadata());
    List<ServerView> running = HealthInput.running(status, Set.copyOf(raft.missing()));
    JsonArray all = new JsonArray();
    for (ServerView server : status.servers()) {
      JsonObject json =
          GSON.toJsonTree(new ServerJson(server, running, raft.members(), work, status.loads()))
              .getAsJsonObject();
      if (!running.contains(server)) {
        json.addProperty("state", ServerState.OFFLINE.name());
        addAbsence(json, server, raft, timeline, nowMillis);
      }
      if (!server.release().isEmpty()) {
        json.addProperty("release", server.release());
      }
      json.addProperty("machineProcesses", server.machineProcesses());
      json.addProperty("noteCount", work.notes(server.id()));
      status.loads().stream()
          .filter(load -> load.getServer().equals(server.id()))
          .forEach(load -> add(json, load));
      all.add(json);
    }
    return all;
  }

  /** Adds why and since when a server is away, as far as that is known. */
  private void addAbsence(
      JsonObject json, ServerView server, MetadataStatus raft, Timeline timeline, long nowMillis) {
    String id = server.id();
    long since = timeline.silentSince(id).orElse(0);
    if (server.state() != ServerState.OFFLINE) {
      // Without a majority, no session ends. The last load can be much older than the outage.
      since = status.age().map(age -> nowMillis - age.toMillis()).orElse(0L);
    } else if (raft.returned().contains(id)) {
      json.addProperty("absence", "joining");
    } else if (timeline.stoppedAfterDrain(0).contains(id)) {
      json.addProperty("absence", "stopped");
    } else if (raft.missing().contains(id)) {
      // Its session may have ended only at the return of the majority.
      long failed = raft.silence(id).map(time -> nowMillis - time.toMillis()).orElse(0L);
      since = since == 0 ? failed : Math.min(since, failed);
    }
    json.addProperty("since", ClusterApi.time(since));
  }

  /** Adds the values that the server has measured so far. */
  private static void add(JsonObject json, ServerLoad load) {
    if (load.isSetDetails() && load.getDetails().isSetDiskCapacity()) {
      json.addProperty("diskFree", load.getDetails().getDiskFree());
      json.addProperty("diskCapacity", load.getDetails().getDiskCapacity());
    }
    if (load.isSetCpuSamples()) {
      JsonArray samples = new JsonArray();
      load.getCpuSamples().forEach(sample -> samples.add(sample / THOUSANDTHS));
      json.add("cpuSamples", samples);
    }
  }

  /**
   * The processes that the viewer has used.
   *
   * @param paths returns the path of a note
   */
  JsonArray processes(Function<String, Optional<String>> paths) {
    JsonArray all = new JsonArray();
    for (Row<ProcessEntry> entry : status.metadata().rows(Schema.PROCESSES)) {
      ProcessUsage usage = ProcessEnds.usage(status.metadata(), entry);
      if (viewer.seesAny(usage.getUserNames())) {
        JsonObject json = json(entry, entry.value());
        addUsers(json, usage, reports.details(entry), paths);
        all.add(json);
      }
    }
    return all;
  }

  /** The notes of the latest runs come first. */
  private void addUsers(
      JsonObject json,
      ProcessUsage usage,
      ProcessDetails details,
      Function<String, Optional<String>> paths) {
    Set<String> ids = new LinkedHashSet<>();
    if (details.isSetNoteIds()) {
      ids.addAll(details.getNoteIds());
    }
    ids.addAll(usage.getNoteIds());
    List<String> readable = viewer.readable(ids);
    json.add("noteIds", GSON.toJsonTree(readable));
    JsonArray notes = new JsonArray();
    for (String id : readable) {
      JsonObject note = new JsonObject();
      note.addProperty("id", id);
      paths.apply(id).ifPresent(path -> note.addProperty("path", path));
      if (note.has("path")) {
        notes.add(note);
      }
    }
    json.add("notes", notes);
    if (viewer.admin()) {
      json.add("users", GSON.toJsonTree(ProcessEnds.limited(usage.getUserNames())));
    }
  }

  private JsonObject json(Row<ProcessEntry> entry, ProcessEntry process) {
    JsonObject json =
        GSON.toJsonTree(new ProcessJson(entry, status.metadata(), status.loads()))
            .getAsJsonObject();
    reports.machine(entry).ifPresent(server -> json.addProperty("machine", server));
    reports.machine(entry).ifPresent(server -> json.addProperty("runsOn", Membership.host(server)));
    if (!viewer.admin()) {
      ADDRESSES.forEach(json::remove);
    }
    json.addProperty("user", process.getUserName());
    if (viewer.isLoggedIn() && process.isSetHost()) {
      json.addProperty("confined", process.isConfined());
    }
    json.addProperty("runs", runs(process.getInterpreterGroupId()));
    ProcessDetails details = reports.details(entry);
    if (details.isLacksJar()) {
      json.addProperty("lacksJar", true);
    }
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
    if (isIdle(process, details)) {
      json.addProperty("idleSeconds", TimeUnit.MILLISECONDS.toSeconds(details.getIdleMillis()));
      json.addProperty("evictable", details.isEvictable());
      if (details.isSetStopMillis()) {
        json.addProperty("stopTime", ClusterApi.time(details.getStopMillis()));
      }
    }
    return json;
  }

  /** The runs are newer than the details. */
  private boolean isIdle(ProcessEntry process, ProcessDetails details) {
    return details.isSetIdleMillis()
        && process.getState() == ProcessState.RUNNING
        && runs(process.getInterpreterGroupId()) == 0;
  }

  /** Sums of the processes that nobody uses, and of the warm starts of the present servers. */
  JsonObject unused() {
    List<ProcessDetails> warm = new ArrayList<>();
    List<ProcessDetails> idle = new ArrayList<>();
    for (Row<ProcessEntry> entry : status.metadata().rows(Schema.PROCESSES)) {
      ProcessEntry process = entry.value();
      ProcessDetails details = reports.details(entry);
      if (WarmProcesses.isUnused(status.metadata(), entry)) {
        warm.add(details);
      } else if (isIdle(process, details)) {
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

  private int runs(String interpreterGroupId) {
    return status.loads().stream()
        .filter(ServerLoad::isSetRuns)
        .mapToInt(load -> load.getRuns().getOrDefault(interpreterGroupId, 0))
        .sum();
  }

  /** The starts of processes that wait for a server. */
  JsonArray waiting() {
    JsonArray all = new JsonArray();
    for (ServerLoad load : status.loads()) {
      if (load.isSetWaiting()) {
        load.getWaiting().stream()
            .filter(start -> viewer.sees(start.getUserName()))
            .forEach(start -> all.add(json(start)));
      }
    }
    return all;
  }

  private JsonObject json(WaitingStart start) {
    JsonObject json = new JsonObject();
    json.addProperty("interpreterGroupId", start.getInterpreterGroupId());
    json.addProperty("setting", start.getSettingName());
    json.addProperty("user", start.getUserName());
    json.addProperty("since", ClusterApi.time(start.getSinceMillis()));
    json.addProperty("until", ClusterApi.time(start.getUntilMillis()));
    JsonArray obstacles = new JsonArray();
    for (StartObstacle obstacle : start.getObstacles()) {
      JsonObject reason = new JsonObject();
      if (viewer.admin()) {
        reason.addProperty("server", obstacle.getServer());
      }
      reason.addProperty("reason", obstacle.getReason());
      obstacles.add(reason);
    }
    json.add("obstacles", obstacles);
    return json;
  }

  /**
   * The open notes.
   *
   * @param paths returns the path of a note
   */
  JsonArray notes(Function<String, Optional<String>> paths) {
    Map<String, ServerLoad> loads = new HashMap<>();
    status.loads().forEach(load -> loads.put(load.getServer(), load));
    JsonArray notes = new JsonArray();
    for (Row<NoteEntry> entry : status.metadata().rows(Schema.NOTE_CLAIMS)) {
      String id = entry.id();
      if (viewer.reads(id)) {
        String owner = entry.value().getOwner();
        JsonObject note = new JsonObject();
        note.addProperty("id", id);
        paths.apply(id).ifPresent(path -> note.addProperty("path", path));
        if (viewer.admin()) {
          note.addProperty("owner", owner);
        }
        details(loads.get(owner), id)
            .ifPresent(
                details -> {
                  note.addProperty("browsers", details.getBrowsers());
                  note.addProperty("runs", details.getRuns());
                });
        notes.add(note);
      }
    }
    return notes;
  }

  /** Returns nothing if the owner has not reported its notes yet. */
  private static Optional<NoteDetails> details(ServerLoad owner, String noteId) {
    return owner == null || !owner.isSetDetails() || !owner.getDetails().isSetNotes()
        ? Optional.empty()
        : Optional.of(owner.getDetails().getNotes().getOrDefault(noteId, UNUSED));
  }
}
