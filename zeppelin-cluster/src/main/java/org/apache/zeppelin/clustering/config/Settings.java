// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one declaration of each setting: key, scope, type with unit and range, default and text.
 * {@code docs/settings.md} and {@code conf/zeppelin-cluster-site.xml} are generated from it by
 * {@code SettingsDocumentedTest}.
 */
public final class Settings {

  private static final Section COMMON = new Section("Common settings");
  private static final Section SERVERS = new Section("Servers");
  private static final Section SECURITY = new Section("Security");
  private static final Section PLACEMENT = new Section("Placement of interpreter processes");
  private static final Section IDLE = new Section("Idle and warm interpreter processes");
  private static final Section NOTES = new Section("Notes and backups");
  private static final Section MIRROR = new Section("Git mirror");
  private static final Section RUNS = new Section("Schedules, runs and the webhook");
  private static final Section STOPS = new Section("Draining and stopping a server");
  private static final Section TIMEOUTS = new Section("Timeouts and intervals");
  private static final Section LOGINS = new Section("Logins");
  private static final Section LIMITS = new Section("Limits");
  private static final Section PROPERTIES = new Section("Properties of an interpreter");

  static final List<Section> SECTIONS =
      List.of(
          COMMON,
          SERVERS,
          SECURITY,
          PLACEMENT,
          IDLE,
          NOTES,
          MIRROR,
          RUNS,
          STOPS,
          TIMEOUTS,
          LOGINS,
          LIMITS,
          PROPERTIES);

  public static final Setting<List<String>> ADDR =
      COMMON
          .perServer("zeppelin.cluster.addr", Types.SERVERS, "")
          .text(
              "The servers of the cluster: host:port,host:port,... Each port is the Raft"
                  + " port, on which the server replicates the metadata. A cluster of three"
                  + " servers works while one is down, one of five while two are down. This"
                  + " setting determines only the first members of the cluster. To add or remove"
                  + " servers later, see docs/operations.md. On a new server, list this server and"
                  + " at least one member.");

  public static final Setting<Optional<Path>> SECRET_FILE =
      COMMON
          .perServer("zeppelin.cluster.secret.file", Types.PATH.optional(), "")
          .text(
              "File with a secret that all servers share, relative to Zeppelin's home. With"
                  + " it, servers encrypt their connections and accept only servers that have it."
                  + " The secret must have at least 20 characters: create it with 'openssl rand"
                  + " -base64 32'. Only Zeppelin's user and group may have access to the file.");

  public static final Setting<Path> DIR =
      COMMON
          .perServer("zeppelin.cluster.dir", Types.PATH, "cluster")
          .text(
              "The directory of the replicated metadata, and"
                  + " of all notes and their revisions. A relative path starts at"
                  + " Zeppelin's home. Do not delete it. docs/backup.md describes backup and"
                  + " restore.");

  public static final Setting<String> NOTES_STORAGE =
      COMMON
          .same("zeppelin.cluster.notes.storage", Types.oneOf("auto", "own", "shared"), "auto")
          .text(
              "\"own\" lets a cluster of an earlier release move its notes from a shared storage to"
                  + " the disks of the servers. That cannot be undone. Other clusters need no"
                  + " value. \"shared\" is refused.");

  public static final Setting<Optional<Path>> BACKUP_DIR =
      COMMON
          .perServer("zeppelin.cluster.backup.dir", Types.PATH.optional(), "")
          .text(
              "The directory to which this server writes scheduled backups, relative to"
                  + " Zeppelin's home. Use another disk. If empty, they go to the folder backups in"
                  + " zeppelin.cluster.dir, and take at most half of the room on that disk.");

  public static final Setting<String> ADMIN_ROLE =
      COMMON
          .same("zeppelin.cluster.admin.role", Types.NAME, "admin")
          .text(
              "Role of the users who may view and change the cluster with /api/cluster."
                  + " Other users see only the open notes that they may read, and their own"
                  + " processes. If Zeppelin has no logins, everybody may do everything.");

  public static final Setting<Long> IDLE_TIMEOUT_MS =
      COMMON
          .overridable("zeppelin.cluster.idle.timeout.ms", Types.millis(0), "0")
          .text(
              "An interpreter process is stopped after this time without use, and its"
                  + " variables are lost. 0: never.");

  public static final Setting<Integer> PLACEMENT_USER_MEMORY_MB =
      COMMON
          .same("zeppelin.cluster.placement.user.memory.mb", Types.MEGABYTES, "0")
          .text(
              "Maximum memory of all interpreter processes that were started for one user,"
                  + " including starts under way. A process counts with its measured or its"
                  + " expected memory, whichever is higher (docs/interpreters.md). A start beyond"
                  + " the limit fails, unless it is the user's only process. 0: no limit.");

  public static final Setting<Boolean> WARM =
      COMMON
          .overridable("zeppelin.cluster.warm", Types.FLAG, "true")
          .text(
              "Whether interpreters are started before they are needed. false on any server"
                  + " switches this off for the whole cluster. An interpreter property of the same"
                  + " name selects whether that interpreter is warmed.");

  public static final Setting<Integer> CRON_RUNS_MAX =
      COMMON
          .perServer("zeppelin.cluster.cron.runs.max", Types.count(1), "10")
          .text(
              "How many scheduled runs this server executes at a time. Further ones wait"
                  + " for their turn, without a time limit. Runs that it continues or starts again"
                  + " do not count. Each run starts its own interpreter processes. Choose a number"
                  + " for which the servers have room: a start fails after"
                  + " zeppelin.cluster.placement.wait.ms without room, or after"
                  + " zeppelin.interpreter.connect.timeout on an overloaded machine.");

  public static final Setting<Optional<Path>> RUNS_WEBHOOK_URL_FILE =
      COMMON
          .perServer("zeppelin.cluster.runs.webhook.url.file", Types.URL_FILE.optional(), "")
          .text(
              "File with the URL to which ended runs of notes are posted as JSON, relative"
                  + " to Zeppelin's home. The URL can hold a secret. Set it on all servers; they"
                  + " read it at their start. Empty: no webhook.");

