// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.apache.zeppelin.clustering.metadata.ReleasedRecords.value;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.BackupState;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;
import org.apache.zeppelin.clustering.metadata.records.CopySource;
import org.apache.zeppelin.clustering.metadata.records.CopyWriterState;
import org.apache.zeppelin.clustering.metadata.records.MirrorState;
import org.apache.zeppelin.clustering.metadata.records.PlaceRecord;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.wire.ChosenServer;
import org.apache.zeppelin.clustering.metadata.wire.HistoryPointer;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.ScheduleEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.metadata.wire.WebhookEntry;
import org.junit.Test;

/**
 * Compares decoded samples with the arguments that the writers of a release got. A codec that swaps
 * two fields in both directions would still write the same bytes.
 */
public class ReleasedMeaningTest {

  private static final String SERVER = "host1:6000";
  private static final String SESSION = "session-1";
  private static final String CLUSTER = "8123456789abcdef";
  private static final String GROUP = "python-ann";
  private static final String TEXT = "<ä> \"x\" = 'y' & \\ 😀";
  private static final List<String> LINES = List.of("First line.", TEXT);

  @Test
  public void cluster() {
    assertEquals("8d70281cccf75d98", value(Schema.IDENTITY, "log-1"));
    assertEquals("localhost:8321", value(Schema.LEADER, "log-1"));
    assertEquals("0.10", value(Schema.ZEPPELIN_LINE, "log-1"));
    assertEquals(CLUSTER, value(Schema.RECOVERY, "checked").identity());
    assertFalse(value(Schema.RECOVERY, "checked").isUnchecked());
    assertTrue(value(Schema.RECOVERY, "unchecked").isUnchecked());
  }

  @Test
  public void reportsOfServers() {
    assertEquals(LINES, value(Schema.STORAGE_CHANGES, "obstacles"));
    assertEquals(List.of(), value(Schema.STORAGE_CHANGES, "ready"));
    assertEquals("/data/my report.txt", value(Schema.INSTALL_REPORTS, "lines").file());
    assertEquals(LINES, value(Schema.INSTALL_REPORTS, "lines").lines());
    assertEquals(List.of(), value(Schema.INSTALL_REPORTS, "empty").lines());
    assertEquals(LINES, value(Schema.SETTING_WARNINGS, "lines").lines());
    assertEquals(LINES, value(Schema.UNSHARED_LOGINS, "lines").lines());
    assertEquals(List.of("86496597"), value(Schema.NOTE_LIMITS, "log-1").lines());
  }

  @Test
  public void importsAndBackups() {
    assertEquals(SERVER, value(Schema.IMPORTED_NOTES, "plain").server());
    assertEquals("0a1b2c", value(Schema.IMPORTED_NOTES, "plain").checksum());
    assertEquals(Long.valueOf(7), value(Schema.RESTORE_PROGRESS, "plain"));
    BackupState good = value(Schema.BACKUPS, "good");
    assertEquals(1000, good.goodMillis());
    assertEquals(2000, good.intervalMillis());
    assertEquals("/data/my backups", good.directory());
    assertEquals(TEXT + "\nSecond line.", value(Schema.BACKUPS, "failed").failure());
  }

  @Test
  public void mirror() {
    assertEquals("ann", value(Schema.REVISION_AUTHORS, "plain"));
    assertEquals(SESSION, value(Schema.MIRROR, "good").session);
    MirrorState failed = value(Schema.MIRROR, "failed");
    assertEquals(SERVER, failed.server);
    assertEquals(1000, failed.goodMillis);
    assertEquals(3, failed.failures);
    assertEquals(TEXT, failed.failure);
  }

  @Test
  public void copy() {
    assertEquals(CopySource.STORAGE, value(Schema.COPY, "storage"));
    assertEquals(CopySource.BACKUP, value(Schema.COPY, "backup"));
    CopyRecord written = value(Schema.COPIED, "written");
    assertEquals("/team/a b", written.place);
    assertEquals("f11e", written.file);
    assertEquals("7e87", written.text);
    assertEquals(17, written.version);
    assertEquals(CopyRecord.IMPORTED, value(Schema.COPIED, "imported").version);
    assertEquals(CopyRecord.DOUBTED, value(Schema.COPIED, "doubted").version);
    assertEquals(CopyRecord.NO_TEXT, value(Schema.COPIED, "doubted").text);
    PlaceRecord place = value(Schema.PLACES, "watching");
    assertEquals(CLUSTER, place.cluster);
    assertEquals("WATCHING", place.standing);
    assertTrue(place.mark, place.mark.startsWith("{\"cluster\":\"8fedcba987654321\""));
  }

