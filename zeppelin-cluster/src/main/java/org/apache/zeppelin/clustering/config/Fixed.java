// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

/** Times and limits that several classes share, and that only tests change. */
public final class Fixed {

  /** One attempt of a request to the metadata. Then it is retried, maybe on another server. */
  public static final Setting<Integer> ATTEMPT_TIMEOUT_MS = Setting.fixed(3_000);

  /** How long a request is retried, or waits for a majority. A user gets an error within 5 s. */
  public static final Setting<Long> USER_WAIT_MS = Setting.fixed(4_500L);

  /** Longest wait for an answer of another server about a note. */
  public static final Setting<Long> NOTE_CALL_MS = Setting.fixed(4_000L);

  /**
   * How long an owner waits for a message to be handled before it answers, which keeps messages in
   * order. A message that takes longer is handled in the background.
   */
  public static final Setting<Long> HANDLING_MS = Setting.fixed(2_000L);

  /** If more messages wait for a server, they are dropped, and its pages open their notes again. */
  public static final Setting<Integer> WAITING_TEXTS_MAX = Setting.fixed(10_000);

  /** Maximum difference between the wall clocks of two servers. */
  public static final Setting<Long> CLOCK_DIFFERENCE_MS = Setting.fixed(300_000L);

  /** Timeout of a connect to the service port of another server. */
  public static final Setting<Integer> RPC_CONNECT_MS = Setting.fixed(2_000);

  /** The service port closes an idle connection after this time, its clients after half of it. */
  public static final Setting<Integer> RPC_IDLE_MS = Setting.fixed(60_000);

  /**
   * Timeout of the rest of a request after its first byte, and of each further MiB. Also how long
   * the other end can go without reading an answer.
   */
  public static final Setting<Integer> RPC_READ_MS = Setting.fixed(10_000);

  /** Idle connections that are kept to each server. */
  public static final Setting<Integer> RPC_IDLE_MAX = Setting.fixed(16);

  /**
   * A connection that was idle for longer is checked before use, which takes 1 ms. Half the time
   * after which a server with too many connections closes an idle one.
   */
  public static final Setting<Integer> RPC_TRUST_IDLE_MS = Setting.fixed(500);

  /** Expected CPU use of a new process, in thousandths of a core, until the load includes it. */
  public static final Setting<Long> PENDING_CPU = Setting.fixed(250L);

  /** Expected memory use of a new process until the load includes it. */
  public static final Setting<Long> PENDING_MEMORY_BYTES = Setting.fixed(256L << 20);

  private Fixed() {}
}
