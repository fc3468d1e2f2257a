// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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

  private final Supplier<ClusterMember> member;
  private final ParagraphSends sends;

  MemberJobs(Supplier<ClusterMember> member, ParagraphSends sends) {
    this.member = member;
    this.sends = sends;
  }

  @Override
  public String clusterId() {
    return member.get().clusterId();
  }

  @Override
  public boolean owns(String noteId) {
    return member.get().noteRuns().owns(noteId);
  }

  @Override
  public boolean keeps(String noteId) {
    return !member.get().noteRuns().hasLost(noteId);
  }

  @Override
  public boolean mayRun(String noteId, AuthenticationInfo user) {
    return member.get().noteRuns().mayRun(noteId, user);
  }

  @Override
  public boolean isNamed(String noteId, AuthenticationInfo user) {
    return member.get().noteRuns().isNamed(noteId, user);
  }

  @Override
  public boolean isLockedOut(String user) {
    return LockOuts.has(member.get().metadata().local(), user);
  }

  @Override
  public String denial(String user) {
    return member.get().noteRuns().denial(user);
  }

  @Override
  public AuthenticationInfo withPresentRoles(String user) {
    return member.get().noteRuns().withPresentRoles(user);
  }

  @Override
  public CompletableFuture<Long> credentialsIndex(String user) {
    try {
      return member.get().metadata().row(Schema.CREDENTIALS, user).thenApply(Row::versionOf);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(new MetadataException(e.getMessage()));
    }
  }

  @Override
  public void save(Note note) throws IOException {
    changed(note);
    member.get().saver().flush(note.getId());
    if (note.isRemoved() || !member.get().openNotes().owners().keeps(note.getId())) {
      throw new IOException("The note has left this server");
    }
  }

  @Override
  public void changed(Note note) {
    member.get().saver().changed(note.getId());
  }

  @Override
  public ParagraphJobListener listener() {
    return member.get().notebookServer().orElse(null);
  }

  @Override
  public Optional<Long> processWithIds(String group) {
    return member
        .get()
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
        : Optional.of(member.get().processes().losses().last(job.group()).orElse(ended));
  }

  private Optional<RunningProcess> processOf(JobRecord job) throws IOException {
    return member.get().processes().findExisting(job.group()).filter(p -> job.isFor(p.epoch()));
  }

  @Override
  public Cancel cancel(JobRecord job, String className) throws IOException {
    return processOf(job)
        .map(found -> member.get().processCalls().cancel(found, job, className))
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
    return !isClientSession(job.group())
        && member.get().interpreters().provider().hasLostProcess(used);
  }

  @Override
  public boolean hasEndedSession(String group) {
    return group != null && SessionEntries.hasStopped(group, member.get().metadata().local());
  }

  private boolean isClientSession(String group) {
    return member.get().metadata().local().has(Schema.CLIENT_SESSIONS, group);
  }

  @Override
  public boolean isSilent(String group) {
    return member
        .get()
        .processes()
        .processes()
        .running(group)
        .filter(ProcessEntry::isSilent)
        .isPresent();
  }

  @Override
  public Operations.Attempt countSend(String settingName, String part) {
    return member.get().operations().begin(Operations.Kind.SEND, settingName, part);
  }

  @Override
  public boolean hasConf(String group) {
    return member.get().processes().conf().isKnown(group);
  }

  @Override
  public Runnable enter(Paragraph code, String group) {
    if (!isClientSession(group)) {
      member.get().interpreters().replacement().before(code);
    }
    RunGate gate = member.get().interpreters().idle().gate();
    gate.enter(group);
    return () -> gate.leave(group);
  }

  @Override
  public void keepRoom(Paragraph shown) {
    member.get().noteLimit().keepRoom(shown);
  }

  @Override
  public Optional<String> reserveRoom(Paragraph shown, InterpreterResult result) {
    return member.get().noteLimit().reserve(shown, result);
  }

  @Override
  public void releaseRoom(Note note, InterpreterResult result) {
    member.get().noteLimit().release(note, result);
  }
}
