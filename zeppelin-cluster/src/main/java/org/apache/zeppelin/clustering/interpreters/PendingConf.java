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
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ConfEntry;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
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
    return current(Blocking.await(metadata.row(Schema.CONFS, interpreterGroupId)));
  }

  /** Properties for the session; empty if the setting was changed after them. */
  public Optional<PropertyDiff> ofSession(String interpreterGroupId, String sessionId) {
    return current(
        Blocking.await(metadata.row(Schema.CONFS, session(interpreterGroupId, sessionId))));
  }

  /** Like {@link #has}, as far as this server knows. Does not block. */
  public boolean isKnown(String interpreterGroupId) {
    MetadataView view = metadata.local();
    return view.has(Schema.CONFS, interpreterGroupId)
        || !view.rows(Schema.CONFS, interpreterGroupId + "/").isEmpty();
  }

  private Optional<PropertyDiff> current(Optional<Row<ConfEntry>> conf) {
    return conf.filter(this::isCurrent).map(entry -> entry.value().getProperties());
  }

  private boolean isCurrent(Row<ConfEntry> conf) {
    return Blocking.await(metadata.row(Schema.SETTINGS, conf.value().getSettingId()))
        .filter(setting -> setting.version() > conf.version())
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
        interpreterGroupId,
        properties,
        Schema.PROCESSES.requireAbsent(interpreterGroupId));
  }

  /** Sets properties for a session, whichever server opens it. */
  public void setForSession(
      String settingId, String interpreterGroupId, String sessionId, PropertyDiff properties)
      throws IOException {
    set(settingId, session(interpreterGroupId, sessionId), properties);
  }

  private boolean set(String settingId, String id, PropertyDiff properties, Command... conditions)
      throws IOException {
    String session = servers.requireSession();
    List<Command> commands = new ArrayList<>(List.of(conditions));
    commands.add(0, EntryCommands.requireSession(session));
    commands.add(Schema.CONFS.put(id, new ConfEntry(settingId, properties)));
    return Blocking.await(metadata.commit(commands)).getCode() == ResultCode.OK;
  }

  /**
   * Deletes the properties of a session that a user restarts.
   *
   * @param last true to delete those of its group too, unless another session has set any
   */
  public void drop(String interpreterGroupId, String sessionId, boolean last) {
    String session = session(interpreterGroupId, sessionId);
    List<Row<ConfEntry>> all = entries(interpreterGroupId);
    boolean alone =
        last && all.stream().map(Row::id).allMatch(Set.of(interpreterGroupId, session)::contains);
    drop(all, conf -> alone || conf.id().equals(session));
  }

  private List<Row<ConfEntry>> entries(String interpreterGroupId) {
    List<Row<ConfEntry>> all = metadata.latest().rows(Schema.CONFS, interpreterGroupId);
    all.removeIf(conf -> !(conf.id() + "/").startsWith(interpreterGroupId + "/"));
    return all;
  }

  private void drop(List<Row<ConfEntry>> entries, Predicate<Row<ConfEntry>> which) {
    for (Row<ConfEntry> conf : entries) {
      if (which.test(conf)) {
        Blocking.await(metadata.commit(List.of(Schema.CONFS.remove(conf.id()))));
      }
    }
  }

  /** Deletes the properties that were set for all groups of the setting. */
  public void dropAllOf(String settingId) {
    drop(
        Blocking.await(metadata.rows(Schema.CONFS)),
        conf -> conf.value().getSettingId().equals(settingId));
  }

  /**
   * Lets the leader delete the properties that no process can get after this change: those of a
   * changed setting or an ended client session. Does not block.
   */
  void changed(RowChange change) {
    change
        .id(Schema.SETTINGS)
        .ifPresent(id -> discard(change.index(), conf -> conf.value().getSettingId().equals(id)));
    if (change.deletes()) {
      change.id(Schema.CLIENT_SESSIONS).ifPresent(id -> discardWithPart(change.index(), id));
    }
  }

  /** The same for a removed note. */
  void noteRemoved(long index, String noteId) {
    discardWithPart(index, noteId);
  }

  private void discardWithPart(long beforeIndex, String id) {
    // Zeppelin joins the ids of groups with "-", and those of sessions with ":".
    Pattern part = Pattern.compile("(^|[-/:])" + Pattern.quote(id) + "([-/]|$)");
    discard(beforeIndex, conf -> part.matcher(conf.id()).find());
  }

  private void discard(long beforeIndex, Predicate<Row<ConfEntry>> which) {
    for (Row<ConfEntry> conf : metadata.local().rows(Schema.CONFS)) {
      if (conf.version() < beforeIndex && which.test(conf) && metadata.status().leading()) {
        // If this commit fails, the entry stays unused until its setting is restarted.
        metadata.commit(List.of(Schema.CONFS.remove(conf.id(), conf.version())));
      }
    }
  }

  private static String session(String interpreterGroupId, String sessionId) {
    return interpreterGroupId + "/" + sessionId;
  }
}
