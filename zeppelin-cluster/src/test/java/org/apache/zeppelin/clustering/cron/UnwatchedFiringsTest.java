// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.apache.zeppelin.clustering.servers.ScheduleZone;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Before;
import org.junit.Test;

/** What a server finds when it starts after an outage. A schedule is its period in minutes. */
public class UnwatchedFiringsTest {

  private static final String NOTE = "note";
  private static final String HOURLY = "60";
  private static final long MINUTE = 60_000;

  private final ManualReconciler work = new ManualReconciler();
  private final Servers servers = mock(Servers.class, RETURNS_DEEP_STUBS);
  private final MetadataStatus status = mock(MetadataStatus.class);
  private final LocalCron local = mock(LocalCron.class);

  /** In minutes. */
  private final List<Long> missed = new ArrayList<>();

  private InMemoryMetadata log = new InMemoryMetadata(Format.UNDERSTOOD);
  private Optional<Map<String, String>> active = Optional.of(Map.of(NOTE, HOURLY));
  private long downMillis;
  private FiringClaims claims;
  private ActiveSchedules schedules;
  private UnwatchedFirings unwatched;

  @Before
  public void up() {
    when(status.leading()).thenReturn(true);
    when(servers.reconciler()).thenReturn(work.reconciler);
    when(servers.session()).thenReturn(Optional.of(InMemoryMetadata.SESSION));
    useZone("UTC");
    when(servers.scheduleClock().estimate()).then(call -> now());
    when(local.present(NOTE)).thenReturn(true);
    when(local.activeSchedules()).then(call -> active);
    when(local.lastFiring(any(), anyLong(), anyLong()))
        .then(call -> last(call.getArgument(0), call.getArgument(1), call.getArgument(2)));
    doAnswer(call -> missed.add(call.<Long>getArgument(1) / MINUTE))
        .when(local)
        .missed(any(), anyLong());
    start();
  }

  private void useZone(String id) {
    when(servers.scheduleZone()).thenReturn(new ScheduleZone(TimeZone.getTimeZone(id)));
  }

  private static OptionalLong last(String cron, long after, long until) {
    long time = until - until % (Long.parseLong(cron) * MINUTE);
    return time > after ? OptionalLong.of(time) : OptionalLong.empty();
  }

  private long now() {
    return work.millis() + downMillis;
  }

  private Optional<FiringEntry> entry() {
    return log.local().value(Schema.FIRINGS, NOTE);
  }

  /** Each commit is followed as {@link CronCoordinator} does. */
  private void start() {
    Metadata metadata = mock(Metadata.class, delegatesTo(log));
    doReturn(status).when(metadata).status();
    doAnswer(
            call -> {
              Optional<FiringEntry> before = entry();
              CompletableFuture<Result> result = log.commit(call.getArgument(0));
              entry().ifPresent(after -> claims.reportMissed(NOTE, before, after));
              return result;
            })
        .when(metadata)
        .commit(any());
    claims = new FiringClaims(metadata, servers, local, null);
    schedules = new ActiveSchedules(metadata, servers, local);
    schedules.start();
    unwatched = new UnwatchedFirings(metadata, servers, local, claims);
    work.pass(ActiveSchedules.CHECK_MILLIS);
  }

  private void activate(Map<String, String> now) {
    active = Optional.of(now);
    work.pass(ActiveSchedules.CHECK_MILLIS);
  }

  private void setClock(long minute) {
    downMillis = minute * MINUTE - work.millis();
  }

  private void restartAt(long minute, String cron) {
    schedules.close();
    unwatched.close();
    setClock(minute);
    start();
    unwatched.find(NOTE, cron, now());
  }

  private void decide(UnaryOperator<FiringEntry> change) {
    Optional<FiringEntry> before = entry();
    FiringEntry after = change.apply(before.orElse(new FiringEntry(0, List.of())));
    log.apply(Schema.FIRINGS.put(NOTE, after));
    claims.reportMissed(NOTE, before, after);
  }

