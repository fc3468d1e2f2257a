// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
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

  private final Servers servers;
  private final SharedCredentials shared;
  private final LocalCredentials local;
  private final Task adoption;
  private final Task copies;
  private final InstallReport report;
  private boolean adopted;

  public CredentialFollower(
      Servers servers, SharedCredentials shared, LocalCredentials local, InstallReport report) {
    this.report = report;

    this.servers = servers;
    this.shared = shared;
    this.local = local;
    this.adoption = servers.reconciler().action("credentials-import", this::adopt);
    this.copies = servers.reconciler().task("credentials", this::copy).uninterrupted();
  }

  public void start() {
    servers.addListener(
        new SessionListener() {
          @Override
          public void onSessionOpened(String session) {
            adoption.wake();
          }
        });
    copies.onRows(Schema.CREDENTIALS);
  }

  private void adopt() throws IOException {
    if (adopted) {
      return;
    }
    List<String> conflicts = new ArrayList<>();
    for (Map.Entry<String, Map<String, String>> each : local.before().entrySet()) {
      if (!shared.adopt(each.getKey(), each.getValue())) {
        conflicts.add("The credentials of user " + each.getKey());
      }
    }
    report.conflicts("credentials.json", conflicts);
    adopted = true;
  }

  private boolean copy(String user) throws IOException {
    Map<String, String> committed;
    try {
      committed = shared.local(user);
    } catch (IOException e) {
      // They have another key. No retry can help, and health has its own finding for that.
      LOGGER.warn("Credentials not copied to Zeppelin's own store user={}", user, e);
      return true;
    }
    local.follow(user, committed);
    return true;
  }

  @Override
  public void close() {
    adoption.close();
    copies.close();
  }
}
