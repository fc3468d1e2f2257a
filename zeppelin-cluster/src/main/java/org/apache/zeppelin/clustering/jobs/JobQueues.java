// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import com.google.common.collect.MapMaker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.jobs.JobLife.Effect;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * All jobs of one server, with a queue for each interpreter session. The first job of a queue has a
 * thread. Thread-safe.
 */
public final class JobQueues {
  private final boolean overlapping;
  private final Executor threads = DaemonThreads.pool("cluster-job");
  private final Map<JobLife, JobRunner> runners = new LinkedHashMap<>();

  /** The latest run of each note, while it is in memory. */
  private final Map<String, RunCode> runs = new MapMaker().weakValues().makeMap();

  /** By group and session, and by note if {@linkplain #separate separate}. None is empty. */
  private final Map<List<String>, Deque<JobRunner>> queues = new HashMap<>();

  /**
   * @param overlapping true if the next job of a session is sent as soon as the last one runs, and
   *     false if it waits for its end
   */
  public JobQueues(boolean overlapping) {
    this.overlapping = overlapping;
  }

  Executor threads() {
    return threads;
  }

  /** Call this before the job is started. */
  public synchronized void add(JobRunner job) {
    runners.put(job.life(), job);
  }

  /** Lets {@link #variableSet} reach the steps of a run that have no job yet. */
  public void addRun(String noteId, RunCode run) {
    runs.put(noteId, run);
  }

  synchronized void remove(JobRunner job) {
    runners.remove(job.life());
  }

  /** Empty for an inherited job that was not resumed yet. */
  public synchronized Optional<JobRunner> of(JobLife job) {
    return Optional.ofNullable(runners.get(job));
  }

  /** Lets the jobs of a note enter their queues, unless earlier ones are in their way. Blocks. */
  public void advance(JobList list) {
    for (Optional<JobLife> next = list.take(); next.isPresent(); next = list.take()) {
      of(next.get()).orElseThrow().admit();
    }
  }

  /** For a caller that can hold the lock of a paragraph or of an interpreter group. */
  void advanceLater(JobList list) {
    if (list.next().isPresent()) {
      threads.execute(() -> advance(list));
    }
  }

  synchronized Effect enter(JobRunner job) {
    Effect effect = job.life().queued();
    if (job.life().skipsQueue()) {
      begin(job);
    } else {
      Deque<JobRunner> queue = queues.computeIfAbsent(name(job), any -> new ArrayDeque<>());
      queue.add(job);
      begin(queue.element());
    }
    return effect;
  }

  void runs(JobRunner job) {
    if (overlapping) {
      leave(job);
    }
  }

  synchronized void leave(JobRunner job) {
    Deque<JobRunner> queue = queues.get(name(job));
    if (queue != null && queue.remove(job)) {
      proceed(name(job));
    }
  }

  /** Gives the jobs of this job's note a queue of their own, until none of them is left. */
  synchronized void separate(JobRunner job) {
    List<String> common = name(job);
    Deque<JobRunner> queue = queues.get(common);
    if (common.equals(separateName(job)) || queue == null || !queue.contains(job)) {
      return;
    }
    Deque<JobRunner> ofNote = new ArrayDeque<>(queue);
    ofNote.removeIf(other -> !other.noteId().equals(job.noteId()));
    queue.removeAll(ofNote);
    queues.put(separateName(job), ofNote);
    proceed(common);
  }

  private void proceed(List<String> name) {
    Deque<JobRunner> queue = queues.get(name);
    if (queue.isEmpty()) {
      queues.remove(name);
    } else {
      begin(queue.element());
    }
  }

  private void begin(JobRunner job) {
    if (job.life().begin()) {
      threads.execute(job::run);
    }
  }

  private List<String> name(JobRunner job) {
    List<String> separate = separateName(job);
    return queues.containsKey(separate) ? separate : separate.subList(0, 2);
  }

  private static List<String> separateName(JobRunner job) {
    return Arrays.asList(job.record().group(), job.record().session(), job.noteId());
  }

  /** Cancels jobs of one note for a user. None of them begins because an earlier one has ended. */
  public void cancel(JobList list, List<JobLife> jobs) {
    Deque<Runnable> effects = new ArrayDeque<>();
    for (JobLife job : jobs) {
      Effect effect = list.cancel(job, JobLife.Cause.USER);
      // The last one first, so that only the job that a paragraph shows changes it.
      effects.push(() -> of(job).ifPresent(runner -> runner.apply(effect)));
    }
    effects.forEach(Runnable::run);
  }

  /**
   * Ends the jobs that wait for sessions that this server has removed. Calls no process.
   *
   * @return the jobs of these sessions that have begun, and go on
   */
  public List<JobRunner> close(String group, Set<String> sessions) {
    List<JobRunner> dropped = new ArrayList<>();
    List<JobRunner> begun = new ArrayList<>();
    synchronized (this) {
      for (JobRunner job : inGroup(group)) {
        if (job.record().kind() != JobRecord.Kind.CONF
            && sessions.contains(job.record().session())) {
          (job.life().sessionEnded() == Effect.END ? dropped : begun).add(job);
        }
      }
      // A call to the previous process must not hold up the next one.
      begun.stream().filter(job -> job.life().wasSent()).forEach(this::leave);
    }
    dropped.forEach(job -> job.apply(Effect.END));
    return begun;
  }

  /** True if a job of the interpreter group waits in a queue, or has begun. */
  public boolean hasJobs(String group) {
    return !inGroup(group).isEmpty();
  }

  /** The jobs that have not ended. */
  public synchronized List<JobRunner> all() {
    return List.copyOf(runners.values());
  }

  private List<JobRunner> inGroup(String group) {
    return all().stream()
        .filter(job -> group.equals(job.record().group()) && !job.life().isAside())
        .filter(job -> job.life().isIn(Phase.QUEUED, Phase.RUNNING))
        .collect(Collectors.toList());
  }

  /** The job that a paragraph shows as running to this user. */
  public Optional<JobRecord> running(String noteId, String paragraphId, String user) {
    return all().stream()
        .filter(job -> job.noteId().equals(noteId) && job.life().phase() == Phase.RUNNING)
        .map(JobRunner::record)
        .filter(job -> job.paragraphId().equals(paragraphId))
        .filter(job -> !job.isPersonal() || Objects.equals(job.user(), user))
        .findFirst();
  }

  /**
   * Later jobs get the value that code, unlike a user, has given to an angular variable.
   *
   * @param paragraphs tests by its id whether a paragraph sees the variable
   * @param value null if the variable was removed
   */
  public void variableSet(
      String group, String noteId, Predicate<String> paragraphs, String name, String value) {
    RunCode run = noteId == null ? null : runs.get(noteId);
    if (run != null) {
      for (String paragraphId : run.paragraphIds()) {
        if (paragraphs.test(paragraphId)) {
          run.change(
              paragraphId,
              code -> code.hasVariablesOf(group) ? code.withVariable(name, value) : code);
        }
      }
    }
    for (JobRunner job : all()) {
      JobRecord record = job.record();
      if (group.equals(record.group())
          && job.noteId().equals(noteId)
          && paragraphs.test(record.paragraphId())) {
        record.changeCode(code -> code.withVariable(name, value));
      }
    }
  }
}
