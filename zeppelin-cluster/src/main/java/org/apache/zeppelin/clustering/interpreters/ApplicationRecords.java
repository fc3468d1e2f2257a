// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.gson.Gson;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.Application;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;

/**
 * Reads and writes what the launching server has last seen of the application of a process. All
 * servers can show it, also those without a client for the resource manager. Pure functions.
 */
public final class ApplicationRecords {

  private static final Gson GSON = new Gson();

  private ApplicationRecords() {}

  /** Empty until the cluster has an identity. */
  static Optional<LaunchMark> mark(MetadataView view, Entry process) {
    String group = process.getValue().getProcess().getInterpreterGroupId();
    return identity(view).map(cluster -> new LaunchMark(cluster, group, process.getEpoch()));
  }

  static Optional<ClusterIdentity> identity(MetadataView view) {
    return view.read(
        Keys.IDENTITY, entry -> ClusterIdentity.parse(entry.getValue().getLock().getOwner()));
  }

  /** The tags of the claims and processes that exist. */
  static Set<String> tags(MetadataView view) {
    return view.list(Keys.PROCESS_PREFIX).stream()
        .flatMap(process -> mark(view, process).stream())
        .map(LaunchMark::tag)
        .collect(Collectors.toSet());
  }

  static String key(LaunchMark mark) {
    return Keys.APPLICATION_PREFIX + mark.tag();
  }

  /**
   * @param application empty until it is submitted
   */
  static Command record(LaunchMark mark, Optional<Application> application) {
    return put(key(mark), application.map(GSON::toJson).orElse(""));
  }

  /** Records that the cluster may have applications, so that the servers look for orphans. */
  static Command firstUse() {
    return put(Keys.APPLICATIONS_USED, "");
  }

  private static Command put(String key, String text) {
    return Command.put(new PutCommand(key, EntryValue.lock(new LockEntry(text, ""))));
  }

  /** Deletes the records whose process has no entry. */
  static List<Command> deleteObsolete(MetadataView view) {
    Set<String> present = tags(view);
    return view.versions(Keys.APPLICATION_PREFIX).keySet().stream()
        .filter(tag -> !present.contains(tag))
        .map(tag -> EntryCommands.remove(Keys.APPLICATION_PREFIX + tag))
        .collect(Collectors.toList());
  }

  /** True if the entry is a claim whose process is submitted to a resource manager. */
  static boolean isAwaited(MetadataView view, Entry process) {
    return process.getValue().getProcess().getState() == ProcessState.STARTING
        && isRecorded(view, process);
  }

  /** True if the process was launched with the tags of this cluster. */
  static boolean isRecorded(MetadataView view, Entry process) {
    return text(view, process).isPresent();
  }

  /** The application as it was last seen during the start of the process. */
  public static Optional<Application> of(MetadataView view, Entry process) {
    return text(view, process).map(json -> GSON.fromJson(json, Application.class));
  }

  private static Optional<String> text(MetadataView view, Entry process) {
    return mark(view, process)
        .flatMap(mark -> view.read(key(mark), entry -> entry.getValue().getLock().getOwner()));
  }
}
