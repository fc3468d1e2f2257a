// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.cron.ExposedSchedules;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What {@code doctor} prints from the list that a server writes. */
public class ScheduleCheckTest {

  private static final List<String> ANN = List.of("ann");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private String user = "ann";
  private final ManualReconciler clock = new ManualReconciler();
  private final ExposedSchedules exposed =
      new ExposedSchedules(
          clock.reconciler,
          (noteId, path) -> Optional.ofNullable(user).orElseThrow(OutOfMemoryError::new));

  private String firstNote(List<String> owners, List<String> writers) throws IOException {
    PermissionEntry permission = new PermissionEntry(owners, List.of(), writers, List.of());
    AppliedLog log = new AppliedLog();
    log.put(Keys.permission("N"), EntryValue.permission(permission));
    Path directory = folder.getRoot().toPath();
    exposed.update(directory, Map.of("N", "/two\nlines"), log.state());
    Findings findings = new Findings();
    ScheduleCheck.check(directory, findings);
    assertEquals(List.of(), findings.problems());
    return findings.notes().stream().findFirst().orElse("");
  }

  @Test
  public void theListFollowsThePermissions() throws IOException {
    assertEquals(
        "The scheduled note /two lines (N) runs as ann, but bob, staff can change its text.",
        firstNote(List.of("ann", "staff"), List.of("bob")));
    assertEquals("their changes need a confirmation", "", firstNote(ANN, List.of()));
    assertTrue(firstNote(List.of(), ANN).contains("all of its readers"));
    assertEquals("", firstNote(ANN, ANN));
  }

  @Test
  public void aNoteIsReadAgainOnlyAfterAChangeOfItsSchedule() throws IOException {
    assertEquals("", firstNote(ANN, ANN));
    user = "bob";
    assertEquals("", firstNote(ANN, ANN));
    exposed.changed("N");
    assertTrue(firstNote(ANN, ANN).contains("runs as bob, but ann can"));
  }

  @Test
  public void aNoteThatCannotBeReadIsReportedAndListedLater() throws IOException {
    user = null;
    assertEquals("", firstNote(ANN, ANN));
    clock.pass(30_000);
    assertEquals(List.of("schedule-user N"), clock.reported());
    user = "bob";
    clock.pass(15_000);
    assertTrue(firstNote(ANN, ANN).contains("runs as bob"));
  }
}
