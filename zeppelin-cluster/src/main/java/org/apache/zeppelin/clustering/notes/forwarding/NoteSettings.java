// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

/** Limits for calls between servers about notes. Immutable. */
public final class NoteSettings {

  final long forwardMillis;
  final long handlingMillis;
  final long callMillis;
  final int maxWaiting;
  private final int maxWaitingCalls;
  final long idleMillis;
  final long idleMaxBytes;

  /**
   * @param forwardMillis how long a user's message is retried before the user gets an error
   * @param handlingMillis how long the owner waits for a message to be handled before it answers,
   *     which keeps messages in order; a message that takes longer is handled in the background
   * @param callMillis longest wait for an answer of another server
   * @param maxWaiting how many messages can wait for another server; if there are more, they are
   *     dropped and its browsers open their notes again
   * @param maxWaitingCalls how many calls from other servers can wait at the same time for a
   *     browser's message to be handled; the same limit applies separately to REST calls
   * @param idleMillis how long an owner keeps a note that no browser shows and in which nothing
   *     runs
   * @param idleMaxBytes estimated memory of all such notes of one owner
   */
  public NoteSettings(
      long forwardMillis,
      long handlingMillis,
      long callMillis,
      int maxWaiting,
      int maxWaitingCalls,
      long idleMillis,
      long idleMaxBytes) {
    this.forwardMillis = forwardMillis;
    this.handlingMillis = handlingMillis;
    this.callMillis = callMillis;
    this.maxWaiting = maxWaiting;
    this.maxWaitingCalls = maxWaitingCalls;
    this.idleMillis = idleMillis;
    this.idleMaxBytes = idleMaxBytes;
  }

  /** Creates the limit for one kind of call. */
  BoundedWait newWait() {
    return new BoundedWait(maxWaitingCalls, handlingMillis);
  }
}
