// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.life;

import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/**
 * One attempt at blocking work for a {@link ProcessLife}. The caller reports its outcome with this
 * object, by which the life recognises an outcome that comes too late. Immutable.
 *
 * @param <P> the caller's connection to a process
 */
public final class Effect<P> {
  /** What the caller does. */
  public enum Kind {
    /** Commits {@link #next}, if the stored entry still has the version of {@link #entry}. */
    WRITE,
    /** Deletes this version of the entry, and records the reason for the users. */
    DELETE,
    /** Makes the process report to this server, after its manager was lost. */
    TAKE_OVER,
    /** The same, while the previous manager still answers the calls of the process. */
    ACCEPT,
    /** Checks whether a process without a pid answers. */
    PROBE,
    /** Asks the process and all servers for work; the servers then hold new runs back. */
    HOLD,
    /** Lets the held runs go on in this process. */
    RESUME,
    /** Lets the held runs go on in the next process. */
    DIVERT,
    /** Cancels runs as the cause requires, and closes the interpreters. */
    CLOSE,
    /** Ends the process through its launcher or its pid. */
    KILL,
    /** Ends the process through its address. */
    RETIRE,
    /** Reports the end to all servers. */
    FORGET,
    /** Removes the group with which this server has launched the process. */
    LET_GO,
    DISCONNECT
  }

  /** How an effect has ended. */
  public enum Outcome {
    /** After a commit, the next situation contains it. */
    DONE,
    /** A conflict, a veto, or proof that the process has ended. */
    REFUSED,
    /** No answer. A commit may still be applied. */
    UNKNOWN
  }

  public final Kind kind;
  public final ProcessRef ref;

  /** The last entry that the life has read. Do not modify. */
  public final Row<ProcessEntry> entry;

  /** The new value of a write; otherwise null. */
  public final ProcessEntry next;

  /** Null if this server is not connected to the process. */
  public final P process;

  /** Null, like the reason, unless a stop was requested. */
  public final StopCause cause;

  public final String reason;

  Effect(
      Kind kind,
      ProcessRef ref,
      Row<ProcessEntry> entry,
      ProcessEntry next,
      P process,
      StopCause cause,
      String reason) {
    this.kind = kind;
    this.ref = ref;
    this.entry = entry;
    this.next = next;
    this.process = process;
    this.cause = cause;
    this.reason = reason;
  }

  @Override
  public String toString() {
    return kind + " group=" + ref.getInterpreterGroupId() + " epoch=" + ref.getEpoch();
  }
}
