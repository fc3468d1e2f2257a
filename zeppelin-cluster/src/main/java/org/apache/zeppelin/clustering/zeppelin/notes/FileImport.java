// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.TooLargeException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.imports.ImportRequest;
import org.apache.zeppelin.clustering.imports.NoteOrigin;
import org.apache.zeppelin.clustering.imports.NotePlan;
import org.apache.zeppelin.clustering.imports.NoteSchedule;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.remote.Stamp;
import org.apache.zeppelin.clustering.storage.transfer.BackupPart;
import org.apache.zeppelin.clustering.storage.transfer.HistoryBackup;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.web.ClusterActions;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a note from an administrator's file to the running cluster, or lets its owner replace its
 * text, as its {@link NotePlan} says. Any thread may call.
 */
@TouchesZeppelin("add and replace notes from files")
public final class FileImport implements ClusterActions.Import {

  /** The path of the forwarded call. */
  public static final String CALL = "cluster-import";

  private static final Logger LOGGER = LoggerFactory.getLogger(FileImport.class);
  private static final Gson GSON = new Gson();
  private static final int OK = 200;
  private static final int FAILED = 503;
  private static final int REFUSED = 409;

  /** The method of a forwarded {@link #reload}. Its body is the digest, a space and the text. */
  private static final String RELOAD = "PUT";

  /** The method of a forwarded replacement that locks the note first. */
  private static final String LOCKING = "PATCH";

  private static final long RELOAD_WAIT_MILLIS = 200;

  /** A field of the forwarded note that Zeppelin ignores: the schedule that the plan has seen. */
  private static final String FORMER_SCHEDULE = "clusterFormerSchedule";

  private final Metadata metadata;
  private final NoteLimit limit;
  private final ZeppelinConfiguration configuration;
  private final NoteManager notes;
  private final OwnNotebookRepo storage;
  private final Member member;
  private final ThreadFlag inRequest = new ThreadFlag();

  /** The other parts of this server. */
  public interface Member {
    OpenNotes openNotes();

    ZeppelinNotes localNotes();

    NoteSaver saver();

    Permission defaultPermission(AuthenticationInfo user);

    Set<String> userAndRoles(String user);

    void move(String noteId, String path, AuthenticationInfo user) throws IOException;

    /** Returns the permissions with the names as this cluster spells them. */
    Permission normalized(Permission permission);

    /**
     * Adds a note as a draft, and returns the log index of its claim. Its first save creates it.
     */
    long add(Note note, AuthenticationInfo user, NewNote first) throws IOException;

    /** Locks a note that this server owns. */
    void lock(String noteId) throws IOException;

    /** Updates the schedule, the search index and the open pages from the note in memory. */
    void imported(String noteId, boolean added) throws IOException;
  }

  public FileImport(
      Metadata metadata,
      NoteLimit limit,
      ZeppelinConfiguration configuration,
      NoteManager notes,
      OwnNotebookRepo storage,
      Member member) {
    this.metadata = metadata;
    this.limit = limit;
    this.configuration = configuration;
    this.notes = notes;
    this.storage = storage;
    this.member = member;
  }

  /**
   * @throws ServerChangeException during the first import, which would skip a note with the same id
   */
  public FileImport ready() {
    if (!NoteImport.isComplete(metadata)) {
      throw new ServerChangeException(
          "The first import from the former storages is not complete. Try again later");
    }
    return this;
  }

  @Override
  public Map<String, Object> run(ImportRequest request, String text, boolean dryRun)
      throws IOException {
    try (GitHistory none = new GitHistory(Optional.empty(), UTF_8)) {
      none.open();
      return run(request, text, dryRun, none, HistoryBackup.none());
    }
  }

