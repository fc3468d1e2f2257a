// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.apache.zeppelin.clustering.metadata.Table.Backup.CARRIED;
import static org.apache.zeppelin.clustering.metadata.Table.Backup.CARRIED_IN_ORDER;
import static org.apache.zeppelin.clustering.metadata.Table.Backup.DROPPED;
import static org.apache.zeppelin.clustering.metadata.Table.Backup.REBUILT;
import static org.apache.zeppelin.clustering.metadata.ValueCodec.flag;
import static org.apache.zeppelin.clustering.metadata.ValueCodec.number;
import static org.apache.zeppelin.clustering.metadata.ValueCodec.struct;
import static org.apache.zeppelin.clustering.metadata.ValueCodec.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.BackupState;
import org.apache.zeppelin.clustering.metadata.records.ClusterRecovery;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;
import org.apache.zeppelin.clustering.metadata.records.CopySource;
import org.apache.zeppelin.clustering.metadata.records.CopyWriterState;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.records.ImportedFile;
import org.apache.zeppelin.clustering.metadata.records.LeavingServer;
import org.apache.zeppelin.clustering.metadata.records.MirrorState;
import org.apache.zeppelin.clustering.metadata.records.PlaceRecord;
import org.apache.zeppelin.clustering.metadata.records.Rename;
import org.apache.zeppelin.clustering.metadata.records.ReportLines;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.records.TokenRefusal;
import org.apache.zeppelin.clustering.metadata.wire.ChosenServersEntry;
import org.apache.zeppelin.clustering.metadata.wire.ClientSessionEntry;
import org.apache.zeppelin.clustering.metadata.wire.ConfEntry;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.CredentialEntry;
import org.apache.zeppelin.clustering.metadata.wire.FileEntry;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.HadLoginsEntry;
import org.apache.zeppelin.clustering.metadata.wire.HistoryCutEntry;
import org.apache.zeppelin.clustering.metadata.wire.HomeEntry;
import org.apache.zeppelin.clustering.metadata.wire.IdleNoticeEntry;
import org.apache.zeppelin.clustering.metadata.wire.LastUsedEntry;
import org.apache.zeppelin.clustering.metadata.wire.LockOutEntry;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.MembersEntry;
import org.apache.zeppelin.clustering.metadata.wire.NewSiteEntry;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.ParagraphUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEndEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.PurgeEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.RightSettingsEntry;
import org.apache.zeppelin.clustering.metadata.wire.ScheduleEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TicketEntry;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmOfferEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmUpEntry;
import org.apache.zeppelin.clustering.metadata.wire.WebhookEntry;

/**
 * Declares each kind of record in the replicated state. Backups, the removal of a note, the rename
 * of a user and docs/reference/tables.md follow from these declarations.
 *
 * <p>Keys and encodings never change, because logs, snapshots and backups contain them. That is the
 * only reason for the prefix {@code lock/}: its rows lock nothing.
 *
 * <p>To add a kind of record, add a struct to {@code Metadata.thrift} and to its union {@code
 * EntryValue}, and run {@code dev/regenerate-thrift.sh}. Then declare its table here, with {@code
 * since} for an unreleased format, and with {@code onRename} if its rows contain names of users.
 * During a rolling upgrade, use the table only when {@code view.supports(table)} is true.
 */
public final class Schema {

  private static final List<Table<?>> TABLES = new ArrayList<>();

  // Servers and the cluster.

  public static final Table<ServerEntry> SERVERS =
      table("server/<server>", struct(ServerEntry.class))
          .endsWithSession()
          .backup(DROPPED)
          .writtenBy("servers")
          .about("address, state, release and limits of a server");

  public static final Table<ServerEntry> DRAINS =
      table("drain/<server>", struct(ServerEntry.class))
          .since(Format.SAFE_DEFAULTS)
          .backup(DROPPED)
          .writtenBy("servers")
          .about("a server's entry after a drain or its cancellation, until its next session");

  public static final Table<String> IDENTITY =
      table("lock/identity", text())
          .backup(DROPPED)
          .writtenBy("metadata.raft")
          .about("the identity of the cluster");

