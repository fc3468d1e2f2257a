// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.outside.Moment;
import org.apache.zeppelin.clustering.outside.Moment.Relation;
import org.apache.zeppelin.clustering.outside.Proof;

/**
 * Reads and writes what the launching server has last seen of the application of a process. All
 * servers can show it, also those without a client for the resource manager. Pure functions.
 *
 * <p>The record also says whose application it is. A server may kill the application only if it has
 * witnessed the last write of the record. A clone of the disks has the record too, but has not
 * witnessed it. The record outlives the entry of its process.
 *
 * <p>A server has witnessed a write if its session dates from that life, or from before it. A
 * record without a process stays for an hour, because a launcher can submit long after its claim
 * has gone.
 */
public final class ApplicationRecords {

  private ApplicationRecords() {}

  /** Empty until the cluster has an identity, and for a very old process without a record. */
  static Optional<LaunchMark> mark(MetadataView view, Row<ProcessEntry> process) {
    return identity(view).flatMap(cluster -> mark(view, cluster, process));
  }

  private static Optional<LaunchMark> mark(
      MetadataView view, ClusterIdentity cluster, Row<ProcessEntry> process) {
    String group = process.value().getInterpreterGroupId();
    Optional<String> life = view.lineage().lifeAt(process.epoch());
    LaunchMark mark = new LaunchMark(cluster, life.orElse(""), group, process.epoch());
    // A process can outlive the oldest life that the lineage has.
    return life.isPresent()
        ? Optional.of(mark)
        : recorded(view).stream().flatMap(tag -> mark.withLifeOf(tag, cluster).stream()).findAny();
  }

  /** The tags that have a record. */
  static Set<String> recorded(MetadataView view) {
    return view.versions(Schema.APPLICATIONS).keySet();
  }

  /** Whether the launch with this tag is one of the present lineage alone. */
  static boolean isWitnessed(Proof proof, String tag) {
    return written(proof.view(), tag).filter(proof::hasWitnessed).isPresent();
  }

  /** Whether servers that join now would not witness the record. */
  static boolean isOfAnEarlierLife(MetadataView view, String tag) {
    return written(view, tag).filter(it -> it.seenFrom(view) == Relation.THIS_LIFE).isEmpty();
  }

  /** The last write of the record. */
  static Optional<Moment> written(MetadataView view, String tag) {
    long version = view.version(Schema.APPLICATIONS, tag);
    return version == 0 ? Optional.empty() : Moment.at(view, version);
  }

  /** Writes the record again as it is, unless it was changed or deleted. Empty without a record. */
  static Optional<Command> renew(MetadataView view, String tag) {
    return view.row(Schema.APPLICATIONS, tag)
        .map(record -> Schema.APPLICATIONS.set(tag, record.version(), record.value()));
  }

  static Command delete(String tag) {
    return Schema.APPLICATIONS.remove(tag);
  }

  static Optional<ClusterIdentity> identity(MetadataView view) {
    return view.value(Schema.IDENTITY).map(ClusterIdentity::parse);
  }

  /** The tags of the claims and processes that exist. */
  static Set<String> tags(MetadataView view) {
    return view.rows(Schema.PROCESSES).stream()
        .flatMap(process -> mark(view, process).stream())
        .map(LaunchMark::tag)
        .collect(Collectors.toSet());
  }

  /**
   * @param application empty until it is submitted
   */
  static Command record(LaunchMark mark, Optional<Application> application) {
    return Schema.APPLICATIONS.put(mark.tag(), application);
  }

  /** Records that the cluster may have applications, so that the servers look for orphans. */
  static Command firstUse() {
    return Schema.APPLICATIONS_USED.put(Flag.SET);
  }

  /** True if the entry is a claim whose process is submitted to a resource manager. */
  static boolean isAwaited(MetadataView view, Row<ProcessEntry> process) {
    return process.value().getState() == ProcessState.STARTING && isRecorded(view, process);
  }

  /** True if the process was launched with the tags of this cluster. */
  static boolean isRecorded(MetadataView view, Row<ProcessEntry> process) {
    return mark(view, process)
        .filter(mark -> view.has(Schema.APPLICATIONS, mark.tag()))
        .isPresent();
  }

  /** The application as it was last seen during the start of the process. */
  public static Optional<Application> of(MetadataView view, Row<ProcessEntry> process) {
    return mark(view, process).flatMap(mark -> ofTag(view, mark.tag()));
  }

  /** The application as it was last seen, also after the end of its entry. */
  static Optional<Application> ofTag(MetadataView view, String tag) {
    return view.value(Schema.APPLICATIONS, tag).flatMap(submitted -> submitted);
  }
}
