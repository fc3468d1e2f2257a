// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.notes.DelayedSaves;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.storage.transfer.BackupPart;
import org.apache.zeppelin.clustering.web.ClusterActions;
import org.apache.zeppelin.clustering.web.JsonDepth;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.jupyter.JupyterUtil;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a note from an administrator's file to the running cluster, or lets its owner replace its
 * text. The id and the path inside the text are ignored. Any thread may call.
 */
@TouchesZeppelin("add and replace notes from files")
public final class FileImport implements ClusterActions.Import {

  /** The path of the forwarded call. A server of an earlier release does not find it. */
  public static final String CALL = "cluster-import";

  private static final Logger LOGGER = LoggerFactory.getLogger(FileImport.class);
  private static final Gson GSON = new Gson();
  private static final String PARAGRAPHS = "paragraphs";
  private static final int OK = 200;
  private static final int FAILED = 503;

  /** Zeppelin gives a paragraph new values for these fields whenever its text lacks them. */
  private static final List<String> GENERATED = List.of("id", "jobName", "dateCreated");

  private final Metadata metadata;
  private final ZeppelinRelease zeppelin;
  private final ZeppelinConfiguration configuration;
  private final NoteManager notes;
  private final OwnNotebookRepo storage;
  private final Member member;

  /** The other parts of this server. */
  public interface Member {
    OpenNotes openNotes();

    ZeppelinNotes localNotes();

    DelayedSaves delayedSaves();

    Optional<String> noteAt(String path);

    /** Adds a note to the tree with these permissions, in one commit. */
    void add(Note note, AuthenticationInfo user, Permission permission) throws IOException;

    /** Updates the schedule, the search index and the open pages from the note in memory. */
    void imported(String noteId, boolean added) throws IOException;
  }

