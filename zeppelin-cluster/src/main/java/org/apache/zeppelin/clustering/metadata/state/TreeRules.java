// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.NoteRemoval;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeRefusal;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.migration.OldNoteParts;
import org.apache.zeppelin.clustering.migration.OldTree;

/**
 * Applies the commands of the tree of notes, within a {@link CommandBatch}. A note has one path,
 * and a path has one note. {@link OldTree} has the differences of old logs.
 *
 * <p>Folders are merged if the new path has notes. If two notes would have one path, nothing is
 * moved, but a folder that goes to the trash gets another name.
 */
final class TreeRules {

  private final CommandBatch batch;
  private final long index;
  private final OldTree old;

  TreeRules(CommandBatch batch, long index) {
    this.batch = batch;
    this.index = index;
    this.old = new OldTree(new BatchEntries(), batch.format());
  }

  /** Returns the error in a command, independently of the state; empty if there is none. */
  static Optional<String> faultOf(TreeCommand command) {
    if (command.getStep() == null || command.getSubject() == null) {
      return Optional.of("the change of the tree of notes is unknown to this release");
    }
    TreeStep step = command.getStep();
    boolean needsPath =
        EnumSet.of(TreeStep.DRAFT, TreeStep.MOVE_NOTE, TreeStep.MOVE_FOLDER).contains(step);
    if ((needsPath && !command.isSetPath())
        || (step == TreeStep.DRAFT && !command.isSetSession())) {
      return Optional.of("the path or the session of " + step + " is missing");
    }
    if (!isAboutFolder(command)) {
      return KeyCheck.faultOf(Schema.PERMISSIONS.key(command.getSubject()));
    }
    return NoteTree.folder(command.getSubject()).equals("/")
        ? Optional.of("the top folder cannot be moved or removed")
        : Optional.empty();
  }

  /**
   * Returns the keys that a command may change. Empty if they depend on the state, or include
   * others than those of its note's path. The list can omit {@code removal/}, whose version nobody
   * reads.
   */
  static Optional<List<String>> keys(TreeCommand command) {
    String noteId = command.getSubject();
    return isAboutFolder(command) || command.getStep() == TreeStep.REMOVE_NOTE
        ? Optional.empty()
        : Optional.of(
            List.of(
                Schema.PATHS.key(noteId),
                Schema.DRAFTS.key(noteId),
                Schema.FILES.key(noteId),
                Schema.AWAITED_NOTES.key(noteId)));
  }

  private static boolean isAboutFolder(TreeCommand command) {
    return command.getStep() == TreeStep.MOVE_FOLDER || command.getStep() == TreeStep.REMOVE_FOLDER;
  }

  /** Returns null if the command was applied. */
  Result apply(TreeCommand command) {
    String subject = command.getSubject();
    long millis = command.isSetTimeMillis() ? command.getTimeMillis() : batch.timeMillis();
    switch (command.getStep()) {
      case DRAFT:
        return draft(subject, NoteTree.normal(command.getPath()), command.getSession());
      case STORED:
        stored(subject);
        return null;
      case FOUND:
        found(subject, command.getPath(), command.getVersion());
        return null;
      case MOVE_NOTE:
        return moveNote(subject, NoteTree.normal(command.getPath()));
      case REMOVE_NOTE:
        return remove(tree().path(subject).isPresent() ? Set.of(subject) : Set.of(), null, millis);
      case MOVE_FOLDER:
        return moveFolder(
            NoteTree.folder(subject), NoteTree.folder(command.getPath()), command.getActor());
      case REMOVE_FOLDER:
        return remove(affected(subject, command.getActor()).keySet(), command.getActor(), millis);
      default:
        throw new IllegalStateException("Unsupported step " + command.getStep());
    }
  }

  private Result draft(String noteId, String path, String session) {
    if (tree().noteAt(path).isPresent()
        || tree().path(noteId).isPresent()
        || old.isBehind(noteId)) {
      return refusal(TreeRefusal.PATH_TAKEN, path);
    }
    batch.delete(Schema.REMOVALS.key(noteId));
    return batch.put(Schema.DRAFTS.key(noteId), value(path), session);
  }