  public static final Table<ClusterRecovery> RECOVERY =
      table("lock/recovered", ServerCodecs.RECOVERY)
          .backup(DROPPED)
          .writtenBy("metadata.state")
          .about("the cluster comes from the disk of one survivor");

  public static final Table<NewSiteEntry> NEW_SITE =
      table("site/new", struct(NewSiteEntry.class))
          .since(Format.REAL_FILES)
          .backup(CARRIED)
          .writtenBy("zeppelin.folders")
          .about("the site had no notes of its own before its paragraphs were confined");

  public static final Table<HadLoginsEntry> HAD_LOGINS =
      table("had/logins", struct(HadLoginsEntry.class))
          .since(Format.REAL_FILES)
          .backup(CARRIED)
          .writtenBy("access")
          .about("the cluster has had logins, so a server without them serves nobody");

  public static final Table<String> LEADER =
      table("lock/leader", text())
          .backup(DROPPED)
          .writtenBy("web")
          .about("the last leader, for the list of events");

  public static final Table<MembersEntry> MEMBERS =
      table("members/last", struct(MembersEntry.class))
          .since(Format.REAL_FILES)
          .backup(DROPPED)
          .writtenBy("web")
          .about("the last members, for the list of events");

  public static final Table<String> ZEPPELIN_LINE =
      table("lock/zeppelin-line", text())
          .backup(DROPPED)
          .writtenBy("servers")
          .about("the line of Zeppelin's releases that the servers run");

  public static final Table<ReportLines> INSTALL_REPORTS =
      table("lock/report/<server>", StorageCodecs.LINES)
          .backup(DROPPED)
          .writtenBy("install")
          .about("what the cluster did not take over from a server");

  public static final Table<ReportLines> SETTING_WARNINGS =
      table("lock/settings/<server>", StorageCodecs.LINES)
          .backup(DROPPED)
          .writtenBy("install")
          .about("settings that do not have the effect that they seem to have");

  public static final Table<ReportLines> UNSHARED_LOGINS =
      table("lock/unshared-logins/<server>", StorageCodecs.LINES)
          .backup(DROPPED)
          .writtenBy("install")
          .about("why logins are valid only on one server");

  public static final Table<RightSettingsEntry> RIGHT_SETTINGS =
      table("rights/<server>", struct(RightSettingsEntry.class))
          .since(Format.SAFE_DEFAULTS)
          .backup(DROPPED)
          .writtenBy("access")
          .about("the settings of a member that grant rights");

  public static final Table<ReportLines> NOTE_LIMITS =
      table("lock/note-limit/<server>", StorageCodecs.LINES)
          .backup(DROPPED)
          .writtenBy("install")
          .about("the largest note that the heap of a server allows");

  // Notes and their tree.

  public static final Table<NoteEntry> NOTE_CLAIMS =
      table("note/<note>", struct(NoteEntry.class))
          .endsWithSession()
          .isPartOfNote()
          .backup(DROPPED)
          .writtenBy("notes")
          .about("the owner of an open note");

  public static final Table<PathEntry> PATHS =
      table("path/<note>", struct(PathEntry.class))
          .endsWithNote()
          .backup(REBUILT)
          .writtenBy("metadata.state")
          .about("the path of a note");

  public static final Table<PathEntry> DRAFTS =
      table("draft/<note>", struct(PathEntry.class))
          .endsWithSession()
          .endsWithNote()
          .backup(DROPPED)
          .writtenBy("metadata.state", "notes")
          .about("the path of a new note before its first save");

  public static final Table<ParagraphUsersEntry> PARAGRAPH_USERS =
      table("paragraph-users/<note>", struct(ParagraphUsersEntry.class))
          .endsWithNote()
          .backup(CARRIED)
          .onRename(RenameRule.ownStep())
          .writtenBy("zeppelin.notes")
          .about("the last users of the paragraphs");

  public static final Table<Flag> OPENED_NOTES =
      table("lock/opened/<note>", flag(""))
          .endsWithNote()
          .backup(REBUILT)
          .writtenBy("notes")
          .about("a note that has had an owner; the version is the log index of its last claim");

