// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import com.google.common.base.Preconditions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;

/**
 * The jobs of one note in the order of their start, and the code of its run. Decides when a job may
 * enter the queue of its session, and what a save contains. Thread-safe.
 */
public final class JobList {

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
  private final List<JobLife> jobs = new ArrayList<>();

  /** The first job of each paragraph, by its target, in the order of the list. */
  private final Map<String, JobLife> shown = new LinkedHashMap<>();

  private final Set<JobLife> stored = new HashSet<>();
  private final Map<JobLife, RunCode> steps = new HashMap<>();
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

  /** The list of a previous owner. */
  public JobList(Saved saved) {
    this(saved.origin);
    for (JobRecord job : saved.jobs) {
      Preconditions.checkArgument(job.isComplete(), "Incomplete record of a job");
      jobs.add(JobLife.inherited(job));
    }
    findShown();
    stored.addAll(jobs);
    inheritedRuns = Map.copyOf(saved.runs);
    runs.putAll(inheritedRuns);
  }

  /** Returns the jobs of the previous owner, once. Each needs a {@link JobRunner}. */
  public synchronized List<JobLife> takeInherited() {
    List<JobLife> taken = new ArrayList<>(jobs);
    taken.removeIf(job -> !job.adopt());
    return taken;
  }

  /** Returns the runs of the previous owner, once. */
  public synchronized Map<String, RunCode> takeInheritedRuns() {
    Map<String, RunCode> taken = inheritedRuns;
    inheritedRuns = Map.of();
    return taken;
  }

  public String origin() {
    return origin;
  }

  /** Adds a job whose record the note stores. */
  public synchronized void add(JobLife job) {
    stored.add(job);
    insert(job);
  }

  /** Adds a job that the entry of its run records. The note stores only its cancel and outcome. */
  public synchronized void addStep(JobLife job, RunCode run) {
    if (run.isCancelled(job.record().paragraphId())) {
      job.cancel(JobLife.Cause.USER);
    }
    steps.put(job, run);
    insert(job);
  }

  private void insert(JobLife job) {
    if (!job.isContinued()) {
      jobs.add(job);
      shown.putIfAbsent(job.record().target(), job);
      return;
    }
    // A continued job was sent before those that still wait.
    Set<JobLife> later = new LinkedHashSet<>(jobs);
    later.removeIf(other -> !other.isIn(Phase.INHERITED, Phase.WAITING));
    jobs.removeAll(later);
    jobs.add(job);
    jobs.addAll(later);
    findShown();
  }

  private void findShown() {
    shown.clear();
    jobs.forEach(job -> shown.putIfAbsent(job.record().target(), job));
  }

  /** True if more than this number of jobs have not had their turn. */
  public synchronized boolean hasMoreWaiting(int number) {
    return jobs.size() > number
        && jobs.stream().filter(job -> job.isIn(Phase.INHERITED, Phase.QUEUED)).count() > number;
  }

  /** True if a job has {@linkplain JobRunner#stepAside stepped aside}, and no other has begun. */
  public synchronized boolean onlyWaitsAside() {
    return jobs.stream().anyMatch(JobLife::isAside)
        && jobs.stream().allMatch(job -> job.isAside() || job.isIn(Phase.INHERITED, Phase.QUEUED));
  }

  /** Takes a job that may enter its queue. */
  synchronized Optional<JobLife> take() {
    Optional<JobLife> job = next();
    // A cancel can end the job at any time.
    return job.isEmpty() || job.get().admit() ? job : take();
  }

  /** A paragraph has one status and one result, so it has one job at a time. */
  synchronized Optional<JobLife> next() {
    for (JobLife job : shown.values()) {
      if (job.phase() == Phase.WAITING
          && jobs.stream()
              .takeWhile(other -> !other.equals(job))
              .noneMatch(earlier -> holdsUp(earlier, job))) {
        return Optional.of(job);
      }
    }
    return Optional.empty();
  }

