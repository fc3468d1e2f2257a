// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.collect.Lists;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.text.ParseException;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.imports.ImportFacts;
import org.apache.zeppelin.clustering.imports.NoteOrigin;
import org.apache.zeppelin.clustering.imports.NoteOrigin.FileFormat;
import org.apache.zeppelin.clustering.imports.NoteSchedule;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.migration.OldImports;
import org.apache.zeppelin.clustering.storage.remote.Stamp;
import org.apache.zeppelin.clustering.zeppelin.config.CronExpressions;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.repo.NotebookRepoWithVersionControl.Revision;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Reads what the plan for one file needs from the metadata and the storage. Opens no note. */
@TouchesZeppelin("compare files with notes")
final class FileFacts implements ImportFacts {
  /** The message of the revision with an imported text. */
  static final String IMPORT = "Import";

  private static final Gson GSON = new Gson();
  private static final AuthenticationInfo NOBODY = AuthenticationInfo.ANONYMOUS;

  /** Zeppelin gives a paragraph new values for these fields whenever its text lacks them. */
  private static final List<String> GENERATED = List.of("id", "jobName", "dateCreated");

  private final String newId = NotebookDirectory.storedId(UUID.randomUUID().toString());
  private final Map<String, Note> stored = new HashMap<>();
  private final Set<String> unloadable = new HashSet<>();
  private final MetadataView view;
  private final ZeppelinConfiguration configuration;
  private final OwnNotebookRepo storage;
  private final FileImport.Member member;
  private final NoteText file;
  private final Note parsed;
  private final int revisions;
  private final String user;

  FileFacts(
      MetadataView view,
      ZeppelinConfiguration configuration,
      OwnNotebookRepo storage,
      FileImport.Member member,
      NoteText file,
      int revisions,
      String user) {
    this.view = view;
    this.configuration = configuration;
    this.storage = storage;
    this.member = member;
    this.file = file;
    this.revisions = revisions;
    this.user = user;
    try {
      this.parsed = PersonalCopies.transfer(() -> storage.parse(newId, file.json.toString()));
    } catch (IOException | RuntimeException e) {
      throw file.explain(e);
    }
  }

  Note parsed() {
    return parsed;
  }

  static NoteSchedule schedule(Note note) {
    return new NoteSchedule(GSON.toJsonTree(note.getConfig()).getAsJsonObject());
  }

  @Override
  public String idInFile() {
    return file.json.get("id") instanceof JsonPrimitive ? file.json.get("id").getAsString() : "";
  }

  @Override
  public NoteSchedule scheduleInFile() {
    return schedule(parsed);
  }

  @Override
  public List<String> warningsOfFile() {
    return file.warnings;
  }

  @Override
  public boolean isJupyter() {
    return file.jupyter;
  }

  @Override
  public boolean hasStamp() {
    return file.json.has(Stamp.FIELD);
  }

  @Override
  public boolean hasOwnStamp() {
    return file.json.get(Stamp.FIELD) instanceof JsonPrimitive
        && Stamp.isOfLineage(file.json.get(Stamp.FIELD).getAsString(), view);
  }

  @Override
  public FirstPermissions returned() {
    return new FirstPermissions(view, !configuration.getShiroPath().isBlank());
  }

  @Override
  public int revisionsOfFile() {
    return revisions;
  }

  @Override
  public String newId() {
    return newId;
  }

  @Override
  public Permission defaultPermission() {
    return member.defaultPermission(new AuthenticationInfo(user));
  }

  @Override
  public Optional<String> noteAt(String path) {
    return view.notes().noteAt(path);
  }

  @Override
  public Optional<String> pathOf(String noteId) {
    return view.value(Schema.PATHS, noteId).map(PathEntry::getPath);
  }

  @Override
  public Optional<Permission> permissionOf(String noteId) {
    return view.value(Schema.PERMISSIONS, noteId).map(Permission::of);
  }

  private Note stored(String noteId) throws IOException {
    if (!stored.containsKey(noteId)) {
      String path = pathOf(noteId).orElse("/" + noteId);
      try {
        stored.put(
            noteId,
            HeapRoom.OWN.withoutWaiting(
                () -> PersonalCopies.transfer(() -> storage.get(noteId, path, NOBODY))));
      } catch (UnloadableNoteException e) {
        if (!e.isLasting() && storage.mayBeScheduled(noteId)) {
          throw new IOException(
              "The note is not replaced, because it would lose its schedule: "
                  + e.reason()
                  + ". Try again later",
              e);
        }
        // It counts as a note without paragraphs and schedule, so that a file can replace it.
        unloadable.add(noteId);
        stored.put(noteId, storage.parse(noteId, "{\"paragraphs\":[],\"config\":{},\"info\":{}}"));
      }
    }
    return stored.get(noteId);
  }

  @Override
  public boolean isUnloadable(String noteId) throws IOException {
    stored(noteId);
    return unloadable.contains(noteId);
  }