  public static final Setting<String> MIRROR_URL =
      COMMON
          .same("zeppelin.cluster.mirror.url", Types.GIT_URL, "")
          .text(
              "Git remote to which one server pushes all notes and revisions. Its readers"
                  + " see private notes, too. The URL must not contain a login: see"
                  + " zeppelin.cluster.mirror.password.file. If empty, there is no mirror.");

  public static final Setting<String> SERVER =
      SERVERS
          .perServer("zeppelin.cluster.server", Types.SERVER, "")
          .text(
              "The entry of this server in zeppelin.cluster.addr. Empty: the entry with an"
                  + " address of this machine. Required if several servers run on one machine.");

  public static final Setting<Optional<Path>> MEMBERS_FILE =
      SERVERS
          .perServer("zeppelin.cluster.members.file", Types.PATH.optional(), "")
          .text(
              "File with all servers that the cluster should have, one host:port in a line,"
                  + " as in the Helm chart. Replace it in one step. The leader adds listed servers"
                  + " when they run, and removes the others when they are drained or down. A new"
                  + " cluster forms only if no listed server has data. A listed server that was"
                  + " removed renames its zeppelin.cluster.dir and exits; at its next start, it"
                  + " joins as a new one. With this file, zeppelin.cluster.server can be missing"
                  + " in zeppelin.cluster.addr; such a server never forms a cluster.");

  public static final Setting<String> BIND =
      SERVERS
          .perServer("zeppelin.cluster.bind", Types.HOST, "")
          .text(
              "The address on which the Raft port and the service port listen. Empty: the"
                  + " host of this server in zeppelin.cluster.addr. If /etc/hosts gives this name"
                  + " a loopback address, ports with TLS listen on all addresses, unless the other"
                  + " servers are on loopback too.");

  public static final Setting<Integer> SERVICE_PORT =
      SERVERS
          .perServer("zeppelin.cluster.service.port", Types.PORT, "0")
          .text("The service port, for calls between servers. 0: the Raft port plus 1000.");

  public static final Setting<String> NAME =
      SERVERS
          .same("zeppelin.cluster.name", Types.VERBATIM, "zeppelin")
          .text(
              "Name of the cluster. Servers reject messages from a cluster with another"
                  + " name.");

  public static final Setting<Set<String>> LABELS =
      SERVERS
          .perServer("zeppelin.cluster.labels", Types.LABELS, "")
          .text(
              "Labels of this server, separated by commas. An interpreter can require"
                  + " labels with its property zeppelin.cluster.placement.labels.");

  public static final Setting<Double> WEIGHT =
      SERVERS
          .perServer("zeppelin.cluster.weight", Types.SHARE, "1")
          .text(
              "Relative share of the interpreter processes that this server gets. A server"
                  + " with 2.0 gets about twice as many as one with 1.0.");

  public static final Setting<Integer> PROCESSES_MAX =
      SERVERS
          .perServer("zeppelin.cluster.processes.max", Types.count(0), "0")
          .text(
              "Maximum number of interpreter processes that this server manages. 0:"
                  + " zeppelin.cluster.placement.max applies.");

  public static final Setting<Optional<Path>> TLS_CERTIFICATE =
      SECURITY
          .perServer("zeppelin.cluster.tls.certificate", Types.PATH.optional(), "")
          .text(
              "PEM file with the certificate of this server, followed by intermediate"
                  + " certificates. The subjectAltName must contain the host of this server in"
                  + " zeppelin.cluster.addr.");

  public static final Setting<Optional<Path>> TLS_KEY =
      SECURITY
          .perServer("zeppelin.cluster.tls.key", Types.PATH.optional(), "")
          .text(
              "PEM file with the private key of the certificate. Supported formats: PKCS#8,"
                  + " also encrypted, and unencrypted PKCS#1 or SEC 1. Only Zeppelin's user and"
                  + " group may have access to the file.");

  public static final Setting<Optional<Path>> TLS_AUTHORITY =
      SECURITY
          .perServer("zeppelin.cluster.tls.authority", Types.PATH.optional(), "")
          .text(
              "PEM file with the certificates of the authorities that certify the servers"
                  + " of this cluster.");

  public static final Setting<Optional<Path>> TLS_KEYSTORE =
      SECURITY
          .perServer("zeppelin.cluster.tls.keystore", Types.PATH.optional(), "")
          .text(
              "Java key store (PKCS#12 or JKS) with the private key and the certificate of"
                  + " this server, instead of the PEM files. Only Zeppelin's user and group may"
                  + " have access to the file.");

  public static final Setting<Optional<Path>> TLS_TRUSTSTORE =
      SECURITY
          .perServer("zeppelin.cluster.tls.truststore", Types.PATH.optional(), "")
          .text(
              "Java key store with the certificates of the authorities, for use with"
                  + " zeppelin.cluster.tls.keystore.");

  public static final Setting<Optional<Path>> TLS_PASSWORD_FILE =
      SECURITY
          .perServer("zeppelin.cluster.tls.password.file", Types.PATH.optional(), "")
          .text(
              "File with the password of both key stores, or of the encrypted PEM key. Only"
                  + " Zeppelin's user and group may have access to the file.");

  public static final Setting<Long> TLS_RELOAD_MS =
      SECURITY
          .perServer("zeppelin.cluster.tls.reload.ms", Types.millis(100), "10s")
          .text(
              "Interval at which a server checks whether the files with its secret, keys"
                  + " and certificates have changed. New connections use the new content.");

  public static final Setting<Boolean> INSECURE =
      SECURITY
          .perServer("zeppelin.cluster.insecure", Types.FLAG, "false")
          .text(
              "true: the server starts without a secret or certificates even if other"
                  + " machines can reach its ports. Everybody who can reach these ports can then"
                  + " run code on the server.");

  public static final Setting<Boolean> ANONYMOUS =
      SECURITY
          .perServer("zeppelin.cluster.anonymous", Types.FLAG, "false")
          .text(
              "true: the server serves users without conf/shiro.ini although the cluster had logins."
                  + " Once all servers do, everybody can read all notes and run code.");

  public static final Setting<Boolean> INTERPRETER_CONFINE =
      SECURITY
          .overridable("zeppelin.cluster.interpreter.confine", Types.FLAG, "true")
          .text(
              "With logins: whether interpreter processes are kept from the notes, secrets and"
                  + " programs of their server. If false, each user can read and change them. An"
                  + " interpreter property of the same name overrides this; %conf cannot.");