  private Map<String, Object> run(
      ImportRequest request,
      String text,
      boolean dryRun,
      GitHistory history,
      HistoryBackup versions)
      throws IOException {
    NoteText file = new NoteText(text);
    int revisions = history.versions(request.id).size();
    FileFacts facts =
        new FileFacts(
            metadata.latest(), configuration, storage, member, file, revisions, request.user);
    NotePlan plan = NotePlan.of(request, facts);
    if (plan.result() != NotePlan.Result.UNCHANGED && !request.source.isBackup()) {
      Optional<String> refusal = limit.refusalOfImport(facts.parsed(), storage.length(plan.id()));
      if (refusal.isPresent()) {
        throw new IllegalArgumentException(refusal.get());
      }
    }
    if (plan.result() == NotePlan.Result.ADDED || !plan.moves().isEmpty()) {
      requireValid(plan.path());
    }
    if (!dryRun) {
      execute(plan, request, file.json, history, versions);
    }
    return plan.json();
  }

  @Override
  public List<Map<String, Object>> restore(
      BackupPart part, List<ImportRequest> requests, boolean dryRun) throws IOException {
    List<Map<String, Object>> results = new ArrayList<>();
    Optional<Path> git =
        Optional.of(part.notebook()).filter(top -> Files.exists(top.resolve(".git")));
    try (GitHistory history = new GitHistory(git, UTF_8)) {
      history.open();
      HistoryBackup versions = HistoryBackup.read(part.notebook(), part.paths()::containsKey);
      versions.damage().forEach(LOGGER::warn);
      for (ImportRequest each : requests) {
        try {
          results.add(run(each, part.text(each.id), dryRun, history, versions));
        } catch (MetadataException e) {
          // Each further note would wait for the same timeout.
          throw e;
        } catch (IOException | RuntimeException | Error e) {
          String reason = notRestored(e, part.file(each.id));
          results.add(
              Map.of("id", each.id, "path", each.path, "result", "failed", "reason", reason));
        }
      }
    }
    return results;
  }

  private static String notRestored(Throwable failure, Path file) {
    String reason = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    String repair =
        ". Use an older backup, or repair a copy of "
            + file
            + " and add it with 'zeppelin-cluster import'";
    if (failure instanceof NoteText.DamagedException) {
      return reason + repair;
    }
    if (failure instanceof CharacterCodingException) {
      return "The file is not in UTF-8" + repair;
    }
    if (failure instanceof TooLargeException || failure instanceof OutOfMemoryError) {
      return "The note is too large to load: "
          + reason
          + ". Raise -Xmx in ZEPPELIN_MEM on all servers and try again, or take its text from "
          + file;
    }
    return reason;
  }

  private void execute(
      NotePlan plan,
      ImportRequest request,
      JsonObject json,
      GitHistory history,
      HistoryBackup versions)
      throws IOException {
    AuthenticationInfo user = new AuthenticationInfo(request.user);
    for (Map.Entry<String, String> move : plan.moves().entrySet()) {
      member.move(move.getKey(), move.getValue(), user);
    }
    plan.schedule().writeTo(NoteText.part(json, "config"));
    boolean added = plan.result() == NotePlan.Result.ADDED;
    if (added && request.source.isBackup()) {
      // The note comes back with the origin that it had.
      NewNote.Revisions revisions =
          sink -> {
            for (GitHistory.Version version : history.versions(plan.id())) {
              sink.add(history.revision(version), history.text(version));
            }
          };
      add(newNote(plan).withHistory(revisions, versions), json, user);
      LOGGER.info(
          "Note restored from a backup note={} user={}", plan.id(), Words.printable(request.user));
      return;
    }
    if (!json.has(Stamp.FIELD)) {
      // The note from a copy must equal its file there, or a take-over would keep both texts.
      NoteText.part(json, "info").addProperty(NoteOrigin.KEY, plan.origin().text(plan.id()));
    }
    if (added) {
      add(storage.withCheckpoint(newNote(plan), FileFacts.IMPORT, user), json, user);
      logImport(plan.id(), request.user, true);
    } else if (plan.result() == NotePlan.Result.UPDATED) {
      plan.formerSchedule().writeTo(NoteText.part(json, FORMER_SCHEDULE));
      ByteBuffer body = ByteBuffer.wrap(json.toString().getBytes(UTF_8));
      update(
          new RestCall(plan.id(), request.user, plan.locks() ? LOCKING : "POST", CALL, body, ""));
    }
  }

