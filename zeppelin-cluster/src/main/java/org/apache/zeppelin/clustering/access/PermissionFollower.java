// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies committed permissions to the store of this server's Zeppelin, which may be behind.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}.
 */
public final class PermissionFollower implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(PermissionFollower.class);
  private static final long SHOW_MILLIS = 200;

  /**
   * The file has all notes. Writing it for each new note would cost more than creating the note.
   */
  private static final long SAVE_MILLIS = 5_000;

  private final Metadata metadata;
  private final LocalPermissions local;
  private final ScheduledExecutorService executor;

  // Accessed only by the executor.
  private boolean shows;
  private boolean saves;

  private Watch watch;

  public PermissionFollower(Metadata metadata, LocalPermissions local) {
    this.metadata = metadata;
    this.local = local;
    this.executor = DaemonThreads.scheduler("cluster-permissions");
  }

  public void start() {
    watch = EntryFollower.start(metadata, Keys.PERMISSION_PREFIX, executor, this::copy);
  }

  private void copy(String noteId) {
    try {
      local.follow(
          noteId,
          metadata
              .local()
              .get(Keys.permission(noteId))
              .map(e -> Permission.of(e.getValue().getPermission())));
      if (!shows) {
        shows = true;
        executor.schedule(this::show, SHOW_MILLIS, TimeUnit.MILLISECONDS);
      }
      if (!saves) {
        saves = true;
        executor.schedule(this::save, SAVE_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (RuntimeException e) {
      LOGGER.warn("Permissions not copied to Zeppelin's own store note={}", noteId, e);
    }
  }

  private void show() {
    shows = false;
    try {
      local.show();
    } catch (RuntimeException e) {
      LOGGER.warn("List of notes not refreshed after a change of permissions", e);
    }
  }

  private void save() {
    if (!saves) {
      return;
    }
    saves = false;
    try {
      local.save();
    } catch (RuntimeException e) {
      LOGGER.warn("Zeppelin's own store of permissions not saved", e);
    }
  }

  /** Writes the last changes to Zeppelin's file first. */
  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    if (!executor.isShutdown()) {
      executor.execute(this::save);
      executor.shutdown();
    }
    DaemonThreads.await(executor);
  }
}
