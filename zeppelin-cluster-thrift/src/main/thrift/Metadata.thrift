// SPDX-License-Identifier: Apache-2.0

/*
 * What is stored in the replicated map and what is written to the Raft log.
 *
 * Field numbers are for ever: these structs live in logs and snapshots on disk. Add optional
 * fields with new numbers; never reuse or retype one.
 *
 * A server stops at a log entry in which there is anything that it does not know. So a new field, kind
 * of value, command or constant belongs to a new format (Format.java), and is written only when
 * MetadataView.format() has reached it.
 */
namespace java org.apache.zeppelin.clustering.metadata.wire

enum ServerState {
  ONLINE = 1,
  DRAINING = 2,
  OFFLINE = 3
}

enum ProcessState {
  STARTING = 1,
  RUNNING = 2,
  STOPPING = 3
}

/** One Zeppelin server. Key `server/<id>`, tied to the server's session. */
struct ServerEntry {
  /** The Raft address `host:port`, as written in zeppelin.cluster.addr. */
  1: required string id,
  /** Host under which the other servers reach this one. */
  2: required string host,
  /** Port of ClusterManagerService. */
  3: required i32 servicePort,
  /** Port of the web UI and REST. */
  4: required i32 webPort,
  /** This server's own wall clock at its start, for people to read; never compared. */
  5: required i64 startTimeMillis,
  6: required ServerState state,
  7: required list<string> labels,
  /** Release of this module, so that a mixed cluster can be named. */
  8: required string release,
  /** Weight of this server in placement; 1.0 is an ordinary server. */
  9: optional double weight = 1.0,
  /** Most interpreter processes that this server wants to manage; 0 is no limit. */
  10: optional i32 maxProcesses = 0,
  /** While DRAINING: its processes are ended when idle, instead of given to other servers. */
  11: optional bool restartProcesses = false
}

/** How the properties of a process differ from those of its interpreter setting. */
struct PropertyDiff {
  1: required map<string, string> changed,
  2: required set<string> removed
}

/** One interpreter process, or the claim to start it. Key `process/<interpreterGroupId>`. */
struct ProcessEntry {
  1: required string interpreterGroupId,
  /** Id and name of the interpreter setting. */
  2: required string settingId,
  3: required string settingName,
  4: required string userName,
  5: required string noteId,
  6: required ProcessState state,
  /** Server that reports for the process; while STARTING, the one that claimed. */
  7: required string manager,
  /** Session of `manager` at that time: a restarted server is another manager. */
  8: required string managerSession,
  /** Where the process listens; set once RUNNING. */
  9: optional string host,
  10: optional i32 port,
  /** 0 where the operating system does not tell. */
  11: optional i64 pid = 0,
  /** The manager's wall clock when the process registered, for people to read. */
  12: optional i64 startTimeMillis = 0,
  /** True for a process that an administrator started and the setting merely names. */
  13: optional bool existing = false,
  /** Address of the web page that the process said it serves, such as Spark's. */
  14: optional string webUrl,
  /**
   * By session, the classes of the interpreters in the process. Written before one is created and
   * after one was closed: whoever takes the process over finds here all that may be in it.
   */
  15: optional map<string, set<string>> sessions,
  /** Set while STOPPING when it was lost: why, for whoever waits for what runs in it. */
  16: optional string lost,
  /** True while its manager gets no answer from it, and keeps it. Needs format 6. */
  17: optional bool silent,
  /** The server on whose machine `pid` was started. Needs format 6. */
  18: optional string launcher,
  /** What a %conf paragraph and the launcher have set for the process. */
  20: optional PropertyDiff properties,
  /** True if its launch has hidden the server's files from it. Needs format 15. */
  21: optional bool confined
}

/**
 * What %conf paragraphs have set for the processes of a group, until a user restarts the
 * interpreter. Key `conf/<interpreterGroupId>`.
 */
struct ConfEntry {
  1: required string settingId,
  2: required PropertyDiff properties
}

/** Who owns an open note. Key `note/<noteId>`, tied to the owner's session. */
struct NoteEntry {
  1: required string owner,
  2: required string ownerSession
}

/** Two texts. The released tables below `lock/` store their values in this form; see ValueCodec. */
struct LockEntry {
  1: required string owner,
  2: required string ownerSession
}

