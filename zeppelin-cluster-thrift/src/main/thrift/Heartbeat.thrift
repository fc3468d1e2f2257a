// SPDX-License-Identifier: Apache-2.0

/* What a server tells the leader once a second; kept in the leader's memory, never in the log. */
namespace java org.apache.zeppelin.clustering.servers.wire

/** The notes on the disk of a server. */
struct NoteCopies {
  /** True if no note is incomplete, and all notes were compared with the metadata. */
  1: required bool complete,
  /** Notes of which parts are missing here and are read from other servers. */
  2: required i32 incompleteNotes,
  /** Notes of which parts are on no replica. */
  3: required i32 lostNotes,
  /** Files that did not have their checksum, since the start of the server. */
  4: required i32 damagedSegments,
  /**
   * Notes of the former storage that the server still has to import. Absent until the server has
   * counted them.
   */
  5: optional i32 notesToImport,
  /** The disk space that must become free. Absent unless the disk refuses saves. */
  6: optional i64 missingBytes
}

/** An operation that keeps failing for the users of a server. */
struct FailingOperation {
  /** A word such as `save`. A later release can have more of them. */
  1: required string operation,
  /** Of the last failure: a note, a server or an interpreter, for example. Can be empty. */
  2: required string subject,
  3: required i32 count,
  /** Since the first of these attempts began. */
  4: required i64 millis,
  /** Of the last failure, for administrators. */
  5: required string cause
}

/** Averages over the server's sliding window. */
struct Load {
  /** Thousandths of a core. */
  1: required i64 cpuCapacity,
  2: required i64 cpuUsed,
  /** Bytes. */
  3: required i64 memoryCapacity,
  4: required i64 memoryUsed,
  /** By id, settings of which the server can start no process now, with the reason. */
  10: optional map<string, string> notReady,
  /** Absent if the servers share a storage of notes. */
  11: optional NoteCopies notes,
  /** Absent while nothing keeps failing. */
  12: optional list<FailingOperation> failing
}

struct ProcessLiveness {
  1: required string interpreterGroupId,
  2: required i64 epoch
}

/** An interpreter process, as its manager sees it. */
struct ProcessDetails {
  /** Thousandths of a core, on average over some seconds. Absent if unknown. */
  1: optional i64 cpuUsed,
  /** Bytes. Absent if unknown. */
  2: optional i64 memoryUsed,
  /** The notes that ran something in it lately, not all of them if there are many. */
  3: optional list<string> noteIds,
  /** The manager's wall clock when it last saw a run; absent if it has seen none. */
  4: optional i64 lastUseMillis,
  /** For how long nothing has run in it. Absent while it is in use. */
  30: optional i64 idleMillis,
  /** The manager's wall clock when it stops the process, unless it is used. Absent without a limit. */
  31: optional i64 stopMillis,
  /** True if it has variables, but may be stopped for a start that waits for memory. */
  32: optional bool evictable,
  /** Why the drain of its manager waits for it. */
  40: optional string awaitedWork,
  /** Id of the member on whose machine it runs, if that is not the manager's. It may be offline. */
  33: optional string machine,
  /** True if the small jar is not on its class path. */
  34: optional bool lacksJar
}

/** An interpreter process with its children, as the server of its machine measures it. */
struct ProcessMeasurement {
  1: required i64 epoch,
  /** Thousandths of a core. Absent if unknown. */
  2: optional i64 cpuUsed,
  /** Bytes. Absent if unknown. */
  3: optional i64 memoryUsed,
  /** True if it computes, so that it is not idle. */
  4: optional bool busy
}

/** An open note, as its owner sees it. */
struct NoteDetails {
  1: required i32 browsers,
  /** Paragraphs that run. */
  2: required i32 runs
}

/** Why a server cannot start a process now. */
struct StartObstacle {
  1: required string server,
  2: required string reason
}

/** The start of a process that waits for a server. */
struct WaitingStart {
  1: required string interpreterGroupId,
  2: required string settingName,
  3: required string userName,
  /** Times are of the wall clock of the server that waits. */
  4: required i64 sinceMillis,
  /** When the start fails. */
  5: required i64 untilMillis,
  6: required list<StartObstacle> obstacles
}

