// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.apache.zeppelin.clustering.logs.LogFiles;
import org.apache.zeppelin.clustering.rpc.AdminCalls;
import org.apache.zeppelin.clustering.rpc.wire.LogPart;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.web.Notices;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessLogs;

/** Reads the status and the logs, and shows notices, at the request of an administrator. */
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
  private final BinaryOperator<String> inspection;

  AdminHandler(
      ProcessLogs processes,
      Notices notices,
      Browsers browsers,
      BinaryOperator<String> inspection) {
    this.inspection = inspection;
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
    return inspection.apply(path, query);
  }

  @Override
  public int showNotice(String text, long sinceMillis) {
    return notices.receive(text, sinceMillis) ? browsers.showNotice() : 0;
  }
}
