// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import com.google.common.base.Preconditions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The jobs of one note in the order of their start, and the code of its run. Decides when a job may
 * enter the queue of its interpreter, and what a save contains. Thread-safe.
 */
public final class JobList {

  private enum Phase {
    /** Was read with the note. */
    INHERITED,
    /** Has its place, but may not be saved yet. */
    NEW,
    WAITING,
    /** A thread is putting it into the queue. */
    ENTERING,
    QUEUED,
    /** Keeps its paragraph until its result has been read. */
    ENDED
  }

  /** What a save contains. The names of the fields are stored as JSON. */
  public static final class Saved {

    private String origin = "";
    private final List<JobRecord> jobs = new ArrayList<>();
    private final Map<String, RunCode> runs = new LinkedHashMap<>();

    public List<JobRecord> jobs() {
      return jobs;
    }

    public boolean isEmpty() {
      return jobs.isEmpty() && runs.isEmpty();
    }

    /** Drops the code of runs that the saved paragraphs have themselves. */
    public void omit(BiPredicate<String, Code> inNote) {
      runs.replaceAll((id, code) -> code.beyond(inNote).orElse(null));
      runs.values().removeIf(Objects::isNull);
    }
  }

  private final String origin;
  private final Map<JobRecord, Phase> jobs = new LinkedHashMap<>();
  private final Set<JobRecord> stored = new HashSet<>();
  private final Map<String, RunCode> runs = new LinkedHashMap<>();
  private Map<String, RunCode> inheritedRuns = Map.of();
  private long changes;
  private long savedChanges;

  /**
   * @param origin names the cluster and the note, so that a copy of the file starts nothing
   */
  public JobList(String origin) {
    this.origin = origin;
  }

  /** The list of a former owner. */
  public JobList(Saved saved) {
    this(saved.origin);
    for (JobRecord job : saved.jobs) {
      Preconditions.checkArgument(job.isComplete(), "Incomplete record of a job");
      job.inherit();
      jobs.put(job, Phase.INHERITED);
      stored.add(job);
    }
    inheritedRuns = Map.copyOf(saved.runs);
    runs.putAll(inheritedRuns);
  }

  /** Returns the jobs of the former owner, once. Each needs {@link #accept}. */
  public synchronized List<JobRecord> takeInherited() {
    List<JobRecord> taken = new ArrayList<>(jobs.keySet());
    taken.removeIf(job -> !jobs.replace(job, Phase.INHERITED, Phase.NEW));
    return taken;
  }

  /** Returns the runs of the former owner, once. */
  public synchronized Map<String, RunCode> takeInheritedRuns() {
    Map<String, RunCode> taken = inheritedRuns;
    inheritedRuns = Map.of();
    return taken;
  }

  public String origin() {
    return origin;
  }

  /**
   * @param saved false if something else records the job, such as its run
   */
  public synchronized void add(JobRecord job, boolean saved) {
    jobs.put(job, Phase.NEW);
    if (job.isContinued()) {
      // It was sent before those that still wait.
      List<JobRecord> later = new ArrayList<>(jobs.keySet());
      later.removeIf(other -> other.equals(job) || jobs.get(other).compareTo(Phase.WAITING) > 0);
      later.forEach(other -> jobs.put(other, jobs.remove(other)));
    }
    if (saved) {
      stored.add(job);
    }
  }

  /** Call this when the job is saved. */
  public synchronized void accept(JobRecord job) {
    jobs.replace(job, Phase.NEW, Phase.WAITING);
  }

  /** Takes a job that may enter its queue. {@link #queued} or {@link #end} must follow. */
  public synchronized Optional<JobRecord> take() {
    Optional<JobRecord> job = next();
    job.ifPresent(taken -> jobs.put(taken, Phase.ENTERING));
    return job;
  }

