// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.imports;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.imports.ImportRequest.Source;
import org.apache.zeppelin.clustering.imports.NoteOrigin.FileFormat;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;

/**
 * Decides what a file does to the text, path, permissions, schedule and revisions of its note.
 * {@link #of} is a pure function, and its result is immutable.
 */
public final class NotePlan {
  private static final String KEPT = "kept";
  private static final String LOCKED =
      "The note is locked, because it may have been private. 'status' says how to unlock it";
  private static final int UUID_CHARS = 36;

  /** The word for the whole plan. */
  public enum Result {
    ADDED,
    UPDATED,
    UNCHANGED,
    /** The note exists, and was not compared. */
    KEPT
  }

  private final Map<String, String> moves = new LinkedHashMap<>();
  private final Map<String, String> parts = new LinkedHashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private Result result = Result.KEPT;
  private String id = "";
  private String path = "";
  private Permission permission = Permission.denied("the note has no permissions");
  private NoteSchedule formerSchedule = NoteSchedule.NONE;
  private NoteSchedule schedule = NoteSchedule.NONE;
  private NoteOrigin origin = new NoteOrigin(FileFormat.NONE, NoteSchedule.NONE);
  private boolean incomplete;
  private boolean locks;

  private NotePlan() {
    List.of("text", "path", "permissions", "schedule", "revisions")
        .forEach(part -> parts.put(part, KEPT));
  }

  /**
   * Returns the plan for one file.
   *
   * @throws IllegalArgumentException if the file is refused, with a message for the user
   */
  public static NotePlan of(ImportRequest request, ImportFacts facts) throws IOException {
    NotePlan plan = new NotePlan();
    plan.warnings.addAll(facts.warningsOfFile());
    plan.findNote(request, facts);
    if (List.of(plan.id, facts.idInFile()).contains(CopyMark.NOTE_ID)) {
      throw new IllegalArgumentException("The file is no note, but names the owner of a copy");
    }
    Optional<String> present = facts.pathOf(plan.id);
    if (present.isEmpty()) {
      plan.add(request, facts);
    } else if (request.source != Source.BACKUP) {
      plan.replace(request, facts, present.get());
    }
    return plan;
  }

  private void findNote(ImportRequest request, ImportFacts facts) throws IOException {
    path = request.path;
    if (!request.id.isEmpty()) {
      id = NotebookDirectory.storedId(request.id);
      if (request.source.isBackup()) {
        path = facts.pathOf(id).orElse(path);
      }
      return;
    }
    Optional<String> atPath = facts.noteAt(path);
    id = atPath.isEmpty() || isDraft(atPath.get(), request, facts) ? facts.newId() : atPath.get();
    if (request.formerId.isEmpty()) {
      return;
    }
    String formerId = NotebookDirectory.storedId(request.formerId);
    String formerPath = path.substring(0, path.length() - request.formerId.length() - 1);
    Optional<String> previous = facts.pathOf(formerId);
    boolean unmoved = previous.equals(Optional.of(formerPath));
    if (unmoved && atPath.isEmpty()) {
      id = formerId;
      path = formerPath;
    } else if (previous.isPresent()
        && atPath.isEmpty()
        && (facts.hasTextOfFile(formerId)
            || previous.get().endsWith(formerPath.replaceFirst(".*/", "/")))) {
      throw new IllegalArgumentException(
          "An earlier release has imported a file with this name as the note "
              + previous.get()
              + ". Rename the file or note");
    } else if (unmoved || (previous.isPresent() && atPath.isEmpty())) {
      warnings.add(
          "An earlier release may have imported this file as "
              + previous.get()
              + ". If so, remove one of the two notes");
    }
  }

  /**
   * True if a {@code .zpln} file would inherit the privacy of a found file that nobody has shared.
   */
  private static boolean isDraft(String noteId, ImportRequest request, ImportFacts facts)
      throws IOException {
    Permission own = Permission.privateTo(request.user);
    return facts.permissionOf(noteId).equals(Optional.of(own))
        && !request.permission.orElseGet(facts::defaultPermission).equals(own)
        && yields(facts.originOf(noteId), request);
  }