  public static final Table<ImportedFile> IMPORTED_NOTES =
      table("lock/imported/<note>", StorageCodecs.IMPORTED_FILE)
          .backup(DROPPED)
          .writtenBy("zeppelin.notes")
          .about("the server from which a note was imported, and its checksum");

  // Own storage and backups.

  public static final Table<StoreEntry> NOTE_STORE =
      table("store/notes", struct(StoreEntry.class))
          .backup(DROPPED)
          .writtenBy("content")
          .about("the servers whose disks count for a save");

  public static final Table<ContentEntry> CONTENTS =
      table("content/<note>", struct(ContentEntry.class))
          .isPartOfNote()
          .backup(REBUILT)
          .writtenBy("content", "storage")
          .about("the segments with the text, the revisions and the versions of a note");

  public static final Table<RemovedEntry> REMOVED_NOTES =
      table("removed/<note>", struct(RemovedEntry.class))
          .backup(REBUILT)
          .onRename(RenameRule.permissions("Removed notes", RemovedEntry::getPermission))
          .writtenBy("metadata.state", "storage")
          .about("a removed note that its owners can bring back");

  public static final Table<PurgeEntry> PURGE =
      table("purge/last", struct(PurgeEntry.class))
          .since(Format.SAFE_DEFAULTS)
          .backup(DROPPED)
          .writtenBy("storage")
          .about("an owner has purged history; the version is the log index of the last purge");

  public static final Table<PurgeEntry> PURGED_NOTES =
      table("purged/<note>", struct(PurgeEntry.class))
          .since(Format.SAFE_DEFAULTS)
          .endsWithNote()
          .backup(DROPPED)
          .writtenBy("storage")
          .about("a note with purged history; the version is the log index of its last purge");

  public static final Table<HistoryCutEntry> HISTORY_CUT =
      table("history-cut/last", struct(HistoryCutEntry.class))
          .since(Format.SAFE_DEFAULTS)
          .backup(DROPPED)
          .writtenBy("storage")
          .about("what history was deleted for lack of disk space, for a day");

  public static final Table<BackupState> BACKUPS =
      table("lock/backup/<server>", StorageCodecs.BACKUP)
          .backup(DROPPED)
          .writtenBy("storage.transfer")
          .about("the last scheduled backup of a server");

  public static final Table<Long> RESTORE_PROGRESS =
      table("lock/restored", number())
          .backup(DROPPED)
          .writtenBy("storage.transfer")
          .about("how many commits of a restore are done");

  // The Git mirror, and the copy in a remote storage.

  public static final Table<MirrorState> MIRROR =
      table("lock/mirror", CopyCodecs.MIRROR)
          .backup(DROPPED)
          .writtenBy("storage.transfer")
          .about("the server that pushes to the mirror, and its last result");

  public static final Table<String> REVISION_AUTHORS =
      table("lock/author/<revision>", text())
          .backup(CARRIED)
          .onRename(RenameRule.kept())
          .writtenBy("storage.transfer")
          .about("the author of a revision that is not pushed yet");

  public static final Table<CopySource> COPY =
      table("lock/copy", CopyCodecs.SOURCE)
          .backup(DROPPED)
          .writtenBy("storage.remote")
          .about("the cluster has a copy; where its first notes came from");

  public static final Table<CopyWriterState> COPY_WRITER =
      table("lock/copy-writer", CopyCodecs.WRITER)
          .backup(DROPPED)
          .writtenBy("storage.remote")
          .about("the server that writes the copy, and its progress");

  public static final Table<LeavingServer> COPY_LEAVING =
      table("lock/copy-leaving/<server>", CopyCodecs.LEAVING)
          .endsWithSession()
          .backup(DROPPED)
          .writtenBy("storage.remote")
          .about("a stopping server, which must not become the writer");

  public static final Table<CopyRecord> COPIED =
      table("lock/copied/<note>", CopyCodecs.COPIED)
          .backup(DROPPED)
          .writtenBy("storage.remote")
          .about("what a note and its file had when they last agreed");

