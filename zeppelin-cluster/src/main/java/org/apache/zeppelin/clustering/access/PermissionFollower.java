// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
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

  private static final long SAVE_MILLIS = 5_000;

  /**
   * The file has all notes, so it waits for one change in this many notes, for {@link
   * #LATEST_SAVE_MINUTES} or for the stop. The cost of a change then does not grow with the file.
   */
  private static final int NOTES_PER_CHANGE = 1_000;

  private static final long LATEST_SAVE_MINUTES = 15;

  private final Metadata metadata;
  private final LocalPermissions local;
  private final ScheduledExecutorService executor;

  // Accessed only by the executor.
  private boolean shows;
  private boolean saves;
  private int unsaved;
  private int savedNotes;

  private Watch watch;

  public PermissionFollower(Metadata metadata, LocalPermissions local) {
    this(metadata, local, DaemonThreads.scheduler("cluster-permissions"));
  }

  PermissionFollower(Metadata metadata, LocalPermissions local, ScheduledExecutorService executor) {
    this.metadata = metadata;
    this.local = local;
    this.executor = executor;
  }

  public void start() {
    watch = EntryFollower.start(metadata, Keys.PERMISSION_PREFIX, executor, this::copy);
    DaemonThreads.repeat(
        executor, this::save, LATEST_SAVE_MINUTES, LATEST_SAVE_MINUTES, TimeUnit.MINUTES);
  }

  private void copy(String noteId) {
    try {
      local.follow(
          noteId,
          metadata
              .local()
              .get(Keys.permission(noteId))
              .map(e -> Permission.of(e.getValue().getPermission())));
      unsaved++;
      if (!shows && !isShownWithPath(noteId)) {
        shows = true;
        executor.schedule(this::show, SHOW_MILLIS, TimeUnit.MILLISECONDS);
      }
      if (!saves && unsaved >= savedNotes / NOTES_PER_CHANGE) {
        saves = true;
        executor.schedule(this::save, SAVE_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (RuntimeException e) {
      LOGGER.warn("Permissions not copied to Zeppelin's own store note={}", noteId, e);
    }
  }

  /** A new note gets its path after its permissions, and each change of a path sends the lists. */
  private boolean isShownWithPath(String noteId) {
    MetadataView view = metadata.local();
    long permitted = EntryCommands.version(view.get(Keys.permission(noteId)));
    return view.get(Keys.draft(noteId)).isPresent()
        || (permitted > 0 && EntryCommands.version(view.get(Keys.path(noteId))) > permitted);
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
    saves = false;
    if (unsaved == 0) {
      return;
    }
    unsaved = 0;
    savedNotes = metadata.local().versions(Keys.PERMISSION_PREFIX).size();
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