  private void stored(String noteId) {
    Entry draft = batch.entries().get(Schema.DRAFTS.key(noteId));
    if (draft != null) {
      batch.delete(draft.getKey());
      batch.put(Schema.PATHS.key(noteId), draft.getValue(), null);
      arrived(noteId);
    }
  }

  /**
   * A note that the storage lacks keeps its permissions, because its file can come back.
   *
   * @param place null if the storage lacks the note
   */
  private void found(String noteId, String place, long version) {
    Entry present = batch.entries().get(Schema.PATHS.key(noteId));
    if ((present == null ? 0 : present.getVersion()) != version
        || tree().draftSession(noteId).isPresent()
        || old.isBehind(noteId)) {
      return;
    }
    if (place == null) {
      batch.delete(Schema.PATHS.key(noteId));
      return;
    }
    batch.delete(Schema.REMOVALS.key(noteId));
    String path = tree().freePath(noteId, place);
    batch.put(Schema.PATHS.key(noteId), value(path), null);
    if (!path.equals(place)) {
      old.leaveFile(noteId, place);
    }
    old.imported(noteId);
    arrived(noteId);
  }

  /**
   * The age of its permissions shows that a note is older than the cluster, and where its home is.
   */
  private void arrived(String noteId) {
    batch.rename(Schema.AWAITED_NOTES.key(noteId), Schema.PERMISSIONS.key(noteId));
  }

  private Result moveNote(String noteId, String path) {
    if (tree().path(noteId).isEmpty()) {
      return refusal(TreeRefusal.NOT_FOUND, "");
    }
    if (tree().noteAt(path).isPresent()) {
      return refusal(TreeRefusal.PATH_TAKEN, path);
    }
    move(noteId, path);
    return null;
  }

  /**
   * Returns the paths of the notes that a command for a folder changes, by id. All users share the
   * trash, so the notes of others stay there. An actor who owns none gets all, and thus a refusal.
   */
  private Map<String, String> affected(String folder, Set<String> actor) {
    Map<String, String> all = tree().in(folder);
    if (actor == null || !old.sharesFolders() || !NoteTree.isInTrash(folder)) {
      return all;
    }
    Map<String, String> own = new LinkedHashMap<>(all);
    own.keySet().removeIf(noteId -> !owns(actor, noteId));
    return own.isEmpty() ? all : own;
  }

  private Result moveFolder(String from, String to, Set<String> actor) {
    NoteTree before = tree();
    Map<String, String> notes = affected(from, actor);
    if (notes.isEmpty()) {
      return refusal(TreeRefusal.NOT_FOUND, "");
    }
    Set<String> touched = new HashSet<>(notes.keySet());
    if (actor != null && !old.sharesFolders() && !to.equals("/")) {
      touched.addAll(before.in(to).keySet());
    }
    Result foreign = requireOwner(touched, actor);
    if (foreign != null || from.equals(to)) {
      return foreign;
    }
    for (Map.Entry<String, String> note : notes.entrySet()) {
      String path = to + note.getValue().substring(from.length());
      if (before.noteAt(path).filter(other -> !notes.containsKey(other)).isPresent()) {
        return refusal(TreeRefusal.PATH_TAKEN, path);
      }
      move(note.getKey(), path);
    }
    return null;
  }

  private void move(String noteId, String path) {
    old.leaveFile(noteId, tree().path(noteId).orElseThrow());
    String session = tree().draftSession(noteId).orElse(null);
    batch.put(
        session == null ? Schema.PATHS.key(noteId) : Schema.DRAFTS.key(noteId),
        value(path),
        session);
  }

  private Result remove(Set<String> notes, Set<String> actor, long millis) {
    Result refusal =
        notes.isEmpty() ? refusal(TreeRefusal.NOT_FOUND, "") : requireOwner(notes, actor);
    if (refusal != null) {
      return refusal;
    }
    for (String noteId : new TreeSet<>(notes)) {
      batch.reportOwner(noteId);
      keepLastPermission(noteId);
      keepRemoved(noteId, millis);
      String path = tree().path(noteId).orElseThrow();
      old.leaveFile(noteId, path);
      NoteRemoval.keys(noteId, old::outlastsRemoval, this::ids).forEach(batch::delete);
      old.markRemoval(noteId, path);
    }
    return null;
  }