/**
 * Who may do what with a note, as names of users and roles, sorted. Key `permission/<noteId>`. An
 * empty list lets everybody; a note without an entry lets nobody.
 */
struct PermissionEntry {
  1: required list<string> owners,
  2: required list<string> readers,
  3: required list<string> writers,
  4: required list<string> runners
}

/**
 * What a user has stored for data sources. Key `credential/<user>`. One of the fields is set; the
 * entry stays when the user has removed everything, so that no old file brings it back.
 */
struct CredentialEntry {
  /** JSON, when Zeppelin has no zeppelin.credentials.encryptKey. */
  1: optional string clear,
  /** The same, as Zeppelin's own encryption made it. */
  2: optional string encrypted
}

/** Who somebody is, and which realm of Shiro says so. */
struct LoginPrincipal {
  1: required string realm,
  2: required string name
}

/**
 * A login: a session of Shiro with a user in it, and the ticket that its browser shows on
 * websockets. Key `login/<digest of the ticket>`. The ticket is a digest of the session's id, so that
 * neither can be derived from the log. Sessions without a user are no entries: only users may fill the
 * log.
 */
struct LoginEntry {
  /** Times are of the wall clock of the server that wrote them. */
  1: required i64 startMillis,
  2: required i64 lastAccessMillis,
  /** Idle time after which it ends; negative for never. */
  3: required i64 timeoutMillis,
  /** Where the browser is, as the server saw it that it logged in on. */
  4: optional string host,
  /** In Shiro's order: the first is the primary one. */
  5: required list<LoginPrincipal> principals,
  /** Attributes whose values are text. */
  6: required map<string, string> attributes,
  /** True when the session stays on its own server, so that only the ticket counts on others. */
  7: optional bool ticketOnly,
  /** True once a browser has shown the ticket on a websocket. */
  8: optional bool connected,
  /** The roles of the user, set only when no realm can look them up by a name. */
  9: optional list<string> roles
}

/** An API token. Key `token/<digest of the token>`; never changed. Needs format 6. */
struct TokenEntry {
  /** What its user has called it. */
  1: required string name,
  /** As in the login that created it. If that had objects, only the name, with an empty realm. */
  2: required list<LoginPrincipal> principals,
  3: required i64 createdMillis,
  4: required i64 expiresMillis,
  /** Names the last recovery of the cluster before the creation; empty if there was none. */
  5: required string recovery,
  /** False if the first principal of the login was an object, as with PAM. */
  6: required bool textPrincipal
}

/** Key `ticket/<user>`. No server writes it; each deletes what it finds. */
struct TicketEntry {
  1: required string id,
  2: required list<string> roles,
  3: required list<string> digests
}

/**
 * Which firings of a scheduled note were decided. Key `firing/<noteId>`; stands by itself, so that
 * what a server was about to run outlives its session. Each firing is named by its place in the
 * schedule. A server that was away may decide a later one before others can tell it of earlier
 * ones, so that no single number says it all.
 */
struct FiringEntry {
  /** Firings up to this one are too late to be decided any more. */
  1: required i64 lateMillis,
  /** Those after it that were decided, in ascending order. */
  2: required list<i64> decidedMillis,
  /** The firing that is being run, which is decided; absent when none is. */
  3: optional i64 runMillis,
  /** Who runs it, and under which session; set with runMillis. */
  4: optional string runner,
  5: optional string runnerSession,
  /** True from just before its first paragraph is given to an interpreter. */
  6: optional bool begun
}

/**
 * An interpreter setting, the same on every server. Key `setting/<id>`, tied to no session. The entry
 * of one that was removed stays, so that it does not come back from the file of a server that was
 * away. Key `helium/packages`: what stands in helium.json.
 */
struct SettingEntry {
  /**
   * As Zeppelin writes it into interpreter.json, without what each server has by itself: status,
   * error, the interpreters in it and how they are run. Absent when it was removed.
   */
  1: optional string json
}

/** A repository of dependencies. Key `repository/<id>`; otherwise as a setting. */
struct RepositoryEntry {
  /** As it is given to Zeppelin's REST. Absent when it was removed. */
  1: optional string json
}

/**
 * A session of Zeppelin's client API (`/api/session`). Key `client/<sessionId>`, tied to no session of
 * a server. The session id is also the id of its interpreter group.
 */
