// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.RemainingWork;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/**
 * Answers {@code GET /api/cluster/...}. The answers come from the metadata and from the heartbeats
 * that the leader received, so they are the same on every server. Thread safe; methods block.
 */
public final class ClusterApi {

  private static final Gson GSON = new Gson();
  private static final String ALL = "all";
  private static final double THOUSAND = 1_000.0;
  private static final double GIBIBYTE = 1024.0 * 1024 * 1024;

  private final Metadata metadata;
  private final Servers servers;
  private final Permitted readers;

  /**
   * @param readers selects the notes that a user may read
   */
  public ClusterApi(Metadata metadata, Servers servers, Permitted readers) {
    this.metadata = metadata;
    this.servers = servers;
    this.readers = readers;
  }

  /** A user who is no administrator gets the open notes that he may read, without their owners. */
  List<JsonObject> notes(Request request) throws IOException {
    Map<String, JsonObject> notes = new LinkedHashMap<>();
    for (Row<NoteEntry> entry : Blocking.await(metadata.rows(Schema.NOTE_CLAIMS))) {
      String id = entry.id();
      JsonObject note = new JsonObject();
      note.addProperty("id", id);
      if (request.admin) {
        note.addProperty("owner", entry.value().getOwner());
      }
      note.addProperty("epoch", entry.epoch());
      notes.put(id, note);
    }
    if (!request.admin) {
      Set<String> names = Rights.names(request.asker);
      notes.keySet().retainAll(readers.allowed(Right.READ, List.copyOf(notes.keySet()), names));
    }
    return List.copyOf(notes.values());
  }

  /** The id of a server as the members spell it. */
  String member(String server) {
    return ServerIds.spelled(server, metadata.status().servers());
  }

  /** Returns the value of zeppelin.cluster.addr for a new server. */
  String address() {
    return String.join(",", metadata.status().servers());
  }

  List<ServerJson> servers() {
    List<ServerView> views = servers.list();
    boolean drained = views.stream().anyMatch(view -> view.drain().isPresent());
    RemainingWork left = drained ? RemainingWork.read(metadata) : RemainingWork.NONE;
    List<ServerView> running = new ArrayList<>(views);
    running.removeIf(view -> view.state() == ServerState.OFFLINE);
    Membership members = metadata.status().members();
    List<ServerLoad> loads = drained ? servers.loads().getServers() : List.of();
    return views.stream()
        .map(view -> new ServerJson(view, running, members, left, loads))
        .collect(Collectors.toList());
  }

  /** Formats a time as ISO-8601 in UTC. Returns null for 0, which means unknown. */
  static String time(long millis) {
    return millis == 0 ? null : Instant.ofEpochMilli(millis).toString();
  }

  /** A user who is no administrator gets the processes that were started for him. */
  List<ProcessJson> processes(Request request) {
    return processes(entry -> request.admin || entry.getUserName().equals(request.asker.name()));
  }

  private List<ProcessJson> processes() {
    return processes(any -> true);
  }

  private List<ProcessJson> processes(Predicate<ProcessEntry> shown) {
    List<ServerLoad> loads = servers.loads().getServers();
    return Blocking.await(metadata.rows(Schema.PROCESSES)).stream()
        .filter(entry -> shown.test(entry.value()))
        .map(entry -> new ProcessJson(entry, metadata.local(), loads))
        .collect(Collectors.toList());
  }

  // For the cluster page of Zeppelin's old cluster mode.

  List<JsonObject> nodes() {
    List<ProcessJson> processes = processes();
    return servers().stream().map(s -> node(s, processes)).collect(Collectors.toList());
  }

  private static JsonObject node(ServerJson server, List<ProcessJson> processes) {
    String cpu = ratio(server.cpuUsed / THOUSAND, server.cpuCapacity / THOUSAND, "");
    String memory = ratio(server.memoryUsed / GIBIBYTE, server.memoryCapacity / GIBIBYTE, "GB");
    List<String> groups =
        processes.stream()
            .filter(p -> p.server.equals(server.id))
            .map(p -> p.interpreterGroupId)
            .collect(Collectors.toList());
    JsonObject properties = new JsonObject();
    properties.addProperty("CPU_USED / CPU_CAPACITY", cpu);
    properties.addProperty("MEMORY_USED / MEMORY_CAPACITY", memory);
    properties.addProperty("STATUS", server.state);
    properties.addProperty("SERVER_START_TIME", server.startTime);
    properties.addProperty("LATEST_HEARTBEAT", server.heartbeat);
    properties.add("INTP_PROCESS_LIST", GSON.toJsonTree(groups));
    return node(server.id, properties);
  }

  private static String ratio(double used, double capacity, String unit) {
    double percent = capacity == 0 ? 0 : used / capacity * 100;
    return String.format(
        Locale.ROOT, "%.2f%s / %.2f%s = %.2f%%", used, unit, capacity, unit, percent);
  }

  /** The page sends "all" as the group id when a user clicks a server. */
  List<JsonObject> node(String nodeName, String interpreterGroupId) {
    return processes().stream()
        .filter(process -> ServerIds.same(process.server, nodeName))
        .filter(
            process ->
                interpreterGroupId.equals(ALL)
                    || interpreterGroupId.equals(process.interpreterGroupId))
        .map(ClusterApi::node)
        .collect(Collectors.toList());
  }

  private static JsonObject node(ProcessJson process) {
    JsonObject properties = new JsonObject();
    properties.addProperty("INTP_PROCESS_NAME", process.interpreterGroupId);
    properties.addProperty("INTP_TSERVER_HOST", process.host);
    properties.addProperty("INTP_TSERVER_PORT", process.port);
    properties.addProperty("STATUS", process.state);
    properties.addProperty("INTP_START_TIME", process.startTime);
    properties.addProperty("LATEST_HEARTBEAT", process.heartbeat);
    return node(process.server, properties);
  }

  private static JsonObject node(String name, JsonObject properties) {
    JsonObject node = new JsonObject();
    node.addProperty("NODE_NAME", name);
    node.add("properties", properties);
    return node;
  }
}
