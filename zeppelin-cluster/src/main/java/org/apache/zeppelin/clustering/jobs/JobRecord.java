// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One request to execute a paragraph. The names of the fields are stored as JSON. Thread-safe.
 *
 * <p>Two rules let it execute at most once, whichever owners of the note send it. The saved record
 * names one process before any owner sends it there, and that process accepts its id once.
 */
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

  private final String id;
  private final String paragraphId;
  private final String user;
  private final boolean personal;
  private volatile Code code;
  private volatile Kind kind = Kind.CODE;
  private volatile String group;
  private volatile String session;
  private volatile boolean permitted;
  private long epoch;
  private boolean takesIds;
  private boolean cancelled;

  private transient boolean continued;
  private transient boolean sent;
  private transient volatile String obstacle;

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

  /** A consistent copy for a save. */
  synchronized JobRecord copy() {
    JobRecord copy = new JobRecord(id, paragraphId, user, personal, code);
    copy.describe(kind, group, session, permitted);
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

  synchronized void setNoteValues(Map<String, Object> set) {
    code = code.withNoteValues(set);
  }

  public Kind kind() {
    return kind;
  }

  /** The id of the interpreter group; null if the code names no existing interpreter. */
  public String group() {
    return group;
  }

  /** The session in that group, for which Zeppelin has one queue. */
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

  /**
   * Names the only process that may get the job, unless one may have it already.
   *
   * @return true if the record has changed
   */
  public synchronized boolean bind(long processEpoch, boolean processTakesIds) {
    if (sent
        || continued
        || cancelled
        || obstacle != null
        || (epoch == processEpoch && takesIds == processTakesIds)) {
      return false;
    }
    epoch = processEpoch;
    takesIds = processTakesIds;
    return true;
  }

  /** Declares that the record is that of a former owner. */
  public synchronized void inherit() {
    continued = epoch != 0 && kind == Kind.CODE;
  }

  /** True if a former owner may have sent the job. */
  public synchronized boolean isContinued() {
    return continued;
  }

  public synchronized boolean isFor(long processEpoch) {
    return epoch == processEpoch || epoch == ANY_PROCESS;
  }

  /** Empty if the process takes no ids. The job must then not be sent a second time. */
  public synchronized Optional<String> idInProcess() {
    return takesIds ? Optional.of(id) : Optional.empty();
  }

  /** Call this before the first call to the process. Returns false if the job was cancelled. */
  public synchronized boolean send() {
    sent = !cancelled || continued;
    return !cancelled;
  }

  /** True if this owner has sent the job, or has asked for its result. */
  public synchronized boolean isSent() {
    return sent;
  }

  /** Returns {@link #isSent}, which then stays false unless the job is continued. */
  synchronized boolean cancel() {
    cancelled = true;
    if (!sent && !continued) {
      epoch = 0;
    }
    return sent;
  }

  public synchronized boolean isCancelled() {
    return cancelled;
  }

  /** True if the job is cancelled, and no process can have it. */
  synchronized boolean isVoid() {
    return cancelled && !sent && !continued;
  }

  /** Keeps this owner from sending the code. It can still get the result of a continued job. */
  public void forbid(String sentence) {
    obstacle = sentence;
  }

  /** Like {@link #forbid}, for a job about which its process cannot be asked either. */
  public synchronized void giveUp(String sentence) {
    forbid(sentence);
    continued = false;
  }

  /** The sentence of {@link #forbid}. */
  public Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }
}