  /** Settings can differ between replicas, so the row is also written if it expires at once. */
  private void keepRemoved(String noteId, long millis) {
    Entry path = batch.entries().get(Schema.PATHS.key(noteId));
    Entry permission = batch.entries().get(Schema.PERMISSIONS.key(noteId));
    Entry content = batch.entries().get(Schema.CONTENTS.key(noteId));

    if (old.recordsRemovals() && path != null && permission != null && content != null) {
      RemovedEntry removed =
          new RemovedEntry(
              path.getValue().getPath().getPath(),
              permission.getValue().getPermission(),
              content.getValue().getContent(),
              millis);
      batch.put(Schema.REMOVED_NOTES.key(noteId), EntryValue.removed(removed), null);
    }
  }

  /**
   * Records the permissions of a removed note, so that no file or backup brings back older ones.
   * Programs create and remove many notes. So a note that was created in this cluster, and has kept
   * its first permissions, leaves a record only if it is private and a reload can find a file.
   */
  private void keepLastPermission(String noteId) {
    Entry permission = batch.entries().get(Schema.PERMISSIONS.key(noteId));
    String key = Schema.LAST_PERMISSIONS.key(noteId);
    if (permission == null || !old.recordsRemovals() || KeyCheck.faultOf(key).isPresent()) {
      return;
    }
    Entry imports = old.lastImport();
    boolean imported = imports != null && permission.getEpoch() < imports.getVersion();
    boolean changed = permission.getVersion() != permission.getEpoch();
    boolean hidden = !permission.getValue().getPermission().getReaders().isEmpty();
    boolean reloads = old.reloadsFiles() || batch.entries().get(Schema.COPY.key("")) != null;
    if (imported || changed || (hidden && reloads) || batch.entries().get(key) != null) {
      batch.put(key, permission.getValue(), null);
    }
  }

  /** As in Zeppelin, everybody owns a note without owners. Returns null if the actor owns all. */
  private Result requireOwner(Set<String> notes, Set<String> actor) {
    long foreign = actor == null ? 0 : notes.stream().filter(id -> !owns(actor, id)).count();
    return foreign == 0 ? null : refusal(TreeRefusal.NOT_OWNER, String.valueOf(foreign));
  }

  private boolean owns(Set<String> actor, String noteId) {
    Entry permission = batch.entries().get(Schema.PERMISSIONS.key(noteId));
    if (permission == null) {
      return false;
    }
    List<String> owners = permission.getValue().getPermission().getOwners();
    return owners.isEmpty() || owners.stream().anyMatch(actor::contains);
  }

  /** Converts the entries after the format was raised. */
  void convertFrom(Format before) {
    old.convertFrom(before);
    if (!before.keepsNotesWhole() && batch.format().keepsNotesWhole()) {
      OldNoteParts.convert(new BatchEntries(), batch.timeMillis());
    }
  }

  private List<String> ids(Table<?> table, String idPrefix) {
    return entries(table.key(idPrefix)).stream()
        .map(entry -> table.id(entry.getKey()))
        .collect(Collectors.toList());
  }

  private List<Entry> entries(String prefix) {
    List<Entry> found = new ArrayList<>();
    batch.entries().tree().visitFrom(prefix, (key, e) -> key.startsWith(prefix) && found.add(e));
    return found;
  }

  private NoteTree tree() {
    return batch.entries().notes();
  }

  private static EntryValue value(String path) {
    return EntryValue.path(new PathEntry(path));
  }

  private Result refusal(TreeRefusal reason, String detail) {
    return new Result(ResultCode.REFUSED, index).setRefusal(reason).setMessage(detail);
  }

  private final class BatchEntries implements OldTree.Entries {
    @Override
    public Entry get(String key) {
      return batch.entries().get(key);
    }

    @Override
    public List<Entry> below(String prefix) {
      return entries(prefix);
    }

    @Override
    public NoteTree tree() {
      return TreeRules.this.tree();
    }

    @Override
    public String freePath(String noteId, String wanted) {
      return tree().freePath(noteId, wanted);
    }

    @Override
    public void put(String key, EntryValue value) {
      batch.put(key, value, null);
    }

    @Override
    public void delete(String key) {
      batch.delete(key);
    }

    @Override
    public void rename(String key, String newKey) {
      batch.rename(key, newKey);
    }
  }
}