  private void decide(long minute) {
    decide(entry -> FiringChange.skip(Optional.of(entry), minute * MINUTE));
  }

  private void assertMissed(Long... minutes) {
    work.pass(2 * MINUTE);
    assertEquals(List.of(minutes), missed);
  }

  @Test
  public void theFiringsOfAnOutageAreMissedOnceWithoutAFurtherFiring() {
    decide(60);
    restartAt(200, HOURLY);
    assertMissed(120L, 180L);
    restartAt(210, HOURLY);
    assertMissed(120L, 180L);
  }

  @Test
  public void theFirstFiringOfAScheduleCanBeMissed() {
    restartAt(70, HOURLY);
    assertMissed(60L);
  }

  @Test
  public void aLongOutageLeavesOnlyItsLastFirings() {
    activate(Map.of(NOTE, "1"));
    restartAt(1_000_000, "1");
    decide(1_000_001);
    assertMissed(999_996L, 999_997L, 999_998L, 999_999L, 1_000_000L);
  }

  @Test
  public void aRestartOfOneServerFindsNothing() {
    decide(60);
    restartAt(61, HOURLY);
    long index = log.local().index();
    assertMissed();
    assertEquals("an unchanged schedule needs no write", index, log.local().index());
  }

  @Test
  public void aServerThatHasKeptRunningMayStillRunTheLastFiring() {
    restartAt(150, HOURLY);
    work.pass(MINUTE / 2);
    assertFalse(entry().isPresent());
    decide(120);
    assertMissed(60L);
  }

  @Test
  public void theEntryOfARunningFiringIsLeftToItsServer() {
    decide(e -> FiringChange.take(Optional.of(e), 60 * MINUTE, "b", InMemoryMetadata.SESSION));
    restartAt(150, HOURLY);
    assertMissed();
    decide(FiringChange::end);
    assertMissed(120L);
  }

  @Test
  public void nothingIsMissedFromBeforeAChangeOfTheSchedule() {
    decide(60);
    setClock(110);
    activate(Map.of(NOTE, "20"));
    restartAt(130, "20");
    assertMissed(120L);
  }

  @Test
  public void nothingIsMissedFromATimeWithoutTheSchedule() {
    decide(60);
    activate(Map.of());
    setClock(500);
    activate(Map.of(NOTE, HOURLY));
    restartAt(510, HOURLY);
    assertMissed();
  }

  @Test
  public void aScheduleOrZoneThatWasChangedInTheOutageHasMissedNothing() {
    active = Optional.empty();
    restartAt(200, "20");
    useZone("Asia/Tokyo");
    restartAt(200, HOURLY);
    assertMissed();
  }

  @Test
  public void aLeaderThatStillReadsTheSchedulesForgetsNone() {
    active = Optional.of(Map.of());
    when(local.hasStoredSchedule(NOTE)).thenReturn(true);
    restartAt(70, HOURLY);
    work.pass(MINUTE / 2);
    verify(local).hasStoredSchedule(NOTE);
    assertMissed(60L);

    when(local.hasStoredSchedule(NOTE)).thenReturn(false);
    work.pass(2 * MINUTE);
    assertFalse(log.local().has(Schema.ACTIVE_SCHEDULES, NOTE));
  }

  @Test
  public void onlyTheLeaderRecordsSchedules() {
    when(status.leading()).thenReturn(false);
    activate(Map.of());
    restartAt(70, HOURLY);
    assertMissed(60L);
  }

  @Test
  public void aScheduleThatWasSetWhileTheClocksWereAheadCanBeMissed() {
    setClock(10_000);
    activate(Map.of(NOTE, "20"));
    setClock(10);
    work.pass(ActiveSchedules.CHECK_MILLIS);
    restartAt(30, "20");
    assertMissed(20L);
  }

  /** A backup has neither the schedules' times nor their decisions. */
  @Test
  public void aRestoredClusterHasMissedNothing() {
    log = new InMemoryMetadata(Format.UNDERSTOOD);
    restartAt(10_000, HOURLY);
    assertMissed();
  }
}