  /**
   * A paragraph has one status and one result, so it has one job at a time. The jobs of a session
   * keep their order. That includes {@code %conf}, for which Zeppelin has another queue.
   */
  public synchronized Optional<JobRecord> next() {
    Set<String> busyTargets = new HashSet<>();
    List<JobRecord> ahead = new ArrayList<>();
    for (Map.Entry<JobRecord, Phase> entry : jobs.entrySet()) {
      JobRecord job = entry.getKey();
      Phase phase = entry.getValue();
      boolean free = busyTargets.add(job.target());
      if (phase == Phase.WAITING
          && free
          && (job.isVoid() || ahead.stream().noneMatch(job::follows))) {
        return Optional.of(job);
      }
      if (phase != Phase.ENDED && (phase != Phase.QUEUED || job.kind() == JobRecord.Kind.CONF)) {
        ahead.add(job);
      }
    }
    return Optional.empty();
  }

  public synchronized void queued(JobRecord job) {
    jobs.replace(job, Phase.ENTERING, Phase.QUEUED);
  }

  /** Binds a job before it is sent. With ids, the same save can serve all jobs of its group. */
  public synchronized void bind(JobRecord next, long epoch, boolean takesIds) {
    for (JobRecord job : jobs.keySet()) {
      boolean meant = takesIds ? next.group().equals(job.group()) : job.equals(next);
      if (meant && job.bind(epoch, takesIds) && stored.contains(job)) {
        changes++;
      }
    }
  }

  /** Returns true if this owner has sent the job. */
  public synchronized boolean cancel(JobRecord job) {
    if (stored.contains(job) && !job.isCancelled()) {
      changes++;
    }
    return job.cancel();
  }

  /** Ends a cancelled job that waits for its paragraph. Returns false for any other. */
  public synchronized boolean withdraw(JobRecord job) {
    return job.isVoid() && !isShown(job) && jobs.replace(job, Phase.WAITING, Phase.ENDED);
  }

  /** True while a former owner's jobs wait, and a run has not added its own. */
  public synchronized boolean lacksStep() {
    return jobs.containsValue(Phase.INHERITED) && stored.containsAll(jobs.keySet());
  }

  /** Call this when the paragraph has the result, so that one save has both changes. */
  public synchronized void end(JobRecord job) {
    jobs.replace(job, Phase.ENDED);
    if (stored.remove(job)) {
      changes++;
    }
  }

  /** Frees the paragraph for its next job. */
  public synchronized void remove(JobRecord job) {
    end(job);
    jobs.remove(job);
  }

  public synchronized List<JobRecord> all() {
    return List.copyOf(jobs.keySet());
  }

  /** True unless an earlier job has the same paragraph. */
  public synchronized boolean isShown(JobRecord job) {
    return jobs.keySet().stream()
        .filter(other -> other.target().equals(job.target()))
        .findFirst()
        .equals(Optional.of(job));
  }

  /** Later jobs get the values that code, unlike a user, has given to the forms of the note. */
  public synchronized void setNoteValues(Map<String, Object> set) {
    if (!set.isEmpty()) {
      jobs.keySet().forEach(job -> job.setNoteValues(set));
      runs.values().forEach(run -> run.setNoteValues(set));
    }
  }

  /** By the id of the run. */
  public synchronized Map<String, RunCode> runs() {
    return Map.copyOf(runs);
  }

  /** Returns the code that the run has from now on: the given one, unless it had some. */
  public synchronized RunCode addRun(String runId, RunCode code) {
    return runs.computeIfAbsent(runId, id -> code);
  }

  public synchronized void removeRun(String runId) {
    runs.remove(runId);
  }

  /** Call this before the paragraphs are serialized: a result is set before its job ends. */
  public synchronized Saved toSave() {
    Saved saved = new Saved();
    saved.origin = origin;
    jobs.keySet().stream().filter(stored::contains).map(JobRecord::copy).forEach(saved.jobs::add);
    saved.runs.putAll(runs);
    return saved;
  }

  /** Returns what must be run if the save succeeds. */
  public synchronized Runnable saveBegins() {
    long contained = changes;
    return () -> saved(contained);
  }

  private synchronized void saved(long contained) {
    savedChanges = Math.max(savedChanges, contained);
  }

  /**
   * False if a save must precede the next code. The next owner could otherwise send this job to
   * another process, or an earlier job that has ended unsent after this one.
   */
  public synchronized boolean isSaved() {
    return savedChanges == changes;
  }
}