  /** The jobs of a session keep their order, also if they do not share its queue. */
  private static boolean holdsUp(JobLife earlier, JobLife job) {
    JobRecord first = earlier.record();
    JobRecord second = job.record();

    if (second.isOfCall(first) || (second.follows(first) && first.kind() == JobRecord.Kind.CONF)) {
      return earlier.phase() != Phase.ENDED;
    }
    boolean sameQueue =
        Objects.equals(first.session(), second.session())
            && !earlier.skipsQueue()
            && !job.skipsQueue();
    // Until the paragraph has the result, no save can have the end of the earlier job.
    return second.follows(first)
        && (earlier.isIn(Phase.INHERITED, sameQueue ? Phase.ENTERING : Phase.SENT)
            || earlier.phase() == Phase.ENDING);
  }

  /** Binds a job before it is sent. With ids, the same save can serve all jobs of its group. */
  public synchronized void bind(JobLife next, long epoch, boolean takesIds) {
    for (JobLife job : jobs) {
      boolean meant =
          takesIds ? next.record().group().equals(job.record().group()) : job.equals(next);
      // Without an id, only the saved status tells the next owner whether a step has arrived.
      if (meant && job.bind(epoch, takesIds) && (stored.contains(job) || !takesIds)) {
        changes++;
      }
    }
  }

  synchronized JobLife.Effect cancel(JobLife job, JobLife.Cause cause) {
    if (steps.containsKey(job) && cause == JobLife.Cause.USER) {
      steps.get(job).cancel(job.record().paragraphId());
      changes++;
    } else if (stored.contains(job) && !job.isCancelled()) {
      changes++;
    }
    return job.cancel(cause);
  }

  /** True while a previous owner's jobs wait, and a run has not added its own. */
  public synchronized boolean lacksStep() {
    return jobs.stream().anyMatch(job -> job.phase() == Phase.INHERITED)
        && stored.containsAll(jobs);
  }

  /** Call this when the paragraph has the result, so that one save has both changes. */
  synchronized void end(JobLife job) {
    job.ended();
    if (stored.remove(job)) {
      changes++;
    }
    RunCode run = steps.remove(job);
    // A step that has failed unsent may have done so because this server is leaving.
    job.outcome()
        .filter(end -> end == Outcome.FINISHED || job.wasSent() || job.isCancelledByUser())
        .filter(end -> run != null)
        .ifPresent(end -> run.end(job.record().paragraphId(), end, job.wasSent()));
  }

  /** Frees the paragraph for its next job. */
  public synchronized void remove(JobLife job) {
    end(job);
    jobs.remove(job);
    if (isShown(job)) {
      findShown();
    }
  }

  public synchronized List<JobLife> all() {
    return List.copyOf(jobs);
  }

  /** True unless an earlier job has the same paragraph. */
  public synchronized boolean isShown(JobLife job) {
    return job.equals(shown.get(job.record().target()));
  }

  /** Later jobs get the values that code, unlike a user, has given to the forms of the note. */
  public synchronized void setNoteValues(Map<String, Object> set) {
    if (!set.isEmpty()) {
      jobs.forEach(job -> job.record().changeCode(code -> code.withNoteValues(set)));
      runs.values().forEach(run -> run.setNoteValues(set));
    }
  }

  /** As {@link #setNoteValues}, but only for the run and the user of this job. */
  public synchronized void setOwnNoteValues(JobLife source, Map<String, Object> set) {
    jobs.stream()
        .filter(job -> Objects.equals(job.record().user(), source.record().user()))
        .forEach(job -> job.record().changeCode(code -> code.withNoteValues(set)));
    Optional.ofNullable(steps.get(source)).ifPresent(run -> run.setNoteValues(set));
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
    jobs.stream().filter(stored::contains).map(JobLife::toSave).forEach(saved.jobs::add);
    saved.runs.putAll(runs);
    // Copies the runs, whose jobs can end during the save.
    saved.omit((id, code) -> false);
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
