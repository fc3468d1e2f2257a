// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports the credentials that this server's Zeppelin had when it started. Then copies committed
 * credentials to Zeppelin's own store, which may be behind.
 *
 * <p>Life cycle: new, {@link #start started} before this server's session is opened, {@link #close
 * closed}.
 */
public final class CredentialFollower implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(CredentialFollower.class);
  private static final long RETRY_MILLIS = 1_000;

  private final Metadata metadata;
  private final Servers servers;
  private final SharedCredentials shared;
  private final LocalCredentials local;
  private final ScheduledExecutorService executor;
  private final InstallReport report;
  private boolean adopted;
  private Watch watch;

  public CredentialFollower(
      Metadata metadata,
      Servers servers,
      SharedCredentials shared,
      LocalCredentials local,
      InstallReport report) {
    this.report = report;
    this.metadata = metadata;
    this.servers = servers;
    this.shared = shared;
    this.local = local;
    this.executor = DaemonThreads.scheduler("cluster-credentials");
  }

  public void start() {
    servers.addListener(
        new SessionListener() {
          @Override
          public void onSessionOpened(String session) {
            executor.execute(CredentialFollower.this::adopt);
          }
        });
    watch = EntryFollower.start(metadata, Keys.CREDENTIAL_PREFIX, executor, this::copy);
  }

  private void adopt() {
    if (adopted) {
      return;
    }
    try {
      List<String> conflicts = new ArrayList<>();
      for (Map.Entry<String, Map<String, String>> each : local.before().entrySet()) {
        if (!shared.adopt(each.getKey(), each.getValue())) {
          conflicts.add("The credentials of user " + each.getKey());
        }
      }
      report.conflicts("credentials.json", conflicts);
      adopted = true;
    } catch (IOException | RuntimeException e) {
      LOGGER.info("Credentials not imported yet, import is retried reason={}", e.toString());
      if (!executor.isShutdown()) {
        executor.schedule(this::adopt, RETRY_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }

  private void copy(String user) {
    try {
      local.follow(user, shared.local(user));
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Credentials not copied to Zeppelin's own store user={}", user, e);
    }
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    executor.shutdownNow();
  }
}
