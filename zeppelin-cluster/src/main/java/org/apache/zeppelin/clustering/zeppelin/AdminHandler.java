// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.logs.LogFiles;
import org.apache.zeppelin.clustering.rpc.AdminCalls;
import org.apache.zeppelin.clustering.rpc.wire.LogPart;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.web.Notices;
import org.apache.zeppelin.clustering.zeppelin.audit.AuditGateway;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessLogs;
import org.apache.zeppelin.clustering.zeppelin.notes.RestGateway;

/** Answers the calls to the service port that are made at the request of an administrator. */
final class AdminHandler implements AdminCalls {

  /** Zeppelin's start scripts set it for the server and for each interpreter process. */
  private static final String LOG_FILE = "zeppelin.log.file";

  private final LogFiles files =
      new LogFiles(
          Optional.ofNullable(System.getProperty(LOG_FILE))
              .filter(name -> !name.isBlank())
              .map(Path::of));

  private final ProcessLogs processes;
  private final Notices notices;
  private final Browsers browsers;
  private final RestGateway rest;
  private final AuditGateway audit;
  private final JoiningServers joining;

  AdminHandler(
      ProcessLogs processes,
      Notices notices,
      Browsers browsers,
      RestGateway rest,
      AuditGateway audit,
      JoiningServers joining) {
    this.joining = joining;
    this.rest = rest;
    this.audit = audit;
    this.processes = processes;
    this.notices = notices;
    this.browsers = browsers;
  }

  @Override
  public LogPart readLog(String interpreterGroupId, long offset) throws RefusedException {
    return interpreterGroupId.isEmpty()
        ? files.ofServer(offset)
        : files.ofProcess(processes.file(interpreterGroupId), offset);
  }

  @Override
  public String inspect(String path, String query) {
    return rest.inspect(path, query);
  }

  @Override
  public String administer(String method, String path, String body) {
    byte[] content = body.getBytes(StandardCharsets.UTF_8);
    ClusterRest.Answer answer =
        joining
            .answer(method + " " + path, body)
            .orElseGet(() -> rest.administer(method, path, content));
    audit.administered(method, "cluster/" + path, content, answer.status());
    return answer.json();
  }

  @Override
  public int showNotice(String text, long sinceMillis) {
    return notices.receive(text, sinceMillis) ? browsers.showNotice() : 0;
  }
}
