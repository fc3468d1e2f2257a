// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeRefusal;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the commands of the tree of notes, in the formats of both storages. */
public class TreeRulesTest {

  private static final List<String> FOLDERS = List.of("a", "b", "ab");
  private static final List<String> NAMES = List.of("x", "a", "x_n1");
  private static final List<String> USERS = List.of("ann", "bob");
  private static final int NOTES = 8;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Log log;

  /** What the tree must be, in plain maps by note id. */
  private static final class Model {
    private final boolean shared;
    private final Map<String, String> paths = new TreeMap<>();
    private final Set<String> drafts = new TreeSet<>();
    private final Map<String, List<String>> owners = new TreeMap<>();
    private final Map<String, Set<String>> files = new TreeMap<>();

    private Model(boolean shared) {
      this.shared = shared;
    }

    private TreeRefusal draft(String noteId, String path) {
      if (paths.containsValue(path) || paths.containsKey(noteId) || files.containsKey(noteId)) {
        return TreeRefusal.PATH_TAKEN;
      }
      paths.put(noteId, path);
      drafts.add(noteId);
      return null;
    }

    private void found(String noteId, String path, String place) {
      if (drafts.contains(noteId) || files.containsKey(noteId)) {
        return;
      }
      paths.remove(noteId);
      if (path != null) {
        String free = path;
        while (paths.containsValue(free)) {
          free += "_" + noteId;
        }
        paths.put(noteId, free);
        if (!free.equals(place)) {
          leave(noteId, place);
        }
      }
    }

    private TreeRefusal moveNote(String noteId, String path) {
      if (!paths.containsKey(noteId)) {
        return TreeRefusal.NOT_FOUND;
      }
      if (paths.containsValue(path)) {
        return TreeRefusal.PATH_TAKEN;
      }
      leave(noteId, paths.put(noteId, path));
      return null;
    }

    private TreeRefusal moveFolder(String from, String to, String user) {
      if (in(from).isEmpty()) {
        return TreeRefusal.NOT_FOUND;
      }
      // The shared tree is tested in format 4, which also checks the notes at the new path.
      if (!owns(user, in(from)) || shared && !to.isEmpty() && !owns(user, in(to))) {
        return TreeRefusal.NOT_OWNER;
      }
      Map<String, String> next = new TreeMap<>(paths);
      in(from).forEach(id -> next.put(id, to + paths.get(id).substring(from.length())));
      if (Set.copyOf(next.values()).size() < next.size()) {
        return TreeRefusal.PATH_TAKEN;
      }
      if (!from.equals(to)) {
        in(from).forEach(id -> leave(id, paths.put(id, next.get(id))));
      }
      return null;
    }

    private TreeRefusal remove(List<String> notes, String user) {
      if (notes.isEmpty() || !paths.keySet().containsAll(notes)) {
        return TreeRefusal.NOT_FOUND;
      }
      if (!owns(user, notes)) {
        return TreeRefusal.NOT_OWNER;
      }
      notes.forEach(id -> leave(id, paths.remove(id)));
      notes.forEach(drafts::remove);
      if (!shared) {
        notes.forEach(owners::remove);
      }
      return null;
    }

    private List<String> in(String path) {
      return paths.keySet().stream()
          .filter(id -> paths.get(id).startsWith(path + "/"))
          .collect(Collectors.toList());
    }

    private boolean owns(String user, List<String> notes) {
      return user == null
          || notes.stream()
              .map(owners::get)
              .allMatch(names -> names != null && (names.isEmpty() || names.contains(user)));
    }

    private void leave(String noteId, String place) {
      if (shared) {
        files.computeIfAbsent(noteId, id -> new LinkedHashSet<>()).add(place);
      }
    }
  }

  private void begin(int format) {
    log = new Log();
    apply(Commands.raise(format, "test"), Commands.open("session", "server"));
  }

  private void apply(Command... commands) {
    Result result = log.commit(commands);
    assertEquals(result.toString(), ResultCode.OK, result.getCode());
  }

  private Map<String, String> paths() {
    return log.state.notes().in("/");
  }

  private static Command permission(String noteId, List<String> owners) {
    PermissionEntry entry =
        new PermissionEntry(List.of(), List.of(), List.of(), List.of()).setOwners(owners);
    return Commands.put(Keys.permission(noteId), EntryValue.permission(entry));
  }

