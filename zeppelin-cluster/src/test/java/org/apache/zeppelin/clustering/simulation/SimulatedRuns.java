// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.runs.LocalRun;
import org.apache.zeppelin.clustering.runs.LocalRuns;
import org.apache.zeppelin.clustering.runs.Run;
import org.apache.zeppelin.clustering.runs.RunDriver;
import org.apache.zeppelin.clustering.runs.RunPlan;
import org.apache.zeppelin.clustering.runs.Step;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** Simulates how Zeppelin executes paragraphs, and saves their states in the note. */
final class SimulatedRuns implements LocalRuns {
  private static final long RUNNING = 1;
  private static final long FINISHED = 2;
  private static final long FAILED = 3;
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final Scheduler scheduler = Scheduler.current();
  private final SimulatedZeppelin zeppelin;
  private final NoteOwners owners;
  private final RunPromises promises;

  SimulatedRuns(SimulatedZeppelin zeppelin, NoteOwners owners, RunPromises promises) {
    this.zeppelin = zeppelin;
    this.owners = owners;
    this.promises = promises;
  }

  @Override
  public boolean listed(String noteId) {
    return zeppelin.listed(noteId);
  }

  @Override
  public boolean owns(String noteId) {
    return owners.owns(noteId);
  }

  @Override
  public String seal(Map<String, Object> parameters) {
    return parameters.toString();
  }

  @Override
  public LocalRun open(Run run, Set<String> roles, String sealed) throws IOException {
    return new Execution(run, zeppelin.text(run.noteId()));
  }

  @Override
  public LocalRun reopen(Run run, RunPlan plan, String isolation) throws IOException {
    promises.continued(run.id());
    return open(run, Set.of(), null);
  }

  @Override
  public void stopProcesses(String noteId, String isolation) {}

  private final class Execution implements LocalRun {
    private final Run run;
    private final SimulatedZeppelin.Text text;

    Execution(Run run, SimulatedZeppelin.Text text) {
      this.run = run;
      this.text = text;
    }

    @Override
    public RunPlan plan() {
      return new RunPlan(RunPromises.PARAGRAPHS, false, 0, null, "");
    }

    @Override
    public String isolation() {
      return "";
    }

    @Override
    public void begin() {}

    @Override
    public boolean lost() {
      return text.removed || !owners.keeps(run.noteId());
    }

    /** The saved state of the paragraph's job in this run; 0 if there is none. */
    private long status(String paragraph) {
      return text.edits.getOrDefault(paragraph + "run", 0L) == run.id().hashCode()
          ? text.edits.get(paragraph + "status")
          : 0;
    }

    private Step step(boolean failed) {
      return failed ? new Step(Step.Kind.ERROR, RunPromises.ERROR) : Step.DONE;
    }

    @Override
    public Step execute(String paragraph, RunDriver control) {
      // Some processes take no ids.
      String id = scheduler.random(4) == 0 ? null : promises.newId();
      try {
        control.sends(null, id);
      } catch (IOException e) {
        return new Step(Step.Kind.ERROR, e.getMessage());
      }
      // The server can be paused or lost between the commit and the call.
      for (int i = scheduler.random(20); i >= 0; i--) {
        scheduler.step();
      }
      return await(paragraph, promises.receive(run, paragraph, id), control);
    }

    @Override
    public Step recover(String paragraph, String id, RunDriver control) {
      if (status(paragraph) > RUNNING) {
        return step(status(paragraph) == FAILED);
      }
      if (id != null) {
        return await(paragraph, promises.receive(run, paragraph, id), control);
      }
      return status(paragraph) == RUNNING
          ? await(paragraph, promises.last(run, paragraph).orElseThrow(), control)
          : new Step(Step.Kind.LOST, "It is not known whether the paragraph has run");
    }

    private Step await(String paragraph, RunPromises.Job job, RunDriver control) {
      while (scheduler.nowNanos() < job.endNanos) {
        if (control.left()) {
          return Step.DONE;
        }
        save(paragraph, RUNNING);
        scheduler.await(() -> false, CHECK_NANOS);
      }
      save(paragraph, job.fails ? FAILED : FINISHED);
      return step(job.fails);
    }

    private void save(String paragraph, long status) {
      if (status(paragraph) != status) {
        text.edits.put(paragraph + "run", (long) run.id().hashCode());
        text.edits.put(paragraph + "status", status);
        try {
          zeppelin.save(run.noteId(), text);
        } catch (IOException e) {
          Trace.say("state of " + paragraph + " not saved: " + e.getMessage());
        }
      }
    }

    @Override
    public void report(String paragraph, String error) {}

    @Override
    public void conclude(Run ended, RunDriver control) {}

    @Override
    public void stopProcesses() {}

    @Override
    public void end(boolean ended) {}
  }

  @Override
  public void show(String noteId) {}
}