  public static final Setting<FolderList> INTERPRETER_HOME =
      SECURITY
          .same("zeppelin.cluster.interpreter.home", Types.HOME, FolderList.UNDECIDED)
          .text(
              "The home of confined paragraphs. Without a shared folder, it is their working"
                  + " directory too. If empty or none, it is paragraphs/home in the home of the"
                  + " server's account. A site that had notes before its paragraphs were confined"
                  + " must set this and zeppelin.cluster.interpreter.folders.");

  public static final Setting<FolderList> INTERPRETER_FOLDERS =
      SECURITY
          .same("zeppelin.cluster.interpreter.folders", Types.FOLDERS, FolderList.UNDECIDED)
          .text(
              "The further folders that confined paragraphs reach, such as /data,/reference:ro."
                  + " With :ro, a folder is read-only. Name top folders: a program cannot remove"
                  + " an open folder itself. If empty or none, there are no further folders.");

  public static final Setting<Boolean> INTERPRETER_CONF_ENVIRONMENT =
      SECURITY
          .same("zeppelin.cluster.interpreter.conf.environment", Types.FLAG, "true")
          .text(
              "Whether %conf paragraphs may set environment variables, such as SPARK_HOME,"
                  + " and zeppelin.interpreter.launcher. With these, a user can run any program in"
                  + " place of the interpreter. If false, this server refuses to start such a"
                  + " process.");

  public static final Setting<String> INTERPRETER_TLS =
      SECURITY
          .same(
              "zeppelin.cluster.interpreter.tls", Types.oneOf("prefer", "require", "off"), "prefer")
          .text(
              "How servers with a secret or certificates call interpreter processes on"
                  + " other machines. prefer: over TLS, through a server on the machine of the"
                  + " process; in clear text while no server runs there. require: never in clear"
                  + " text; a call waits up to 1 min for a server on that machine, then fails."
                  + " off: always in clear text, as in plain Zeppelin.");

  public static final Setting<Integer> INTERPRETER_TUNNELS_MAX =
      SECURITY
          .perServer("zeppelin.cluster.interpreter.tunnels.max", Types.count(1), "512")
          .text(
              "Maximum number of connections to interpreter processes on this machine that"
                  + " a server forwards for other servers. Each connection needs two threads. A"
                  + " running paragraph needs one or two connections.");

  public static final Setting<String> PLACEMENT_POLICY =
      PLACEMENT
          .overridable(
              "zeppelin.cluster.placement.policy",
              Types.oneOf("together", "least-loaded", "spread", "pack", "local-first"),
              "together")
          .text(
              "together: a process starts at its home, the machine that has the files of"
                  + " its user or note; new work on the machine with the lowest load. See"
                  + " \"zeppelin-cluster homes\". least-loaded: the server with the lowest load."
                  + " spread: the server with the fewest processes. pack: the server with the"
                  + " highest load that is below its limits. local-first: the server that needs"
                  + " the process, then the one with the lowest load. Only with together do runs"
                  + " that nobody watches wait for their home. An interpreter property of the same"
                  + " name overrides this; %conf cannot.");

  public static final Setting<Optional<Path>> WORKING_DIR =
      PLACEMENT
          .same("zeppelin.cluster.interpreter.working.dir", Types.ABSOLUTE_PATH.optional(), "")
          .text(
              "A folder that all machines share, such as a mount of NFS. It becomes the working"
                  + " directory of interpreter processes, so relative paths name the same files"
                  + " on each machine. A server that does not have this folder starts no process"
                  + " that uses files. If empty, each machine has its own working directory.");

  public static final Setting<Double> PLACEMENT_WEIGHT_CPU =
      PLACEMENT
          .same("zeppelin.cluster.placement.weight.cpu", Types.WEIGHT, "1")
          .text(
              "Weight of the CPU usage (0 to 1) in the load of a server. All policies"
                  + " except spread use the load.");

  public static final Setting<Double> PLACEMENT_WEIGHT_MEMORY =
      PLACEMENT
          .same("zeppelin.cluster.placement.weight.memory", Types.WEIGHT, "1")
          .text("Weight of the memory usage (0 to 1) in the load of a server.");

  public static final Setting<Double> PLACEMENT_WEIGHT_PROCESSES =
      PLACEMENT
          .same("zeppelin.cluster.placement.weight.processes", Types.WEIGHT, "1")
          .text(
              "Weight of the number of interpreter processes per core in the load of a"
                  + " server.");

  public static final Setting<Optional<Double>> PLACEMENT_THRESHOLD_CPU =
      PLACEMENT
          .same("zeppelin.cluster.placement.threshold.cpu", Types.THRESHOLD.optional(), "")
          .text(
              "CPU usage, 0 to 1, above which no process starts on a server. 1: no limit."
                  + " If all servers are above it, the start waits, and the paragraph shows the"
                  + " reason. Empty: no limit, except 0.9 for warm processes.");

  public static final Setting<Double> PLACEMENT_THRESHOLD_MEMORY =
      PLACEMENT
          .same("zeppelin.cluster.placement.threshold.memory", Types.THRESHOLD, "0.95")
          .text(
              "Memory usage, 0 to 1, above which no process starts on a server. 1: no" + " limit.");

  public static final Setting<Double> PLACEMENT_THRESHOLD_TOGETHER =
      PLACEMENT
          .same("zeppelin.cluster.placement.threshold.together", Types.THRESHOLD, "1")
          .text(
              "For the policy together: CPU and memory usage, 0 to 1, above which a process"
                  + " starts away from its home, or waits if nobody watches its run. 1: only the two thresholds above apply.");

  public static final Setting<Integer> PLACEMENT_MAX =
      PLACEMENT
          .same("zeppelin.cluster.placement.max", Types.count(0), "0")
          .text(
              "Maximum number of interpreter processes on a server without"
                  + " zeppelin.cluster.processes.max. 0: no limit.");

  public static final Setting<Integer> PLACEMENT_USER_MAX =
      PLACEMENT
          .same("zeppelin.cluster.placement.user.max", Types.count(0), "0")
          .text(
              "Maximum number of interpreter processes in the cluster that were started for"
                  + " one user. 0: no limit.");

