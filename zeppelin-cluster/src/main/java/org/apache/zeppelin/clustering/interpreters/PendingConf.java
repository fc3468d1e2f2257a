// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ConfEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.servers.Servers;

/**
 * Properties that {@code %conf} paragraphs have set. Each new process or session gets them, until a
 * user restarts the interpreter or changes its setting. Thread-safe; the public methods block.
 */
public final class PendingConf {

  private final Metadata metadata;
  private final Servers servers;

  PendingConf(Metadata metadata, Servers servers) {
    this.metadata = metadata;
    this.servers = servers;
  }

  /** Properties for the next process of the group; empty if the setting was changed after them. */
  public Optional<PropertyDiff> ofGroup(String interpreterGroupId) {
    return current(Blocking.await(metadata.get(Keys.conf(interpreterGroupId))));
  }

  /** Properties for the session; empty if the setting was changed after them. */
  public Optional<PropertyDiff> ofSession(String interpreterGroupId, String sessionId) {
    return current(Blocking.await(metadata.get(session(interpreterGroupId, sessionId))));
  }

  /** Like {@link #has}, as far as this server knows. Does not block. */
  public boolean isKnown(String interpreterGroupId) {
    String group = Keys.conf(interpreterGroupId);
    return metadata.local().get(group).isPresent() || !metadata.local().list(group + "/").isEmpty();
  }

  private Optional<PropertyDiff> current(Optional<Entry> conf) {
    return conf.filter(this::isCurrent).map(entry -> entry.getValue().getConf().getProperties());
  }

  private boolean isCurrent(Entry conf) {
    return Blocking.await(metadata.get(Keys.setting(conf.getValue().getConf().getSettingId())))
        .filter(setting -> setting.getVersion() > conf.getVersion())
        .isEmpty();
  }

  /**
   * Sets properties for the next process of the group.
   *
   * @return false if the start of the process has already begun
   */
  public boolean setForGroup(String settingId, String interpreterGroupId, PropertyDiff properties)
      throws IOException {
    return set(
        settingId,
        Keys.conf(interpreterGroupId),
        properties,
        EntryCommands.requireAbsent(ProcessCommands.key(interpreterGroupId)));
  }

  /** Sets properties for a session, whichever server opens it. */
  public void setForSession(
      String settingId, String interpreterGroupId, String sessionId, PropertyDiff properties)
      throws IOException {
    set(settingId, session(interpreterGroupId, sessionId), properties);
  }

  private boolean set(String settingId, String key, PropertyDiff properties, Command... conditions)
      throws IOException {
    String session = servers.requireSession();
    EntryValue value = EntryValue.conf(new ConfEntry(settingId, properties));
    List<Command> commands = new ArrayList<>(List.of(conditions));
    commands.add(0, EntryCommands.requireSession(session));
    commands.add(Command.put(new PutCommand(key, value)));
    return Blocking.await(metadata.commit(commands)).getCode() == ResultCode.OK;
  }

  /**
   * Deletes the properties of a session that a user restarts.
   *
   * @param last true to delete those of its group too, unless another session has set any
   */
  public void drop(String interpreterGroupId, String sessionId, boolean last) {
    String group = Keys.conf(interpreterGroupId);
    String session = session(interpreterGroupId, sessionId);
    List<Entry> all = entries(interpreterGroupId);
    boolean alone =
        last && all.stream().map(Entry::getKey).allMatch(Set.of(group, session)::contains);
    drop(all, conf -> alone || conf.getKey().equals(session));
  }

  private List<Entry> entries(String interpreterGroupId) {
    String group = Keys.conf(interpreterGroupId);
    List<Entry> all = new ArrayList<>(Blocking.await(metadata.list(group)));
    all.removeIf(conf -> !(conf.getKey() + "/").startsWith(group + "/"));
    return all;
  }

  private void drop(List<Entry> entries, Predicate<Entry> which) {
    for (Entry conf : entries) {
      if (which.test(conf)) {
        Blocking.await(metadata.commit(List.of(EntryCommands.remove(conf.getKey()))));
      }
    }
  }

  /** Deletes the properties that were set for all groups of the setting. */
  public void dropAllOf(String settingId) {
    drop(
        Blocking.await(metadata.list(Keys.CONF_PREFIX)),
        conf -> conf.getValue().getConf().getSettingId().equals(settingId));
  }

  /**
   * Lets the leader delete the properties that no process can get after this change: those of a
   * changed setting, a removed note or an ended client session. Does not block.
   */
  void changed(long index, String key, boolean removed) {
    String id = key.substring(key.indexOf('/') + 1);
    if (key.startsWith(Keys.SETTING_PREFIX)) {
      discard(index, conf -> conf.getValue().getConf().getSettingId().equals(id));
    } else if (removed
        && (key.startsWith(Keys.PERMISSION_PREFIX) || key.startsWith(Keys.CLIENT_SESSION_PREFIX))) {
      // Zeppelin joins the ids of groups with "-", and those of sessions with ":".
      Pattern part = Pattern.compile("[-/:]" + Pattern.quote(id) + "([-/]|$)");
      discard(index, conf -> part.matcher(conf.getKey()).find());
    }
  }

  private void discard(long beforeIndex, Predicate<Entry> which) {
    for (Entry conf : metadata.local().list(Keys.CONF_PREFIX)) {
      if (conf.getVersion() < beforeIndex && which.test(conf) && metadata.status().leading()) {
        // If this commit fails, the entry stays unused until its setting is restarted.
        metadata.commit(List.of(EntryCommands.remove(conf.getKey(), conf.getVersion())));
      }
    }
  }

  private static String session(String interpreterGroupId, String sessionId) {
    return Keys.conf(interpreterGroupId) + "/" + sessionId;
  }
}