struct ClientSessionEntry {
  /** The note in which its statements run. */
  1: required string noteId,
  2: required string interpreter,
  /** A server has seen its interpreter process run. */
  3: optional bool ran
}

/** Refers to a segment: an immutable file with a part of a note, which servers send to each other. */
struct SegmentPointer {
  /** Log index of the claim under which the owner wrote it. */
  1: required i64 claim,
  /** Number of the segment within the claim, from 1. */
  2: required i64 number,
  /** Length of the file in bytes. */
  3: required i64 length,
  /** SHA-256 of the file. */
  4: required binary digest
}

/** Refers to the automatic versions of a note, and says enough to find those that must go. */
struct HistoryPointer {
  /** Their list, in the form of the list of revisions. */
  1: required SegmentPointer versions,
  2: required i32 count,
  /** About the disk space that they take in addition to the present text. */
  3: required i64 bytes,
  /** The times of the oldest version from before a change, and from the end of a run. */
  4: optional i64 oldestChangeMillis,
  5: optional i64 oldestRunMillis
}

/**
 * The content of a note that servers keep on their own disks. Key `content/<noteId>`. Each segment
 * names the older ones that it needs.
 */
struct ContentEntry {
  1: required SegmentPointer note,
  /** The list of revisions; absent while there are none. */
  2: optional SegmentPointer revisions,
  /** Turns the text of `note` into the present one, see Patch.java. Needs format 7. */
  3: optional binary patch,
  /** Absent while there are no automatic versions. Needs format 13. */
  4: optional HistoryPointer history
}

/** What a note had at its removal. Key `removed/<noteId>`. Needs format 13. */
struct RemovedEntry {
  1: required string path,
  2: required PermissionEntry permission,
  3: required ContentEntry content,
  4: required i64 removedMillis
}

/**
 * Where a note is in the tree. Key `path/<noteId>`. Until its first save, a new note has the key
 * `draft/<noteId>` instead, tied to the session of its owner.
 */
struct PathEntry {
  1: required string path
}

/**
 * The file of a note in a shared storage has not followed a move or the removal of the note. Key
 * `file/<noteId>`. The owner of the note deletes the entry when the file has followed. After a change
 * to own storage, the entry has the path for the import instead; no path if the note was removed.
 */
struct FileEntry {
  /** Former paths of the note. The file is at one of them, or at the present path. */
  1: required list<string> places
}

/**
 * The notes that servers keep on their own disks. Key `store/notes`. Each change makes the saves that
 * are under way ask the replicas again, so it must be rare.
 */
struct StoreEntry {
  /** Random id. A directory of notes with another id belongs to another cluster. */
  1: required string id,
  /** Servers that count when a note is saved: a majority of them must have it on disk. */
  2: required list<string> replicas,
  /** The replicas that will replace them. Until then, a save needs a majority of both. */
  3: optional list<string> nextReplicas,
  /**
   * The servers whose former storage is not imported yet, each with its number of notes and of
   * permissions for them, or -1 if it has not counted them. The server with the highest number is
   * next.
   */
  4: optional map<string, i32> toImport
}

/**
 * Marks a process that was started ahead of need, and that nobody has used. Key
 * `warm/<interpreterGroupId>`, with the epoch of the process.
 */
struct WarmEntry {
  /** Time from the last wish for the process until its expected use. */
  1: required i64 keepMillis,
  /** The mark is void if the process has another manager. */
  2: required string managerSession
}

/** A warm-up occupies a machine. Key `warm-up/<host>`, tied to the session of the warming server. */
struct WarmUpEntry {
  /** The group whose process may receive warm-up code; empty afterwards. */
  1: required string interpreterGroupId
}

/** A server accepts warm processes. Key `warm-offer/<serverId>`, tied to its session. */
struct WarmOfferEntry {
}

struct UsedInterpreter {
  1: required string settingId,
  2: required string className,
  /** Empty if the setting has the same session for all notes. */
  3: required string noteId
}

/** The interpreters that a user has used lately, the newest first. Key `last-used/<user>`. */
struct LastUsedEntry {
  1: required list<UsedInterpreter> interpreters
}

/**
 * Warns that an idle process will be stopped. Key `idle-notice/<interpreterGroupId>`, tied to the
 * session of its manager.
 */