  public static final Setting<Integer> PLACEMENT_USER_SERVER_MAX =
      PLACEMENT
          .same("zeppelin.cluster.placement.user.server.max", Types.count(0), "0")
          .text(
              "Maximum number of interpreter processes on each server that were started for"
                  + " one user. 0: no limit.");

  public static final Setting<Long> PLACEMENT_WAIT_MS =
      PLACEMENT
          .same("zeppelin.cluster.placement.wait.ms", Types.millis(0), "10min")
          .text(
              "How long a start waits for a server with free capacity, and a run that nobody"
                  + " watches for its home, before it fails.");

  public static final Setting<Long> PLACEMENT_RECHECK_MS =
      PLACEMENT
          .perServer("zeppelin.cluster.placement.recheck.ms", Types.millis(10), "1s")
          .text("Interval at which a waiting start checks the servers again.");

  public static final Setting<Integer> MEMORY_RESERVE_MB =
      PLACEMENT
          .perServer("zeppelin.cluster.memory.reserve.mb", Types.MEGABYTES, "256MB")
          .text(
              "Memory that interpreter processes must leave free on the machine or in the"
                  + " container; at most a tenth of its memory. The server kills the process that"
                  + " grows into this reserve (docs/interpreters.md). 0: only the kernel kills when"
                  + " memory runs out.");

  public static final Setting<Integer> IDLE_CPU_PERCENT =
      IDLE.same("zeppelin.cluster.idle.cpu.percent", Types.PERCENT, "10")
          .text(
              "An interpreter process is not idle while it and its children steadily use"
                  + " this percentage of one core. 0: processor use does not count.");

  public static final Setting<Long> IDLE_EVICT_MS =
      IDLE.overridable("zeppelin.cluster.idle.evict.ms", Types.millis(0), "0")
          .text(
              "After this time without use, an interpreter process may be stopped for a"
                  + " start that waits for memory. 0: never.");

  public static final Setting<Long> IDLE_WARM_TIMEOUT_MS =
      IDLE.overridable("zeppelin.cluster.idle.warm.timeout.ms", Types.millis(0), "10min")
          .text(
              "A warm process that nobody has used is stopped after this time, counted from"
                  + " the time for which it was started. 0: never.");

  public static final Setting<Long> IDLE_NOTICE_MS =
      IDLE.same("zeppelin.cluster.idle.notice.ms", Types.millis(0), "15min")
          .text(
              "Users get a notice in their notes this long before an idle process may be"
                  + " stopped, but not before half of the limit has passed.");

  public static final Setting<Long> IDLE_CHECK_MS =
      IDLE.perServer("zeppelin.cluster.idle.check.ms", Types.millis(100), "5s")
          .text("Time between two checks of idle processes.");

  public static final Setting<Double> WARM_MEMORY_FRACTION =
      IDLE.same("zeppelin.cluster.warm.memory.fraction", Types.FRACTION, "0.25")
          .text(
              "Part of a machine's memory, from 0 to 1, that unused warm processes may" + " have.");

  public static final Setting<Long> WARM_LEAD_MS =
      IDLE.same("zeppelin.cluster.warm.lead.ms", Types.millis(0), "90s")
          .text("How long before a scheduled run its processes are warmed. 0: never.");

  public static final Setting<Long> WARM_TIMEOUT_MS =
      IDLE.same("zeppelin.cluster.warm.timeout.ms", Types.millis(1_000), "5min")
          .text(
              "How long a warm process may take to open its interpreters and run its"
                  + " warm-up code. Then it is ended.");

  public static final Setting<Integer> NOTES_MAX =
      NOTES
          .same("zeppelin.cluster.notes.max", Types.count(1), "150000")
          .text(
              "Maximum number of notes, including the trash. At this limit, users cannot"
                  + " add notes. Notes that a storage already has are always taken over. Raise the"
                  + " heap with this limit.");

  public static final Setting<Long> NOTE_MAX_BYTES =
      NOTES
          .same("zeppelin.cluster.note.max.bytes", Types.bytes(0), "0")
          .text(
              "Size of a note as JSON beyond which results and imports are refused. Typed text"
                  + " is always saved. 0 means a sixth of the smallest heap of a server, which is"
                  + " also the highest limit.");

  public static final Setting<Integer> IMPORT_MAX_BYTES =
      NOTES
          .same("zeppelin.cluster.import.max.bytes", Types.intBytes(1), "32MB")
          .text(
              "Size of the largest file that the command \"import\" accepts. The server"
                  + " holds several copies of the file in memory, so raise the heap with this"
                  + " limit.");

  public static final Setting<Boolean> PAGE_FAILOVER =
      NOTES
          .same("zeppelin.cluster.page.failover", Types.FLAG, "true")
          .text(
              "Whether a script in Zeppelin's pages keeps typed text and moves the page to"
                  + " another server after a failure. With false, a page loads its note again when"
                  + " a server stops, and loses the text that it has not sent.");

  public static final Setting<Long> PAGE_BACKLOG_MAX_BYTES =
      NOTES
          .perServer("zeppelin.cluster.page.backlog.max.bytes", Types.bytes(65_536), "32MB")
          .text(
              "Size of the messages that may wait for one page, besides the largest one. Beyond"
                  + " it, the server closes a connection that is more than 5 s behind. The page"
                  + " connects again and catches up.");

  public static final Setting<Long> NOTE_IDLE_MS =
      NOTES
          .same("zeppelin.cluster.note.idle.ms", Types.millis(1_000), "5min")
          .text(
              "How long a server keeps a note open that no browser shows, no request uses, and in"
                  + " which nothing runs. Then another server can open it.");

  public static final Setting<Long> NOTE_MOVE_MS =
      NOTES
          .same("zeppelin.cluster.note.move.ms", Types.millis(0), "10s")
          .text(
              "How long only one browser tab must use a note before the server of that tab takes"
                  + " the note over. This saves the forwarding of its messages. With 0, the note"
                  + " stays on its owning server.");

  public static final Setting<Long> NOTE_IDLE_MAX_BYTES =
      NOTES
          .perServer("zeppelin.cluster.note.idle.max.bytes", Types.bytes(0), "64MB")
          .text(
              "Maximum estimated memory of the unused notes that one server keeps open. Beyond"
                  + " it, the server closes the least recently used ones at once.");