  private static Command draft(String noteId, String path, String session) {
    return Command.tree(new TreeCommand(TreeStep.DRAFT, noteId).setPath(path).setSession(session));
  }

  private static String any(Random random, List<String> texts) {
    return texts.get(random.nextInt(texts.size()));
  }

  private static String folderPath(Random random, int levels) {
    return levels == 0 ? "" : folderPath(random, levels - 1) + "/" + any(random, FOLDERS);
  }

  /** Returns a path that Zeppelin takes for the same one. */
  private static String spell(Random random, String path) {
    if (random.nextBoolean()) {
      return path;
    }
    StringBuilder spelled = new StringBuilder();
    for (char each : path.toCharArray()) {
      spelled.append(each == '/' ? any(random, List.of("/", "//", "/ /")) : String.valueOf(each));
    }
    String ended = spelled + any(random, List.of("", "/", "//"));
    return random.nextBoolean() ? ended : ended.replaceFirst("^/", "");
  }

  /** Applies a random change to the log and to the model. Returns its kind and outcome. */
  private String change(Random random, Model model) {
    String noteId = "n" + random.nextInt(NOTES);
    String path = folderPath(random, random.nextInt(3)) + "/" + any(random, NAMES);
    String from = folderPath(random, 1 + random.nextInt(3) / 2);
    String to = folderPath(random, random.nextInt(3));
    String user = random.nextBoolean() ? null : any(random, USERS);
    Set<String> actor = user == null ? null : Set.of(user, "role");
    TreeCommand command = new TreeCommand(TreeStep.values()[random.nextInt(7)], noteId);
    TreeRefusal expected = null;
    switch (command.getStep()) {
      case DRAFT:
        command.setPath(spell(random, path)).setSession(log.state.sessions().get(0).getId());
        expected = model.draft(noteId, path);
        break;
      case STORED:
        model.drafts.remove(noteId);
        break;
      case FOUND:
        long version = log.state.version(Schema.PATHS, noteId);
        boolean old = random.nextInt(4) == 0;
        command.setVersion(old ? Math.abs(version - 1) : version);
        command.setPath(random.nextInt(5) == 0 ? null : spell(random, path));
        if (!old) {
          model.found(noteId, command.isSetPath() ? path : null, command.getPath());
        }
        break;
      case MOVE_NOTE:
        command.setPath(spell(random, path));
        expected = model.moveNote(noteId, path);
        break;
      case REMOVE_NOTE:
        expected = model.remove(List.of(noteId), null);
        break;
      case MOVE_FOLDER:
        command.setSubject(spell(random, from)).setPath(spell(random, to)).setActor(actor);
        expected = model.moveFolder(from, to, user);
        break;
      default:
        command.setSubject(spell(random, from)).setActor(actor);
        expected = model.remove(model.in(from), user);
    }
    MetadataState before = log.state;
    List<StateChange> changes = new ArrayList<>();
    Result result = log.commit(List.of(Command.tree(command)), changes::add);
    assertEquals(command.toString(), expected, result.getRefusal());
    assertEquals(expected == null ? ResultCode.OK : ResultCode.REFUSED, result.getCode());
    if (expected != null) {
      assertEquals(before.list(""), log.state.list(""));
      assertEquals(List.of(), changes);
    }
    return command.getStep() + " " + expected;
  }

  /** Changes permissions, lets files follow, and ends the session. */
  private void disturb(Random random, Model model) {
    String noteId = "n" + random.nextInt(NOTES);
    if (random.nextInt(3) == 0) {
      model.owners.put(noteId, random.nextBoolean() ? List.of() : List.of(any(random, USERS)));
      apply(permission(noteId, model.owners.get(noteId)));
    }
    if (model.files.remove(noteId) != null) {
      apply(Commands.delete(Keys.file(noteId)));
    }
    if (random.nextInt(40) == 0) {
      apply(Commands.open("session" + log.index(), "server"));
      model.paths.keySet().removeAll(model.drafts);
      model.drafts.clear();
    }
  }

