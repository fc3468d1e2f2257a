// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.fixtures.Statuses;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.junit.Test;

/** Tests what all servers read about the backups of the others. */
public class BackupReportTest {

  private final Metadata metadata = new FakeNotes().metadata;
  private List<String> servers = List.of("a:1", "b:1");

  private void publish(String server, Optional<BackupReport> report) {
    when(metadata.serverId()).thenReturn(server);
    when(metadata.status()).thenReturn(Statuses.leading(server, servers));
    BackupReport.publish(metadata, report);
  }

  private void publish(String server, long goodMillis, String failure) {
    publish(
        server, Optional.of(new BackupReport(server, goodMillis, 60_000, failure, "/my backups")));
  }

  private List<BackupReport> reports() {
    return BackupReport.of(metadata.local(), servers);
  }

  private List<String> writers() {
    return reports().stream().map(BackupReport::server).collect(Collectors.toList());
  }

  @Test
  public void theClusterHasTheNewestBackupOfAnyServer() {
    publish("a:1", 0, "The disk is full");
    assertEquals(Optional.empty(), BackupReport.newest(reports(), 9_000));
    publish("b:1", 4_000, "");
    assertEquals(Optional.of(Duration.ofSeconds(5)), BackupReport.newest(reports(), 9_000));
    assertEquals("The disk is full", reports().get(0).failure());
    assertEquals(Duration.ofMinutes(1), reports().get(0).interval());
  }

  @Test
  public void defaultBackupsHideNeitherTheFailureNorTheEndOfOthers() {
    String directory = "/cluster/backups" + BackupReport.DEFAULT;
    publish("b:1", Optional.of(new BackupReport("b:1", 8_000, 60_000, "", directory)));
    assertEquals(List.of("b:1"), writers());
    publish("a:1", 1_000, "The disk is full");
    assertEquals(Optional.of(Duration.ofSeconds(8)), BackupReport.newest(reports(), 9_000));
    servers = List.of("b:1");
    publish("b:1", Optional.of(new BackupReport("b:1", 8_500, 60_000, "", directory)));
    assertEquals(List.of("a:1"), writers());
  }

  @Test
  public void onlyChangesAreCommitted() {
    publish("b:1", Optional.empty());
    publish("a:1", 1_000, "");
    publish("a:1", 1_000, "");
    verify(metadata, times(1)).commit(any());
  }

  @Test
  public void aReportIsFinishedWhenTheMetadataHasIt() {
    publish("a:1", 1_000, "");
    assertFalse(BackupReport.publish(metadata, Optional.empty()));
    assertTrue(BackupReport.publish(metadata, Optional.empty()));
  }

  @Test
  public void aServerWhoseScheduleWasRemovedWithdrawsItsReport() {
    publish("a:1", 1_000, "");
    publish("a:1", Optional.empty());
    assertEquals(List.of(), writers());
  }

  @Test
  public void aRemovedServerIsReportedUntilAnotherOneWritesBackups() {
    publish("a:1", 1_000, "");
    servers = List.of("b:1");
    publish("b:1", Optional.empty());
    assertEquals(List.of("a:1"), writers());
    publish("b:1", 2_000, "");
    assertEquals(List.of("b:1"), writers());
    publish("b:1", Optional.empty());
    assertEquals(List.of(), writers());
  }
}
