// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the checks that compare the processes of this server with their metadata entries. Life
 * cycle: new, {@link #start started}, {@link #close closed}.
 */
final class ProcessChecks implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessChecks.class);
  private static final long CHECK_MILLIS = 2_000;
  private static final long LOST_CHECK_MILLIS = 5_000;

  private final Servers servers;
  private final ProcessManager manager;
  private final ProcessSuccession succession;
  private final ProcessRetirement retirement;
  private final StartClaims claims;
  private final OrphanSweep orphans;
  private final Executor executor;
  private final ScheduledExecutorService thread = DaemonThreads.scheduler("cluster-checks");

  /**
   * @param executor runs what may block for long
   */
  ProcessChecks(
      Servers servers,
      ProcessManager manager,
      ProcessSuccession succession,
      ProcessRetirement retirement,
      StartClaims claims,
      OrphanSweep orphans,
      Executor executor) {
    this.servers = servers;
    this.manager = manager;
    this.succession = succession;
    this.retirement = retirement;
    this.claims = claims;
    this.orphans = orphans;
    this.executor = executor;
  }

  /** Call before this server's session is opened. */
  void start(WarmProcesses warm) {
    servers.addListener(
        new SessionListener() {
          @Override
          public void onSessionOpened(String session) {
            executor.execute(() -> sessionOpened(session));
          }
        });
    repeat(manager::checkUnannounced, CHECK_MILLIS);
    repeat(() -> executor.execute(retirement::retry), CHECK_MILLIS);
    repeat(succession::resolve, CHECK_MILLIS);
    repeat(succession::takeOverLost, LOST_CHECK_MILLIS);
    repeat(claims::deleteUnused, CHECK_MILLIS);
    repeat(manager::stopAnnounced, CHECK_MILLIS);
    repeat(warm::deleteVoid, CHECK_MILLIS);
    repeat(orphans::look, OrphanSweep.CHECK_MILLIS);
  }

  private void repeat(Runnable check, long millis) {
    DaemonThreads.repeat(thread, check, millis, millis, TimeUnit.MILLISECONDS);
  }

  private void sessionOpened(String session) {
    try {
      succession.keepUnder(session);
      succession.takeBackFormer(session);
    } catch (MetadataException e) {
      LOGGER.warn("Processes not moved to the new session of this server yet, retrying", e);
      if (servers.session().filter(session::equals).isPresent() && !thread.isShutdown()) {
        thread.schedule(
            () -> executor.execute(() -> sessionOpened(session)),
            CHECK_MILLIS,
            TimeUnit.MILLISECONDS);
      }
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
