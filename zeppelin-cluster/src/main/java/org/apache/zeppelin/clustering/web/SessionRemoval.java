// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.apache.zeppelin.clustering.web.SessionEntries.id;
import static org.apache.zeppelin.clustering.web.SessionEntries.value;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes client sessions with their processes and notes. The leader regularly removes those whose
 * process has ended or whose note was removed.
 */
final class SessionRemoval implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(SessionRemoval.class);
  private static final String NOBODY = "anonymous";

  private final SessionEntries entries;
  private final BooleanSupplier leads;
  private final ClientSessions.Zeppelin zeppelin;
  private final ScheduledExecutorService timer = DaemonThreads.scheduler("cluster-client-sessions");

  SessionRemoval(SessionEntries entries, BooleanSupplier leads, ClientSessions.Zeppelin zeppelin) {
    this.entries = entries;
    this.leads = leads;
    this.zeppelin = zeppelin;
  }

  void start(long checkMillis) {
    DaemonThreads.repeat(
        timer, this::removeStopped, checkMillis, checkMillis, TimeUnit.MILLISECONDS);
  }

  void remove(Entry session, String user) throws IOException {
    String id = id(session);
    zeppelin.stop(id);
    Answer removed = zeppelin.ask(user, "DELETE", "notebook/" + value(session).getNoteId(), "");
    if (removed.status() != 200 && removed.status() != 404) {
      throw new IOException("The note of session " + id + " was not removed: " + removed.json());
    }
    entries.remove(session);
    LOGGER.info("Client session removed session={} user={}", id, user);
  }

  private void removeStopped() {
    try {
      if (leads.getAsBoolean()) {
        entries.list("").forEach(this::removeIfStopped);
      }
    } catch (MetadataException e) {
      LOGGER.warn("Client sessions not checked", e);
    }
  }

  private void removeIfStopped(Entry session) {
    try {
      MetadataView now = entries.view();
      Optional<Entry> permission = now.get(Keys.permission(value(session).getNoteId()));
      if (!entries.hasNote(session) || entries.json(session, now).stopped()) {
        List<String> owners =
            permission.map(p -> p.getValue().getPermission().getOwners()).orElse(List.of());
        remove(session, owners.isEmpty() ? NOBODY : owners.get(0));
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Stopped client session not removed session={}", id(session), e);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
