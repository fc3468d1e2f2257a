// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests when scheduled backups are written, and into which directory. */
public class BackupScheduleTest {

  private static final long HOUR = Duration.ofHours(1).toMillis();

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final List<String> written = new ArrayList<>();
  private long now = HOUR;
  private int kept = 2;
  private boolean full;
  private List<String> lacks = List.of();

  private BackupSchedule schedule() {
    return new BackupSchedule(
        Config.DEFAULTS
            .with(Settings.BACKUP_DIR, Optional.of(folder.getRoot().toPath()))
            .with(Settings.BACKUP_KEPT, kept)
            .with(Settings.BACKUP_INTERVAL_MS, HOUR),
        () -> Optional.of("server"),
        () -> now);
  }

  private List<String> write(Path directory) throws IOException {
    written.add(directory.getFileName().toString());
    new BackupManifest(full ? 0 : now, lacks, Map.of()).write(Files.createDirectories(directory));
    if (full) {
      throw new IOException("The disk is full");
    }
    return lacks;
  }

  private void runFor(BackupSchedule schedule, int hours) {
    for (int half = 0; half < 2 * hours; half++) {
      schedule.run(this::write);
      now += HOUR / 2;
    }
  }

  @Test
  public void failingBackupsNeverReplaceTheLastGoodOne() {
    BackupSchedule schedule = schedule();
    runFor(schedule, 3);
    full = true;
    runFor(schedule, 2);
    assertEquals(List.of("1", "2", "1", "2", "2", "2", "2"), written);
    assertEquals(Optional.of(Duration.ofHours(3)), schedule.report("a").age(now));
    assertEquals("The disk is full", schedule.report("a").failure());
  }

  @Test
  public void byDefaultBackupsAreDailyAndWaitForAnHourAfterEachStart() {
    Config settings = Config.DEFAULTS.with(Settings.DIR, folder.getRoot().toPath());
    BackupSchedule schedule = new BackupSchedule(settings, () -> Optional.of("server"), () -> now);
    schedule.run(this::write);
    assertFalse(schedule.hasBegun());
    runFor(schedule, 1);
    assertEquals(List.of(), written);
    runFor(schedule, 25);
    assertEquals(List.of("1", "2"), written);
    assertTrue(Files.exists(folder.getRoot().toPath().resolve("backups/server/2")));

    now += 72 * HOUR;
    BackupSchedule late = new BackupSchedule(settings, () -> Optional.of("server"), () -> now);
    runFor(late, 1);
    assertEquals(Optional.of(Duration.ofHours(74)), late.report("a").age(now));
    runFor(late, 1);
    assertEquals(List.of("1", "2", "1"), written);
  }

  @Test
  public void defaultBackupsLeaveHalfOfTheRoomHoweverOftenTheyAreTried() {
    Path data = folder.getRoot().toPath();
    BackupRoom room =
        new BackupRoom(
            Config.DEFAULTS.with(Settings.DIR, data).with(Settings.NOTES_FREE_MIN_BYTES, 100));
    for (long taken : List.of(0L, 200L, 500L)) {
      assertEquals(600, room.reserve(1_100 - taken, taken));
    }
    assertEquals(100, room.reserve(30, 0));
    assertEquals(100, room.reserve(data.resolveSibling("elsewhere")));
    assertTrue(room.reserve(data.resolve("backups/server/1")) > data.toFile().getUsableSpace() / 3);
  }

  @Test
  public void aFullHeapIsReportedAndNotRetriedAtOnce() {
    BackupSchedule schedule = schedule();
    schedule.run(
        directory -> {
          throw new OutOfMemoryError("Java heap space");
        });
    schedule.run(this::write);
    assertEquals(List.of(), written);
    assertEquals("Java heap space", schedule.report("a").failure());
  }

  @Test
  public void theScheduleWaitsOnlyUntilTheNextBackup() {
    BackupSchedule schedule = schedule();
    assertFalse(schedule.canWait(1));
    schedule.run(this::write);
    assertTrue(schedule.canWait(HOUR - 1));
    assertFalse(schedule.canWait(HOUR));
  }

  @Test
  public void aRestartKeepsTheAgeAndTheInterval() {
    schedule().run(this::write);
    now += HOUR / 2;
    BackupSchedule restarted = schedule();
    restarted.run(this::write);
    assertEquals(List.of("1"), written);
    assertEquals(Optional.of(Duration.ofMinutes(30)), restarted.report("a").age(now));
  }

  @Test
  public void aRestartKeepsTheWarningAboutLostData() {
    lacks = List.of("Note /plan");
    schedule().run(this::write);
    BackupSchedule restarted = schedule();
    restarted.run(this::write);
    assertEquals(List.of("1"), written);
    assertEquals("The last backup lacks data: Note /plan", restarted.report("a").failure());
    assertEquals(Optional.empty(), restarted.report("a").age(now));
  }

  @Test
  public void backupsWithALastingLackTakeTurnsInAllDirectoriesButThatOfTheLastGoodOne() {
    kept = 4;
    BackupSchedule schedule = schedule();
    runFor(schedule, 4);
    lacks = List.of("Note /plan: a revision is lost");
    runFor(schedule, 5);
    assertEquals(List.of("1", "2", "3", "4", "1", "2", "3", "1", "2"), written);
  }

  @Test
  public void aBackupThatLacksANoteIsNoGoodOneAndKeepsTheLastGoodOne() {
    BackupSchedule schedule = schedule();
    runFor(schedule, 1);
    lacks = List.of("Note /plan");
    runFor(schedule, 3);
    assertEquals(List.of("1", "2", "2", "2"), written);
    assertEquals(Optional.of(Duration.ofHours(4)), schedule.report("a").age(now));

    lacks = List.of();
    schedule.run(this::write);
    assertEquals(Optional.of(Duration.ZERO), schedule.report("a").age(now));
    assertEquals("", schedule.report("a").failure());
  }
}
