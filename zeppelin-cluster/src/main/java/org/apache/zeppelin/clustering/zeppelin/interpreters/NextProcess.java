// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.util.Map;
import java.util.Properties;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;

/** Starts the next process of an interpreter group, without a paragraph that needs it. */
@TouchesZeppelin("start the next process of a group that an administrator has restarted")
public final class NextProcess {

  private final InterpreterCluster cluster;
  private final Metadata metadata;
  private final InterpreterSettingManager settings;
  private final SettingVersions versions;

  public NextProcess(
      InterpreterCluster cluster,
      Metadata metadata,
      InterpreterSettingManager settings,
      SettingVersions versions) {
    this.cluster = cluster;
    this.metadata = metadata;
    this.settings = settings;
    this.versions = versions;
  }

  /**
   * Starts a process for the same user and note, on the server that the placement selects. Blocks
   * until it runs.
   *
   * @param former the process that has ended
   * @param neighbours see {@link SettingScopes#of}
   * @throws IOException with a message for people if it does not start
   */
  public RunningProcess start(ProcessEntry former, Map<String, String> neighbours)
      throws IOException {
    String group = former.getInterpreterGroupId();
    if (metadata.local().has(Schema.CLIENT_SESSIONS, group)) {
      throw new IOException("the process belonged to a client session, which has ended with it");
    }
    InterpreterSetting setting = settings.get(former.getSettingId());
    if (setting == null) {
      throw new IOException("the interpreter " + former.getSettingName() + " was removed");
    }
    if (former.getUserName().isEmpty()
        && (setting.getOption().isUserImpersonate() || setting.getOption().perUserIsolated())) {
      throw new IOException(
          "the process is older than the cluster, so its user is not known. The next run starts it");
    }
    GroupRequest request =
        request(setting, group, former.getUserName(), former.getNoteId(), neighbours);
    return cluster.find(request, obstacle -> {});
  }

  /**
   * Describes a process with the present properties of the setting.
   *
   * @param neighbours see {@link SettingScopes#of}
   * @throws IOException if this server cannot apply the setting
   */
  public GroupRequest request(
      InterpreterSetting setting,
      String group,
      String user,
      String noteId,
      Map<String, String> neighbours)
      throws IOException {
    // Before the properties: a change in between makes the start fail instead of being ignored.
    long version = versions.of(setting.getId(), 0);
    Properties properties = setting.getJavaProperties();
    return new GroupRequest(
            group,
            setting.getId(),
            setting.getName(),
            user,
            noteId,
            InterpreterProcessProvider.strings(properties),
            InterpreterProcessProvider.labels(properties),
            version)
        .within(SettingScopes.of(setting, group, user, noteId, neighbours));
  }

  public static Map<String, String> properties(InterpreterSetting setting) {
    return InterpreterProcessProvider.strings(setting.getJavaProperties());
  }
}
