// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.runs.report.Outbox;
import org.apache.zeppelin.clustering.zeppelin.monitoring.ClusterMetrics;
import org.apache.zeppelin.clustering.zeppelin.monitoring.ReadinessCheck;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the metrics and the readiness of this server with libraries of Zeppelin. The server
 * also works without these libraries, or with incompatible versions.
 */
final class Monitoring {

  private static final Logger LOGGER = LoggerFactory.getLogger(Monitoring.class);

  private Monitoring() {}

  /** Call this before Zeppelin accepts requests. */
  static void publishReadiness(ClusterServices services) {
    attempt("Readiness", () -> new ReadinessCheck(services::readiness).register());
  }

  static void publishMetrics(ClusterServices services, ClusterMember member) {
    attempt("Metrics", () -> register(ClusterMetrics.ofZeppelin(), services, member));
  }

  static void attempt(String what, Runnable publication) {
    try {
      publication.run();
    } catch (LinkageError e) {
      LOGGER.warn(
          "{} of the cluster not published: a library in Zeppelin's lib is missing or has another"
              + " version than that of the release",
          what,
          e);
    }
  }

  private static void register(
      ClusterMetrics metrics, ClusterServices services, ClusterMember member) {
    Metadata metadata = services.metadata();
    metrics.servers(
        metadata::status,
        () -> services.readiness().isEmpty(),
        () -> metadata.local().sessions().size(),
        services.commits());
    metrics.health(services.servers().operations(), services::certificateRemaining);
    metrics.disks(services::diskHangs);
    metrics.notes(
        () -> member.openNotes().owners().owned().size(),
        member.browsers()::count,
        member.openNotes().requests().forwarded());
    metrics.processes(member.interpreters().cluster().metrics());
    metrics.unused(member.interpreters().idle().metrics(), member.interpreters().cluster().warm());
    metrics.runs(member.runCounts(), () -> member.webhook().map(Outbox::failures).orElse(0L));
    services
        .storage()
        .mirror()
        .ifPresent(mirror -> metrics.mirror(mirror::delay, () -> mirror.state().failures));
    member.remoteCopy().ifPresent(copy -> metrics.copy(copy::status));
    metrics.storage(services.storage()::state, services.storage()::freeBytes);
    metrics.backups(services.storage()::backups, System::currentTimeMillis);
  }
}
