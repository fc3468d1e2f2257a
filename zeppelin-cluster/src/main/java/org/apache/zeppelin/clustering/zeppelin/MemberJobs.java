// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.idle.RunGate;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.login.LockOuts;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.web.SessionEntries;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ParagraphSends;
import org.apache.zeppelin.clustering.zeppelin.jobs.JobServer;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteLimit;
import org.apache.zeppelin.clustering.zeppelin.runs.RunRights;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.ParagraphJobListener;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Connects jobs with the other parts of this server. */
@TouchesZeppelin("execute the code that was started")
final class MemberJobs implements JobServer {

  private final ClusterServices services;
  private final MemberNotes notes;
  private final MemberInterpreters interpreters;
  private final RunRights rights;
  private final NoteLimit noteLimit;
  private final ParagraphSends sends;

  MemberJobs(
      ClusterServices services,
      MemberNotes notes,
      MemberInterpreters interpreters,
      RunRights rights,
      NoteLimit noteLimit,
      ParagraphSends sends) {
    this.services = services;
    this.notes = notes;
    this.interpreters = interpreters;
    this.rights = rights;
    this.noteLimit = noteLimit;
    this.sends = sends;
  }

  @Override
  public String clusterId() {
    return services.clusterId();
  }

  @Override
  public boolean owns(String noteId) {
    return notes.open.owners().owns(noteId);
  }

  @Override
  public boolean keeps(String noteId) {
    return !notes.open.owners().hasLost(noteId);
  }

  @Override
  public boolean mayRun(String noteId, AuthenticationInfo user) {
    return rights.mayRun(noteId, user);
  }

  @Override
  public boolean isNamed(String noteId, AuthenticationInfo user) {
    return rights.isNamed(noteId, user);
  }

  @Override
  public boolean isLockedOut(String user) {
    return LockOuts.has(services.metadata().local(), user);
  }

  @Override
  public String denial(String user) {
    return rights.denial(user);
  }

  @Override
  public AuthenticationInfo withPresentRoles(String user) {
    return rights.withPresentRoles(user);
  }

  @Override
  public CompletableFuture<Long> credentialsIndex(String user) {
    try {
      return services.metadata().row(Schema.CREDENTIALS, user).thenApply(Row::versionOf);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(new MetadataException(e.getMessage()));
    }
  }

  @Override
  public void save(Note note) throws IOException {
    changed(note);
    notes.saver.flush(note.getId());
    if (note.isRemoved() || !notes.open.owners().keeps(note.getId())) {
      throw new IOException("The note has left this server");
    }
  }

  @Override
  public void changed(Note note) {
    notes.saver.changed(note.getId());
  }

  @Override
  public ParagraphJobListener listener() {
    return notes.pages.server().orElse(null);
  }

  @Override
  public Optional<Long> processWithIds(String group) {
    return services
        .metadata()
        .local()
        .row(Schema.PROCESSES, group)
        .map(Row::epoch)
        .filter(epoch -> sends.takesIds(new ProcessRef(group, epoch)).orElse(false));
  }

  @Override
  public Optional<String> lossOfProcess(JobRecord job) throws IOException {
    String ended = "the process of interpreter group " + job.group() + " has ended";
    return processOf(job).isPresent()
        ? Optional.empty()
        : Optional.of(interpreters.cluster().losses().last(job.group()).orElse(ended));
  }

  private Optional<RunningProcess> processOf(JobRecord job) throws IOException {
    return interpreters.cluster().findExisting(job.group()).filter(p -> job.isFor(p.epoch()));
  }

  @Override
  public Cancel cancel(JobRecord job) throws IOException {
    return processOf(job)
        .map(found -> interpreters.processes().cancel(found, job))
        .orElse(Cancel.WANTED);
  }

  @Override
  public Job.Status status(JobRecord job, RemoteInterpreter interpreter) throws IOException {
    return interpreter
        .getOrCreateInterpreterProcess()
        .callRemoteFunction(client -> sends.status(client, interpreter.getSessionId(), job));
  }

  @Override
  public boolean hasLostProcess(JobRecord job, Interpreter used) throws IOException {
    // A client session ends with its process. Nothing would stop the next one.
    return !isClientSession(job.group()) && interpreters.provider().hasLostProcess(used);
  }

  @Override
  public void awaitHome(
      Supplier<Optional<Interpreter>> interpreter, long usedEpoch, BooleanSupplier givesUp) {
    interpreters.unwatched().awaitHome(interpreter, usedEpoch, givesUp);
  }

  @Override
  public boolean hasEndedSession(String group) {
    return group != null && SessionEntries.hasStopped(group, services.metadata().local());
  }

  private boolean isClientSession(String group) {
    return services.metadata().local().has(Schema.CLIENT_SESSIONS, group);
  }

  @Override
  public boolean isSilent(String group) {
    return interpreters
        .cluster()
        .processes()
        .running(group)
        .filter(ProcessEntry::isSilent)
        .isPresent();
  }

  @Override
  public Operations.Attempt countSend(String settingName, String part) {
    return services.servers().operations().begin(Operations.Kind.SEND, settingName, part);
  }

  @Override
  public boolean hasConf(String group) {
    return interpreters.cluster().conf().isKnown(group);
  }

  @Override
  public Runnable enter(Paragraph code, String group) {
    if (!isClientSession(group)) {
      interpreters.replacement().before(code);
    }
    RunGate gate = interpreters.idle().gate();
    gate.enter(group);
    return () -> gate.leave(group);
  }

  @Override
  public void keepRoom(Paragraph shown) {
    noteLimit.keepRoom(shown);
  }

  @Override
  public Optional<String> reserveRoom(Paragraph shown, InterpreterResult result) {
    return noteLimit.reserve(shown, result);
  }

  @Override
  public void releaseRoom(Note note, InterpreterResult result) {
    noteLimit.release(note, result);
  }
}
