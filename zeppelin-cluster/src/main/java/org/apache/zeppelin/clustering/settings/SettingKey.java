// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.settings;

import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;

/** Names an interpreter setting, a repository, or the list of Helium packages. Immutable. */
public final class SettingKey {

  public static final SettingKey HELIUM = new SettingKey(Schema.HELIUM, "");

  private final Table<SettingEntry> table;
  private final String id;

  SettingKey(Table<SettingEntry> table, String id) {
    this.table = table;
    this.id = id;
  }

  public static SettingKey interpreter(String id) {
    return new SettingKey(Schema.SETTINGS, id);
  }

  public static SettingKey repository(String id) {
    return new SettingKey(Schema.REPOSITORIES, id);
  }

  Table<SettingEntry> table() {
    return table;
  }

  public String id() {
    return id;
  }

  public boolean isInterpreter() {
    return table == Schema.SETTINGS;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SettingKey
        && table == ((SettingKey) other).table
        && id.equals(((SettingKey) other).id);
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }

  /** The subject of a sentence for users. */
  String subject() {
    if (table == Schema.HELIUM) {
      return "The list of Helium packages";
    }
    return (isInterpreter() ? "Interpreter " : "Repository ") + id;
  }

  /** For the log. */
  @Override
  public String toString() {
    return table.toString().replace("<id>", id);
  }
}
