// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.retry.RetryQueue;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.zeppelin.release.NoteUse;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.DirectSchedulerFactory;

/** How the schedule of a note reaches the schedulers, and as whom it runs. */
public class ScheduledNotesTest {

  private static final String NOTE = "note-id";
  private static final String FIVE = "0 0 5 * * ?";
  private static final String SIX = "0 0 6 * * ?";

  private final ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
  private final RetryQueue writes = services.retries();
  private final ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
  private final OpenNotes open = mock(OpenNotes.class, RETURNS_DEEP_STUBS);
  private final NoteOwners owners = open.owners();
  private final NoteManager notes = mock(NoteManager.class);
  private final QuartzJobs jobs = new QuartzJobs();
  private final Map<String, Object> config = config(FIVE, "eve", "staff");
  private final Note note = note(NOTE, config);
  private Scheduler scheduler;
  private ScheduledNotes scheduled;

  @Before
  public void up() throws IOException, SchedulerException {
    when(services.servers().id()).thenReturn("host1:6000");
    when(services.config()).thenReturn(Config.DEFAULTS.with(Settings.CRON_RUNS_MAX, 1));
    when(services.stricter().adminRoles()).thenReturn(Set.of("admin"));
    when(services.settings().zeppelin().getShiroPath()).thenReturn("shiro.ini");
    when(writes.submit(anyString(), any()))
        .thenReturn(CompletableFuture.completedFuture(new Result()));
    when(zeppelin.withNote(any(NoteManager.class), eq(NOTE), eq(false), any()))
        .thenAnswer(call -> call.<NoteUse<Object>>getArgument(3).with(note));
    doAnswer(answerVoid((Note saved) -> save())).when(notes).saveNote(note);
    DirectSchedulerFactory.getInstance().createVolatileScheduler(1);
    scheduler = DirectSchedulerFactory.getInstance().getScheduler();
    jobs.started(scheduler);
    jobs.schedule(NOTE, FIVE);
    scheduled = new ScheduledNotes(services, zeppelin, notes, null, open, jobs, null);
  }

  @After
  public void down() throws SchedulerException {
    scheduler.shutdown();
    scheduled.close();
  }

  private static Map<String, Object> config(String cron, String user, String role) {
    Map<String, Object> values = new HashMap<>();
    values.put("cron", cron);
    values.put("cronExecutingUser", user);
    values.put("cronExecutingRoles", "[\"" + role + "\"]");
    return values;
  }

  private static Note note(String id, Map<String, Object> values) {
    Note made = mock(Note.class);
    when(made.getId()).thenReturn(id);
    when(made.getConfig()).thenReturn(values);
    return made;
  }

  private void save() throws IOException {
    scheduled.saveBegins(note).run();
  }

  private void assertPublished(int count) {
    verify(writes, times(count)).submit(eq("schedule/" + NOTE), any());
  }

  @Test
  public void theOwnerPublishesAScheduleAlsoBeforeItsLeaseIsRenewed() throws IOException {
    when(owners.owns(NOTE)).thenReturn(false);
    when(owners.owned()).thenReturn(List.of(NOTE));
    scheduled.refreshed(NOTE);
    assertPublished(1);
  }

  @Test
  public void otherServersDoNotPublishASchedule() throws IOException {
    when(owners.owned()).thenReturn(List.of());
    scheduled.refreshed(NOTE);
    verify(writes, never()).submit(anyString(), any());
  }

  @Test
  public void savesPublishEachChangeOnce() throws IOException {
    when(owners.owns(NOTE)).thenReturn(true);
    int changes = 0;
    for (String cron : List.of("0 0 6 ? * mon", "", SIX, "invalid", SIX, "0 0 0 1 1 ? 2001", SIX)) {
      config.put("cron", cron);
      assertTrue(cron, scheduled.needsSave(NOTE));
      save();
      assertFalse(cron, scheduled.needsSave(NOTE));
      save();
      assertPublished(++changes);
    }
    assertEquals(Map.of(NOTE, SIX), jobs.expressions());
  }

  @Test
  public void aSlowSaveDoesNotPublishAFormerSchedule() throws IOException {
    OwnerAction slow = scheduled.saveBegins(note);
    config.put("cron", SIX);
    save();
    slow.run();
    assertEquals(Map.of(NOTE, SIX), jobs.expressions());
    assertPublished(1);
  }

