// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

/** How long the slowest disk of a server takes for a write, and what follows. Immutable. */
public final class DiskState {
  /** Servers send the ordinals to each other. Each level includes the ones before it. */
  public enum Level {
    OK,
    /** A write takes half of the timeout. */
    SLOW,
    /** A write has exceeded the timeout. */
    HANGING,
    /** The server leaves its work to the others, which are a majority with working disks. */
    WITHDRAWN,
    /** The Raft log is closed until it can be written again, as on a full disk. */
    UNWRITABLE
  }

  /** The content of the disk with the Raft log. */
  public static final String METADATA = "metadata";

  /** The content of the disk with the notes. */
  public static final String NOTES = "notes";

  /** Also stands for a server of a release that does not report its disks. */
  public static final DiskState WORKING = new DiskState(Level.OK, 0, "", "");

  private final Level level;
  private final long waitMillis;
  private final String content;
  private final String directory;

  public DiskState(Level level, long waitMillis, String content, String directory) {
    this.level = level;
    this.waitMillis = waitMillis;
    this.content = content;
    this.directory = directory;
  }

  public Level level() {
    return level;
  }

  public boolean hangs() {
    return level == Level.HANGING || withdrawn();
  }

  public boolean withdrawn() {
    return level == Level.WITHDRAWN || unwritable();
  }

  public boolean unwritable() {
    return level == Level.UNWRITABLE;
  }

  public static DiskState unwritable(String directory) {
    return new DiskState(Level.UNWRITABLE, 0, METADATA, directory);
  }

  /** The duration of the last write, or of the unfinished one if that is longer. */
  public long waitMillis() {
    return waitMillis;
  }

  /** {@link #METADATA} or {@link #NOTES}. */
  public String content() {
    return content;
  }

  /** Only for administrators. */
  public String directory() {
    return directory;
  }
}