  private NewNote newNote(NotePlan plan) {
    return new NewNote(plan.id(), plan.path(), member.normalized(plan.permission()).entry());
  }

  private void add(NewNote first, JsonObject json, AuthenticationInfo user) throws IOException {
    Note note = parse(first.id(), first.path(), json.toString());
    long claim = member.add(note, user, first);
    boolean saved = false;
    try {
      notes.saveNote(note, user);
      saved = true;
    } catch (IOException e) {
      // The message of a save promises another attempt.
      Throwable cause = e.getCause() instanceof IOException ? e.getCause() : e;
      throw new IOException("The note may not have been added: " + cause.getMessage(), e);
    } finally {
      if (!saved) {
        // No later save can read the revisions of this request.
        member.openNotes().releaser().releaseNew(first.id(), claim);
      }
    }
    member.imported(first.id(), true);
  }

  private Note parse(String noteId, String path, String text) throws IOException {
    return completed(parseAsItIs(noteId, path, text), configuration);
  }

  /** Like the first import, so that equal files give equal texts. */
  Note parseAsItIs(String noteId, String path, String text) throws IOException {
    Note note = PersonalCopies.transfer(() -> storage.parse(noteId, text));
    note.setId(noteId);
    note.setPath(path);
    return note;
  }

  /** Adds what Zeppelin adds to a note in use. Without a group, no paragraph can be inserted. */
  static Note completed(Note note, ZeppelinConfiguration configuration) {
    note.setCronSupported(configuration);
    note.setDefaultInterpreterGroup(note.getDefaultInterpreterGroup());
    return note;
  }