  /** Compares the content, not the layout of the text. */
  @Override
  public boolean hasTextOfFile(String noteId) throws IOException {
    if (isUnloadable(noteId)) {
      return false;
    }
    Note note = stored(noteId);
    parsed.setId(noteId);
    parsed.setPath(note.getPath());
    return note.getParagraphCount() == parsed.getParagraphCount()
        // Spares a large note its copies.
        && ZeppelinNotes.bytes(note) == ZeppelinNotes.bytes(parsed)
        && content(note).equals(content(parsed))
        && PersonalCopies.addsNone(parsed, note);
  }

  @Override
  public boolean sharesParagraph(String noteId) throws IOException {
    return !Collections.disjoint(idsAndTexts(stored(noteId)), idsAndTexts(parsed));
  }

  private static Set<String> idsAndTexts(Note note) {
    Set<String> marks = new HashSet<>();
    for (int i = 0; i < note.getParagraphCount(); i++) {
      marks.add(note.getParagraph(i).getId());
      marks.add(note.getParagraph(i).getText());
    }
    // Most notes end with an empty paragraph.
    marks.removeIf(mark -> mark == null || mark.strip().matches("(%\\S*)?"));
    return marks;
  }

  private JsonObject content(Note note) {
    JsonObject content =
        GSON.fromJson(FileImport.completed(note, configuration).toJson(), JsonObject.class);
    NoteSchedule.NONE.writeTo(NoteText.part(content, "config"));
    NoteText.part(content, "info").remove(NoteOrigin.KEY);
    JsonArray given = file.json.getAsJsonArray(NoteText.PARAGRAPHS);
    for (int i = 0; i < given.size(); i++) {
      for (String field : GENERATED) {
        if (!given.get(i).getAsJsonObject().has(field)) {
          content.getAsJsonArray(NoteText.PARAGRAPHS).get(i).getAsJsonObject().remove(field);
        }
      }
    }
    return content;
  }

  @Override
  public NoteSchedule scheduleOf(String noteId) throws IOException {
    return schedule(stored(noteId));
  }

  @Override
  public NoteOrigin originOf(String noteId) throws IOException {
    Note note = stored(noteId);
    Optional<NoteOrigin> recorded = recordedOrigin(note);
    if (recorded.isPresent()) {
      return recorded.get();
    }
    try {
      return originInRevisions(noteId, note);
    } catch (IOException e) {
      if (!isUnloadable(noteId)) {
        throw e;
      }
      // Its revisions can be as large or as damaged.
      return new NoteOrigin(FileFormat.NONE, NoteSchedule.NONE);
    }
  }

  private NoteOrigin originInRevisions(String noteId, Note note) throws IOException {
    List<Revision> newestFirst = storage.revisionHistory(noteId, note.getPath(), NOBODY);
    List<String> messages = Lists.transform(newestFirst, revision -> revision.message);
    int last = messages.indexOf(IMPORT);
    if (last < 0) {
      return new NoteOrigin(FileFormat.NONE, NoteSchedule.NONE);
    }
    Note imported = storage.get(noteId, note.getPath(), newestFirst.get(last).id, NOBODY);
    return recordedOrigin(imported)
        .orElseGet(
            () -> {
              JsonObject text = GSON.fromJson(imported.toJson(), JsonObject.class);
              String format = OldImports.format(messages, IMPORT, text);
              return new NoteOrigin(FileFormat.valueOf(format), schedule(imported));
            });
  }

  private static Optional<NoteOrigin> recordedOrigin(Note note) {
    return NoteOrigin.parse(note.getId(), String.valueOf(note.getInfo().get(NoteOrigin.KEY)));
  }

  @Override
  public Set<String> namesOf(String name) {
    return member.userAndRoles(
        configuration.isUsernameForceLowerCase() ? name.toLowerCase(Locale.ROOT) : name);
  }

  @Override
  public boolean mayRunAll(Set<String> names) {
    String role = configuration.getString(ConfVars.ZEPPELIN_OWNER_ROLE);
    return configuration.getShiroPath().isBlank()
        || (role != null && !role.isBlank() && names.contains(role));
  }

  @Override
  public Optional<String> whyNeverDue(String cron, String path) {
    try {
      if (CronExpressions.parse(cron).getNextValidTimeAfter(Date.from(Instant.now())) == null) {
        return Optional.of("it has no time in the future");
      }
    } catch (ParseException | RuntimeException e) {
      return Optional.of(
          "Zeppelin needs six fields, with the seconds first and ? for one of the days, such as"
              + " '0 0 3 * * ?' for 03:00 ("
              + e.getMessage()
              + ")");
    }
    parsed.setPath(path);
    return parsed.isCronSupported(configuration)
        ? Optional.empty()
        : Optional.of(
            "the settings do not allow it (zeppelin.notebook.cron.enable, zeppelin.notebook.cron.folders)");
  }
}