  private void add(ImportRequest request, ImportFacts facts) throws IOException {
    boolean found = request.source == Source.FOUND;
    if (found && !facts.idInFile().isEmpty()) {
      Optional<String> original = facts.pathOf(NotebookDirectory.storedId(facts.idInFile()));
      if (original.isPresent()) {
        throw new IllegalArgumentException(
            "The file is a copy of the note "
                + original.get()
                + ". To add a second note, remove the field id from the file");
      }
    }
    if (facts.noteAt(path).equals(Optional.of(id))) {
      // Its draft ends with the session of its server.
      throw new IllegalArgumentException(
          "Another request has begun to add the note " + id + ". Try again in a minute");
    }
    parts.put("path", path + freePath(request, facts));
    if (facts.returned().ofAwaited(id).isPresent()) {
      // The note would never get its revisions.
      throw new IllegalArgumentException(
          "The cluster has permissions of a former note "
              + id
              + ". If before-cluster/report.txt names its file, repair that file."
              + " Otherwise give this file another id");
    }
    result = Result.ADDED;
    permission = firstPermission(request, facts);
    if (facts
        .returned()
        .ofRemoved(id)
        .filter(previous -> !previous.equals(permission))
        .isPresent()) {
      // The file would get the permissions of that note, although it must be locked.
      throw new IllegalArgumentException(
          "The file would replace the removed note "
              + id
              + ". Restore or purge that note first, or give the file another id");
    }
    if (permission.lock().isPresent()) {
      warnings.add(LOCKED);
    }
    origin =
        origin.with(
            facts.isJupyter() && request.format == FileFormat.UNKNOWN
                ? FileFormat.IPYNB
                : request.format,
            path);
    takeSchedule(request, facts);
    int revisions = facts.revisionsOfFile();
    parts.put("text", "added");
    parts.put("permissions", describe(permission));
    parts.put("schedule", schedule.toString());
    parts.put("revisions", request.source.isBackup() ? revisions + " restored" : "new text added");
  }

  private Permission firstPermission(ImportRequest request, ImportFacts facts) {
    Permission own = Permission.privateTo(request.user);
    Permission asked =
        request.source == Source.FOUND
            ? own
            : request
                .permission
                .filter(any -> !isFromCopy(request, facts))
                .orElseGet(facts::defaultPermission);
    return isFromCopy(request, facts)
        ? facts.returned().ofStampedFile(id, facts.hasOwnStamp(), asked)
        : facts.returned().ofFile(id, request.user, request.source.isBackup(), asked);
  }

  private static boolean isFromCopy(ImportRequest request, ImportFacts facts) {
    return facts.hasStamp() || request.permission.equals(Optional.of(FirstPermissions.LOCKED));
  }

  private void replace(ImportRequest request, ImportFacts facts, String presentPath)
      throws IOException {
    origin = facts.originOf(id);
    if (request.source == Source.FOUND && !isOriginOfNote(request, facts)) {
      throw new IllegalArgumentException(
          "The note " + presentPath + " was not imported from this file. Rename the file or note");
    }
    if (facts.isUnloadable(id)) {
      warnings.add("The former note cannot be loaded. If it had a schedule, set that again");
    }
    boolean takesOver = yields(origin, request);
    if (takesOver) {
      warnings.add("The note came from a file of another format, and keeps its permissions");
    }
    if (request.source == Source.FOUND && origin.format == FileFormat.UNKNOWN) {
      // A .zpln file may have set the schedule.
      origin = origin.with(NoteSchedule.NONE);
    }
    if (!presentPath.equals(path)) {
      if (!takesOver) {
        throw new IllegalArgumentException(
            "The note with the id " + id + " is " + presentPath + ". Rename the file or note");
      }
      parts.put("path", "moved from " + presentPath + freePath(request, facts));
      moves.put(id, path);
    }
    permission = facts.permissionOf(id).orElse(permission);
    formerSchedule = facts.scheduleOf(id);
    schedule = formerSchedule;
    if (!request.source.isBackup()) {
      origin = request.format == FileFormat.UNKNOWN ? origin : origin.with(request.format, path);
      takeSchedule(request, facts);
    }
    boolean sameText = facts.hasTextOfFile(id);
    if (!sameText && isFromCopy(request, facts) && !facts.hasOwnStamp()) {
      // The other cluster can have made the note private before this text was written.
      permission = facts.returned().byImport(id, true, permission);
      locks = permission.equals(FirstPermissions.LOCKED);
    }
    if (locks) {
      parts.put("permissions", describe(permission));
      warnings.add(LOCKED);
    }
    boolean sameSchedule = schedule.equals(formerSchedule);
    result = sameText && sameSchedule && !takesOver ? Result.UNCHANGED : Result.UPDATED;
    parts.put("text", sameText ? KEPT : "replaced");
    parts.put("schedule", sameSchedule ? KEPT : schedule + " instead of " + formerSchedule);
    parts.put(
        "revisions",
        result == Result.UPDATED ? "new text added; the former one is a version" : KEPT);
  }

  private boolean isOriginOfNote(ImportRequest request, ImportFacts facts) throws IOException {
    if (origin.format == request.format) {
      return origin.mayBeAt(path) || facts.sharesParagraph(id);
    }
    // A file without an id in its name can have added only a note with a UUID.
    return origin.format == FileFormat.UNKNOWN
        && request.format == FileFormat.JSON
        && (!request.id.isEmpty() || id.length() == UUID_CHARS)
        && facts.sharesParagraph(id);
  }