  public FileImport(
      Metadata metadata,
      ZeppelinRelease zeppelin,
      ZeppelinConfiguration configuration,
      NoteManager notes,
      OwnNotebookRepo storage,
      Member member) {
    this.metadata = metadata;
    this.zeppelin = zeppelin;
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
  public Map<String, String> run(
      String id,
      String path,
      String file,
      Optional<Permission> permission,
      boolean dryRun,
      String user)
      throws IOException {
    String text = converted(file);
    Optional<String> atPath = member.noteAt(path);
    String noteId =
        id.isEmpty()
            ? atPath.orElseGet(() -> NotebookDirectory.storedId(UUID.randomUUID().toString()))
            : NotebookDirectory.storedId(id);
    Note note = parse(noteId, path, text);
    Optional<String> present = presentPath(noteId);
    String result;
    if (present.isEmpty()) {
      requireFree(noteId, path, atPath);
      result = "added";
      if (!dryRun) {
        add(note, user, permission);
      }
    } else if (!present.get().equals(path)) {
      throw new IllegalArgumentException(
          "The note with the id " + noteId + " is " + present.get() + ". Rename the file or note");
    } else if (isStored(note, text)) {
      result = "unchanged";
    } else {
      result = "updated";
      if (!dryRun) {
        update(new RestCall(noteId, user, "POST", CALL, ByteBuffer.wrap(text.getBytes(UTF_8)), ""));
      }
    }
    return Map.of("id", noteId, "result", result);
  }

  private Optional<String> presentPath(String noteId) {
    return Blocking.await(metadata.get(Keys.path(noteId)))
        .map(entry -> entry.getValue().getPath().getPath());
  }

  @Override
  public List<Map<String, String>> restore(
      BackupPart part, Function<String, Permission> permissions, boolean replace, String user)
      throws IOException {
    List<Map<String, String>> results = new ArrayList<>();
    Optional<Path> git =
        Optional.of(part.notebook()).filter(top -> Files.exists(top.resolve(".git")));
    try (GitHistory history = new GitHistory(git, UTF_8)) {
      history.open();
      for (String id : part.paths().keySet()) {
        Optional<String> present = presentPath(id);
        String path = present.orElse(part.paths().get(id));
        try {
          String result = "kept";
          if (present.isEmpty()) {
            requireFree(id, path, member.noteAt(path));
            addRestored(parse(id, path, part.text(id)), permissions.apply(id), history, user);
            result = "added";
          } else if (replace) {
            result =
                run(id, path, part.text(id), Optional.of(permissions.apply(id)), false, user)
                    .get("result");
          }
          results.add(Map.of("id", id, "path", path, "result", result));
        } catch (IOException | IllegalArgumentException e) {
          String reason = String.valueOf(e.getMessage());
          results.add(Map.of("id", id, "path", path, "result", "failed", "reason", reason));
        }
      }
    }
    return results;
  }

  /** The note is a draft until its save, so a crash leaves no note with the text of a revision. */
  private void addRestored(Note note, Permission permission, GitHistory history, String user)
      throws IOException {
    String noteId = note.getId();
    member.add(note, new AuthenticationInfo(user), permission);
    try {
      // An attempt that a crash has ended can have left some.
      Set<String> stored = storage.revisionIds(noteId);
      for (GitHistory.Version version : history.versions(noteId)) {
        if (!stored.contains(version.id())) {
          storage.importRevision(noteId, history.revision(version), history.text(version));
        }
      }
    } catch (IOException e) {
      throw new IOException(
          "The note is back, but lacks revisions ("
              + e.getMessage()
              + "). To try again, remove the note first",
          e);
    } finally {
      notes.saveNote(note, new AuthenticationInfo(user));
      member.imported(noteId, true);
    }
    LOGGER.info("Note restored from a backup note={} user={}", noteId, Words.printable(user));
  }

  /** Converts a Jupyter notebook as Zeppelin's start page does. Returns other texts unchanged. */
  private static String converted(String text) {
    try {
      if (!text.contains("\"cells\"") || !JsonDepth.sane(text) || !json(text).has("cells")) {
        return text;
      }
      JsonObject note = json(new JupyterUtil().getJson(text, "", "%python", "%md"));
      // They differ in each conversion, so the note would never equal its file.
      note.getAsJsonArray(PARAGRAPHS).forEach(each -> each.getAsJsonObject().remove("id"));
      return note.toString();
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(
          "The file is not a Jupyter notebook that Zeppelin can convert", e);
    }
  }

  private Note parse(String noteId, String path, String text) {
    try {
      // Any other JSON object would be an empty note.
      if (!JsonDepth.sane(text) || !json(text).get(PARAGRAPHS).isJsonArray()) {
        throw new IOException("no list of paragraphs");
      }
      Note note = PersonalCopies.transfer(() -> zeppelin.parse(storage.former(), noteId, text));
      note.setId(noteId);
      note.setPath(path);
      return completed(note);
    } catch (IOException | RuntimeException e) {
      // The message of the cause contains the text.
      throw new IllegalArgumentException("The file is not the JSON of a note", e);
    }
  }

  /** Adds what Zeppelin adds to a note in use. Without a group, no paragraph can be inserted. */
  private Note completed(Note note) {
    note.setCronSupported(configuration);
    note.setDefaultInterpreterGroup(note.getDefaultInterpreterGroup());
    return note;
  }

  private static JsonObject json(String text) {
    return GSON.fromJson(text, JsonObject.class);
  }

  private void requireFree(String noteId, String path, Optional<String> other) {
    if (other.isPresent()) {
      throw new IllegalArgumentException(
          "The note " + path + " has the id " + other.get() + ". Rename the file or note");
    }
    if (metadata.local().get(Keys.permission(noteId)).isPresent()) {
      // For example of a damaged file that the first import has left behind.
      throw new IllegalArgumentException(
          "The cluster has permissions of a former note "
              + noteId
              + ". Give the file another id, or try again if the note was just removed");
    }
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

  /** Compares the content, not the layout of the text. Does not open the note. */
  private boolean isStored(Note note, String text) throws IOException {
    Note stored =
        completed(
            PersonalCopies.transfer(
                () -> storage.get(note.getId(), note.getPath(), AuthenticationInfo.ANONYMOUS)));
    JsonArray given = json(text).getAsJsonArray(PARAGRAPHS);
    return stored.getParagraphCount() == given.size()
        && content(stored, given).equals(content(note, given))
        && PersonalCopies.addsNone(note, stored);
  }

  private static JsonObject content(Note note, JsonArray given) {
    JsonObject content = json(note.toJson());
    for (int i = 0; i < given.size(); i++) {
      for (String field : GENERATED) {
        if (!given.get(i).getAsJsonObject().has(field)) {
          content.getAsJsonArray(PARAGRAPHS).get(i).getAsJsonObject().remove(field);
        }
      }
    }
    return content;
  }

  /** The note gets its permissions together with its claim. */
  private void add(Note note, String user, Optional<Permission> permission) throws IOException {
    if (permission.isPresent()) {
      member.add(note, new AuthenticationInfo(user), permission.get());
    } else {
      notes.addNote(note, new AuthenticationInfo(user));
    }
    notes.saveNote(note, new AuthenticationInfo(user));
    imported(note, user, true);
  }

  private void update(RestCall call) throws IOException {
    RestAnswer answer = member.openNotes().requests().forward(call).orElseGet(() -> handle(call));
    if (answer.getStatus() != OK) {
      throw new IOException(
          answer.getStatus() == FAILED
              ? new String(answer.getBody(), UTF_8)
              : "A server with an earlier release has the note open. Complete the upgrade");
    }
  }

  /** Replaces a note on its owner. The call must be a use of the note. */
  public RestAnswer handle(RestCall call) {
    try {
      member.openNotes().whileAlone(call.getNoteId(), () -> replace(call));
      return new RestAnswer(OK, ByteBuffer.allocate(0));
    } catch (IOException e) {
      return new RestAnswer(
          FAILED, ByteBuffer.wrap(String.valueOf(e.getMessage()).getBytes(UTF_8)));
    }
  }

  private void replace(RestCall call) throws IOException {
    String noteId = call.getNoteId();
    member.delayedSaves().flush(noteId);
    member.localNotes().save(noteId);
    Note former = zeppelin.withNote(notes, noteId, false, note -> note);
    Note note = parse(noteId, former.getPath(), new String(call.getBody(), UTF_8));
    storage.checkpoint(noteId, note.getPath(), "Before import", AuthenticationInfo.ANONYMOUS);
    // Nothing may save the former object over the new text.
    former.setRemoved(true);
    try {
      storage.save(note, AuthenticationInfo.ANONYMOUS);
    } finally {
      reload(noteId);
    }
    imported(note, call.getUser(), false);
  }

  private void reload(String noteId) throws IOException {
    try {
      // A follower can apply its own save later, and would read the former text.
      Blocking.await(metadata.get(Keys.content(noteId)));
      member.localNotes().reload(noteId);
    } catch (IOException | RuntimeException e) {
      // The next owner reads it.
      member.openNotes().releaser().release(noteId);
      throw e;
    }
  }

  private void imported(Note note, String user, boolean added) throws IOException {
    String noteId = note.getId();
    LOGGER.info(
        "Note imported from a file note={} added={} user={}", noteId, added, Words.printable(user));
    member.imported(noteId, added);
    storage.checkpoint(noteId, note.getPath(), "Import", new AuthenticationInfo(user));
  }
}
