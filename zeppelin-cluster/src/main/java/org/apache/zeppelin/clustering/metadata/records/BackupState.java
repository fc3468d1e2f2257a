// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

import java.util.List;

/** The result of the scheduled backups of one server. */
public final class BackupState {

  private final long goodMillis;
  private final long intervalMillis;
  private final String directory;
  private final String failure;

  public BackupState(long goodMillis, long intervalMillis, String directory, String failure) {
    this.goodMillis = goodMillis;
    this.intervalMillis = intervalMillis;
    this.directory = directory;
    this.failure = failure;
  }

  /** When the last good backup has ended; 0 if there is none. */
  public long goodMillis() {
    return goodMillis;
  }

  public long intervalMillis() {
    return intervalMillis;
  }

  /** Empty if release 0.2.0 has written this record. */
  public String directory() {
    return directory;
  }

  /** What was wrong with the last attempt; empty if nothing. */
  public String failure() {
    return failure;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BackupState && fields().equals(((BackupState) other).fields());
  }

  @Override
  public int hashCode() {
    return fields().hashCode();
  }

  private List<Object> fields() {
    return List.of(goodMillis, intervalMillis, directory, failure);
  }
}