  public static final Table<Long> COPY_REMOVED =
      table("lock/copy-removed/<note>", CopyCodecs.REMOVED)
          .backup(DROPPED)
          .writtenBy("storage.remote")
          .about("a removed note of which the copy can have a file; the log index of a late write");

  public static final Table<PlaceRecord> PLACES =
      table("lock/place/<place>", CopyCodecs.PLACE)
          .backup(DROPPED)
          .writtenBy("outside")
          .about("whether this cluster owns the mirror or the copy");

  public static final Table<Flag> REHEARSAL =
      table("lock/rehearsal", flag("restore"))
          .backup(DROPPED)
          .writtenBy("outside")
          .about("the cluster rehearses a restore, and does not act outside");

  // Permissions, credentials and logins.

  public static final Table<PermissionEntry> PERMISSIONS =
      table("permission/<note>", struct(PermissionEntry.class))
          .isPartOfNote()
          .backup(REBUILT)
          .onRename(RenameRule.ownStep())
          .writtenBy("access", "storage")
          .about("who may do what with a note");

  public static final Table<PermissionEntry> AWAITED_NOTES =
      table("awaited/<note>", struct(PermissionEntry.class))
          .since(Format.REAL_FILES)
          .isPartOfNote()
          .backup(DROPPED)
          .onRename(RenameRule.kept())
          .writtenBy("access")
          .about("the permissions of a note that the first import has not brought yet");
  public static final Table<PermissionEntry> LAST_PERMISSIONS =
      table("last-permission/<note>", struct(PermissionEntry.class))
          .backup(CARRIED)
          .onRename(RenameRule.permissions("Permissions at the removal", last -> last))
          .writtenBy("access", "metadata.state")
          .about("the permissions that a removed note had");

  public static final Table<CredentialEntry> CREDENTIALS =
      table("credential/<user>", struct(CredentialEntry.class))
          .backup(REBUILT)
          .onRename(RenameRule.ownStep())
          .writtenBy("access")
          .about("a user's credentials for data sources");

  public static final Table<LoginEntry> LOGINS =
      table("login/<digest>", struct(LoginEntry.class))
          .backup(CARRIED)
          .onRename(RenameRule.ownStep())
          .writtenBy("login")
          .about("a login");

  public static final Table<TokenEntry> TOKENS =
      table("token/<digest>", struct(TokenEntry.class))
          .backup(CARRIED_IN_ORDER)
          .onRename(RenameRule.ownStep())
          .writtenBy("login")
          .about("an API token");

  public static final Table<TokenRefusal> TOKEN_REFUSALS =
      table("lock/refused-token/<digest>/<server>", UserCodecs.TOKEN_REFUSAL)
          .backup(DROPPED)
          .onRename(RenameRule.kept())
          .writtenBy("login")
          .about("a server refuses a token");

  public static final Table<Flag> LOCKED_OUT_USERS =
      table("lock/locked-out/<user>", flag(""))
          .backup(CARRIED)
          .onRename(RenameRule.kept())
          .writtenBy("login")
          .about("a user whose logins were ended; with Kerberos or Knox, the user may not log in");

  public static final Table<LockOutEntry> LOCK_OUTS =
      table("lock-out/<user>", struct(LockOutEntry.class))
          .since(Format.SAFE_DEFAULTS)
          .backup(CARRIED)
          .onRename(RenameRule.kept())
          .writtenBy("web")
          .about("a user, in lower case, who may not log in and as whom no paragraph runs");

  public static final Table<Rename> RENAMES =
      table("lock/rename/<user>", UserCodecs.RENAME)
          .backup(CARRIED)
          .onRename(RenameRule.ownStep())
          .writtenBy("web")
          .about("an unfinished rename of a user");

  // Settings of Zeppelin.

  public static final Table<SettingEntry> SETTINGS =
      table("setting/<id>", struct(SettingEntry.class))
          .backup(REBUILT)
          .onRename(RenameRule.kept())
          .writtenBy("settings")
          .about("an interpreter setting");

  public static final Table<SettingEntry> REPOSITORIES =
      table("repository/<id>", StorageCodecs.REPOSITORY)
          .backup(REBUILT)
          .writtenBy("settings")
          .about("a repository of dependencies");