  @Test
  public void theNextSaveRepeatsAFailedPublication() throws IOException {
    when(writes.submit(anyString(), any()))
        .thenReturn(CompletableFuture.failedFuture(new IOException("full")))
        .thenReturn(CompletableFuture.completedFuture(new Result()));
    config.put("cron", SIX);
    assertThrows(IOException.class, this::save);
    save();
    assertPublished(2);
  }

  /** Returns what the target gets if bob, with this role, gives it the values. */
  private Map<String, Object> set(Note target, Map<String, Object> values, String role) {
    Change change = target.getId().equals(NOTE) ? Change.NOTE : Change.NEW_NOTE;
    scheduled.configures(
        target, values, Optional.of(note), new Requester(NOTE, change, "bob", () -> Set.of(role)));
    return values;
  }

  @Test
  public void eachChangeOfAScheduleGivesItToTheLogin() {
    assertEquals(config(SIX, "bob", "guest"), set(note, config(SIX, "eve", "staff"), "guest"));
    assertEquals(config(FIVE, "bob", "guest"), set(note, config(FIVE, "ann", "staff"), "guest"));
    assertEquals(config(FIVE, "bob", "guest"), set(note, config(FIVE, "eve", "admin"), "guest"));
    assertEquals(config(FIVE, "bob", "guest"), set(note, config(FIVE, "bob", "admin"), "guest"));
    assertEquals("REST", config(FIVE, "bob", "guest"), set(note, config, "guest"));
  }

  @Test
  public void otherSettingsAndPersonalisedCopiesKeepTheUser() {
    assertEquals(config(FIVE, "eve", "staff"), set(note, new HashMap<>(config), "guest"));
    assertEquals(config(FIVE, "eve", "staff"), set(note(NOTE, config), config, "guest"));
  }

  @Test
  public void anAdministratorMayNameAUser() {
    assertEquals(config(SIX, "ann", "staff"), set(note, config(SIX, "ann", "staff"), "admin"));
    assertEquals(config(SIX, "bob", "admin"), set(note, config(SIX, "", "staff"), "admin"));
  }

  @Test
  public void aRestoredRevisionKeepsItsSettingsButGetsThePresentSchedule() {
    Requester bob = new Requester(NOTE, Change.RESTORE, "bob", Set::of);
    Map<String, Object> restored = config(SIX, "ann", "admin");
    restored.putAll(Map.of("releaseresource", true, "looknfeel", "report"));
    scheduled.configures(note(NOTE, restored), restored, Optional.of(note), bob);
    assertEquals("report", restored.remove("looknfeel"));
    assertEquals(config(FIVE, "eve", "staff"), restored);

    config.clear();
    scheduled.configures(note(NOTE, restored), restored, Optional.of(note), bob);
    assertEquals(Map.of(), restored);
  }

  @Test
  public void aCloneKeepsItsSettingsExceptTheSchedule() {
    Map<String, Object> copy = new HashMap<>(config);
    copy.put("looknfeel", "report");
    assertEquals(Map.of("looknfeel", "report"), set(note("clone", Map.of()), copy, "admin"));
  }

  @Test
  public void anAdministratorKeepsTheUserOfAScheduleButNotOfARemovedOne() {
    assertEquals(config(SIX, "eve", "staff"), set(note, config(SIX, "eve", "staff"), "admin"));
    assertEquals("REST", config(FIVE, "eve", "staff"), set(note, config, "admin"));

    config.remove("cron");
    jobs.unschedule(NOTE);
    assertEquals(config(SIX, "ann", "staff"), set(note, config(SIX, "ann", "staff"), "admin"));
    assertEquals(config(SIX, "bob", "admin"), set(note, config(SIX, "eve", "staff"), "admin"));
    config.put("cron", SIX);
    assertEquals("REST", config(SIX, "bob", "admin"), set(note, config, "admin"));
  }

  @Test
  public void aNoteWithoutAScheduleKeepsNoUser() {
    assertEquals(Map.of("cron", ""), set(note, config("", "ann", "admin"), "guest"));
  }

  @Test
  public void withoutLoginsTheNamedUserStaysAndACloneHasNoSchedule() {
    when(services.settings().zeppelin().getShiroPath()).thenReturn("");
    scheduled.close();
    scheduled = new ScheduledNotes(services, zeppelin, notes, null, open, jobs, null);
    assertEquals(config(SIX, "ann", "staff"), set(note, config(SIX, "ann", "staff"), "guest"));
    assertEquals(Map.of(), set(note("clone", Map.of()), new HashMap<>(config), "guest"));
  }
}
