// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.SavedText;

/**
 * Lists the servers that the cluster should have, one in a line. Another program, such as the
 * kubelet, replaces the file while servers run, so each call reads it. Thread-safe.
 */
public final class MembersFile {

  private final Path file;

  public MembersFile(Path file) {
    this.file = file;
  }

  /** The servers in the file that the settings name; empty without one. See {@link #read}. */
  public static List<String> listed(Config settings) {
    return settings
        .get(Settings.MEMBERS_FILE)
        .map(file -> new MembersFile(file).read(List.of(settings.get(Settings.SERVER))))
        .orElse(List.of());
  }

  /**
   * Returns at least one server, each as {@code host:port}.
   *
   * @param members their ids keep their spelling
   * @throws MetadataException if the file cannot be used; the message says what to change
   */
  public List<String> read(Collection<String> members) {
    List<String> lines;
    try {
      lines = SavedText.read(file).replaceAll("#.*", "").lines().collect(Collectors.toList());
    } catch (IOException e) {
      throw unusable("cannot be read (" + e + ")");
    }
    Set<String> servers = new LinkedHashSet<>();
    for (String line : lines) {
      try {
        ServerIds.list(line).forEach(server -> servers.add(ServerIds.spelled(server, members)));
      } catch (IllegalArgumentException e) {
        throw unusable("has the line '" + line.strip() + "'");
      }
    }
    if (servers.isEmpty()) {
      throw unusable("is empty");
    }
    return List.copyOf(servers);
  }

  private MetadataException unusable(String problem) {
    return new MetadataException(
        "The file "
            + file
            + " of "
            + Settings.MEMBERS_FILE
            + " "
            + problem
            + ": write one host:port in a line");
  }
}
