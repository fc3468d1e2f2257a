// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.interpreters.ApplicationRecords;
import org.apache.zeppelin.clustering.interpreters.ProcessDirectory;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/**
 * An interpreter process in the answer to {@code GET /api/cluster/processes}. The fields are
 * written as JSON.
 */
final class ProcessJson {
  final String interpreterGroupId;
  final String setting;

  /** Id of the manager. */
  final String server;

  /** Null while the process starts. */
  final String host;

  final int port;
  final long pid;
  final long epoch;
  final String state;

  /** True while the process is kept although it does not answer. */
  final boolean silent;

  /** ISO-8601 in UTC, by the manager's clock; null while the process starts. */
  final String startTime;

  /** Time of the latest heartbeat that listed the process, by the leader's clock; null if none. */
  final String heartbeat;

  /** Ids of the servers that use the process, which can include the manager. */
  final List<String> attached;

  /** Web page of the process, such as the Spark UI; null if it has none. */
  final String webUrl;

  /** Null unless the process is an application on YARN. */
  final Map<String, String> application;

  ProcessJson(Row<ProcessEntry> entry, MetadataView view, List<ServerLoad> loads) {
    ProcessEntry process = entry.value();
    ProcessLiveness liveness = new ProcessLiveness(process.getInterpreterGroupId(), entry.epoch());
    long heard = 0;
    TreeSet<String> using = new TreeSet<>();
    for (ServerLoad load : loads) {
      if (load.getProcesses().contains(liveness)) {
        heard = load.getHeardMillis();
      }
      if (load.isSetAttached() && load.getAttached().contains(liveness)) {
        using.add(load.getServer());
      }
    }
    this.interpreterGroupId = process.getInterpreterGroupId();
    this.setting = process.getSettingName();
    this.server = process.getManager();
    this.host = process.getHost();
    this.port = process.getPort();
    this.pid = process.getPid();
    this.epoch = entry.epoch();
    this.state = process.getState().name();
    this.silent = ProcessDirectory.isSilent(process);
    this.startTime = ClusterApi.time(process.getStartTimeMillis());
    this.heartbeat = ClusterApi.time(heard);
    this.attached = List.copyOf(using);
    this.webUrl = process.getWebUrl();
    this.application = ApplicationRecords.of(view, entry).map(it -> json(it, process)).orElse(null);
  }

  private static Map<String, String> json(Application application, ProcessEntry process) {
    Map<String, String> json = new LinkedHashMap<>();
    json.put("id", application.id());
    json.put(application.place(), application.queue());
    json.put("link", application.link());
    if (process.getState() == ProcessState.STARTING
        || application.state() == Application.State.QUEUED) {
      json.put("diagnosis", application.diagnosis());
    }
    return json;
  }
}
