// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.settings;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;

/**
 * Interpreter settings and repositories of this server, by their keys in the metadata. Calls do not
 * overlap.
 */
public interface LocalSettings {

  /** Returns the tables, in the order in which their rows are applied. */
  default List<Table<SettingEntry>> tables() {
    return List.of(Schema.REPOSITORIES, Schema.SETTINGS);
  }

  /**
   * Returns everything on this server that the other servers may lack, as JSON for the metadata.
   */
  Map<SettingKey, String> all();

  /**
   * Returns whether the JSON is a default of Zeppelin that nobody has changed.
   *
   * @param json from {@link #all} of any server, or from a change by a user
   */
  default boolean isUntouched(String json) {
    return false;
  }

  /**
   * Returns whether this server already has exactly this state.
   *
   * @param json empty if the setting was removed
   */
  boolean has(SettingKey key, Optional<String> json);

  /**
   * Applies a committed change to this server.
   *
   * @param json empty if the setting was removed
   * @param version of the change; interpreter processes with a lower epoch are outdated
   * @throws IOException if this server cannot apply the change; the message gives the reason
   */
  void apply(SettingKey key, Optional<String> json, long version) throws IOException;
}
