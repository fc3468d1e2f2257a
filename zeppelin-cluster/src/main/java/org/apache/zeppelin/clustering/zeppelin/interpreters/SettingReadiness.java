// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.placement.Candidate;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;

/**
 * Lists the interpreters that cannot start on this server because their dependencies or their
 * working directory are missing. Each server downloads dependencies itself.
 */
@TouchesZeppelin("start no process without the libraries of its interpreter")
public final class SettingReadiness {

  /** It would not confine the process. */
  static final String WITHOUT_LOGINS = "has no conf/shiro.ini, but the cluster requires a login";

  private final InterpreterSettingManager settings;
  private final LaunchDirectory directory;
  private final StricterSettings rights;

  public SettingReadiness(
      InterpreterSettingManager settings, LaunchDirectory directory, StricterSettings rights) {
    this.rights = rights;
    this.settings = settings;
    this.directory = directory;
  }

  /**
   * Reasons why processes cannot start on this server, by setting id. Each reason is a clause whose
   * subject is the server.
   */
  public Map<String, String> notReady() {
    Map<String, String> reasons = new HashMap<>();
    for (InterpreterSetting setting : settings.get()) {
      rights
          .missingLogins()
          .map(any -> WITHOUT_LOGINS)
          .or(() -> directory.obstacle(setting))
          .or(() -> obstacle(setting))
          .ifPresent(reason -> reasons.put(setting.getId(), reason));
    }
    return reasons;
  }

  /**
   * @throws IOException when the interpreter's dependencies are not complete
   */
  static void require(InterpreterSetting setting) throws IOException {
    Optional<String> obstacle = obstacle(setting);
    if (obstacle.isPresent()) {
      throw new IOException("This server " + obstacle.get());
    }
  }

  private static Optional<String> obstacle(InterpreterSetting setting) {
    switch (setting.getStatus()) {
      case READY:
        return Optional.empty();
      case DOWNLOADING_DEPENDENCIES:
        return Optional.of(Candidate.DOWNLOADING + setting.getName());
      default:
        return Optional.of(
            "could not download the dependencies of interpreter "
                + setting.getName()
                + " ("
                + setting.getErrorReason()
                + "): save the interpreter setting again");
    }
  }
}
