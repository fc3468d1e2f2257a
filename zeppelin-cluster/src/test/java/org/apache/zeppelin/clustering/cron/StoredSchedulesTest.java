// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.junit.Before;
import org.junit.Test;

/** Tests which of thousands of notes a server reads for their schedules. */
public class StoredSchedulesTest implements StoredSchedules.Notes {

  private static final int NOTES = 3_000;

  private final AppliedLog log = new AppliedLog();
  private final MetadataStatus status = mock(MetadataStatus.class);
  private final Map<String, String> stored = new HashMap<>();
  private final Map<String, String> scheduler = new HashMap<>();
  private final Set<String> unreadable = new HashSet<>();
  private final List<String> reads = new ArrayList<>();
  private ManualReconciler clock;
  private StoredSchedules schedules;

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public String read(String noteId) throws IOException {
    reads.add(noteId);
    if ("too large".equals(stored.get(noteId))) {
      throw new OutOfMemoryError("on purpose");
    }
    if (unreadable.contains(noteId)) {
      throw new IOException("on purpose");
    }
    return stored.get(noteId);
  }

  @Override
  public void schedule(String noteId, String cron) {
    scheduler.compute(noteId, (id, former) -> cron);
  }

  @Override
  public Set<String> scheduled() {
    return scheduler.keySet();
  }

  @Before
  public void saveNotes() {
    when(log.metadata().status()).thenReturn(status);
    log.useOwnStorage();
    for (int i = 0; i < NOTES; i++) {
      save("n" + i, i == 5 ? "daily" : null);
    }
  }

  private void save(String noteId, String cron) {
    stored.put(noteId, cron);
    log.save(noteId);
  }

  private void start() {
    scheduler.clear();
    reads.clear();
    clock = new ManualReconciler();
    schedules = new StoredSchedules(log.metadata(), clock.reconciler, this);
    schedules.start();
    clock.pass(2_000);
  }

  private void assertRead(String... noteIds) {
    assertEquals(List.of(noteIds), reads.stream().sorted().collect(Collectors.toList()));
  }

  @Test
  public void onlyTheFirstStartReadsAllNotes() {
    start();
    assertEquals(NOTES, reads.size());
    start();
    assertRead("n5");
    assertEquals(Map.of("n5", "daily"), scheduler);
  }

  /** Servers of earlier releases save notes without a word about their schedules. */
  @Test
  public void aSnapshotReadsTheNotesThatWereSavedMeanwhile() {
    start();
    save("n5", null);
    save("n6", "hourly");
    reads.clear();
    schedules.missed();
    clock.pass(2_000);
    assertEquals(Set.of("n5", "n6"), Set.copyOf(reads));
    assertEquals(Map.of("n6", "hourly"), scheduler);
    start();
    assertRead("n6");
  }

  @Test
  public void theLeaderKeepsTheListCompleteWithoutSchedulingCopies() {
    start();
    when(status.leading()).thenReturn(true);
    save("copy", "daily");
    for (int i = 10; i < NOTES; i++) {
      save("n" + i, null);
    }
    clock.pass(2_000);
    assertEquals(Set.of("n5"), scheduler.keySet());
    start();
    assertRead("copy", "n5");
  }

  @Test
  public void anUnreadableNoteKeepsItsSchedule() {
    unreadable.add("n5");
    start();
    start();
    assertEquals(Map.of(), scheduler);
    unreadable.clear();
    clock.pass(10_000);
    assertEquals(Map.of("n5", "daily"), scheduler);
  }

  @Test
  public void aNoteThatFillsTheHeapStopsNoOtherSchedule() {
    save("n1", "too large");
    start();
    clock.pass(30_000);
    assertEquals(Map.of("n5", "daily"), scheduler);
    assertEquals(List.of("schedule n1"), clock.reported());
    save("n1", "hourly");
    clock.pass(15_000);
    assertEquals(Map.of("n1", "hourly", "n5", "daily"), scheduler);
    assertEquals(List.of(), clock.reported());
  }
}