  public static final Table<SettingEntry> HELIUM =
      table("helium/packages", struct(SettingEntry.class))
          .backup(REBUILT)
          .writtenBy("settings")
          .about("the content of `helium.json`");

  // Interpreter processes.

  public static final Table<ProcessEntry> PROCESSES =
      table("process/<group>", struct(ProcessEntry.class))
          .mayEndWithSession()
          .backup(DROPPED)
          .onRename(RenameRule.kept())
          .writtenBy("interpreters", "metadata.raft")
          .about("the claim to start a process, later its address and its manager");

  public static final Table<ConfEntry> CONFS =
      table("conf/<group>", struct(ConfEntry.class))
          .backup(DROPPED)
          .writtenBy("interpreters")
          .about("the properties that `%conf` has set for a group, or for a session below it");

  public static final Table<HomeEntry> HOMES =
      table("home/<scope>", struct(HomeEntry.class))
          .backup(CARRIED)
          .onRename(RenameRule.moved("Homes", "home"))
          .writtenBy("interpreters")
          .about("the machines that may have the files of a user or a note");

  public static final Table<ChosenServersEntry> CHOSEN_SERVERS =
      table("placement/chosen", struct(ChosenServersEntry.class))
          .backup(DROPPED)
          .writtenBy("interpreters")
          .about("the servers on which the claimed processes are being started");

  public static final Table<ProcessUsersEntry> PROCESS_USERS =
      table("process-users/<group>", struct(ProcessUsersEntry.class))
          .backup(DROPPED)
          .onRename(RenameRule.kept())
          .writtenBy("interpreters")
          .about("the notes and users of a process");

  public static final Table<ProcessEndEntry> PROCESS_ENDS =
      table("process-end/<group>", struct(ProcessEndEntry.class))
          .backup(DROPPED)
          .writtenBy("interpreters")
          .about("why the last process of a group, or a part of a process, has ended");

  public static final Table<IdleNoticeEntry> IDLE_NOTICES =
      table("idle-notice/<group>", struct(IdleNoticeEntry.class))
          .endsWithSession()
          .backup(DROPPED)
          .onRename(RenameRule.kept())
          .writtenBy("idle")
          .about("the warning before a process is stopped for idleness, or for its memory");

  public static final Table<WarmEntry> WARM_PROCESSES =
      table("warm/<group>", struct(WarmEntry.class))
          .backup(DROPPED)
          .writtenBy("interpreters")
          .about("a process that was started ahead of need, and is unused");

  public static final Table<WarmUpEntry> WARM_UPS =
      table("warm-up/<host>", struct(WarmUpEntry.class))
          .endsWithSession()
          .backup(DROPPED)
          .writtenBy("interpreters")
          .about("a warm-up occupies a machine");

  public static final Table<LastUsedEntry> LAST_USED =
      table("last-used/<user>", struct(LastUsedEntry.class))
          .backup(CARRIED)
          .onRename(RenameRule.moved("Recently used interpreters", "list"))
          .writtenBy("warm")
          .about("the interpreters that a user has used lately");

  public static final Table<Optional<Application>> APPLICATIONS =
      table("lock/application/<tag>", InterpreterCodecs.APPLICATION)
          .backup(DROPPED)
          .writtenBy("interpreters")
          .about("the last seen state of an application on YARN or of a pod, once it is submitted");

  public static final Table<Flag> APPLICATIONS_USED =
      table("lock/applications-used", flag(""))
          .backup(DROPPED)
          .writtenBy("interpreters")
          .about("the cluster has launched an application");

  // Runs and schedules.

  public static final Table<RunState> RUNS =
      table("lock/run/<note>", RunCodecs.STATE)
          .endsWithNote()
          .backup(DROPPED)
          .onRename(RenameRule.kept())
          .writtenBy("runs")
          .about("the present run of a note");

  public static final Table<RunPlan> RUN_PLANS =
      table("lock/run-plan/<note>", RunCodecs.PLAN)
          .endsWithNote()
          .backup(DROPPED)
          .writtenBy("runs")
          .about("the paragraphs and parameters of the present run");

