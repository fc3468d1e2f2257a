// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.metadata.records.Run;

/** What the note stores about one job. The names of the fields are stored as JSON. Thread-safe. */
public final class JobRecord {

  /** In place of an epoch, for a job that was sent without a record. */
  public static final long ANY_PROCESS = -1;

  /** What the execution does. */
  public enum Kind {
    CODE,
    /** Renders text, so a repetition does no harm. */
    DISPLAY,
    /** Sets properties for the later jobs of its group. A repetition does no harm. */
    CONF,
    /** The paragraph is blank or disabled. */
    NOTHING
  }

  /** A {@code z.runNote} that has found its note running, so that its jobs belong to no run. */
  public static final class NoteCall {
    private final String runId = Run.newId();
    private final String user;
    private final Run.Trigger origin;

    public NoteCall(String user, Optional<Run.Trigger> origin) {
      this.user = user;
      this.origin = origin.orElse(null);
    }

    /** The id under which the list of runs has the first failure among the jobs. */
    public String runId() {
      return runId;
    }

    public String user() {
      return user;
    }

    /** As {@link Run#origin}. */
    public Optional<Run.Trigger> origin() {
      return Optional.ofNullable(origin);
    }
  }

  private final String id;
  private final String paragraphId;
  private final String user;
  private final boolean personal;
  private volatile Code code;
  private volatile Kind kind = Kind.CODE;
  private volatile String group;
  private volatile String session;
  private volatile boolean permitted;

  /** Equal for the jobs of one {@code z.run} of several paragraphs; null for any other. */
  private volatile String call;

  private volatile NoteCall noteCall;

  /** The id of the REST call that waits for the result; null if none does. */
  private volatile String awaitedBy;

  private volatile boolean unwatched;
  private volatile long epoch;
  private volatile boolean takesIds;
  private volatile boolean cancelled;

  /**
   * @param personal true if the user's own copy of the paragraph shows the job
   */
  public JobRecord(String id, String paragraphId, String user, boolean personal, Code code) {
    this.id = id;
    this.paragraphId = paragraphId;
    this.user = user;
    this.personal = personal;
    this.code = code;
  }

  /** False for a record from a damaged file. */
  boolean isComplete() {
    return id != null && paragraphId != null && code != null && kind != null;
  }

  JobRecord copy() {
    JobRecord copy = new JobRecord(id, paragraphId, user, personal, code);
    copy.describe(kind, group, session, permitted);
    copy.call = call;
    copy.noteCall = noteCall;
    copy.awaitedBy = awaitedBy;
    copy.unwatched = unwatched;
    copy.epoch = epoch;
    copy.takesIds = takesIds;
    copy.cancelled = cancelled;
    return copy;
  }

  /** Call this before the job is added to a list. */
  public void describe(Kind what, String interpreterGroup, String sessionId, boolean hasRight) {
    session = sessionId;
    kind = what;
    group = interpreterGroup;
    permitted = hasRight;
  }

  /** Lets the job wait for the end of all earlier ones with the same first job. */
  public void follow(JobRecord first) {
    call = first.id;
  }

  /** Call this before the job is added to a list. */
  public void belongsTo(NoteCall ofWholeNote) {
    noteCall = ofWholeNote;
  }

  public Optional<NoteCall> noteCall() {
    return Optional.ofNullable(noteCall);
  }

  boolean isOfCall(JobRecord other) {
    return call != null && call.equals(other.call);
  }

  /** Call this before the job is added to a list. */
  public void awaitedBy(String callId) {
    awaitedBy = callId;
  }

  /** The id by which a REST call finds the job at any owner of the note. */
  public Optional<String> awaitedBy() {
    return Optional.ofNullable(awaitedBy);
  }

  /** Call this before the job is saved or started. */
  public void setWatched(boolean watched) {
    unwatched = !watched;
  }

  /** True if a user has started the job in a page, and sees the notices about its machine. */
  public boolean isWatched() {
    return !unwatched;
  }

  public String paragraphId() {
    return paragraphId;
  }

  public String user() {
    return user;
  }

  public boolean isPersonal() {
    return personal;
  }

  public Code code() {
    return code;
  }

  public synchronized void changeCode(UnaryOperator<Code> change) {
    code = change.apply(code);
  }

  public Kind kind() {
    return kind;
  }

  /** The id of the interpreter group; null if the code names no existing interpreter. */
  public String group() {
    return group;
  }

  /** The session in that group, which has one queue. */
  public String session() {
    return session;
  }

  /** True if this job must not overtake that earlier one. */
  boolean follows(JobRecord earlier) {
    return Objects.equals(group, earlier.group)
        && (Objects.equals(session, earlier.session)
            || kind == Kind.CONF
            || earlier.kind == Kind.CONF);
  }

  /** True if the user had the right to run the note at the start. A schedule needs none. */
  public boolean wasPermitted() {
    return permitted;
  }

  /** Equal for jobs that the same object of a paragraph shows. */
  String target() {
    return personal ? paragraphId + " " + user : paragraphId;
  }

  /** Names the process of the job. Returns true if the record has changed. */
  public boolean bind(long processEpoch, boolean processTakesIds) {
    boolean changes = epoch != processEpoch || takesIds != processTakesIds;
    epoch = processEpoch;
    takesIds = processTakesIds;
    return changes;
  }

  /** False if the next owner must ask the process before it sends the job. */
  boolean isSafeToSend() {
    return epoch == 0 || kind != Kind.CODE;
  }

  /** The epoch of the process; 0 if the record names none. */
  public long epoch() {
    return epoch;
  }

  public boolean isFor(long processEpoch) {
    return epoch == processEpoch || epoch == ANY_PROCESS;
  }

  /** Empty if the process takes no ids. The job must then not be sent a second time. */
  public Optional<String> idInProcess() {
    return takesIds ? Optional.of(id) : Optional.empty();
  }

  void cancel(boolean mayBeInProcess) {
    cancelled = true;
    if (!mayBeInProcess) {
      epoch = 0;
    }
  }

  boolean isCancelled() {
    return cancelled;
  }
}
