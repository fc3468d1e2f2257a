// SPDX-License-Identifier: Apache-2.0

/* All that cluster servers ask of each other: what concerns processes, and what concerns notes. */
include "ClusterManagerService.thrift"
include "Metadata.thrift"

namespace java org.apache.zeppelin.clustering.rpc.wire

/** A browser, by the server that it is connected to. */
struct BrowserRef {
  1: required string server,
  /** Session of that server: one that has restarted has other browsers. */
  2: required string session,
  /** Counted by that server. */
  3: required i64 number
}

/** A browser's message on its way to the owner of the note that it is about. */
struct BrowserMessage {
  1: required BrowserRef browser,
  2: required string noteId,
  /** Who sent it, as the browser's server knows him. */
  3: required string user,
  /** True when it is about the note that the browser looks at, which it does not name. */
  4: required bool aboutViewed,
  5: required string text,
  /** Release of the sending server's module. */
  6: required string release
}

/** The message was handled, or is being handled in its turn. */
struct BrowserAnswer {
  /** False when it takes longer: the rest is handled while the browser goes on. */
  1: required bool finished,
  /** The note that the browser looks at on the owner's server from now on, if any. */
  2: optional string viewed
}

/**
 * A message of Zeppelin to a browser. A PING asks whether the browser still uses the sender: if it
 * does not, the called server answers with browserLeft.
 */
struct BrowserText {
  1: required i64 number,
  2: required string text,
  /** Further browsers that get the same text. From format 10 on. */
  3: optional list<i64> others
}

/** Messages to browsers of the server that is called, in their order. */
struct BrowserTexts {
  /** Who sends; in each of its sessions it numbers the calls to each server from 1. */
  1: required string server,
  2: required string session,
  3: required i64 sequence,
  4: required list<BrowserText> texts,
  /** True when some before these were lost: what the browsers show has to be sent anew. */
  5: required bool gap
}

/** A REST call on its way to the owner of the note that it is about. */
struct RestCall {
  1: required string noteId,
  /** Who has logged in; what he may do is looked up where the call is handled. */
  2: required string user,
  3: required string method,
  /** Path below /api with its query, as it was sent. */
  4: required string path,
  5: required binary body,
  6: optional string contentType,
  7: optional string accept,
  8: required string release,
  /** The id by which any owner finds the run or the job that this call starts and waits for. */
  40: optional string runId
}

struct RestAnswer {
  1: required i32 status,
  2: optional string contentType,
  3: required binary body,
  /** Set instead of all that when there is no answer yet: ask for it by this id. */
  4: optional string pending,
  5: optional map<string, string> headers
}

/** What a search found, in the words of Zeppelin's index. */
struct SearchHit {
  /** Id of a note, or NOTE/paragraph/PARAGRAPH. */
  1: required string id,
  2: optional string name,
  3: optional string snippet,
  4: optional string text,
  5: optional string header,
  /** Other fields of the hit, such as those of the semantic search. */
  6: optional map<string, string> others
}

/** A segment that the called server is to store: a file with a part of a note. */
struct SegmentCall {
  1: required string noteId,
  2: required Metadata.SegmentPointer segment,
  /** A server that has the segment and all older ones that it needs. */
  3: required string source,
  /** The file. Absent if it has more than 4 MiB: the called server then reads it from the source. */
  4: optional binary content
}

/** A part of a log file. */
struct LogPart {
  1: required string text,
  /** Offset in bytes at which the next part begins. */
  2: required i64 next,
  /** Length of the file in bytes. */
  3: required i64 end
}

/** The note belongs to another server, or to none. */
exception NotOwnerException {
  1: required string message
}

/** How one server uses an interpreter process. */
struct ProcessUsage {
  /** True if a paragraph of this server runs in the process or waits for it. */
  1: required bool inUse,
  /** The notes and users that ran something in it lately. */
  2: required set<string> noteIds,
  3: required set<string> userNames
}