struct IdleNoticeEntry {
  /** Of the process. */
  1: required i64 epoch,
  2: required string text,
  /** The user for whom the process was started. */
  3: required string firstUser,
  4: required set<string> noteIds,
  5: required set<string> userNames
}

/** When and why the last process of a group has ended. Key `process-end/<interpreterGroupId>`. */
struct ProcessEndEntry {
  /** Of the process. */
  1: required i64 epoch,
  2: required string text,
  /** The notes that have lost variables, and have had no result with the text. */
  3: required set<string> noteIds,
  /** True once any note has had the text. */
  4: required bool told
}

/** The notes and users of a running process. Key `process-users/<interpreterGroupId>`. */
struct ProcessUsersEntry {
  /** Of the process. */
  1: required i64 epoch,
  2: required set<string> noteIds,
  3: required set<string> userNames
}

/** The users as whom the paragraphs of a note run. Key `paragraph-users/<noteId>`. Needs format 6. */
struct ParagraphUsersEntry {
  /** Sorted. */
  1: required list<string> userNames
}

/**
 * Where the processes of a user, of a note or of all users may have left files. Key `home/<scope>`.
 * Needs format 6.
 */
struct HomeEntry {
  /** Hosts of server ids, in the order of their first run. */
  1: required list<string> machines
}

struct ChosenServer {
  /** Of the claim to start the process. */
  1: required i64 epoch,
  2: required string server
}

/** Where the processes that do not run yet are being started. */
struct ChosenServersEntry {
  1: required map<string, ChosenServer> byGroup
}

/** A schedule that is in force. Each of its later firings needs a decision in a FiringEntry. */
struct ScheduleEntry {
  /** In the syntax of Quartz. */
  1: required string cron,
  /** The id of the time zone in which the servers read the expression. */
  2: required string zone,
  /** By the clock of the schedules. */
  3: required i64 sinceMillis
}

/** The last purge of history. It names no note. */
struct PurgeEntry {}

/** The site had no notes of its own before its paragraphs were confined. */
struct NewSiteEntry {}

/** The cluster has had logins, and no administrator has given them up. */
struct HadLoginsEntry {}

/** The members that the leader has last recorded. */
struct MembersEntry {
  /** Their ids, sorted. */
  1: required list<string> servers
}

/** History that was deleted for lack of disk space. */
struct HistoryCutEntry {
  /** For people, such as "the automatic versions of 2 notes". */
  1: required string deleted
}

/** A user who is locked out. The key has the name. */
struct LockOutEntry {
  /** The epochs of the processes that the lock-out has stopped. Needs format 16. */
  1: optional list<i64> processes
}

/** The settings of a member that grant rights. */
struct RightSettingsEntry {
  /** By the key of the setting. */
  1: required map<string, string> settings
}

/** A message that the webhook has neither delivered nor given up. */
struct WebhookEntry {
  /** The JSON of the request. */
  1: required string body,
  /** The session of the server that sends it. If that is not open, any server may take over. */
  2: required string senderSession
}

/** Exactly one field is set; the key's prefix says which. */
union EntryValue {
  1: ServerEntry server,
  2: ProcessEntry process,
  3: NoteEntry note,
  4: LockEntry lock,
  5: PermissionEntry permission,
  8: CredentialEntry credential,
  9: LoginEntry login,
  10: TicketEntry ticket,
  11: FiringEntry firing,
  6: SettingEntry setting,
  7: RepositoryEntry repository,
  12: ClientSessionEntry clientSession,
  13: ContentEntry content,
  14: StoreEntry store,
  15: PathEntry path,
  16: FileEntry file,
  17: WarmEntry warm,
  18: WarmUpEntry warmUp,
  19: WarmOfferEntry warmOffer,
  20: LastUsedEntry lastUsed,
  21: IdleNoticeEntry idleNotice,
  22: ProcessEndEntry processEnd,
  23: ProcessUsersEntry processUsers,
  24: ParagraphUsersEntry paragraphUsers,
  25: HomeEntry home,
  27: TokenEntry token,
  36: RemovedEntry removed,
  30: ConfEntry conf,
  44: ChosenServersEntry chosenServers,
  45: ScheduleEntry schedule,
  46: WebhookEntry webhook,
  50: LockOutEntry lockOut,
  51: RightSettingsEntry rightSettings,
  60: PurgeEntry purge,
  61: HistoryCutEntry historyCut,
  70: NewSiteEntry newSite,
  71: MembersEntry members,
  72: HadLoginsEntry hadLogins
}