  private static void assertState(String where, Model model, MetadataState state) {
    NoteTree tree = state.notes();
    assertEquals(where, model.paths, tree.in("/"));
    assertEquals(where, model.paths.size(), tree.size());
    Map<String, String> stored = new TreeMap<>(model.paths);
    stored.keySet().removeAll(model.drafts);
    List<String> listed = new ArrayList<>();
    tree.forEachStored((id, path) -> listed.add(path));
    assertEquals(where, List.copyOf(new TreeSet<>(stored.values())), listed);
    for (int number = 0; number < NOTES; number++) {
      String noteId = "n" + number;
      Optional<String> path = Optional.ofNullable(model.paths.get(noteId));
      assertEquals(where, path, tree.path(noteId));
      assertEquals(where, path.map(any -> noteId), path.flatMap(tree::noteAt));
      assertEquals(where, model.drafts.contains(noteId), tree.draftSession(noteId).isPresent());
      assertEquals(
          where, model.owners.containsKey(noteId), state.get(Keys.permission(noteId)).isPresent());
      assertEquals(
          where,
          Optional.ofNullable(model.files.get(noteId)).map(List::copyOf),
          state.get(Keys.file(noteId)).map(entry -> entry.getValue().getFile().getPlaces()));
    }
  }

  private MetadataState afterSnapshot() throws IOException {
    Path file = folder.getRoot().toPath().resolve("snapshot");
    SnapshotFile.write(log.state, Log.TERM, file);
    MetadataState read = SnapshotFile.read(file, Log.TERM, log.index(), Format.UNDERSTOOD);
    Files.delete(file);
    return read;
  }

  @Test
  public void randomCommandsGiveTheTreeOfAPlainModel() throws IOException {
    Set<String> outcomes = new TreeSet<>();
    for (int seed = 0; seed < 30; seed++) {
      Random random = new Random(seed);
      Model model = new Model(seed % 2 == 0);
      // The model also gives permissions to ids without a note, which later formats refuse.
      begin(model.shared ? OldFormats.TREE : Format.SAFE_DEFAULTS);
      for (int step = 0; step < 300; step++) {
        NoteTree before = log.state.notes();
        disturb(random, model);
        outcomes.add(change(random, model));
        String where = "seed " + seed + ", step " + step;
        assertState(where, model, log.state);
        NoteTree after = log.state.notes();
        Set<String> changed = after.changedSince(before);
        for (String noteId : Sets.union(before.in("/").keySet(), model.paths.keySet())) {
          boolean same =
              before.path(noteId).equals(after.path(noteId))
                  && before.draftSession(noteId).equals(after.draftSession(noteId));
          assertTrue(where, same || changed.contains(noteId));
        }
      }
      assertState("snapshot of seed " + seed, model, afterSnapshot());
    }
    assertEquals("each step with each of its refusals: " + outcomes, 16, outcomes.size());
  }

  @Test
  public void aFolderCanMoveIntoItselfAndBack() {
    begin(Format.UNDERSTOOD);
    apply(EntryCommands.found("1", 0, "/a/x"), EntryCommands.found("2", 0, "/a/b/x"));
    apply(Command.tree(new TreeCommand(TreeStep.MOVE_FOLDER, "/a").setPath("/a/b")));
    assertEquals(Map.of("1", "/a/b/x", "2", "/a/b/b/x"), paths());
    apply(Command.tree(new TreeCommand(TreeStep.MOVE_FOLDER, "/a/b").setPath("/a")));
    assertEquals(Map.of("1", "/a/x", "2", "/a/b/x"), paths());
  }

  @Test
  public void aRemovalEndsTheClaimOnlyIfNoFileIsLeft() {
    for (int format : List.of(OldFormats.TREE, Format.UNDERSTOOD)) {
      begin(format);
      apply(
          EntryCommands.found("n", 0, "/x"),
          Commands.put(Keys.note("n"), "server"),
          Commands.put(Keys.firing("n"), EntryValue.firing(new FiringEntry(0, List.of()))));
      apply(Command.tree(new TreeCommand(TreeStep.REMOVE_NOTE, "n")));
      assertEquals(
          format == OldFormats.TREE ? Set.of(Keys.file("n"), Keys.note("n")) : Set.of(),
          log.state.versions("").keySet());
    }
  }

  @Test
  public void aDraftNeedsAnOpenSessionAndARefusedOneHasNoPermissions() {
    begin(OldFormats.TREE);
    assertEquals(ResultCode.NO_SESSION, log.commit(draft("1", "/x", "ended")).getCode());
    apply(draft("1", "/x", "session"));
    Result refused = log.commit(permission("2", List.of()), draft("2", "x/", "session"));
    assertEquals(TreeRefusal.PATH_TAKEN, refused.getRefusal());
    assertEquals("/x", refused.getMessage());
    assertEquals(Set.of(Keys.draft("1")), log.state.versions("").keySet());
  }

