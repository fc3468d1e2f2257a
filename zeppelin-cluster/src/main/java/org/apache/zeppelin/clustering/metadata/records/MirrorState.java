// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** The result of the last round of the Git mirror. Immutable. */
public final class MirrorState {
  public static final MirrorState NONE = new MirrorState("", "", 0, 0, "");

  /** Of the server that pushes; empty after a failure, until the next one begins. */
  public final String session;

  /** Id of the server that ran the last round; empty before the first. */
  public final String server;

  /** The begin of the last round that succeeded; 0 if there is none. */
  public final long goodMillis;

  /** Number of rounds that have failed since then. */
  public final long failures;

  /** Why the last round has failed, without a period; empty if it has not. */
  public final String failure;

  public MirrorState(
      String session, String server, long goodMillis, long failures, String failure) {
    this.session = session;
    this.server = server;
    this.goodMillis = goodMillis;
    this.failures = failures;
    this.failure = failure;
  }
}