/** A value with its place in history. */
struct Entry {
  1: required string key,
  2: required EntryValue value,
  /** Log index of the last change of this key. */
  3: required i64 version,
  /** Log index at which the key came into being: the epoch of a claim. */
  4: required i64 epoch,
  /** Session whose end deletes this entry; absent when it stands by itself. */
  5: optional string session,
  /** The leader's wall clock when the last change was proposed, for people to read. */
  6: required i64 modifiedMillis
}

struct Session {
  1: required string id,
  /** Server id. A server has one session at a time: opening a new one ends the old. */
  2: required string owner,
  3: required i64 timeoutMillis,
  4: required i64 openedAt
}

struct PutCommand {
  1: required string key,
  2: required EntryValue value,
  3: optional string session
}

struct DeleteCommand {
  1: required string key
}

/** Without a value it deletes. Expected version 0 means: the key must be absent. */
struct CompareAndSetCommand {
  1: required string key,
  2: required i64 expectedVersion,
  3: optional EntryValue value,
  4: optional string session
}

struct OpenSessionCommand {
  1: required string id,
  2: required string owner,
  3: required i64 timeoutMillis
}

/** Ends a session and deletes all that is tied to it. */
struct ExpireSessionCommand {
  1: required string id,
  2: required string reason,
  /**
   * Raft term in which a leader decided that the server is dead. In a log entry of another term the
   * whole request is REFUSED: the next leader may have heard of the server since. Absent when the
   * server ends its own session.
   */
  3: optional i64 term
}

/** Reaches every server's listeners in the order of the log and leaves no state. */
struct PublishCommand {
  1: required string topic,
  2: required binary payload
}

/** Fails the whole batch unless the session is open: the fence of everything a server decides. */
struct RequireSessionCommand {
  1: required string id
}

/**
 * Fails the whole batch unless the entry has this version, and does not change it. Version 0 means: the
 * key must be absent.
 */
struct RequireEntryCommand {
  1: required string key,
  2: required i64 version
}

/**
 * From here on the log and snapshots may have what this format adds. Proposed by the leader when all
 * members understand it.
 */
struct RaiseFormatCommand {
  1: required i32 format,
  /** The leader's release of this module, which understands the format. */
  2: required string release
}

enum TreeStep {
  /** Gives a new note its path, for as long as the session lasts. */
  DRAFT = 1,
  /** The note is stored, so it stays in the tree. Does nothing if the note is no draft. */
  STORED = 2,
  /**
   * A storage has the note at the path, or lacks it if there is no path. Does nothing if the note was
   * changed since `version`. If the path is taken, the note gets its id appended.
   */
  FOUND = 3,
  MOVE_NOTE = 4,
  REMOVE_NOTE = 5,
  /** Merges the folders if the new path has notes. */
  MOVE_FOLDER = 6,
  REMOVE_FOLDER = 7
}

/** Changes the tree of notes. */
struct TreeCommand {
  1: required TreeStep step,
  /** Id of the note, or path of the folder. */
  2: required string subject,
  /** The new path. */
  3: optional string path,
  /** For DRAFT. */
  4: optional string session,
  /** For FOUND: version of the note's path; 0 if it has none. */
  5: optional i64 version,
  /** For folders: the user and roles that must own all notes. Absent if the user may change any note. */
  6: optional set<string> actor,
  /** For removals: the time on which the servers have agreed. Without it, the leader's clock counts. */
  7: optional i64 timeMillis
}

/** Exactly one field is set. */
union Command {
  1: PutCommand put,
  2: DeleteCommand remove,
  3: CompareAndSetCommand compareAndSet,
  4: OpenSessionCommand openSession,
  5: ExpireSessionCommand expireSession,
  6: PublishCommand publish,
  7: RequireSessionCommand requireSession,
  8: RaiseFormatCommand raiseFormat,
  9: RequireEntryCommand requireEntry,
  10: TreeCommand tree
}