  @Test
  public void writerOfTheCopy() {
    assertEquals(SERVER, value(Schema.COPY_LEAVING, "plain").server);
    assertEquals(SESSION, value(Schema.COPY_LEAVING, "plain").session);
    CopyWriterState writer = value(Schema.COPY_WRITER, "full");
    assertEquals(SESSION, writer.session);
    assertEquals(SERVER, writer.server);
    assertTrue(writer.proven);
    assertEquals(3, writer.elections);
    assertEquals("s3://bucket/a", writer.location);
    assertEquals(17, writer.movedIndex);
    assertEquals("s3://bucket/b", writer.elsewhere.get("host2:6000"));
    assertEquals(Set.of("host4:6000", "host5:6000"), writer.failed);
    assertEquals(List.of(TEXT), writer.problems);
    assertEquals(List.of("b.zpln", "a.zpln"), writer.outside);
    assertEquals(5, writer.outsideCount);
  }

  @Test
  public void users() {
    assertEquals("ann", value(Schema.TOKEN_REFUSALS, "plain").user());
    assertEquals(SERVER, value(Schema.TOKEN_REFUSALS, "plain").server());
    assertEquals("bob", value(Schema.RENAMES, "hand-over").newName());
    assertTrue(value(Schema.RENAMES, "hand-over").isHandOver());
    assertFalse(value(Schema.RENAMES, "same-person").isHandOver());
  }

  @Test
  public void applications() {
    assertEquals(Optional.empty(), value(Schema.APPLICATIONS, "unknown"));
    assertTrue(value(Schema.APPLICATIONS, "pod").orElseThrow().isPod());
    Application running = value(Schema.APPLICATIONS, "running").orElseThrow();
    assertEquals("application_1_0001", running.id());
    assertTrue(running.tags().contains("zeppelin-cluster-" + CLUSTER));
    assertEquals(Application.State.RUNNING, running.state());
    assertEquals("default", running.queue());
    assertEquals(TEXT + "\nSecond line.", running.diagnosis());
    assertEquals("http://host9:8088/app?id=1", running.link());
    assertFalse(running.isPod());
  }

  @Test
  public void endedRun() {
    Run run = value(Schema.ENDED_RUNS, "full");
    assertEquals("run-1", run.id());
    assertEquals("2NOTE0001", run.noteId());
    assertEquals("ann", run.user());
    assertEquals(Run.Trigger.SCHEDULE, run.trigger());
    assertEquals(1000, run.dueMillis());
    assertEquals(2000, run.startMillis());
    assertEquals(3000, run.endMillis());
    assertEquals(SERVER, run.server());
    assertEquals(List.of("host3:6000", "host2:6000"), run.continuedOn());
    assertEquals(4, run.position());
    assertEquals(5, run.count());
    assertEquals(Run.Outcome.FAILED, run.outcome());
    assertEquals("p4", run.failedParagraph());
    assertEquals(TEXT, run.error());
    assertEquals(2, run.attempt());
    assertEquals("A warning.\u2028\t", run.warning());
    assertEquals("", value(Schema.ENDED_RUNS, "browser-succeeded").warning());
  }

  @Test
  public void presentRun() {
    RunState state = value(Schema.RUNS, "full");
    assertEquals("run-1", state.run.id());
    assertEquals("driver-1", state.driver);
    assertEquals(Set.of("staff", "admin", "ops", "dev"), state.roles);
    assertEquals("{\"city\":\"Rome\"}", state.parameters);
    assertEquals("isolation-1", state.isolation);
    assertEquals("p5", state.sent);
    assertEquals("started-1", state.started);
    assertEquals("mark-1", state.mark);
    assertEquals(Map.of(GROUP, 17L, "sh-ann", 18L), state.epochs);
    assertEquals(Map.of(GROUP, SESSION, "sh-ann", "session-2"), state.managers);
    assertEquals(Map.of(GROUP, "host1", "sh-ann", ""), state.hosts);
    assertEquals(Map.of("part/1", 19L), state.parts);
    assertEquals(Map.of("part/1", GROUP), state.needed);
    assertTrue(state.restarts);
    assertEquals(6000, state.ageMillis);
    assertFalse(state.cancelled);
    assertTrue(value(Schema.RUNS, "cancelled").cancelled);
    assertNull(value(Schema.RUNS, "cancelled").mark);
  }

