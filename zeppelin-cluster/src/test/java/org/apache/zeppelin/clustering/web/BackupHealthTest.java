// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.storage.transfer.BackupReport;
import org.junit.Test;

/** Tests what the page says about scheduled backups. */
public class BackupHealthTest {

  private static String level(int hours, String failure) {
    return BackupHealth.schedule(
            "host1", Optional.of(Duration.ofHours(hours)), Duration.ofHours(1), failure, "")
        .level;
  }

  @Test
  public void aFailedOrOverdueBackupIsAWarning() {
    assertEquals("ok", level(2, ""));
    assertEquals("warning", level(3, ""));
    assertEquals("warning", level(1, "The disk is full"));
  }

  @Test
  public void theBackupsOfARemovedServerAreAWarning() {
    BackupReport report = new BackupReport("host1:6000", 1_000, 60_000, "", "/my backups");
    assertTrue(
        BackupHealth.of(report, Map.of("host1:6000", "host1"), 2_000)
            .effect
            .endsWith("/my backups"));
    assertEquals("ok", BackupHealth.of(report, Map.of("host1:6000", "host1"), 2_000).level);
    assertEquals("warning", BackupHealth.of(report, Map.of("host2:6000", "host2"), 2_000).level);
  }
}