  public static final Setting<Optional<Path>> NOTES_COPY_DIR =
      NOTES
          .perServer("zeppelin.cluster.notes.copy.dir", Types.PATH.optional(), "notebook-copy")
          .text(
              "Directory in which a server keeps all"
                  + " notes as plain files, relative to zeppelin.cluster.dir. A Zeppelin"
                  + " without this module can use it as its zeppelin.notebook.dir. If empty, there"
                  + " are none. Zeppelin ignores an empty value in zeppelin-site.xml, so set"
                  + " that with install.sh.");

  public static final Setting<Long> NOTES_FORMER_CHECK_MS =
      NOTES
          .perServer("zeppelin.cluster.notes.former.check.ms", Types.millis(100), "1min")
          .text(
              "Time between two searches for new or changed files in zeppelin.notebook.dir"
                  + " after its import, or in the copy in a remote storage, for each 1,000 files.");

  public static final Setting<String> NOTES_REMOTE_COPY =
      NOTES
          .same("zeppelin.cluster.notes.remote.copy", Types.oneOf("auto", "true", "false"), "auto")
          .text(
              "Whether the cluster keeps a copy of the notes in zeppelin.notebook.storage: in S3, in"
                  + " HDFS, or in a directory that all servers mount. \"auto\": yes, in a remote"
                  + " storage and in a directory that a cluster has shared, unless the cluster has"
                  + " imported its notes without this copy. OSS, Azure, GitHub and several"
                  + " storages need another value, or a mirror.");

  public static final Setting<Long> NOTES_OWNER_LEASE_MS =
      NOTES
          .same("zeppelin.cluster.notes.owner.lease.ms", Types.millis(1_000), "1min")
          .text(
              "If this cluster ends without a stop, it or a new cluster on its copy in"
                  + " zeppelin.notebook.storage waits for this time before it writes there.");

  public static final Setting<Long> NOTES_FREE_MIN_BYTES =
      NOTES
          .perServer("zeppelin.cluster.notes.free.min.bytes", Types.bytes(0), "1GB")
          .text(
              "Free disk space that is reserved for the metadata of the cluster. With less"
                  + " free space, a server stores no notes.");

  public static final Setting<Long> HISTORY_CHANGES_MS =
      NOTES
          .same("zeppelin.cluster.history.changes.ms", Types.millis(0), "30d")
          .text(
              "How long the cluster keeps the automatic versions from before changes of a note."
                  + " 0: it keeps none.");

  public static final Setting<Long> HISTORY_RUNS_MS =
      NOTES
          .same("zeppelin.cluster.history.runs.ms", Types.millis(0), "30d")
          .text(
              "How long the cluster keeps a note as a run by a schedule or by REST has left it."
                  + " 0: it keeps no such versions.");

  public static final Setting<Long> HISTORY_REMOVED_MS =
      NOTES
          .same("zeppelin.cluster.history.removed.ms", Types.millis(0), "30d")
          .text(
              "How long the owners of a removed note can bring it back."
                  + " 0: a removal is final.");

  public static final Setting<Long> HISTORY_NOTE_MAX_BYTES =
      NOTES
          .same("zeppelin.cluster.history.note.max.bytes", Types.bytes(0), "64MB")
          .text(
              "Disk space for the automatic versions of one note, on each server. Older versions"
                  + " make room, but the newest one stays. 0: the cluster keeps no automatic versions.");

  public static final Setting<Long> BACKUP_INTERVAL_MS =
      NOTES
          .perServer("zeppelin.cluster.backup.interval.ms", Types.millis(0), "1d")
          .text("Time between scheduled backups, at least 1s. 0: this server writes none.");

  public static final Setting<Integer> BACKUP_KEPT =
      NOTES
          .perServer("zeppelin.cluster.backup.kept", Types.count(2), "2")
          .text(
              "Number of scheduled backups that are kept. Each backup replaces the oldest"
                  + " one, but never the last good one.");

  public static final Setting<String> MIRROR_BRANCH =
      MIRROR
          .same("zeppelin.cluster.mirror.branch", Types.TEXT, "zeppelin-cluster")
          .text("Branch of the mirror. The mirror replaces or removes all its .zpln files.");

  public static final Setting<String> MIRROR_USER =
      MIRROR
          .perServer("zeppelin.cluster.mirror.user", Types.TEXT, "git")
          .text("User name for the remote of the mirror.");

  public static final Setting<String> MIRROR_EMAIL =
      MIRROR
          .same("zeppelin.cluster.mirror.email", Types.TEXT, "zeppelin@cluster.invalid")
          .text(
              "Email address of the mirror's committer, and of authors whose user name is"
                  + " not an address. If the Git host checks addresses, use that of the account"
                  + " that pushes.");

  public static final Setting<Optional<Path>> MIRROR_PASSWORD_FILE =
      MIRROR
          .perServer("zeppelin.cluster.mirror.password.file", Types.PATH.optional(), "")
          .text(
              "File with the password or token for the remote of the mirror, relative to"
                  + " Zeppelin's home. It is read for each connection.");

  public static final Setting<Optional<Path>> MIRROR_SSH_CONFIG_FILE =
      MIRROR
          .perServer("zeppelin.cluster.mirror.ssh.config.file", Types.PATH.optional(), "")
          .text(
              "Configuration of the program ssh for an SSH remote of the mirror, relative"
                  + " to Zeppelin's home. If empty, ssh uses ~/.ssh of Zeppelin's user.");

  public static final Setting<Long> MIRROR_INTERVAL_MS =
      MIRROR
          .same("zeppelin.cluster.mirror.interval.ms", Types.millis(100), "1min")
          .text("Time between two pushes to the mirror.");

  public static final Setting<Long> MIRROR_TIMEOUT_MS =
      MIRROR
          .perServer("zeppelin.cluster.mirror.timeout.ms", Types.millis(1_000), "1min")
          .text("A push fails if the remote is silent for this time.");

  public static final Setting<Long> CRON_WAIT_MS =
      RUNS.same("zeppelin.cluster.cron.wait.ms", Types.millis(100), "2s")
          .text(
              "How long the other servers wait until the owning server of a scheduled note runs"
                  + " it. Then they ask that server to run it.");