  private static void requireValid(String path) {
    if (!path.startsWith("/")
        || Stream.of(path.substring(1).split("/", -1)).anyMatch(String::isBlank)) {
      throw new IllegalArgumentException("Invalid path '" + path + "': use /folder/name");
    }
    try {
      StoragePath.requireNote(path);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private void update(RestCall call) throws IOException {
    RestAnswer answer =
        HeapRoom.OWN
            .withoutWaiting(() -> member.openNotes().requests().forward(call))
            .orElseGet(() -> handle(call));
    if (answer.getStatus() != OK) {
      throw new IOException(new String(answer.getBody(), UTF_8));
    }
  }

  /** Runs work of a request that uses a note on its owner, and may {@link #reload} that note. */
  public <T> T inRequest(ThreadFlag.Call<T, IOException> work) throws IOException {
    return inRequest.call(work);
  }

  /** See {@link CopiedNotes#hasText}. */
  boolean hasText(String noteId, String text) throws IOException {
    try {
      FileFacts facts =
          new FileFacts(
              metadata.latest(), configuration, storage, member, new NoteText(text), 0, "");
      return facts.hasTextOfFile(noteId);
    } catch (IllegalArgumentException refused) {
      return false;
    }
  }

  /** See {@link CopiedNotes#replace}. */
  boolean reload(String noteId, String text, String digest) throws IOException {
    ByteBuffer body = ByteBuffer.wrap((digest + " " + text).getBytes(UTF_8));
    RestCall call =
        new RestCall(noteId, AuthenticationInfo.ANONYMOUS.getUser(), RELOAD, CALL, body, "");
    RestAnswer answer;
    if (inRequest.isSet()) {
      answer = handle(call);
    } else {
      try {
        answer = member.openNotes().requests().forward(call).orElseGet(() -> handle(call));
      } finally {
        member.openNotes().requests().handled();
      }
    }
    if (answer.getStatus() == FAILED) {
      throw new IOException(new String(answer.getBody(), UTF_8));
    }
    return answer.getStatus() == OK;
  }

  /** Returns false if the note is in use, or has changed since the caller has read it. */
  private boolean replaceUnchanged(RestCall call) throws IOException {
    String noteId = call.getNoteId();
    String[] words = new String(call.getBody(), UTF_8).split(" ", 2);
    AtomicBoolean began = new AtomicBoolean();
    OwnerAction replace =
        () -> {
          String path = notes.getNotesInfo().get(noteId);
          if (path != null
              && !member.saver().isUnsaved(noteId)
              && storage.digest(noteId).equals(words[0])) {
            began.set(true);
            Note note = parseAsItIs(noteId, path, words[1]);
            store(note, member.localNotes().inMemory(noteId), VersionCause.RELOAD, "");
            member.imported(noteId, false);
          }
        };
    try {
      member.openNotes().whileAlone(noteId, RELOAD_WAIT_MILLIS, replace);
    } catch (IOException e) {
      if (began.get()) {
        throw e;
      }
      LOGGER.debug("Note in use is not reloaded note={}", noteId, e);
    }
    return began.get();
  }

  /** Replaces a note on its owner. The call must be a use of the note. */
  public RestAnswer handle(RestCall call) {
    try {
      if (call.getMethod().equals(RELOAD)) {
        return new RestAnswer(replaceUnchanged(call) ? OK : REFUSED, ByteBuffer.allocate(0));
      }
      member.openNotes().whileAlone(call.getNoteId(), () -> replace(call));
      return new RestAnswer(OK, ByteBuffer.allocate(0));
    } catch (IOException e) {
      return new RestAnswer(
          FAILED, ByteBuffer.wrap(String.valueOf(e.getMessage()).getBytes(UTF_8)));
    }
  }

  private void replace(RestCall call) throws IOException {
    String noteId = call.getNoteId();
    member.localNotes().save(noteId);
    // Empty if the note cannot be loaded.
    Optional<Note> previous = member.localNotes().inMemory(noteId);
    String path = notes.getNotesInfo().get(noteId);
    if (path == null) {
      throw new IOException("There is no note " + noteId);
    }
    String text = new String(call.getBody(), UTF_8);
    JsonObject seen = GSON.fromJson(text, JsonObject.class).getAsJsonObject(FORMER_SCHEDULE);
    if (seen != null
        && previous.isPresent()
        && !new NoteSchedule(seen).equals(FileFacts.schedule(previous.get()))) {
      throw new IOException("A user has just changed the schedule of the note. Try again");
    }
    Note note = parse(noteId, path, text);
    if (call.getMethod().equals(LOCKING)) {
      member.lock(noteId);
    }
    store(note, previous, VersionCause.IMPORT, call.getUser());
    logImport(noteId, call.getUser(), false);
    member.imported(noteId, false);
    storage.checkpoint(
        noteId, note.getPath(), FileFacts.IMPORT, new AuthenticationInfo(call.getUser()));
  }

  /** The former text becomes a version. A named revision would show it to every later reader. */
  private void store(Note note, Optional<Note> previous, VersionCause cause, String user)
      throws IOException {
    String noteId = note.getId();
    // Nothing may save the previous object over the new text.
    previous.ifPresent(old -> old.setRemoved(true));
    Runnable withdraw = storage.announce(noteId, cause, user);
    try {
      member.saver().save(noteId, note, () -> storage.save(note, AuthenticationInfo.ANONYMOUS));
    } finally {
      withdraw.run();
      reload(noteId);
    }
  }

  private void reload(String noteId) throws IOException {
    try {
      // A follower can apply its own save later, and would read the previous text.
      Blocking.await(metadata.row(Schema.CONTENTS, noteId));
      member.localNotes().reload(noteId);
    } catch (IOException | RuntimeException e) {
      // The next owner reads it.
      member.openNotes().releaser().release(noteId);
      throw e;
    }
  }

  private static void logImport(String noteId, String user, boolean added) {
    LOGGER.info(
        "Note imported from a file note={} added={} user={}", noteId, added, Words.printable(user));
  }
}
