// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.Test;

/** Owners, their saves and two processes, in random orders. Former owners go on working. */
public class JobListTest {

  private static final Gson GSON = new Gson();

  private enum Defect {
    NONE,
    SENDS_UNSAVED,
    SENDS_TO_ANY_PROCESS,
    FORGETS_CANCELS
  }

  private static JobRecord job(int number, String paragraph, String group, JobRecord.Kind kind) {
    Code code = new Code("" + number, Map.of(), Map.of());
    JobRecord job = new JobRecord("id " + number, paragraph, "ann", false, code);
    job.describe(kind, group, "session", true);
    return job;
  }

  private static final class Owner {
    final JobList list;
    final List<JobRecord> queue = new ArrayList<>();
    final Set<String> told = new HashSet<>();

    Owner(String file) {
      list = new JobList(GSON.fromJson(file, JobList.Saved.class));
      list.takeInherited().forEach(list::accept);
    }
  }

  private static final class World {
    final Random random;
    final Defect defect;
    final Map<String, Long> epochs = new HashMap<>(Map.of("a", 1L, "b", 1L));
    final Set<String> received = new HashSet<>();
    final Map<String, Integer> lastOfGroup = new HashMap<>();
    final Set<String> open = new HashSet<>();
    final Set<String> cancelled = new HashSet<>();
    String file = "{}";
    Owner owner = new Owner(file);
    Owner former = owner;
    int count;

    World(int seed, Defect defect) {
      this.random = new Random(seed);
      this.defect = defect;
    }

    void play() {
      for (int step = 0; step < 300; step++) {
        String group = random.nextBoolean() ? "a" : "b";
        int choice = random.nextInt(20);
        if (choice < 5) {
          JobRecord job = job(++count, "p" + random.nextInt(4), group, JobRecord.Kind.CODE);
          owner.list.add(job, true);
          save(owner);
          open.add(job.code().text());
          owner.list.accept(job);
        } else if (choice == 5) {
          former = owner;
          owner = new Owner(file);
        } else if (choice == 6) {
          epochs.merge(group, 1L, Long::sum);
        } else if (choice == 7) {
          owner.list.all().stream().reduce((a, b) -> b).ifPresent(this::cancel);
        } else {
          work(choice < 10 ? former : owner, group);
        }
      }
      for (int step = 0; step < 1_000; step++) {
        work(owner, step % 2 == 0 ? "a" : "b");
      }
      save(owner);
      assertEquals("neither executed nor reported", Set.of(), open);
    }

    void cancel(JobRecord job) {
      // The lease of the former owner has ended when users reach the next one.
      former = owner;
      owner.list.cancel(job);
      if (defect != Defect.FORGETS_CANCELS) {
        save(owner);
      }
      cancelled.add(job.code().text());
    }

    boolean save(Owner saving) {
      if (saving != owner) {
        return false;
      }
      Runnable done = saving.list.saveBegins();
      file = GSON.toJson(saving.list.toSave());
      open.removeAll(saving.told);
      done.run();
      return true;
    }

    void work(Owner at, String group) {
      Optional<JobRecord> next = at.list.take();
      next.ifPresent(at.queue::add);
      next.ifPresent(at.list::queued);
      JobRecord job =
          at.queue.stream().filter(each -> each.group().equals(group)).findFirst().orElse(null);
      if (job == null) {
        return;
      }
      long epoch = epochs.get(group);
      if (!job.isContinued()) {
        at.list.bind(job, epoch, true);
      }
      boolean reaches = job.isFor(epoch) || defect == Defect.SENDS_TO_ANY_PROCESS;
      boolean saved = at.list.isSaved() || defect == Defect.SENDS_UNSAVED || save(at);
      String code = job.code().text();
      if (!(reaches && saved && job.send())) {
        at.told.add(code);
      } else if (received.add(epoch + job.idInProcess().orElseThrow())) {
        assertFalse("cancelled", cancelled.contains(code));
        int number = Integer.parseInt(code);
        assertTrue("twice, or out of order", lastOfGroup.getOrDefault(group, 0) < number);
        lastOfGroup.put(group, number);
        open.remove(code);
      }
      at.queue.remove(job);
      at.list.remove(job);
    }
  }

  private static void playAll(Defect defect) {
    for (int seed = 0; seed < 200; seed++) {
      try {
        new World(seed, defect).play();
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  @Test
  public void eachJobIsExecutedOnceAndInOrderOrIsReported() {
    playAll(Defect.NONE);
  }

  @Test
  public void eachRuleIsNeeded() {
    for (Defect defect : EnumSet.complementOf(EnumSet.of(Defect.NONE))) {
      assertThrows(defect.name(), AssertionError.class, () -> playAll(defect));
    }
  }

  @Test
  public void theJobThatARunHasSentStaysAhead() {
    JobList list = new JobList("");
    JobRecord waiting = job(1, "p", "a", JobRecord.Kind.CODE);
    JobRecord sent = job(2, "q", "a", JobRecord.Kind.CODE);
    sent.bind(1, true);
    sent.inherit();
    list.add(waiting, true);
    list.add(sent, false);
    list.accept(waiting);

    assertEquals(Optional.empty(), list.take());
    list.accept(sent);
    assertEquals(Optional.of(sent), list.take());
  }

  @Test
  public void codeWaitsForTheConfOfItsGroupOnly() {
    JobList list = new JobList("");
    JobRecord conf = job(1, "p", "a", JobRecord.Kind.CONF);
    JobRecord code = job(2, "q", "a", JobRecord.Kind.CODE);
    JobRecord other = job(3, "r", "b", JobRecord.Kind.CODE);
    for (JobRecord job : List.of(conf, code, other)) {
      list.add(job, true);
      list.accept(job);
    }
    list.queued(list.take().orElseThrow());

    assertEquals(Optional.of(other), list.take());
    assertEquals(Optional.empty(), list.take());
    list.remove(conf);
    assertEquals(Optional.of(code), list.take());
  }
}