  public static final Setting<Set<String>> RUNS_WEBHOOK_OUTCOMES =
      RUNS.same(
              "zeppelin.cluster.runs.webhook.outcomes",
              Types.someOf(
                  "cancelled", "failed", "missed", "overdue", "skipped", "succeeded", "waiting"),
              "failed,missed,overdue,waiting")
          .text(
              "The webhook reports runs with these outcomes: succeeded, failed, cancelled,"
                  + " skipped, missed. With overdue and waiting, it also reports late runs before"
                  + " their end.");

  public static final Setting<Set<String>> RUNS_WEBHOOK_TRIGGERS =
      RUNS.same(
              "zeppelin.cluster.runs.webhook.triggers",
              Types.someOf("browser", "cluster", "paragraph", "rest", "schedule"),
              "schedule,rest,cluster")
          .text(
              "The webhook reports runs that were started in these ways: schedule, rest,"
                  + " browser, paragraph (z.runNote), cluster (/api/cluster/runs, the page and the"
                  + " command).");

  public static final Setting<String> RUNS_WEBHOOK_LINK_URL =
      RUNS.perServer("zeppelin.cluster.runs.webhook.link.base", Types.WEB_URL, "")
          .text(
              "The address at which users open Zeppelin, usually that of the load balancer. The"
                  + " webhook's links to notes begin with it. Empty: the address of this server.");

  public static final Setting<Integer> RUNS_WEBHOOK_TIMEOUT_MS =
      RUNS.perServer("zeppelin.cluster.runs.webhook.timeout.ms", Types.intMillis(100), "10s")
          .text("How long the webhook waits for an answer.");

  public static final Setting<Integer> RUNS_WEBHOOK_RETRY_MS =
      RUNS.perServer("zeppelin.cluster.runs.webhook.retry.ms", Types.intMillis(10), "5s")
          .text(
              "Pause before the second attempt to deliver a run. Each further pause is"
                  + " twice as long.");

  public static final Setting<Integer> RUNS_WEBHOOK_ATTEMPTS_MAX =
      RUNS.perServer("zeppelin.cluster.runs.webhook.attempts.max", Types.count(1), "6")
          .text("Maximum number of attempts to deliver a run.");

  public static final Setting<Integer> RUNS_WEBHOOK_QUEUE_MAX =
      RUNS.perServer("zeppelin.cluster.runs.webhook.queue.max", Types.count(1), "2000")
          .text(
              "Maximum number of undelivered runs in the cluster. This server reports no"
                  + " further ones.");

  public static final Setting<Integer> JOBS_WAITING_MAX =
      RUNS.same("zeppelin.cluster.jobs.waiting.max", Types.count(1), "1000")
          .text(
              "Maximum number of started paragraphs that wait in one note. A further start is"
                  + " refused, by REST with status 429.");

  public static final Setting<Long> RUNS_TIMEOUT_MS =
      RUNS.same("zeppelin.cluster.runs.timeout.ms", Types.millis(0), "0")
          .text(
              "Time limit of a run of a whole note. The run then fails, and its paragraph"
                  + " is cancelled. 0: no limit. A note replaces it with the property"
                  + " runTimeoutSeconds of a paragraph.");

  public static final Setting<Long> RUNS_OVERDUE_MS =
      RUNS.same("zeppelin.cluster.runs.overdue.ms", Types.millis(0), "1h")
          .text(
              "An unattended run is reported as late when it has run, or has waited for its"
                  + " turn, for this time. It continues. 0: no run is reported as late, even if it"
                  + " holds up its schedule.");

  public static final Setting<Integer> RUNS_HISTORY_COUNT =
      RUNS.same("zeppelin.cluster.runs.history.count", Types.count(1), "20")
          .text(
              "How many ended runs of each note the cluster keeps, including skipped and"
                  + " missed ones. The last failure stays until a run succeeds. Every server has"
                  + " them in memory, with about 1 KB for each.");

  public static final Setting<Integer> RUNS_PARAMETERS_MAX_BYTES =
      RUNS.same("zeppelin.cluster.runs.parameters.max.bytes", Types.intBytes(0), "64KB")
          .text(
              "Largest size, in bytes of JSON, of the parameters of a run of a whole note"
                  + " that are written to the Raft log, together with the form values that they"
                  + " replace. A run with larger parameters fails if its note moves to another"
                  + " server. With 0, no parameters are written. They are encrypted if"
                  + " zeppelin.credentials.encryptKey is set.");

  public static final Setting<Long> DRAIN_WAIT_MS =
      STOPS
          .same("zeppelin.cluster.drain.wait.ms", Types.millis(0), "10min")
          .text(
              "How long a drained server waits for notes and interpreter processes that are"
                  + " in use. Then it gives them to other servers anyway.");

  public static final Setting<Optional<Path>> DRAIN_FILE =
      STOPS
          .perServer("zeppelin.cluster.drain.file", Types.PATH.optional(), "")
          .text(
              "When this file appears, the server drains itself. If the file has the word"
                  + " restart, idle interpreter processes end; otherwise they stay. The server"
                  + " deletes the file when it has no work and a majority of the voters stays"
                  + " online with all notes, or when the whole cluster stops or has no leader."
                  + " The word leave acts like restart, but also waits until the server is removed."
                  + " For scripts without a login.");

  public static final Setting<Integer> INTERPRETER_CLOSE_TIMEOUT_MS =
      STOPS
          .same("zeppelin.cluster.interpreter.close.timeout.ms", Types.intMillis(100), "30s")
          .text(
              "How long the interpreters of a process may take to close before the process"
                  + " is ended. zeppelin-daemon.sh kills a server that has not stopped after 40 s.");

  public static final Setting<Long> INTERPRETER_GRACE_MS =
      STOPS
          .same("zeppelin.cluster.interpreter.grace.ms", Types.millis(0), "2min")
          .text(
              "How long runs wait for an interpreter process whose machine does not answer."
                  + " After this time, a run gets a new process, without the variables.");

