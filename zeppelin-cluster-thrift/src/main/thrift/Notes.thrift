// SPDX-License-Identifier: Apache-2.0

/*
 * What servers tell one another about notes. These structs are in the Raft log: field numbers are
 * for ever.
 */
include "Metadata.thrift"

namespace java org.apache.zeppelin.clustering.notes.wire

/** What the owner of a note has saved of its schedule, when that has changed. */
struct ScheduleChange {
  /** The server that tells. */
  1: required string server,
  2: required string noteId,
  /** Cron expression; absent when the note is not to fire any more. */
  3: optional string cron
}

/** Why the cluster has kept an automatic version. Each kind thins out by itself. */
enum VersionKind {
  EDIT = 1,
  /** Before a change that destroys much at once. */
  LOSS = 2,
  RUN = 3,
  FAILED_RUN = 4
}

/** A revision or an automatic version of a note that servers keep on their own disks. */
struct StoredRevision {
  /** 40 hex digits; for the version of a run, the id of the run. */
  1: required string id,
  2: required string message,
  3: required i64 timeMillis,
  4: required Metadata.SegmentPointer note,
  /** The older segments that the revision needs. */
  5: required list<Metadata.SegmentPointer> older,
  /** Only an automatic version has this field and the following ones. */
  6: optional VersionKind kind,
  7: optional string user,
  /** As in ContentEntry. */
  8: optional binary patch,
  /**
   * The users and roles that could read the note when the version was kept; empty for everybody.
   * Absent if that is unknown. This field and the next one need format 15.
   */
  9: optional list<string> readers,
  /** The note has had no owners since, so its owners see the version only as its readers. */
  10: optional bool sealed
}

/** The revisions of a note, the newest last. `revisions` in `content/<noteId>` refers to this text. */
struct StoredRevisions {
  1: required list<StoredRevision> revisions
}

/** The index of the folder `.history` in a backup. Both maps have note ids as keys. */
struct SavedHistories {
  1: required map<string, Metadata.HistoryPointer> versions,
  2: required map<string, Metadata.RemovedEntry> removed
}
