// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.Lists;
import com.google.common.math.LongMath;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.storage.NoteVersions;
import org.apache.zeppelin.clustering.storage.RecycleBin;

/**
 * Answers the calls below {@code /api/cluster/history} and {@code /api/cluster/removed}. Only the
 * permissions of a note count, not the role of administrators. Thread safe; methods block.
 */
public final class HistoryRequests {
  private static final String REACH =
      ". Within two minutes, no running server has this in its data. It can remain in a note that"
          + " still has the text, in Zeppelin's log files, which have texts from REST calls and the"
          + " output of failed paragraphs, and in running interpreters, backups, clones, exported"
          + " files, the Git mirror and the earlier versions of a bucket. Each server can have daily"
          + " backups in the folder backups of zeppelin.cluster.dir, and the imported files in"
          + " notebook/.before-cluster";

  private final Metadata metadata;
  private final Supplier<Notes> member;
  private final Permitted permitted;
  private final Predicate<Set<String>> ownsAll;
  private final BiConsumer<String, Boolean> audit;

  /** The own storage, from any server. */
  public interface Notes {
    /**
     * The revisions and versions that a reader with this name and these roles sees, the newest
     * last.
     */
    List<StoredRevision> versions(String noteId, Set<String> names) throws IOException;

    /** Deletes one of them, or all. Returns false if there is none with the id. */
    boolean purge(String noteId, Optional<String> id, String user) throws IOException;

    RecycleBin recycleBin();

    /**
     * Restores a few notes at the same time. The messages of errors are clauses.
     *
     * @return by id, why a note may not be back
     * @throws IOException if this server cannot claim notes
     */
    Map<String, IOException> restore(List<Row<RemovedEntry>> removed) throws IOException;
  }

  /**
   * @param member waits until this server has joined
   * @param ownsAll whether a user with this name and these roles owns every note
   * @param audit gets the id of each note of a restored folder, and whether it is certainly back
   */
  public HistoryRequests(
      Metadata metadata,
      Supplier<Notes> member,
      Permitted permitted,
      Predicate<Set<String>> ownsAll,
      BiConsumer<String, Boolean> audit) {
    this.metadata = metadata;
    this.member = member;
    this.permitted = permitted;
    this.ownsAll = ownsAll;
    this.audit = audit;
  }

  private Notes notes() {
    Notes notes = member.get();
    // The checks that follow read the local state.
    metadata.latest();
    return notes;
  }

  Outcome versions(Request request) throws IOException {
    Notes notes = notes();
    String noteId = noteId(request);
    if (!may(Right.READ, noteId, request)) {
      return unknown(request);
    }
    JsonArray versions = new JsonArray();
    for (StoredRevision each : Lists.reverse(notes.versions(noteId, Rights.names(request.asker)))) {
      JsonObject version = new JsonObject();
      version.addProperty("id", each.getId());
      version.addProperty("time", ClusterApi.time(each.getTimeMillis()));
      version.addProperty("automatic", each.isSetKind());
      version.addProperty("user", each.getUser());
      version.addProperty("message", each.getMessage());
      versions.add(version);
    }
    JsonObject body = note(noteId, metadata.local().notes().path(noteId).orElse(""));
    body.addProperty("mayPurge", may(Right.OWN, noteId, request));
    body.add("versions", versions);
    return Outcome.done("", body);
  }

  /** The word {@code all} must be given, so that a script with an empty id deletes nothing. */
  Outcome purge(Request request) throws IOException {
    Notes notes = notes();
    String noteId = noteId(request);
    Optional<String> id = Optional.of(request.part(1)).filter(given -> !given.equals("all"));
    if (!may(Right.READ, noteId, request)) {
      return unknown(request);
    }
    if (!may(Right.OWN, noteId, request)) {
      return Outcome.forbidden("Only an owner of note " + noteId + " may delete its history");
    }
    String deleted =
        id.equals(Optional.of(NoteVersions.LOST))
            ? "The history now has only whole versions"
            : "The version is deleted";
    return notes.purge(noteId, id, request.asker.name())
        ? Outcome.done(
            (id.isPresent() ? deleted : "All versions and revisions of the note are deleted")
                + REACH,
            null)
        : Outcome.missing("Note " + noteId + " has no version " + request.part(1));
  }

  /** A note outside of all folders can also be named by its path, as for runs. */
  private String noteId(Request request) {
    NoteTree tree = metadata.local().notes();
    String name = request.part(0);
    return tree.path(name).isPresent() ? name : tree.noteAt("/" + name).orElse(name);
  }