service ClusterService extends ClusterManagerService.ClusterManagerService {
  /** Handles the message as if its browser were connected here. */
  BrowserAnswer browserMessage(1: BrowserMessage message)
      throws (1: NotOwnerException notOwner,
              2: ClusterManagerService.RefusedException refused,
              3: ClusterManagerService.UnavailableException unavailable),

  /** The browser is gone, or looks at nothing here any more. */
  void browserLeft(1: BrowserRef browser)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  void browserTexts(1: BrowserTexts texts)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  RestAnswer rest(1: RestCall call)
      throws (1: NotOwnerException notOwner,
              2: ClusterManagerService.RefusedException refused,
              3: ClusterManagerService.UnavailableException unavailable),

  /**
   * Asks the called server to own the note, unless another does; answers who does. It refuses where
   * it takes no notes itself.
   */
  string takeNote(1: string noteId)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /** Returns when the list of notes of the called server has followed the log up to the index. */
  void followTree(1: i64 index) throws (1: ClusterManagerService.UnavailableException unavailable),

  /** The answer to a call that took longer; pending again when it is not there yet. */
  RestAnswer restAnswer(1: string pending)
      throws (1: ClusterManagerService.RefusedException refused,
              2: ClusterManagerService.UnavailableException unavailable),

  /**
   * A firing of a scheduled note that the called server owns has not been decided yet: see to it.
   * May be called any number of times. Returns before the note is run.
   */
  void fire(1: string noteId, 2: i64 scheduledMillis)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /**
   * The manager of an idle process asks before it warns users, and before it stops the process.
   *
   * @param hold true: unless the process is in use, new runs wait for releaseRuns, at most 3 s
   */
  ProcessUsage askUsage(1: ClusterManagerService.ProcessRef process, 2: bool hold)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /** @param stopping true if the runs need the next process */
  void releaseRuns(1: ClusterManagerService.ProcessRef process, 2: bool stopping)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /** Begins to stop a process of the called server for another start, if its limits allow that. */
  void evictProcess(1: ClusterManagerService.ProcessRef process)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /** Starts the idle time again. False if the called server manages no such running process. */
  bool keepProcess(1: ClusterManagerService.ProcessRef process)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /** What the job manager page shows of the notes that the called server owns: a list as JSON. */
  string noteJobs() throws (1: ClusterManagerService.UnavailableException unavailable),

  /** A message of Zeppelin, as JSON, for the job manager pages that are open on the called server. */
  void jobsChanged(1: string message)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /**
   * What the index of the called server has, best first; nobody's permissions are asked. If its
   * Zeppelin can do that, it passes over the notes with the ids in "hidden".
   */
  list<SearchHit> search(1: string query, 2: set<string> hidden = [])
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /**
   * Returns when the segment, and all older ones that it needs, are on the disk of the called server
   * (fsync). May be called any number of times.
   */
  void storeSegment(1: SegmentCall call)
      throws (1: ClusterManagerService.RefusedException refused,
              2: ClusterManagerService.UnavailableException unavailable),

  /**
   * As storeSegment, for segments that need no older ones. Each call has its content. Earlier
   * releases lack this call.
   */
  void storeSegments(1: list<SegmentCall> calls)
      throws (1: ClusterManagerService.RefusedException refused,
              2: ClusterManagerService.UnavailableException unavailable),

  /**
   * The part of a segment that begins at the offset: 4 MiB, or less at the end of the file. Empty if
   * the called server does not have the segment.
   */
  binary readSegment(1: string noteId, 2: Metadata.SegmentPointer segment, 3: i64 offset)
      throws (1: ClusterManagerService.RefusedException refused,
              2: ClusterManagerService.UnavailableException unavailable),

  /**
   * The files of many segments, in the order of the request, with at most 4 MiB together. A file is
   * empty if the called server lacks it, or if it does not fit. Earlier releases lack this call.
   */
  list<binary> readSegments(1: list<SegmentCall> segments)
      throws (1: ClusterManagerService.RefusedException refused,
              2: ClusterManagerService.UnavailableException unavailable),

  /** The log index up to which the called server lacks no segment. */
  i64 segmentsComplete() throws (1: ClusterManagerService.UnavailableException unavailable),

  /**
   * At most 64 KiB of a log file on the called server: its own, or that of an interpreter process.
   *
   * @param interpreterGroupId empty for the log file of the called server
   * @param offset in bytes; negative for the last 16 KiB
   */
  LogPart readLog(1: string interpreterGroupId, 2: i64 offset)
      throws (1: ClusterManagerService.RefusedException refused,
              2: ClusterManagerService.UnavailableException unavailable),

  /**
   * The JSON that an administrator gets for GET /api/cluster/PATH. Only for the status, the events
   * and the logs. The command line calls this with the secret or key of a server.
   *
   * @param path decoded
   * @param query as in a URL; can be empty
   */
  string inspect(1: string path, 2: string query)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /**
   * The JSON that an administrator gets for a call to /api/cluster/PATH. Only for drains and backups.
   * The command line calls this with the secret or key of a server. Since release 0.7.0.
   *
   * @param method as in HTTP
   * @param path decoded
   * @param body JSON; can be empty
   */
  string administer(1: string method, 2: string path, 3: string body)
      throws (1: ClusterManagerService.UnavailableException unavailable),

  /**
   * Shows a text to all users whose browsers are connected to the called server, and to those who
   * connect later. Returns the number of browsers that are connected. Does nothing if the called
   * server has the same or a newer notice.
   *
   * @param text empty to remove the notice
   * @param sinceMillis when an administrator wrote it; the latest notice counts
   */
  i32 showNotice(1: string text, 2: i64 sinceMillis)
      throws (1: ClusterManagerService.UnavailableException unavailable)
}
