// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.RemainingWork;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/** The servers in the answer to {@code GET /api/cluster/status}. Pure functions. */
final class StatusServers {

  private static final Gson GSON = new Gson();
  private static final double THOUSANDTHS = 1_000;

  private StatusServers() {}

  /**
   * @param unreachable members that the answering server cannot reach
   * @param nowMillis wall clock
   */
  static JsonArray of(
      ClusterStatus status,
      Membership members,
      Set<String> unreachable,
      Timeline timeline,
      long nowMillis) {
    RemainingWork work = RemainingWork.of(status.metadata());
    JsonArray all = new JsonArray();
    for (ServerView server : status.servers()) {
      JsonObject json =
          GSON.toJsonTree(new ServerJson(server, members, Optional.of(work))).getAsJsonObject();
      if (!HealthSource.answers(server, status.majority(), unreachable)) {
        json.addProperty("state", ServerState.OFFLINE.name());
        long since =
            timeline.silentSince(server.id()).orElseGet(() -> last(server, status, nowMillis));
        json.addProperty("since", ClusterApi.time(since));
      }
      if (!server.release().isEmpty()) {
        json.addProperty("release", server.release());
      }
      json.addProperty("noteCount", work.notes(server.id()));
      status.loads().stream()
          .filter(load -> load.getServer().equals(server.id()))
          .forEach(load -> add(json, load));
      all.add(json);
    }
    return all;
  }

  /**
   * Returns when a server with a session last answered; 0 if unknown. Without a majority, no
   * session ends. The last load that this server has received can be much older than the outage.
   */
  private static long last(ServerView server, ClusterStatus status, long nowMillis) {
    return status.majority()
        ? server.heartbeatMillis()
        : status.age().map(age -> nowMillis - age.toMillis()).orElse(0L);
  }

  /** Adds what servers of older releases do not report. */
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
}
