// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.outside.Moment;
import org.apache.zeppelin.clustering.outside.Proof;

/**
 * Finds out whose process listens at the address of an entry. Another process can have got the
 * port, and a clone of the disks has the entries of its original. Thread-safe; methods block.
 *
 * <p>The process answers with its name and pid, and with the <em>sign</em> of its manager: a value
 * that identifies that server's session. If this cluster lacks the session, another lineage uses
 * the process. If the manager gives no sign, this server must have witnessed the process, or the
 * process must call it back. A clone never gets its own sign back, because its host names lead the
 * process to the original's machines.
 */
final class AddressCheck {

  enum Finding {
    /** This cluster may take the process over, and end it. */
    OURS,
    /** The process of the entry has ended. */
    OTHER_LAUNCH,
    /** It is the process of the entry, but another lineage of this cluster uses it. */
    OTHER_LINEAGE,
    /** It is an application that this server has not witnessed, and its process cannot report. */
    ANONYMOUS,
    /** The answers prove none of these. A later check can. */
    UNPROVEN
  }

  private final Metadata metadata;
  private final LocalInterpreters local;
  private final Applications applications;
  private final Supplier<Optional<Proof>> proofs;

  AddressCheck(
      Metadata metadata,
      LocalInterpreters local,
      Applications applications,
      Supplier<Optional<Proof>> proofs) {
    this.applications = applications;
    this.metadata = metadata;
    this.local = local;
    this.proofs = proofs;
  }

  /**
   * @throws IOException if the process does not answer, or this server has no majority
   */
  Finding of(Row<ProcessEntry> entry) throws IOException {
    ProcessEntry process = entry.value();
    if (process.isExisting() || hasItsPid(process)) {
      return Finding.OURS;
    }
    MetadataView before = metadata.local();
    Optional<ProcessReport> report = local.report(process);
    Optional<LaunchMark> mark = ApplicationRecords.mark(before, entry);
    if (report.filter(it -> !it.isOf(process, mark)).isPresent()
        || (report.filter(ProcessReport::namesItsLaunch).isEmpty() && hasEnded(before, entry))) {
      return Finding.OTHER_LAUNCH;
    }
    // After the answer, so that it has each session of this lineage that the answer can name.
    Optional<Proof> proof = proofs.get();
    if (proof.isPresent()) {
      return judge(entry, report, before, proof.get());
    }
    if (isOnThisMachine(process) && report.filter(ProcessReport::hasWorkingManager).isEmpty()) {
      return Finding.OURS;
    }
    throw new IOException(
        "The interpreter process of "
            + process.getInterpreterGroupId()
            + " is left as it is, because this server reaches no majority");
  }

  private Finding judge(
      Row<ProcessEntry> entry, Optional<ProcessReport> report, MetadataView before, Proof proof)
      throws IOException {
    MetadataView view = proof.view();
    ProcessEntry process = entry.value();
    if (report.filter(ProcessReport::hasWorkingManager).isPresent()) {
      return report.get().hasManagerIn(before) || report.get().hasManagerIn(view)
          ? Finding.OURS
          : Finding.OTHER_LINEAGE;
    }
    boolean recorded = ApplicationRecords.isRecorded(view, entry);
    Optional<Moment> held =
        recorded
            ? ApplicationRecords.mark(view, entry)
                .flatMap(it -> ApplicationRecords.written(view, it.tag()))
            : Moment.at(view, entry.epoch());
    if (held.filter(proof::hasWitnessed).isPresent()) {
      return Finding.OURS;
    }
    if (report.isPresent()) {
      return leadsHere(process, view) ? Finding.OURS : Finding.UNPROVEN;
    }
    if (recorded) {
      return Finding.ANONYMOUS;
    }
    // The server on its machine can still tell by the pid. A container has only its address.
    return process.isSetLauncher() ? Finding.UNPROVEN : Finding.OURS;
  }

  /**
   * Tells a restart from a clone. A clone has the names of the original's servers, but for the
   * process they lead to the original's machines. So does the address of its last manager.
   */
  private boolean leadsHere(ProcessEntry process, MetadataView view) throws IOException {
    for (String host : List.of(Membership.host(metadata.serverId()), "")) {
      if (local.callBack(process, host).filter(it -> it.hasManagerIn(view)).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Only an application that contains the process says something about its port. */
  private boolean hasEnded(MetadataView view, Row<ProcessEntry> entry) {
    return entry.value().getPid() == 0
        && ApplicationRecords.of(view, entry).flatMap(applications::ended).isPresent();
  }

  /** Another machine can have a process with the same pid and group. */
  boolean hasItsPid(ProcessEntry process) {
    return process.getPid() != 0
        && local.runsHere(process)
        && (isOnThisMachine(process)
            || Machine.resolve(process.getHost())
                .filter(InetAddress::isLoopbackAddress)
                .isPresent());
  }

  private boolean isOnThisMachine(ProcessEntry process) {
    return new Machine(Membership.host(metadata.serverId())).has(process.getHost());
  }
}