  private boolean may(Right right, String noteId, Request request) throws IOException {
    return metadata.local().has(Schema.PATHS, noteId)
        && !permitted.allowed(right, List.of(noteId), Rights.names(request.asker)).isEmpty();
  }

  private static Outcome unknown(Request request) {
    return Outcome.missing(
        "There is no note " + request.part(0) + " that user " + request.asker.name() + " may read");
  }

  Outcome removed(Request request) {
    RecycleBin bin = notes().recycleBin();
    String filter = request.parameter("filter").orElse("").toLowerCase(Locale.ROOT);
    List<Row<RemovedEntry>> own =
        metadata.local().rows(Schema.REMOVED_NOTES).stream()
            .filter(ownedBy(request, bin))
            .filter(
                note ->
                    (RecycleBin.path(note.value()) + "\n" + note.id())
                        .toLowerCase(Locale.ROOT)
                        .contains(filter))
            .sorted(Comparator.comparingLong(note -> -note.value().getRemovedMillis()))
            .collect(Collectors.toList());
    NoteTree tree = metadata.local().notes();
    JsonArray notes = new JsonArray();
    for (Row<RemovedEntry> each :
        own.subList(0, Math.min(own.size(), RunRequests.limit(request)))) {
      long millis = each.value().getRemovedMillis();
      String path = RecycleBin.path(each.value());
      JsonObject note = note(each.id(), path);
      if (tree.noteAt(path).isPresent()) {
        note.addProperty("freePath", tree.freePath(each.id(), path));
      }
      note.addProperty("removed", ClusterApi.time(millis));
      note.addProperty("expires", ClusterApi.time(LongMath.saturatedAdd(millis, bin.keptMillis())));
      notes.add(note);
    }
    return Outcome.done(
        "", Map.of("keptMillis", bin.keptMillis(), "matching", own.size(), "notes", notes));
  }

  Outcome restore(Request request) throws IOException {
    Notes notes = notes();
    Optional<Row<RemovedEntry>> note = find(request, notes.recycleBin());
    if (note.isEmpty()) {
      return notRemoved(request);
    }
    try {
      IOException failure = notes.restore(List.of(note.get())).get(note.get().id());
      if (failure != null) {
        throw failure;
      }
    } catch (IOException e) {
      throw new IOException("The note may not be back yet: " + e.getMessage(), e);
    }
    String path = metadata.latest().notes().path(request.part(0)).orElse("");
    return Outcome.done("The note is back as " + path, note(request.part(0), path));
  }

  /** The root must be given as a slash, so that a script with an empty name restores nothing. */
  Outcome restoreFolder(Request request) {
    String given = request.body().text("folder", "");
    if (given.isBlank()) {
      return Outcome.invalid("Give the path of a folder, or / for all your removed notes");
    }
    Notes notes = notes();
    FolderRestore restore =
        new FolderRestore(metadata, notes, ownedBy(request, notes.recycleBin()), audit);
    return restore
        .run(NoteTree.folder(given))
        .orElseGet(
            () ->
                Outcome.missing(
                    "The folder "
                        + given
                        + " has no removed notes that user "
                        + request.asker.name()
                        + " owns"
                        + (given.contains("~Trash") ? ". Name the folder without /~Trash" : "")));
  }

  Outcome purgeRemoved(Request request) {
    RecycleBin bin = notes().recycleBin();
    Optional<Row<RemovedEntry>> note = find(request, bin);
    while (note.isPresent() && !bin.purge(note.get())) {
      note = find(request, bin);
    }
    return note.isPresent()
        ? Outcome.done("The note is deleted for good" + REACH, null)
        : notRemoved(request);
  }

  private Optional<Row<RemovedEntry>> find(Request request, RecycleBin bin) {
    return metadata
        .latest()
        .row(Schema.REMOVED_NOTES, request.part(0))
        .filter(ownedBy(request, bin));
  }

  /** As in Zeppelin, everybody owns a note without owners. */
  private Predicate<Row<RemovedEntry>> ownedBy(Request request, RecycleBin bin) {
    Set<String> names = Rights.names(request.asker);
    boolean all = ownsAll.test(names);
    return note -> {
      List<String> owners = note.value().getPermission().getOwners();
      return bin.keptMillis() > 0
          && (all || owners.isEmpty() || !Collections.disjoint(owners, names));
    };
  }

  private static Outcome notRemoved(Request request) {
    return Outcome.missing(
        "There is no removed note "
            + request.part(0)
            + " that user "
            + request.asker.name()
            + " owns");
  }

  static JsonObject note(String noteId, String path) {
    JsonObject note = new JsonObject();
    note.addProperty("id", noteId);
    note.addProperty("path", path);
    return note;
  }
}