/** Where the other machines must reach that of a server, so that a takeover works. */
struct TakeoverPorts {
  /** Zeppelin's event server, as it is announced to interpreter processes. */
  1: required string host,
  2: required i32 eventPort,
  /** The value of zeppelin.interpreter.rpc.portRange. */
  3: required string processRange
}

/** What only people read. */
struct ServerDetails {
  /** Bytes of the disk with the metadata. */
  1: optional i64 diskCapacity,
  2: optional i64 diskFree,
  /** By interpreter group. */
  3: optional map<string, ProcessDetails> processes,
  /** By id, the open notes that a browser shows or in which something runs. */
  4: optional map<string, NoteDetails> notes,
  /** Since the start of the server: warm processes that it has requested, and first uses of any. */
  30: optional i64 warmStarts,
  31: optional i64 warmUses,
  /** By interpreter group, the processes on the server's machine, whichever server manages them. */
  32: optional map<string, ProcessMeasurement> measured,
  /** For some applications with the cluster's identity that the server may not kill itself. */
  41: optional list<string> killCommands,
  50: optional TakeoverPorts ports,
  // Release 0.2.0 has used 51 and 52.
  /** By name, what must be the same on all servers. Secrets have only a short checksum. */
  60: optional map<string, string> facts,
  /** Since the start of the server, or the last change of these facts. */
  61: optional i64 factsAgeMillis,
  /** Until the server's certificate expires; negative after that. Absent without TLS. */
  62: optional i64 certificateMillis,
  63: optional bool renewalDue
}

struct Heartbeat {
  1: required string server,
  2: required string session,
  3: required Load load,
  /**
   * Every process that this server manages and sees alive. This and the next two are left out when
   * the leader has said that it has them under this report's number.
   */
  4: optional list<ProcessLiveness> processes,
  /** Every process that this server uses, its own among them. */
  5: optional list<ProcessLiveness> attached,
  /** By interpreter group, how many paragraphs this server runs in its process just now. */
  6: optional map<string, i32> runs,
  /** Another one whenever one of the three has changed; counts from 1 in each run of the server. */
  7: required i64 report,
  /** The highest format of the metadata that the server understands. */
  8: optional i32 format = 1,
  /** The wall clock of the server, and the time for schedules that it has from a leader. */
  20: optional i64 wallMillis,
  21: optional i64 scheduleMillis,
  /** Sent every 15 s. */
  9: optional ServerDetails details,
  /** Sent together with the details, and when it has changed. */
  10: optional list<WaitingStart> waiting
}

struct HeartbeatReply {
  /** False: the session has expired; what was tied to it is gone. */
  1: required bool sessionOpen,
  /** The number of the report that the leader has of that session; not set when it has none. */
  2: optional i64 report,
  /** The leader's time zone, in which notes are scheduled on all servers. */
  3: optional string timeZone,
  /** The time for schedules. Without one: 0. */
  20: optional i64 scheduleMillis
}

/** What the leader heard last of a server. */
struct ServerLoad {
  1: required string server,
  /** The leader's wall clock, for people to read. */
  2: required i64 heardMillis,
  3: required Load load,
  4: required list<ProcessLiveness> processes,
  5: optional list<ProcessLiveness> attached,
  6: optional map<string, i32> runs,
  /** In place of `processes`, `attached` and `runs`, where only their numbers were asked for. */
  7: optional i32 processCount,
  8: optional i32 runCount,
  9: optional ServerDetails details,
  10: optional list<WaitingStart> waiting,
  /** Thousandths of the CPU capacity in the last 10 minutes, one for each 15 s, oldest first. */
  11: optional list<i16> cpuSamples,
  /** With `processCount`: the number of processes on its machine, whichever server manages them. */
  12: optional i32 machineProcessCount,
  /** The interpreter groups of those that a server on another machine manages. */
  13: optional list<string> guests,
  /** How far its wall clock is ahead of the time for schedules; negative if it is behind. */
  20: optional i64 clockAheadMillis
}

struct ClusterLoads {
  1: required string leader,
  2: required list<ServerLoad> servers
}