  @Test
  public void planOfARun() {
    RunPlan plan = value(Schema.RUN_PLANS, "full");
    assertEquals(List.of("p2", "p1"), plan.paragraphs());
    assertTrue(plan.goesOn());
    assertEquals(3, plan.restarts());
    assertEquals(Optional.of(60_000L), plan.timeoutMillis());
    assertEquals(TEXT, plan.setup());
    assertEquals(Optional.empty(), value(Schema.RUN_PLANS, "empty").timeoutMillis());
  }

  @Test
  public void versionsAndRemovedNotes() {
    HistoryPointer versions = value(Schema.CONTENTS, "state-13").getHistory();
    assertEquals(1, versions.getCount());
    assertEquals(4095, versions.getBytes());
    assertEquals(1_799_040_719_127L, versions.getOldestChangeMillis());
    assertFalse(versions.isSetOldestRunMillis());
    RemovedEntry removed = value(Schema.REMOVED_NOTES, "state-13");
    assertEquals("/team/removed", removed.getPath());
    assertEquals(List.of("ann", "anonymous"), removed.getPermission().getOwners());
    assertEquals(removed.getPermission(), value(Schema.LAST_PERMISSIONS, "state-13"));
    assertEquals(List.of("/team/removed"), value(Schema.REMOVALS, "state-12").getPlaces());
  }

  @Test
  public void scheduleAndMessageOfTheWebhook() {
    ScheduleEntry schedule = value(Schema.ACTIVE_SCHEDULES, "log-1");
    assertEquals("0 0 3 29 2 ?", schedule.getCron());
    assertEquals("Etc/UTC", schedule.getZone());
    assertEquals(1_799_040_719_804L, schedule.getSinceMillis());
    WebhookEntry message = value(Schema.WEBHOOK_MESSAGES, "log-1");
    assertTrue(message.getBody(), message.getBody().contains("\"outcome\":\"failed\""));
    assertEquals("6366f3d7-b8be-4f5a-ad4f-3b941fb35d28", message.getSenderSession());
  }

  @Test
  public void chosenServers() {
    assertEquals(
        Map.of("other-shared_process", new ChosenServer(27, "localhost:8323")),
        value(Schema.CHOSEN_SERVERS, "log-1").getByGroup());
  }

  @Test
  public void drainAndRightsOfAServer() {
    ServerEntry drained = value(Schema.DRAINS, "pair");
    assertEquals("localhost:8426", drained.getId());
    assertEquals(ServerState.DRAINING, drained.getState());
    assertTrue(drained.isRestartProcesses());
    assertEquals(
        Map.of(
            "conf/shiro.ini", "present",
            "zeppelin.cluster.admin.role", "admin",
            "zeppelin.notebook.cron.folders", "",
            "zeppelin.notebook.default.owner.username", "",
            "zeppelin.notebook.public", "true"),
        value(Schema.RIGHT_SETTINGS, "state-15").getSettings());
  }

  @Test
  public void confinedProcess() {
    ProcessEntry process = value(Schema.PROCESSES, "state-15");
    assertTrue(process.isConfined());
    assertFalse(process.isExisting());
    assertFalse(value(Schema.PROCESSES, "log-4").isSetConfined());
  }

  @Test
  public void parametersOriginAndReadersOfRuns() {
    Run caller = value(Schema.ENDED_RUNS, "caller");
    assertEquals(Map.of("city", "Rome"), caller.parameters());
    assertEquals(Optional.empty(), caller.origin());
    assertEquals(List.of("ann", "bob"), caller.readers());
    Run called = value(Schema.ENDED_RUNS, "called");
    assertEquals(Run.Trigger.PARAGRAPH, called.trigger());
    assertEquals(Optional.of(Run.Trigger.CLUSTER), called.origin());
    assertEquals(List.of("ann", "staff"), called.readers());
    assertEquals(List.of("ann", "anonymous"), value(Schema.RUNS, "state-15").run.readers());
  }

  @Test
  public void historyThatWasCut() {
    assertEquals(
        "the automatic versions of 2 notes", value(Schema.HISTORY_CUT, "plain").getDeleted());
  }

  @Test
  public void lateWritesToTheCopy() {
    assertEquals(17, value(Schema.COPIED, "late").version);
    assertEquals(19, value(Schema.COPIED, "late").lateIndex);
    assertEquals(0, value(Schema.COPIED, "written").lateIndex);
    assertEquals(Long.valueOf(19), value(Schema.COPY_REMOVED, "late"));
    assertEquals(Long.valueOf(0), value(Schema.COPY_REMOVED, "plain"));
  }
}
