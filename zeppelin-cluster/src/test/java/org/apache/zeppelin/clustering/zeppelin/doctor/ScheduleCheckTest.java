// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.cron.ExposedSchedules;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What {@code doctor} prints from the list that a server writes. */
public class ScheduleCheckTest {

  private static final List<String> ANN = List.of("ann");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private String user = "ann";
  private final ExposedSchedules exposed = new ExposedSchedules((noteId, path) -> user);

  private String firstNote(List<String> owners, List<String> writers) throws IOException {
    PermissionEntry permission = new PermissionEntry().setOwners(owners).setWriters(writers);
    Entry entry = new Entry().setValue(EntryValue.permission(permission));
    MetadataView view = mock(MetadataView.class);
    doAnswer(call -> Optional.of(call.<Function<Entry, Object>>getArgument(1).apply(entry)))
        .when(view)
        .read(eq(Keys.permission("N")), any());
    Path directory = folder.getRoot().toPath();
    exposed.update(directory, Map.of("N", "/two\nlines"), view);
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
    assertTrue(firstNote(ANN, List.of()).contains("all of its readers"));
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
}
