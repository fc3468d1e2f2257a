// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.List;

/** A server or a process in the JSON format of the old cluster mode's page. */
final class NodeJson {

  private static final Gson GSON = new Gson();

  private NodeJson() {}

  static JsonObject of(ServerJson server, String cpu, String memory, List<String> processes) {
    JsonObject properties = new JsonObject();
    properties.addProperty("CPU_USED / CPU_CAPACITY", cpu);
    properties.addProperty("MEMORY_USED / MEMORY_CAPACITY", memory);
    properties.addProperty("STATUS", server.state);
    properties.addProperty("SERVER_START_TIME", server.startTime);
    properties.addProperty("LATEST_HEARTBEAT", server.heartbeat);
    properties.add("INTP_PROCESS_LIST", GSON.toJsonTree(processes));
    return node(server.id, properties);
  }

  static JsonObject of(ProcessJson process) {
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