  public static final Setting<String> PODS_OWNER =
      STOPS
          .same("zeppelin.cluster.pods.owner", Types.OBJECT_OF_NAMESPACE, "")
          .text(
              "A ConfigMap that owns the interpreter pods in its namespace. Kubernetes deletes them"
                  + " with it. The Helm chart sets its own.");

  public static final Setting<Boolean> INTERPRETER_KEEP_ON_STOP =
      STOPS
          .perServer("zeppelin.cluster.interpreter.keep.on.stop", Types.FLAG, "false")
          .text(
              "If true, interpreter processes keep running when this server stops without a"
                  + " drain, and another online server takes them over when the cluster has a"
                  + " majority. The last server ends its own. The systemd drop-in sets it.");

  public static final Setting<Long> HEARTBEAT_INTERVAL_MS =
      TIMEOUTS
          .same("zeppelin.cluster.heartbeat.interval.ms", Types.millis(50), "250ms")
          .text(
              "Interval at which a server sends a heartbeat to the leader. It is longer in"
                  + " a cluster of more than seven servers.");

  public static final Setting<Long> SESSION_TIMEOUT_MS =
      TIMEOUTS
          .same("zeppelin.cluster.session.timeout.ms", Types.millis(1_000), "5s")
          .text(
              "Time without a heartbeat after which the leader ends the session of a server"
                  + " and other servers take over its notes and processes. At least three"
                  + " heartbeat intervals. If a server's machine answers no connection, the leader"
                  + " waits half as long. If it refuses connections, the leader ends the session"
                  + " at once.");

  public static final Setting<Integer> DISK_TIMEOUT_MS =
      TIMEOUTS
          .perServer("zeppelin.cluster.disk.timeout.ms", Types.intMillis(4_000), "5s")
          .text(
              "Time after which a disk counts as hanging if a small write in"
                  + " zeppelin.cluster.dir has not returned. The"
                  + " server then leaves its notes, its processes and the leadership to the"
                  + " others, if these are a majority with working disks. A storage with the"
                  + " copy that takes longer is only reported.");

  public static final Setting<Long> LOAD_WINDOW_MS =
      TIMEOUTS
          .same("zeppelin.cluster.load.window.ms", Types.millis(50), "10s")
          .text(
              "Time over which the CPU and memory usage of a server is averaged. At least"
                  + " one heartbeat interval.");

  public static final Setting<Long> VALUES_TIMEOUT_MS =
      TIMEOUTS
          .same("zeppelin.cluster.values.timeout.ms", Types.millis(100), "3s")
          .text(
              "How long the server waits for the other interpreter processes when z.get asks"
                  + " them for a name. It logs a process that does not answer in time. If no other"
                  + " process has the name, z.get then asks again for a minute, and fails. While"
                  + " z.get reads a value, the server probes the process of the value at this"
                  + " interval. If three probes in a row are not answered, z.get fails.");

  public static final Setting<Long> START_TIMEOUT_MS =
      TIMEOUTS
          .same("zeppelin.cluster.start.timeout.ms", Types.millis(1_000), "11min")
          .text(
              "How long a server waits until another server has started an interpreter"
                  + " process. Must be longer than zeppelin.interpreter.connect.timeout of"
                  + " Zeppelin, so that users see the error of the start instead of this timeout.");

  public static final Setting<Long> CALL_TIMEOUT_MS =
      TIMEOUTS
          .same("zeppelin.cluster.call.timeout.ms", Types.millis(100), "10s")
          .text(
              "Timeout of calls between servers about interpreter processes, except calls"
                  + " that start a process.");

  public static final Setting<Integer> REQUEST_TIMEOUT_MS =
      TIMEOUTS
          .same("zeppelin.cluster.request.timeout.ms", Types.intMillis(3_000), "10s")
          .text(
              "Timeout of a read or write of the metadata, with all retries. If there is no"
                  + " majority, the error names the missing servers.");

  public static final Setting<Integer> ELECTION_TIMEOUT_MIN_MS =
      TIMEOUTS
          .same("zeppelin.cluster.election.timeout.min.ms", Types.intMillis(50), "600ms")
          .text(
              "Minimum time without a heartbeat from the leader after which a server starts"
                  + " an election. Each server chooses a random time between the minimum and the"
                  + " maximum. The minimum must be longer than pauses of the JVM, for example for"
                  + " garbage collection.");

  public static final Setting<Integer> ELECTION_TIMEOUT_MAX_MS =
      TIMEOUTS
          .same("zeppelin.cluster.election.timeout.max.ms", Types.intMillis(100), "1200ms")
          .text(
              "Maximum time without a heartbeat from the leader after which a server starts"
                  + " an election. Must be greater than the minimum.");

  public static final Setting<Long> LOGIN_STALE_MAX_MS =
      LOGINS
          .same("zeppelin.cluster.login.stale.max.ms", Types.millis(0), "1s")
          .text(
              "Maximum time for which a server accepts a login after it has ended on"
                  + " another server. Usually servers detect the end within milliseconds. 0: a"
                  + " server confirms each request with the leader.");

  public static final Setting<Long> LOGIN_TOUCH_INTERVAL_MS =
      LOGINS
          .same("zeppelin.cluster.login.touch.interval.ms", Types.millis(1_000), "1min")
          .text(
              "Interval at which a server writes to the metadata that a login is in use. If"
                  + " a quarter of the session timeout in shiro.ini is shorter, the server uses"
                  + " that.");

  public static final Setting<Long> LOGIN_ROLES_MAX_AGE_MS =
      LOGINS
          .same("zeppelin.cluster.login.roles.max.age.ms", Types.millis(0), "10s")
          .text(
              "How long a server uses the roles of a user before it reads them again from"
                  + " its Shiro configuration, for example from a directory server. If that does"
                  + " not answer, the server uses the last roles for up to 5 minutes, and then answers"
                  + " with an error. This also limits a cacheManager in shiro.ini. 0: it reads"
                  + " the roles for each use, and never uses the last ones. The same applies to"
                  + " the check whether an account still exists.");

  public static final Setting<Integer> LOGIN_MAX_PER_USER =
      LOGINS
          .same("zeppelin.cluster.login.max.per.user", Types.count(1), "1000")
          .text(
              "Maximum number of logins of one user at the same time. A further login ends"
                  + " the least used one. Logins that never used a websocket, such as those of"
                  + " scripts, end first.");

