// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;

/** Describes an interpreter group that needs a process. Immutable. */
public final class GroupRequest {

  private final String interpreterGroupId;
  private final String settingId;
  private final String settingName;
  private final String userName;
  private final String noteId;
  private final Map<String, String> properties;
  private final Set<String> labels;
  private final long settingVersion;
  private final Scopes scopes;
  private final String runner;
  private final List<String> tags;
  private final String processName;

  /**
   * Creates a request without a setting version. The server that requests the start has checked the
   * setting.
   */
  public GroupRequest(
      String interpreterGroupId,
      String settingId,
      String settingName,
      String userName,
      String noteId,
      Map<String, String> properties,
      Set<String> labels) {
    this(interpreterGroupId, settingId, settingName, userName, noteId, properties, labels, 0);
  }

  /**
   * @param settingVersion version of the setting that the properties come from
   */
  public GroupRequest(
      String interpreterGroupId,
      String settingId,
      String settingName,
      String userName,
      String noteId,
      Map<String, String> properties,
      Set<String> labels,
      long settingVersion) {
    this.interpreterGroupId = Objects.requireNonNull(interpreterGroupId);
    this.settingId = Objects.requireNonNull(settingId);
    this.settingName = Objects.requireNonNull(settingName);
    this.userName = Objects.requireNonNull(userName);
    this.noteId = Objects.requireNonNull(noteId);
    this.properties = Map.copyOf(properties);
    this.labels = Set.copyOf(labels);
    this.settingVersion = settingVersion;
    this.scopes = Scopes.NONE;
    this.runner = userName;
    this.tags = List.of();
    this.processName = interpreterGroupId;
  }

  private GroupRequest(
      GroupRequest other,
      Map<String, String> properties,
      Scopes scopes,
      String runner,
      List<String> tags,
      String processName) {
    this.interpreterGroupId = other.interpreterGroupId;
    this.settingId = other.settingId;
    this.settingName = other.settingName;
    this.userName = other.userName;
    this.noteId = other.noteId;
    this.properties = Map.copyOf(properties);
    this.labels = other.labels;
    this.settingVersion = other.settingVersion;
    this.scopes = scopes;
    this.runner = runner;
    this.tags = List.copyOf(tags);
    this.processName = processName;
  }

  /** Returns a copy for a process with the home of these scopes. */
  public GroupRequest within(Scopes value) {
    return new GroupRequest(this, properties, value, runner, tags, processName);
  }

  /** Returns a copy whose start throws {@link AwayFromHomeException} rather than go elsewhere. */
  public GroupRequest atHome() {
    return within(scopes.homeOnly(labels));
  }

  /** Returns a copy for a run of this user. In a shared session, {@link #userName} can differ. */
  public GroupRequest runBy(String user) {
    return new GroupRequest(this, properties, scopes, user, tags, processName);
  }

  GroupRequest marked(List<String> newTags, String name) {
    return new GroupRequest(this, properties, scopes, runner, newTags, name);
  }

  /** The name under which a process on another machine must register: see {@code LaunchMark}. */
  public String processName() {
    return processName;
  }

  /** What the launcher must add to the tags of the process's application. */
  public List<String> tags() {
    return tags;
  }

  String runner() {
    return runner;
  }

  Scopes scopes() {
    return scopes;
  }

  /** Returns a copy with the changed properties. */
  GroupRequest with(PropertyDiff diff) {
    Map<String, String> changed = new HashMap<>(properties);
    PropertyDiffs.apply(diff, changed);
    return new GroupRequest(this, changed, scopes, runner, tags, processName);
  }

  public String interpreterGroupId() {
    return interpreterGroupId;
  }

  public String settingId() {
    return settingId;
  }

  public String settingName() {
    return settingName;
  }

  public String userName() {
    return userName;
  }

  /** Id of the note that first needs the process; empty if unknown. */
  public String noteId() {
    return noteId;
  }

  /** Properties of the interpreter, including the changes by {@code %conf} paragraphs. */
  public Map<String, String> properties() {
    return properties;
  }

  /** Version of the setting that the properties come from; 0 if unknown. */
  public long settingVersion() {
    return settingVersion;
  }

  /** Labels that a server must have to start the process. */
  public Set<String> labels() {
    return labels;
  }
}