  public static final Table<Run> ENDED_RUNS =
      table("lock/ran/<note>/<run>", RunCodecs.RUN)
          .endsWithNote()
          .backup(CARRIED_IN_ORDER)
          .onRename(RenameRule.kept())
          .writtenBy("runs", "storage")
          .about("the outcome of a run");

  public static final Table<WebhookEntry> WEBHOOK_MESSAGES =
      table("webhook/<run>", struct(WebhookEntry.class))
          .backup(DROPPED)
          .onRename(RenameRule.kept())
          .writtenBy("runs.report")
          .about("a message that the webhook has not delivered yet");

  public static final Table<ScheduleEntry> ACTIVE_SCHEDULES =
      table("schedule/<note>", struct(ScheduleEntry.class))
          .endsWithNote()
          .backup(DROPPED)
          .writtenBy("cron")
          .about("since when a note fires by its present schedule");

  public static final Table<FiringEntry> FIRINGS =
      table("firing/<note>", struct(FiringEntry.class))
          .endsWithNote()
          .backup(DROPPED)
          .writtenBy("cron")
          .about("the decided firings of a schedule");

  public static final Table<Long> SCHEDULED_NOTES =
      table("lock/scheduled/<note>", number())
          .endsWithNote()
          .backup(REBUILT)
          .writtenBy("cron")
          .about("a note that has a schedule, or could not be read");

  public static final Table<Long> SCHEDULES_LISTED =
      table("lock/scheduled-until", number())
          .backup(REBUILT)
          .writtenBy("cron")
          .about("the log index up to which the list of scheduled notes is complete");

  public static final Table<Long> JOBS_LISTED =
      table("lock/jobs-listed", number())
          .backup(DROPPED)
          .writtenBy("notes.forwarding")
          .about("the log index up to which notes were searched for abandoned jobs");

  public static final Table<ClientSessionEntry> CLIENT_SESSIONS =
      table("client/<session>", struct(ClientSessionEntry.class))
          .backup(CARRIED)
          .writtenBy("web")
          .about("a session of Zeppelin's client API");

  // Rows that only the data of old releases have, or their conversion: see the package migration.

  public static final Table<List<String>> STORAGE_CHANGES =
      table("lock/change/<server>", ServerCodecs.OBSTACLES)
          .endsWithSession()
          .backup(DROPPED)
          .writtenBy("migration")
          .about("what keeps a server from importing all notes");

  public static final Table<FileEntry> FILES =
      table("file/<note>", struct(FileEntry.class))
          .backup(DROPPED)
          .writtenBy("migration", "storage.remote", "metadata.state")
          .about("a note that waits for its import, or whose file is to be deleted");

  public static final Table<FileEntry> REMOVALS =
      table("removal/<note>", struct(FileEntry.class))
          .backup(DROPPED)
          .writtenBy("metadata.state")
          .about("the last path of a removed note whose permissions are left");

  public static final Table<String> STORAGE_LISTED =
      table("lock/storage-listed", text())
          .backup(DROPPED)
          .writtenBy("metadata.state")
          .about("the cluster had its notes before it imported them");

  public static final Table<TicketEntry> TICKETS =
      table("ticket/<user>", struct(TicketEntry.class))
          .backup(DROPPED)
          .onRename(RenameRule.kept())
          .writtenBy("login")
          .about("a list of tickets; servers only delete it");

  public static final Table<WarmOfferEntry> WARM_OFFERS =
      table("warm-offer/<server>", struct(WarmOfferEntry.class))
          .endsWithSession()
          .backup(DROPPED)
          .writtenBy()
          .about("nobody writes or reads it");

  private Schema() {}

  /** Returns all tables, in the order of their declarations. */
  public static List<Table<?>> tables() {
    return Collections.unmodifiableList(TABLES);
  }

  /** Returns the table of a raw key; empty if none is declared. */
  public static Optional<Table<?>> tableOf(String key) {
    return TABLES.stream().filter(table -> table.hasKey(key)).findFirst();
  }

  private static <V> Table<V> table(String key, ValueCodec<V> codec) {
    Table<V> table = new Table<>(key, codec);
    TABLES.add(table);
    return table;
  }
}