  public static final Setting<Integer> TOKEN_MAX_PER_USER =
      LOGINS
          .same("zeppelin.cluster.token.max.per.user", Types.count(0), "20")
          .text(
              "Maximum number of valid API tokens of one user. With 0, nobody can create"
                  + " one. Existing tokens stay valid.");

  public static final Setting<Integer> TOKEN_MAX_DAYS =
      LOGINS
          .same("zeppelin.cluster.token.max.days", Types.DAYS, "365")
          .text("Maximum lifetime of a new API token.");

  public static final Setting<Integer> LOGIN_MAX_BYTES =
      LOGINS
          .same("zeppelin.cluster.login.max.bytes", Types.intBytes(1_024), "64KB")
          .text(
              "Maximum size of a session with OpenID Connect, with its tokens and claims. A"
                  + " larger session is valid on one server only, which logs a warning.");

  public static final Setting<Integer> LOGIN_BEGUN_WRITES_PER_MINUTE =
      LOGINS
          .same("zeppelin.cluster.login.begun.writes.per.minute", Types.count(10), "1200")
          .text(
              "How often in a minute a server may write to the metadata for logins with"
                  + " OpenID Connect that are not complete. A login needs up to three such writes."
                  + " Above the limit, new logins get status 429; users who are logged in are not"
                  + " affected.");

  public static final Setting<Integer> LOGIN_BEGUN_MAX =
      LOGINS
          .same("zeppelin.cluster.login.begun.max", Types.count(1), "1000")
          .text(
              "Maximum number of logins with OpenID Connect that are not complete, in the"
                  + " whole cluster. A further one ends the oldest, whose user must log in again.");

  public static final Setting<Integer> SNAPSHOT_THRESHOLD =
      LIMITS
          .perServer("zeppelin.cluster.snapshot.threshold", Types.count(10), "10000")
          .text(
              "Number of log entries after which a server writes a snapshot of the"
                  + " metadata. Older log entries are then deleted.");

  public static final Setting<Integer> MESSAGE_MAX_BYTES =
      LIMITS
          .same("zeppelin.cluster.message.max.bytes", Types.intBytes(65_536), "8MB")
          .text("Maximum size of a write to the metadata.");

  public static final Setting<Integer> RETRY_MAX_ENTRIES =
      LIMITS
          .perServer("zeppelin.cluster.retry.max.entries", Types.count(1), "10000")
          .text(
              "Maximum number of writes to the metadata that a server queues while there is"
                  + " no majority. Further writes fail.");

  public static final Setting<Long> RETRY_MAX_BYTES =
      LIMITS
          .perServer("zeppelin.cluster.retry.max.bytes", Types.bytes(65_536), "16MB")
          .text("Maximum total size of these queued writes.");

  public static final Setting<Integer> RPC_CALL_MAX_BYTES =
      LIMITS
          .same("zeppelin.cluster.rpc.call.max.bytes", Types.intBytes(1_048_576), "1GB")
          .text(
              "Maximum size of a note, result or message that servers send to each other."
                  + " The user gets an error for a larger one.");

  public static final Setting<Integer> RPC_ELEMENTS_MAX =
      LIMITS
          .same("zeppelin.cluster.rpc.elements.max", Types.count(1_000), "100000")
          .text(
              "Maximum number of elements of a list in a call between servers. If a list"
                  + " has more, the server closes the connection.");

  public static final Setting<Integer> RPC_THREADS_MAX =
      LIMITS
          .same("zeppelin.cluster.rpc.threads.max", Types.count(4), "256")
          .text(
              "Maximum number of connections from other servers that a server handles at"
                  + " the same time. Each other server opens at most half of them; a call that"
                  + " timed out counts until this server has ended it. At most an eighth can wait"
                  + " for the end of runs, and an eighth for messages of browsers.");

  public static final Setting<Integer> PROCESS_MEMORY_MAX_MB =
      PROPERTIES
          .property("zeppelin.cluster.process.memory.max.mb", Types.MEGABYTES, "0")
          .text(
              "Memory limit of each process of the interpreter, with its children. Users"
                  + " get a warning at 80%. The server ends a process that exceeds it. 0: no"
                  + " limit.");

  public static final Setting<Optional<Integer>> PROCESS_MEMORY_MB =
      PROPERTIES
          .property("zeppelin.cluster.process.memory.mb", Types.MEGABYTES.optional(), "")
          .text(
              "Memory that a new process is expected to need, for its placement and for the"
                  + " budget of its user. Empty: spark.driver.memory, or 256 MB.");

  public static final Setting<Set<String>> PLACEMENT_LABELS =
      PROPERTIES
          .property("zeppelin.cluster.placement.labels", Types.LABELS, "")
          .text(
              "A process of the interpreter starts only on a server that has all these"
                  + " labels in zeppelin.cluster.labels.");

  public static final Setting<String> WARM_AT =
      PROPERTIES
          .property("zeppelin.cluster.warm.at", Types.VERBATIM, "")
          .text(
              "Quartz cron expression with the times at which the interpreter is warmed,"
                  + " such as 0 45 7 ? * MON-FRI.");

  public static final Setting<String> WARM_CODE =
      PROPERTIES
          .property("zeppelin.cluster.warm.code", Types.VERBATIM, "")
          .text("Code that replaces the default warm-up code of the default interpreter.");

  private Settings() {}

  /** All rows, in the order of the manual. */
  public static Stream<Setting<?>> all() {
    return SECTIONS.stream().flatMap(section -> section.rows.stream());
  }

  /** All rows except those that only an interpreter can have. */
  public static List<Setting<?>> ofServers() {
    return all().filter(Setting::isOfServers).collect(Collectors.toList());
  }

  static Optional<Setting<?>> named(String key) {
    return all().filter(row -> row.key().equals(key)).findFirst();
  }

  /** A value in its one spelling, and the default for an empty text. Other text stays as it is. */
  public static String meaning(String key, String text) {
    try {
      return named(key)
          .map(row -> Setting.show(row.parse(text.isBlank() ? row.defaultText : text, Path.of(""))))
          .orElse(text);
    } catch (InvalidSettingException e) {
      return text;
    }
  }
}