  @Test
  public void theTopFolderAndIncompleteCommandsAreFaults() {
    for (String top : List.of("", "/", "//", " ", "/ /")) {
      assertTrue(top, TreeRules.faultOf(new TreeCommand(TreeStep.REMOVE_FOLDER, top)).isPresent());
    }
    for (TreeCommand command :
        List.of(
            new TreeCommand(),
            new TreeCommand(TreeStep.DRAFT, "n").setPath("/x"),
            new TreeCommand(TreeStep.MOVE_NOTE, "n"),
            new TreeCommand(TreeStep.MOVE_FOLDER, "/a"),
            new TreeCommand(TreeStep.REMOVE_NOTE, ""))) {
      assertTrue(command.toString(), TreeRules.faultOf(command).isPresent());
    }
  }

  @Test
  public void oddAndDoublePathsOfFormat3BecomeNormalAndDifferent() throws IOException {
    begin(OldFormats.OWN_NOTES);
    Map.of("1", "/a/x", "2", "/a//x", "3", "a/ /x", "4", "/a/x_2", "5", "b//y/")
        .forEach(
            (noteId, path) ->
                apply(Commands.put(Keys.path(noteId), EntryValue.path(new PathEntry(path)))));
    assertEquals(5, afterSnapshot().notes().in("/").size());
    apply(Commands.raise(Format.UNDERSTOOD, "test"));
    Map<String, String> expected =
        Map.of("1", "/a/x", "2", "/a/x_2_2", "3", "/a/x_3", "4", "/a/x_2", "5", "/b/y");
    assertEquals(expected, paths());
    expected.forEach(
        (noteId, path) ->
            assertEquals(
                path,
                log.state.get(Keys.path(noteId)).orElseThrow().getValue().getPath().getPath()));
  }

  @Test
  public void aSharedTreeStaysUntilTheStorageChanges() {
    begin(OldFormats.TREE);
    apply(EntryCommands.found("1", 0, "/x"));
    apply(Commands.raise(OldFormats.RECORDS, "test"));
    assertEquals(Map.of("1", "/x"), paths());
    apply(Commands.raise(Format.UNDERSTOOD, "test"));
    assertEquals(Map.of(), paths());
  }

  @Test
  public void eachNoteOfASharedTreeIsAwaitedUntilItsImport() {
    begin(OldFormats.SITES);
    apply(EntryCommands.found("1", 0, "/x"), EntryCommands.found("2", 0, "/y"));
    apply(Commands.raise(Format.UNDERSTOOD, "test"));
    assertEquals(Set.of(Keys.file("1"), Keys.file("2")), log.state.versions("").keySet());
    apply(EntryCommands.found("1", 0, "/x"));
    assertEquals(Set.of(Keys.path("1"), Keys.file("2")), log.state.versions("").keySet());
  }

  /** Servers replay the logs of earlier releases. */
  @Test
  public void anEarlierFormatAwaitsNoNote() {
    begin(OldFormats.JOBS);
    apply(
        EntryCommands.found("1", 0, "/x"),
        Commands.put(Keys.STORAGE_LISTED, EntryValue.lock(new LockEntry("server", ""))));
    apply(Commands.raise(OldFormats.JOBS + 1, "test"));
    assertEquals(Set.of(), log.state.versions("").keySet());
  }

  /** The import gives the notes their paths again. */
  @Test
  public void theChangeToOwnStorageEmptiesTheTreeAndKeepsThePermissions() {
    begin(OldFormats.TREE);
    apply(
        EntryCommands.found("1", 0, "//x"),
        permission("1", List.of("ann")),
        draft("2", "/y", "session"),
        Commands.put(Keys.STORAGE_LISTED, EntryValue.lock(new LockEntry("server", ""))));
    apply(Commands.raise(Format.UNDERSTOOD, "test"));
    assertEquals(Map.of(), paths());
    assertEquals(
        Set.of(Keys.file("1"), Schema.AWAITED_NOTES.key("1"), Keys.STORAGE_LISTED),
        log.state.versions("").keySet());
    assertEquals(
        "the path for a file that has not followed",
        List.of("/x"),
        log.state.get(Keys.file("1")).orElseThrow().getValue().getFile().getPlaces());
  }
}