  /** A note from a file of another format does not block a {@code .zpln} file. */
  private static boolean yields(NoteOrigin note, ImportRequest request) {
    return note.format.isForeign()
        && request.source == Source.DEPLOYED
        && request.format == FileFormat.ZPLN;
  }

  /** Returns the words for the move of another note; empty if none is in the way. */
  private String freePath(ImportRequest request, ImportFacts facts) throws IOException {
    Optional<String> other = facts.noteAt(path);
    if (other.isEmpty()) {
      return "";
    }
    String aside = path + " (" + other.get() + ")";
    if (!yields(facts.originOf(other.get()), request) || facts.noteAt(aside).isPresent()) {
      throw new IllegalArgumentException(
          "The note " + path + " has the id " + other.get() + ". Rename the file or note");
    }
    moves.put(other.get(), aside);
    if (facts.scheduleOf(other.get()).exists()) {
      warnings.add(
          "The note " + aside + " keeps its schedule. Remove it if both notes do the same");
    }
    return ", the note from another format moves to " + aside;
  }

  private void takeSchedule(ImportRequest request, ImportFacts facts) {
    NoteSchedule wanted = facts.scheduleInFile();
    boolean ofUser = schedule.exists() && !origin.hasSet(schedule);
    if (!wanted.exists() && ofUser) {
      warnings.add(
          "The file has no schedule. The note keeps " + schedule + ", which this file has not set");
      return;
    }
    if (wanted.exists()) {
      Optional<String> never = facts.whyNeverDue(wanted.cron(), path);
      never.ifPresent(
          why -> warnings.add("The schedule '" + wanted.cron() + "' never runs: " + why));
      boolean found = request.source == Source.FOUND;
      boolean checked = (wanted.namesUser() || found || ofUser) && !wanted.equals(schedule);
      boolean doubtful = checked && !mayRun(wanted.user(), List.of(), facts);
      if (doubtful && !found && mayRun(wanted.user(), wanted.roles(), facts)) {
        // Some realms have the roles of a user only during a login.
        warnings.add(
            "Only the roles in the file let "
                + wanted.user()
                + " run the note. Check that the user still has them");
      } else if (doubtful) {
        warnings.add(
            "The schedule "
                + wanted
                + " is not set: this user may not run the note."
                + (request.source.isBackup()
                    ? " Set a new schedule"
                    : " Change the permissions of the note or cronExecutingUser, and import again"));
        incomplete = never.isEmpty() && !request.source.isBackup();
        return;
      } else if (!checked && !mayRun(wanted.user(), wanted.roles(), facts)) {
        warnings.add("The schedule " + wanted + " stays, although this user may not run the note");
      }
    }
    schedule = wanted;
    origin = origin.with(wanted);
  }

  /** Zeppelin's rule: an empty list admits everybody, and higher rights include lower ones. */
  private boolean mayRun(String user, List<String> roles, ImportFacts facts) {
    Set<String> names = new HashSet<>(facts.namesOf(user));
    names.addAll(roles);
    return facts.mayRunAll(names)
        || Stream.of(Kind.OWNERS, Kind.WRITERS, Kind.RUNNERS)
            .map(permission::names)
            .anyMatch(allowed -> allowed.isEmpty() || !Collections.disjoint(allowed, names));
  }

  private static String describe(Permission permission) {
    if (permission.lock().isPresent()) {
      return "locked";
    }
    return Stream.of(Kind.values())
        .map(
            kind ->
                kind.name().toLowerCase(Locale.ROOT)
                    + " "
                    + (permission.names(kind).isEmpty()
                        ? "everybody"
                        : new TreeSet<>(permission.names(kind))))
        .collect(Collectors.joining(", "));
  }

  public Result result() {
    return result;
  }

  public String id() {
    return id;
  }

  public String path() {
    return path;
  }

  /** The new paths by note id, in the order of the moves. They precede all other changes. */
  public Map<String, String> moves() {
    return Collections.unmodifiableMap(moves);
  }

  public Permission permission() {
    return permission;
  }

  /** True if a note that exists must be locked before it gets the text. */
  public boolean locks() {
    return locks;
  }

  /** The plan is valid only while the note has this schedule. */
  public NoteSchedule formerSchedule() {
    return formerSchedule;
  }

  public NoteSchedule schedule() {
    return schedule;
  }

  public NoteOrigin origin() {
    return origin;
  }

  /** Returns the plan as the REST API shows it. */
  public Map<String, Object> json() {
    return Map.of(
        "id",
        id,
        "path",
        path,
        "result",
        result.name().toLowerCase(Locale.ROOT),
        "plan",
        new LinkedHashMap<>(parts),
        "warnings",
        List.copyOf(warnings),
        "incomplete",
        incomplete);
  }
}
