<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!--
  All settings of zeppelin-cluster, with their defaults. The twelve common ones come first. To
  change one, copy it to Zeppelin's conf/zeppelin-site.xml or use install.sh, and restart the server.
  This file is generated from Settings.java. docs/settings.md describes the forms of values.

  zeppelin.cluster.addr is required. Without it, Zeppelin runs as if the module were not installed.
  A server that other machines can reach also needs a secret or certificates.

  Settings marked "Per server" can have a different value on each server. All other settings must
  have the same value on all servers.

  Environment variables have priority over zeppelin-site.xml. Their names are in capitals with
  underscores: ZEPPELIN_CLUSTER_ADDR for zeppelin.cluster.addr. Do not export them in
  conf/zeppelin-env.sh: interpreter processes read that file too, and those of 0.10 and 0.11 would
  start Zeppelin's old cluster mode. install.sh exports them for the server only.
-->
<configuration>

  <!-- Common settings -->

  <property>
    <name>zeppelin.cluster.addr</name>
    <value></value>
    <description>Per server. The servers of the cluster: host:port,host:port,... Each port is the
      Raft port, on which the server replicates the metadata. A cluster of three servers works while
      one is down, one of five while two are down. This setting determines only the first members of
      the cluster. To add or remove servers later, see docs/operations.md. On a new server, list
      this server and at least one member.</description>
  </property>
  <property>
    <name>zeppelin.cluster.secret.file</name>
    <value></value>
    <description>Per server. File with a secret that all servers share, relative to Zeppelin's
      home. With it, servers encrypt their connections and accept only servers that have it. The
      secret must have at least 20 characters: create it with 'openssl rand -base64 32'. Only
      Zeppelin's user and group may have access to the file.</description>
  </property>
  <property>
    <name>zeppelin.cluster.dir</name>
    <value>cluster</value>
    <description>Per server. The directory of the replicated metadata, and of all notes and their
      revisions. A relative path starts at Zeppelin's home. Do not delete it. docs/backup.md
      describes backup and restore.</description>
  </property>
  <property>
    <name>zeppelin.cluster.notes.storage</name>
    <value>auto</value>
    <description>"own" lets a cluster of an earlier release move its notes from a shared storage
      to the disks of the servers. That cannot be undone. Other clusters need no value. "shared" is
      refused.</description>
  </property>
  <property>
    <name>zeppelin.cluster.backup.dir</name>
    <value></value>
    <description>Per server. The directory to which this server writes scheduled backups, relative
      to Zeppelin's home. Use another disk. If empty, they go to the folder backups in
      zeppelin.cluster.dir, and take at most half of the room on that disk.</description>
  </property>
  <property>
    <name>zeppelin.cluster.admin.role</name>
    <value>admin</value>
    <description>Role of the users who may view and change the cluster with /api/cluster. Other
      users see only the open notes that they may read, and their own processes. If Zeppelin has no
      logins, everybody may do everything.</description>
  </property>
  <property>
    <name>zeppelin.cluster.idle.timeout.ms</name>
    <value>0</value>
    <description>An interpreter process is stopped after this time without use, and its variables
      are lost. 0: never.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.user.memory.mb</name>
    <value>0</value>
    <description>Maximum memory of all interpreter processes that were started for one user,
      including starts under way. A process counts with its measured or its expected memory,
      whichever is higher (docs/interpreters.md). A start beyond the limit fails, unless it is the
      user's only process. 0: no limit.</description>
  </property>
  <property>
    <name>zeppelin.cluster.warm</name>
    <value>true</value>
    <description>Whether interpreters are started before they are needed. false on any server
      switches this off for the whole cluster. An interpreter property of the same name selects
      whether that interpreter is warmed.</description>
  </property>
  <property>
    <name>zeppelin.cluster.cron.runs.max</name>
    <value>10</value>
    <description>Per server. How many scheduled runs this server executes at a time. Further ones
      wait for their turn, without a time limit. Runs that it continues or starts again do not
      count. Each run starts its own interpreter processes. Choose a number for which the servers
      have room: a start fails after zeppelin.cluster.placement.wait.ms without room, or after
      zeppelin.interpreter.connect.timeout on an overloaded machine.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.webhook.url.file</name>
    <value></value>
    <description>Per server. File with the URL to which ended runs of notes are posted as JSON,
      relative to Zeppelin's home. The URL can hold a secret. Set it on all servers; they read it at
      their start. Empty: no webhook.</description>
  </property>
  <property>
    <name>zeppelin.cluster.mirror.url</name>
    <value></value>
    <description>Git remote to which one server pushes all notes and revisions. Its readers see
      private notes, too. The URL must not contain a login: see
      zeppelin.cluster.mirror.password.file. If empty, there is no mirror.</description>
  </property>

  <!-- Servers -->

  <property>
    <name>zeppelin.cluster.server</name>
    <value></value>
    <description>Per server. The entry of this server in zeppelin.cluster.addr. Empty: the entry
      with an address of this machine. Required if several servers run on one machine.</description>
  </property>
  <property>
    <name>zeppelin.cluster.members.file</name>
    <value></value>
    <description>Per server. File with all servers that the cluster should have, one host:port in
      a line, as in the Helm chart. Replace it in one step. The leader adds listed servers when they
      run, and removes the others when they are drained or down. A new cluster forms only if no
      listed server has data. A listed server that was removed renames its zeppelin.cluster.dir and
      exits; at its next start, it joins as a new one. With this file, zeppelin.cluster.server can
      be missing in zeppelin.cluster.addr; such a server never forms a cluster.</description>
  </property>
  <property>
    <name>zeppelin.cluster.bind</name>
    <value></value>
    <description>Per server. The address on which the Raft port and the service port listen.
      Empty: the host of this server in zeppelin.cluster.addr. If /etc/hosts gives this name a
      loopback address, ports with TLS listen on all addresses, unless the other servers are on
      loopback too.</description>
  </property>
  <property>
    <name>zeppelin.cluster.service.port</name>
    <value>0</value>
    <description>Per server. The service port, for calls between servers. 0: the Raft port plus
      1000.</description>
  </property>
  <property>
    <name>zeppelin.cluster.name</name>
    <value>zeppelin</value>
    <description>Name of the cluster. Servers reject messages from a cluster with another
      name.</description>
  </property>
  <property>
    <name>zeppelin.cluster.labels</name>
    <value></value>
    <description>Per server. Labels of this server, separated by commas. An interpreter can
      require labels with its property zeppelin.cluster.placement.labels.</description>
  </property>
  <property>
    <name>zeppelin.cluster.weight</name>
    <value>1</value>
    <description>Per server. Relative share of the interpreter processes that this server gets. A
      server with 2.0 gets about twice as many as one with 1.0.</description>
  </property>
  <property>
    <name>zeppelin.cluster.processes.max</name>
    <value>0</value>
    <description>Per server. Maximum number of interpreter processes that this server manages. 0:
      zeppelin.cluster.placement.max applies.</description>
  </property>

  <!-- Security -->

  <property>
    <name>zeppelin.cluster.tls.certificate</name>
    <value></value>
    <description>Per server. PEM file with the certificate of this server, followed by
      intermediate certificates. The subjectAltName must contain the host of this server in
      zeppelin.cluster.addr.</description>
  </property>
  <property>
    <name>zeppelin.cluster.tls.key</name>
    <value></value>
    <description>Per server. PEM file with the private key of the certificate. Supported formats:
      PKCS#8, also encrypted, and unencrypted PKCS#1 or SEC 1. Only Zeppelin's user and group may
      have access to the file.</description>
  </property>
  <property>
    <name>zeppelin.cluster.tls.authority</name>
    <value></value>
    <description>Per server. PEM file with the certificates of the authorities that certify the
      servers of this cluster.</description>
  </property>
  <property>
    <name>zeppelin.cluster.tls.keystore</name>
    <value></value>
    <description>Per server. Java key store (PKCS#12 or JKS) with the private key and the
      certificate of this server, instead of the PEM files. Only Zeppelin's user and group may have
      access to the file.</description>
  </property>
  <property>
    <name>zeppelin.cluster.tls.truststore</name>
    <value></value>
    <description>Per server. Java key store with the certificates of the authorities, for use with
      zeppelin.cluster.tls.keystore.</description>
  </property>
  <property>
    <name>zeppelin.cluster.tls.password.file</name>
    <value></value>
    <description>Per server. File with the password of both key stores, or of the encrypted PEM
      key. Only Zeppelin's user and group may have access to the file.</description>
  </property>
  <property>
    <name>zeppelin.cluster.tls.reload.ms</name>
    <value>10s</value>
    <description>Per server. Interval at which a server checks whether the files with its secret,
      keys and certificates have changed. New connections use the new content.</description>
  </property>
  <property>
    <name>zeppelin.cluster.insecure</name>
    <value>false</value>
    <description>Per server. true: the server starts without a secret or certificates even if
      other machines can reach its ports. Everybody who can reach these ports can then run code on
      the server.</description>
  </property>
  <property>
    <name>zeppelin.cluster.anonymous</name>
    <value>false</value>
    <description>Per server. true: the server serves users without conf/shiro.ini although the
      cluster had logins. Once all servers do, everybody can read all notes and run
      code.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.confine</name>
    <value>true</value>
    <description>With logins: whether interpreter processes are kept from the notes, secrets and
      programs of their server. If false, each user can read and change them. An interpreter
      property of the same name overrides this; %conf cannot.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.home</name>
    <value>undecided</value>
    <description>The home of confined paragraphs. Without a shared folder, it is their working
      directory too. If empty or none, it is paragraphs/home in the home of the server's account. A
      site that had notes before its paragraphs were confined must set this and
      zeppelin.cluster.interpreter.folders.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.folders</name>
    <value>undecided</value>
    <description>The further folders that confined paragraphs reach, such as /data,/reference:ro.
      With :ro, a folder is read-only. Name top folders: a program cannot remove an open folder
      itself. If empty or none, there are no further folders.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.conf.environment</name>
    <value>true</value>
    <description>Whether %conf paragraphs may set environment variables, such as SPARK_HOME, and
      zeppelin.interpreter.launcher. With these, a user can run any program in place of the
      interpreter. If false, this server refuses to start such a process.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.tls</name>
    <value>prefer</value>
    <description>How servers with a secret or certificates call interpreter processes on other
      machines. prefer: over TLS, through a server on the machine of the process; in clear text
      while no server runs there. require: never in clear text; a call waits up to 1 min for a
      server on that machine, then fails. off: always in clear text, as in plain
      Zeppelin.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.tunnels.max</name>
    <value>512</value>
    <description>Per server. Maximum number of connections to interpreter processes on this
      machine that a server forwards for other servers. Each connection needs two threads. A running
      paragraph needs one or two connections.</description>
  </property>

  <!-- Placement of interpreter processes -->

  <property>
    <name>zeppelin.cluster.placement.policy</name>
    <value>together</value>
    <description>together: a process starts at its home, the machine that has the files of its
      user or note; new work on the machine with the lowest load. See "zeppelin-cluster homes".
      least-loaded: the server with the lowest load. spread: the server with the fewest processes.
      pack: the server with the highest load that is below its limits. local-first: the server that
      needs the process, then the one with the lowest load. Only with together do runs that nobody
      watches wait for their home. An interpreter property of the same name overrides this; %conf
      cannot.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.working.dir</name>
    <value></value>
    <description>A folder that all machines share, such as a mount of NFS. It becomes the working
      directory of interpreter processes, so relative paths name the same files on each machine. A
      server that does not have this folder starts no process that uses files. If empty, each
      machine has its own working directory.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.weight.cpu</name>
    <value>1</value>
    <description>Weight of the CPU usage (0 to 1) in the load of a server. All policies except
      spread use the load.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.weight.memory</name>
    <value>1</value>
    <description>Weight of the memory usage (0 to 1) in the load of a server.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.weight.processes</name>
    <value>1</value>
    <description>Weight of the number of interpreter processes per core in the load of a
      server.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.threshold.cpu</name>
    <value></value>
    <description>CPU usage, 0 to 1, above which no process starts on a server. 1: no limit. If all
      servers are above it, the start waits, and the paragraph shows the reason. Empty: no limit,
      except 0.9 for warm processes.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.threshold.memory</name>
    <value>0.95</value>
    <description>Memory usage, 0 to 1, above which no process starts on a server. 1: no
      limit.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.threshold.together</name>
    <value>1</value>
    <description>For the policy together: CPU and memory usage, 0 to 1, above which a process
      starts away from its home, or waits if nobody watches its run. 1: only the two thresholds
      above apply.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.max</name>
    <value>0</value>
    <description>Maximum number of interpreter processes on a server without
      zeppelin.cluster.processes.max. 0: no limit.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.user.max</name>
    <value>0</value>
    <description>Maximum number of interpreter processes in the cluster that were started for one
      user. 0: no limit.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.user.server.max</name>
    <value>0</value>
    <description>Maximum number of interpreter processes on each server that were started for one
      user. 0: no limit.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.wait.ms</name>
    <value>10min</value>
    <description>How long a start waits for a server with free capacity, and a run that nobody
      watches for its home, before it fails.</description>
  </property>
  <property>
    <name>zeppelin.cluster.placement.recheck.ms</name>
    <value>1s</value>
    <description>Per server. Interval at which a waiting start checks the servers
      again.</description>
  </property>
  <property>
    <name>zeppelin.cluster.memory.reserve.mb</name>
    <value>256MB</value>
    <description>Per server. Memory that interpreter processes must leave free on the machine or
      in the container; at most a tenth of its memory. The server kills the process that grows into
      this reserve (docs/interpreters.md). 0: only the kernel kills when memory runs
      out.</description>
  </property>

  <!-- Idle and warm interpreter processes -->

  <property>
    <name>zeppelin.cluster.idle.cpu.percent</name>
    <value>10</value>
    <description>An interpreter process is not idle while it and its children steadily use this
      percentage of one core. 0: processor use does not count.</description>
  </property>
  <property>
    <name>zeppelin.cluster.idle.evict.ms</name>
    <value>0</value>
    <description>After this time without use, an interpreter process may be stopped for a start
      that waits for memory. 0: never.</description>
  </property>
  <property>
    <name>zeppelin.cluster.idle.warm.timeout.ms</name>
    <value>10min</value>
    <description>A warm process that nobody has used is stopped after this time, counted from the
      time for which it was started. 0: never.</description>
  </property>
  <property>
    <name>zeppelin.cluster.idle.notice.ms</name>
    <value>15min</value>
    <description>Users get a notice in their notes this long before an idle process may be
      stopped, but not before half of the limit has passed.</description>
  </property>
  <property>
    <name>zeppelin.cluster.idle.check.ms</name>
    <value>5s</value>
    <description>Per server. Time between two checks of idle processes.</description>
  </property>
  <property>
    <name>zeppelin.cluster.warm.memory.fraction</name>
    <value>0.25</value>
    <description>Part of a machine's memory, from 0 to 1, that unused warm processes may
      have.</description>
  </property>
  <property>
    <name>zeppelin.cluster.warm.lead.ms</name>
    <value>90s</value>
    <description>How long before a scheduled run its processes are warmed. 0: never.</description>
  </property>
  <property>
    <name>zeppelin.cluster.warm.timeout.ms</name>
    <value>5min</value>
    <description>How long a warm process may take to open its interpreters and run its warm-up
      code. Then it is ended.</description>
  </property>

  <!-- Notes and backups -->

  <property>
    <name>zeppelin.cluster.notes.max</name>
    <value>150000</value>
    <description>Maximum number of notes, including the trash. At this limit, users cannot add
      notes. Notes that a storage already has are always taken over. Raise the heap with this
      limit.</description>
  </property>
  <property>
    <name>zeppelin.cluster.note.max.bytes</name>
    <value>0</value>
    <description>Size of a note as JSON beyond which results and imports are refused. Typed text
      is always saved. 0 means a sixth of the smallest heap of a server, which is also the highest
      limit.</description>
  </property>
  <property>
    <name>zeppelin.cluster.import.max.bytes</name>
    <value>32MB</value>
    <description>Size of the largest file that the command "import" accepts. The server holds
      several copies of the file in memory, so raise the heap with this limit.</description>
  </property>
  <property>
    <name>zeppelin.cluster.page.failover</name>
    <value>true</value>
    <description>Whether a script in Zeppelin's pages keeps typed text and moves the page to
      another server after a failure. With false, a page loads its note again when a server stops,
      and loses the text that it has not sent.</description>
  </property>
  <property>
    <name>zeppelin.cluster.page.backlog.max.bytes</name>
    <value>32MB</value>
    <description>Per server. Size of the messages that may wait for one page, besides the largest
      one. Beyond it, the server closes a connection that is more than 5 s behind. The page connects
      again and catches up.</description>
  </property>
  <property>
    <name>zeppelin.cluster.note.idle.ms</name>
    <value>5min</value>
    <description>How long a server keeps a note open that no browser shows, no request uses, and
      in which nothing runs. Then another server can open it.</description>
  </property>
  <property>
    <name>zeppelin.cluster.note.move.ms</name>
    <value>10s</value>
    <description>How long only one browser tab must use a note before the server of that tab takes
      the note over. This saves the forwarding of its messages. With 0, the note stays on its owning
      server.</description>
  </property>
  <property>
    <name>zeppelin.cluster.note.idle.max.bytes</name>
    <value>64MB</value>
    <description>Per server. Maximum estimated memory of the unused notes that one server keeps
      open. Beyond it, the server closes the least recently used ones at once.</description>
  </property>
  <property>
    <name>zeppelin.cluster.notes.copy.dir</name>
    <value>notebook-copy</value>
    <description>Per server. Directory in which a server keeps all notes as plain files, relative
      to zeppelin.cluster.dir. A Zeppelin without this module can use it as its
      zeppelin.notebook.dir. If empty, there are none. Zeppelin ignores an empty value in
      zeppelin-site.xml, so set that with install.sh.</description>
  </property>
  <property>
    <name>zeppelin.cluster.notes.former.check.ms</name>
    <value>1min</value>
    <description>Per server. Time between two searches for new or changed files in
      zeppelin.notebook.dir after its import, or in the copy in a remote storage, for each 1,000
      files.</description>
  </property>
  <property>
    <name>zeppelin.cluster.notes.remote.copy</name>
    <value>auto</value>
    <description>Whether the cluster keeps a copy of the notes in zeppelin.notebook.storage: in
      S3, in HDFS, or in a directory that all servers mount. "auto": yes, in a remote storage and in
      a directory that a cluster has shared, unless the cluster has imported its notes without this
      copy. OSS, Azure, GitHub and several storages need another value, or a mirror.</description>
  </property>
  <property>
    <name>zeppelin.cluster.notes.owner.lease.ms</name>
    <value>1min</value>
    <description>If this cluster ends without a stop, it or a new cluster on its copy in
      zeppelin.notebook.storage waits for this time before it writes there.</description>
  </property>
  <property>
    <name>zeppelin.cluster.notes.free.min.bytes</name>
    <value>1GB</value>
    <description>Per server. Free disk space that is reserved for the metadata of the cluster.
      With less free space, a server stores no notes.</description>
  </property>
  <property>
    <name>zeppelin.cluster.history.changes.ms</name>
    <value>30d</value>
    <description>How long the cluster keeps the automatic versions from before changes of a note.
      0: it keeps none.</description>
  </property>
  <property>
    <name>zeppelin.cluster.history.runs.ms</name>
    <value>30d</value>
    <description>How long the cluster keeps a note as a run by a schedule or by REST has left it.
      0: it keeps no such versions.</description>
  </property>
  <property>
    <name>zeppelin.cluster.history.removed.ms</name>
    <value>30d</value>
    <description>How long the owners of a removed note can bring it back. 0: a removal is
      final.</description>
  </property>
  <property>
    <name>zeppelin.cluster.history.note.max.bytes</name>
    <value>64MB</value>
    <description>Disk space for the automatic versions of one note, on each server. Older versions
      make room, but the newest one stays. 0: the cluster keeps no automatic versions.</description>
  </property>
  <property>
    <name>zeppelin.cluster.backup.interval.ms</name>
    <value>1d</value>
    <description>Per server. Time between scheduled backups, at least 1s. 0: this server writes
      none.</description>
  </property>
  <property>
    <name>zeppelin.cluster.backup.kept</name>
    <value>2</value>
    <description>Per server. Number of scheduled backups that are kept. Each backup replaces the
      oldest one, but never the last good one.</description>
  </property>

  <!-- Git mirror -->

  <property>
    <name>zeppelin.cluster.mirror.branch</name>
    <value>zeppelin-cluster</value>
    <description>Branch of the mirror. The mirror replaces or removes all its .zpln
      files.</description>
  </property>
  <property>
    <name>zeppelin.cluster.mirror.user</name>
    <value>git</value>
    <description>Per server. User name for the remote of the mirror.</description>
  </property>
  <property>
    <name>zeppelin.cluster.mirror.email</name>
    <value>zeppelin@cluster.invalid</value>
    <description>Email address of the mirror's committer, and of authors whose user name is not an
      address. If the Git host checks addresses, use that of the account that pushes.</description>
  </property>
  <property>
    <name>zeppelin.cluster.mirror.password.file</name>
    <value></value>
    <description>Per server. File with the password or token for the remote of the mirror,
      relative to Zeppelin's home. It is read for each connection.</description>
  </property>
  <property>
    <name>zeppelin.cluster.mirror.ssh.config.file</name>
    <value></value>
    <description>Per server. Configuration of the program ssh for an SSH remote of the mirror,
      relative to Zeppelin's home. If empty, ssh uses ~/.ssh of Zeppelin's user.</description>
  </property>
  <property>
    <name>zeppelin.cluster.mirror.interval.ms</name>
    <value>1min</value>
    <description>Time between two pushes to the mirror.</description>
  </property>
  <property>
    <name>zeppelin.cluster.mirror.timeout.ms</name>
    <value>1min</value>
    <description>Per server. A push fails if the remote is silent for this time.</description>
  </property>

  <!-- Schedules, runs and the webhook -->

  <property>
    <name>zeppelin.cluster.cron.wait.ms</name>
    <value>2s</value>
    <description>How long the other servers wait until the owning server of a scheduled note runs
      it. Then they ask that server to run it.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.webhook.outcomes</name>
    <value>failed,missed,overdue,waiting</value>
    <description>The webhook reports runs with these outcomes: succeeded, failed, cancelled,
      skipped, missed. With overdue and waiting, it also reports late runs before their
      end.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.webhook.triggers</name>
    <value>schedule,rest,cluster</value>
    <description>The webhook reports runs that were started in these ways: schedule, rest,
      browser, paragraph (z.runNote), cluster (/api/cluster/runs, the page and the
      command).</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.webhook.link.base</name>
    <value></value>
    <description>Per server. The address at which users open Zeppelin, usually that of the load
      balancer. The webhook's links to notes begin with it. Empty: the address of this
      server.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.webhook.timeout.ms</name>
    <value>10s</value>
    <description>Per server. How long the webhook waits for an answer.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.webhook.retry.ms</name>
    <value>5s</value>
    <description>Per server. Pause before the second attempt to deliver a run. Each further pause
      is twice as long.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.webhook.attempts.max</name>
    <value>6</value>
    <description>Per server. Maximum number of attempts to deliver a run.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.webhook.queue.max</name>
    <value>2000</value>
    <description>Per server. Maximum number of undelivered runs in the cluster. This server
      reports no further ones.</description>
  </property>
  <property>
    <name>zeppelin.cluster.jobs.waiting.max</name>
    <value>1000</value>
    <description>Maximum number of started paragraphs that wait in one note. A further start is
      refused, by REST with status 429.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.timeout.ms</name>
    <value>0</value>
    <description>Time limit of a run of a whole note. The run then fails, and its paragraph is
      cancelled. 0: no limit. A note replaces it with the property runTimeoutSeconds of a
      paragraph.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.overdue.ms</name>
    <value>1h</value>
    <description>An unattended run is reported as late when it has run, or has waited for its
      turn, for this time. It continues. 0: no run is reported as late, even if it holds up its
      schedule.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.history.count</name>
    <value>20</value>
    <description>How many ended runs of each note the cluster keeps, including skipped and missed
      ones. The last failure stays until a run succeeds. Every server has them in memory, with about
      1 KB for each.</description>
  </property>
  <property>
    <name>zeppelin.cluster.runs.parameters.max.bytes</name>
    <value>64KB</value>
    <description>Largest size, in bytes of JSON, of the parameters of a run of a whole note that
      are written to the Raft log, together with the form values that they replace. A run with
      larger parameters fails if its note moves to another server. With 0, no parameters are
      written. They are encrypted if zeppelin.credentials.encryptKey is set.</description>
  </property>

  <!-- Draining and stopping a server -->

  <property>
    <name>zeppelin.cluster.drain.wait.ms</name>
    <value>10min</value>
    <description>How long a drained server waits for notes and interpreter processes that are in
      use. Then it gives them to other servers anyway.</description>
  </property>
  <property>
    <name>zeppelin.cluster.drain.file</name>
    <value></value>
    <description>Per server. When this file appears, the server drains itself. If the file has the
      word restart, idle interpreter processes end; otherwise they stay. The server deletes the file
      when it has no work and a majority of the voters stays online with all notes, or when the
      whole cluster stops or has no leader. The word leave acts like restart, but also waits until
      the server is removed. For scripts without a login.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.close.timeout.ms</name>
    <value>30s</value>
    <description>How long the interpreters of a process may take to close before the process is
      ended. zeppelin-daemon.sh kills a server that has not stopped after 40 s.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.grace.ms</name>
    <value>2min</value>
    <description>How long runs wait for an interpreter process whose machine does not answer.
      After this time, a run gets a new process, without the variables.</description>
  </property>
  <property>
    <name>zeppelin.cluster.pods.owner</name>
    <value></value>
    <description>A ConfigMap that owns the interpreter pods in its namespace. Kubernetes deletes
      them with it. The Helm chart sets its own.</description>
  </property>
  <property>
    <name>zeppelin.cluster.interpreter.keep.on.stop</name>
    <value>false</value>
    <description>Per server. If true, interpreter processes keep running when this server stops
      without a drain, and another online server takes them over when the cluster has a majority.
      The last server ends its own. The systemd drop-in sets it.</description>
  </property>

  <!-- Timeouts and intervals -->

  <property>
    <name>zeppelin.cluster.heartbeat.interval.ms</name>
    <value>250ms</value>
    <description>Interval at which a server sends a heartbeat to the leader. It is longer in a
      cluster of more than seven servers.</description>
  </property>
  <property>
    <name>zeppelin.cluster.session.timeout.ms</name>
    <value>5s</value>
    <description>Time without a heartbeat after which the leader ends the session of a server and
      other servers take over its notes and processes. At least three heartbeat intervals. If a
      server's machine answers no connection, the leader waits half as long. If it refuses
      connections, the leader ends the session at once.</description>
  </property>
  <property>
    <name>zeppelin.cluster.disk.timeout.ms</name>
    <value>5s</value>
    <description>Per server. Time after which a disk counts as hanging if a small write in
      zeppelin.cluster.dir has not returned. The server then leaves its notes, its processes and the
      leadership to the others, if these are a majority with working disks. A storage with the copy
      that takes longer is only reported.</description>
  </property>
  <property>
    <name>zeppelin.cluster.load.window.ms</name>
    <value>10s</value>
    <description>Time over which the CPU and memory usage of a server is averaged. At least one
      heartbeat interval.</description>
  </property>
  <property>
    <name>zeppelin.cluster.values.timeout.ms</name>
    <value>3s</value>
    <description>How long the server waits for the other interpreter processes when z.get asks
      them for a name. It logs a process that does not answer in time. If no other process has the
      name, z.get then asks again for a minute, and fails. While z.get reads a value, the server
      probes the process of the value at this interval. If three probes in a row are not answered,
      z.get fails.</description>
  </property>
  <property>
    <name>zeppelin.cluster.start.timeout.ms</name>
    <value>11min</value>
    <description>How long a server waits until another server has started an interpreter process.
      Must be longer than zeppelin.interpreter.connect.timeout of Zeppelin, so that users see the
      error of the start instead of this timeout.</description>
  </property>
  <property>
    <name>zeppelin.cluster.call.timeout.ms</name>
    <value>10s</value>
    <description>Timeout of calls between servers about interpreter processes, except calls that
      start a process.</description>
  </property>
  <property>
    <name>zeppelin.cluster.request.timeout.ms</name>
    <value>10s</value>
    <description>Timeout of a read or write of the metadata, with all retries. If there is no
      majority, the error names the missing servers.</description>
  </property>
  <property>
    <name>zeppelin.cluster.election.timeout.min.ms</name>
    <value>600ms</value>
    <description>Minimum time without a heartbeat from the leader after which a server starts an
      election. Each server chooses a random time between the minimum and the maximum. The minimum
      must be longer than pauses of the JVM, for example for garbage collection.</description>
  </property>
  <property>
    <name>zeppelin.cluster.election.timeout.max.ms</name>
    <value>1200ms</value>
    <description>Maximum time without a heartbeat from the leader after which a server starts an
      election. Must be greater than the minimum.</description>
  </property>

  <!-- Logins -->

  <property>
    <name>zeppelin.cluster.login.stale.max.ms</name>
    <value>1s</value>
    <description>Maximum time for which a server accepts a login after it has ended on another
      server. Usually servers detect the end within milliseconds. 0: a server confirms each request
      with the leader.</description>
  </property>
  <property>
    <name>zeppelin.cluster.login.touch.interval.ms</name>
    <value>1min</value>
    <description>Interval at which a server writes to the metadata that a login is in use. If a
      quarter of the session timeout in shiro.ini is shorter, the server uses that.</description>
  </property>
  <property>
    <name>zeppelin.cluster.login.roles.max.age.ms</name>
    <value>10s</value>
    <description>How long a server uses the roles of a user before it reads them again from its
      Shiro configuration, for example from a directory server. If that does not answer, the server
      uses the last roles for up to 5 minutes, and then answers with an error. This also limits a
      cacheManager in shiro.ini. 0: it reads the roles for each use, and never uses the last ones.
      The same applies to the check whether an account still exists.</description>
  </property>
  <property>
    <name>zeppelin.cluster.login.max.per.user</name>
    <value>1000</value>
    <description>Maximum number of logins of one user at the same time. A further login ends the
      least used one. Logins that never used a websocket, such as those of scripts, end
      first.</description>
  </property>
  <property>
    <name>zeppelin.cluster.token.max.per.user</name>
    <value>20</value>
    <description>Maximum number of valid API tokens of one user. With 0, nobody can create one.
      Existing tokens stay valid.</description>
  </property>
  <property>
    <name>zeppelin.cluster.token.max.days</name>
    <value>365</value>
    <description>Maximum lifetime of a new API token.</description>
  </property>
  <property>
    <name>zeppelin.cluster.login.max.bytes</name>
    <value>64KB</value>
    <description>Maximum size of a session with OpenID Connect, with its tokens and claims. A
      larger session is valid on one server only, which logs a warning.</description>
  </property>
  <property>
    <name>zeppelin.cluster.login.begun.writes.per.minute</name>
    <value>1200</value>
    <description>How often in a minute a server may write to the metadata for logins with OpenID
      Connect that are not complete. A login needs up to three such writes. Above the limit, new
      logins get status 429; users who are logged in are not affected.</description>
  </property>
  <property>
    <name>zeppelin.cluster.login.begun.max</name>
    <value>1000</value>
    <description>Maximum number of logins with OpenID Connect that are not complete, in the whole
      cluster. A further one ends the oldest, whose user must log in again.</description>
  </property>

  <!-- Limits -->

  <property>
    <name>zeppelin.cluster.snapshot.threshold</name>
    <value>10000</value>
    <description>Per server. Number of log entries after which a server writes a snapshot of the
      metadata. Older log entries are then deleted.</description>
  </property>
  <property>
    <name>zeppelin.cluster.message.max.bytes</name>
    <value>8MB</value>
    <description>Maximum size of a write to the metadata.</description>
  </property>
  <property>
    <name>zeppelin.cluster.retry.max.entries</name>
    <value>10000</value>
    <description>Per server. Maximum number of writes to the metadata that a server queues while
      there is no majority. Further writes fail.</description>
  </property>
  <property>
    <name>zeppelin.cluster.retry.max.bytes</name>
    <value>16MB</value>
    <description>Per server. Maximum total size of these queued writes.</description>
  </property>
  <property>
    <name>zeppelin.cluster.rpc.call.max.bytes</name>
    <value>1GB</value>
    <description>Maximum size of a note, result or message that servers send to each other. The
      user gets an error for a larger one.</description>
  </property>
  <property>
    <name>zeppelin.cluster.rpc.elements.max</name>
    <value>100000</value>
    <description>Maximum number of elements of a list in a call between servers. If a list has
      more, the server closes the connection.</description>
  </property>
  <property>
    <name>zeppelin.cluster.rpc.threads.max</name>
    <value>256</value>
    <description>Maximum number of connections from other servers that a server handles at the
      same time. Each other server opens at most half of them; a call that timed out counts until
      this server has ended it. At most an eighth can wait for the end of runs, and an eighth for
      messages of browsers.</description>
  </property>
</configuration>