/** Makes a retried request apply once: results are kept in the replicated state under this id. */
struct RequestId {
  /** A random id of the proposing client's lifetime. */
  1: required string client,
  2: required i64 sequence,
  /** Every sequence below this one is answered: its result may be forgotten. */
  3: required i64 answeredBelow
}

/** All commands apply, or none. */
struct Request {
  1: required RequestId id,
  2: required list<Command> commands
}

/** What a server sends to the leader: one request, or some that may share a log entry. */
struct Requests {
  1: required list<Request> requests,
  /**
   * The highest format that the server understands. The leader refuses a server that understands less
   * than the log has.
   */
  2: optional i32 format = 1
}

/** What is in the Raft log: the request with what only the leader may decide. */
struct LogRecord {
  1: required Request request,
  2: required i64 leaderTimeMillis,
  /**
   * More requests of the same client, each of which applies or fails by itself, in this order. They
   * have the index of this entry in common, so no two may touch one key: its version would not tell
   * their changes apart. Nor may they touch sessions.
   */
  3: optional list<Request> others
}

enum ResultCode {
  OK = 1,
  /** A compare-and-set or a required entry found another version. */
  CONFLICT = 2,
  /** The session is not open. */
  NO_SESSION = 3,
  /** Malformed: unknown kind, key and value that do not fit, over a limit. */
  REFUSED = 4
}

/** Why a TreeCommand was refused. */
enum TreeRefusal {
  /** The message is the path that another note has. */
  PATH_TAKEN = 1,
  NOT_FOUND = 2,
  /** The message is the number of notes that the actor does not own. */
  NOT_OWNER = 3
}

struct Result {
  1: required ResultCode code,
  /** Log index at which the request was applied. */
  2: required i64 index,
  /** For CONFLICT: position of the command that failed, and what stands there (absent: nothing). */
  3: optional i32 failedCommand,
  4: optional Entry current,
  5: optional string message,
  6: optional TreeRefusal refusal,
  /** After a removal of notes: the sessions that owned them. */
  7: optional list<string> owners
}

/** What the leader answers to requests, in their order. */
struct Results {
  1: required list<Result> results
}

/** A question to the leader itself, answered by what it registered under `topic`. */
struct LeaderQuery {
  1: required string topic,
  2: required binary payload,
  /** Asks how far the log is committed and nothing else; topic and payload mean nothing. */
  3: optional bool readIndex,
  /** The server that asks; set together with its term. */
  4: optional string asker,
  /**
   * Its term when the question was made, which is after the read began for which it asks. With it the
   * asker answers, if it votes, what the leader would ask it to find out whether it still leads.
   */
  5: optional i64 askersTerm,
  /**
   * Up to where it has applied the log: if more is committed, and the asker has that on its disk, the
   * leader tells it so at once.
   */
  6: optional i64 askersIndex,
  /** The asker is in no hurry: the leader may answer it together with others. */
  7: optional bool patient,
  /** Up to where the asker has the log on its disk. */
  8: optional i64 askersStored
}

/** One of the first three is set, unless only the last was asked for. */
struct LeaderAnswer {
  1: optional binary payload,
  /** Why the leader could not answer. */
  2: optional string error,
  /** Whoever was asked does not lead: ask again elsewhere. */
  3: optional bool notLeader,
  /** Everything that was committed before the question is up to there in the log. */
  4: optional i64 readIndex
}

/** What a server answers to a leader that wants to know whether it still leads. */
struct TermAnswer {
  1: required i64 term
}

/** The requests that the log has from one Raft term. See Lineage.java. */
struct Life {
  1: required string token,
  2: required i64 term,
  /** Log indexes of its first and its last request. */
  3: required i64 firstIndex,
  4: required i64 lastIndex
}

/** The head of a snapshot file; entries follow in key order, then sessions, then clients. */
struct SnapshotHeader {
  /** The format of the state, which a server has to understand to read the rest. */
  1: required i32 format,
  2: required i64 term,
  3: required i64 index,
  4: required i32 entries,
  5: required i32 sessions,
  6: required i32 clients,
  /** A release of this module that understands the format. */
  7: optional string release,
  /** The oldest first. Needs format 12. */
  8: optional list<Life> lives
}

/** Remembered results of one proposing client. */
struct ClientResults {
  1: required string client,
  2: required i64 answeredBelow,
  3: required map<i64, Result> results,
  4: required i64 lastIndex
}
