// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.interpreters.Variables;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.Outcome;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.runs.LocalRun;
import org.apache.zeppelin.clustering.runs.LocalRuns;
import org.apache.zeppelin.clustering.runs.RunDriver;
import org.apache.zeppelin.clustering.runs.Step;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** Executes the steps of runs as jobs, in the order of calls that {@code ZeppelinRun} has. */
final class SimulatedRuns implements LocalRuns {
  private static final long CHECK_MILLIS = 300;

  private final JobQueues queues = new JobQueues(false);
  private final Member server;
  private final SimulatedZeppelin zeppelin;
  private final NoteOwners owners;
  private final RunPromises promises;

  SimulatedRuns(
      Member server, SimulatedZeppelin zeppelin, NoteOwners owners, RunPromises promises) {
    this.server = server;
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
    return open(run, Set.of(), null);
  }

  @Override
  public void stopProcesses(String noteId, String isolation) {}

  private final class Execution implements LocalRun, SimulatedParagraph.Note {
    private final Run run;
    private final SimulatedZeppelin.Text text;
    private RunCode code;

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
    public void begin() {
      promises.begins(run.id());
      text.jobs.takeInheritedRuns().keySet().stream()
          .filter(id -> !id.equals(run.id()))
          .forEach(text.jobs::removeRun);
      code = text.jobs.addRun(run.id(), new RunCode());
    }

    @Override
    public String id() {
      return run.noteId();
    }

    @Override
    public boolean isOwned() {
      return owners.owns(id());
    }

    @Override
    public boolean isKept() {
      return !lost();
    }

    @Override
    public void save() throws IOException {
      zeppelin.save(id(), text);
    }

    @Override
    public boolean lost() {
      return text.removed || !owners.keeps(run.noteId());
    }

    @Override
    public Step execute(String paragraph, RunDriver control) {
      return code.outcomeOf(paragraph)
          .map(this::step)
          .orElseGet(() -> new StepJob(newRecord(promises.newId(), paragraph), control).await());
    }

    @Override
    public Step recover(String paragraph, String mark, RunDriver control) {
      if (code.outcomeOf(paragraph).isPresent()) {
        return execute(paragraph, control);
      }
      JobRecord record;
      if (mark != null) {
        String[] epochAndId = mark.split(":", 2);
        record = newRecord(epochAndId[1], paragraph);
        record.bind(Long.parseLong(epochAndId[0]), true);
      } else if (text.running.contains(paragraph)) {
        record =
            newRecord(promises.interpreterOf(paragraph).lastJobs.get(id() + paragraph), paragraph);
        record.bind(JobRecord.ANY_PROCESS, false);
      } else {
        promises.inDoubt(run.id());
        return new Step(Step.Kind.LOST, "It is not known whether the paragraph has run");
      }
      promises.continuesStep(run.id());
      return new StepJob(record, control).await();
    }

    private JobRecord newRecord(String id, String paragraph) {
      JobRecord record = new JobRecord(id, paragraph, run.user(), false, new Code(id, null, null));
      record.describe(
          JobRecord.Kind.CODE,
          promises.interpreterOf(paragraph).group,
          SimulatedInterpreter.SESSION,
          false);
      return record;
    }

    private Step step(Outcome outcome) {
      switch (outcome) {
        case FINISHED:
          return Step.DONE;
        case FAILED:
          return new Step(Step.Kind.ERROR, "The paragraph has failed");
        case LOST:
          return new Step(Step.Kind.LOST, "The paragraph was lost");
        default:
          return new Step(Step.Kind.ABORTED, "");
      }
    }

    @Override
    public void report(String paragraph, String error) {}

    @Override
    public void conclude(Run ended, RunDriver control) {}

    @Override
    public void stopProcesses() {}

    @Override
    public void end(boolean ended) {
      if (ended) {
        text.jobs.removeRun(run.id());
      }
    }

    /** The job of one paragraph. */
    private final class StepJob extends SimulatedParagraph {
      private final String paragraph = record().paragraphId();
      private final SimulatedInterpreter interpreter = promises.interpreterOf(paragraph);
      private final RunDriver control;
      private int restarts;

      StepJob(JobRecord record, RunDriver control) {
        super(
            queues,
            text.jobs,
            new JobLife(record),
            Execution.this,
            promises.interpreterOf(record.paragraphId()).process);
        this.control = control;
      }

      Step await() {
        queues.add(this);
        list().addStep(life(), code);
        life().skipQueue();
        text.running.remove(paragraph);
        hold();
        try {
          cancelWithRun();
          start();
          while (!awaitEnd(CHECK_MILLIS)) {
            if (control.left()) {
              return Step.DONE;
            }
            cancelWithRun();
          }
          return step(
              life().isCancelledByUser() ? Outcome.INTERRUPTED : life().outcome().orElseThrow());
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          return Step.DONE;
        } finally {
          life().forbid("The run has ended or left this server");
          release();
        }
      }

      private void cancelWithRun() {
        if (control.cancelled() && !life().isCancelled()) {
          cancel(JobLife.Cause.USER);
        }
      }

      @Override
      void prepare(long epoch) throws IOException {
        Variables variables =
            interpreter.open(epoch, server.metadata, server.servers.session().orElse(""));
        restarts = interpreter.restarts;
        reaches(epoch, SimulatedInterpreter.takesIds(epoch));
        if (life().isContinued()) {
          control.continues(variables).ifPresent(life()::forbid);
        } else {
          control.sends(
              variables, record().idInProcess().map(own -> epoch + ":" + own).orElse(null));
        }
      }

      @Override
      protected void save() throws IOException {
        try {
          super.save();
        } catch (IOException e) {
          promises.inDoubt(run.id());
          throw e;
        }
      }

      @Override
      boolean mayBegin() {
        return super.mayBegin()
            && life().obstacle().isEmpty()
            && record().epoch() != JobRecord.ANY_PROCESS;
      }

      @Override
      boolean begin() {
        if (restarts != interpreter.restarts) {
          return false;
        }
        interpreter.lastJobs.put(noteId() + paragraph, id);
        promises.executes(run, paragraph, id);
        return true;
      }

      @Override
      protected Answer execute() {
        Answer answer = super.execute();
        return answer == Answer.SUCCESS && RunPromises.fails(run, paragraph)
            ? Answer.ERROR
            : answer;
      }

      @Override
      protected void showRunning() {
        text.running.add(paragraph);
        server.attempt(Execution.this::save);
      }

      @Override
      protected void setResult(Outcome outcome) {
        text.running.remove(paragraph);
      }

      @Override
      protected void showEnd(Outcome outcome) {
        Trace.say(paragraph + " of " + run.id() + " is " + outcome);
        server.attempt(Execution.this::save);
      }
    }
  }

  @Override
  public void show(String noteId) {}
}
