// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.imports;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.imports.ImportRequest.Source;
import org.apache.zeppelin.clustering.imports.NoteOrigin.FileFormat;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.junit.Test;

/** Executes the plans for random files in a model of a cluster, in which users change notes too. */
public class NotePlanTest {
  private static final List<String> USERS = List.of("ann", "bob", "eve");
  private static final List<String> IDS = List.of("A", "B", "x");
  private static final List<String> PATHS = List.of("/a", "/b", "/a_x", "/c");

  private static final class ModelNote {
    String path;
    int text;
    int revisions;
    Permission permission;
    NoteSchedule schedule = NoteSchedule.NONE;
    NoteOrigin origin = new NoteOrigin(FileFormat.NONE, NoteSchedule.NONE);

    Map<String, Object> parts() {
      return Map.of(
          "text",
          text,
          "path",
          path,
          "permissions",
          permission,
          "schedule",
          schedule,
          "revisions",
          revisions);
    }
  }

  /** One random file, and the notes before and after its import. */
  private static final class Trial implements ImportFacts {
    final Map<String, ModelNote> notes;
    final Map<String, Map<String, Object>> before = new HashMap<>();
    final Map<String, NoteOrigin> origins = new HashMap<>();
    final Random random;
    final ImportRequest request;
    final NoteSchedule schedule;
    final Permission usual;
    final String innerId;
    final int text;
    boolean stamped;
    boolean ownStamp;
    MetadataView view = MetadataState.empty();
    NotePlan plan;

    Trial(Map<String, ModelNote> notes, Random random) {
      this.notes = notes;
      this.random = random;
      Source source = any(random, List.of(Source.values()));
      FileFormat format =
          any(
              random,
              source == Source.FOUND
                  ? List.of(FileFormat.JSON, FileFormat.IPYNB)
                  : List.of(FileFormat.ZPLN, FileFormat.UNKNOWN));
      String id = source.isBackup() || random.nextBoolean() ? any(random, IDS) : "";
      String path = any(random, PATHS);
      String formerId = source == Source.DEPLOYED && path.endsWith("_x") ? "x" : "";
      request =
          new ImportRequest(
              source,
              format,
              id,
              path,
              formerId,
              Optional.of(permission(random)).filter(saved -> source.isBackup()),
              "ann");
      schedule = schedule(random);
      usual = random.nextBoolean() ? Permission.PUBLIC : Permission.privateTo("ann");
      innerId = random.nextBoolean() ? any(random, IDS) : "";
      text = random.nextInt(3);
      notes.forEach((key, note) -> before.put(key, note.parts()));
      notes.forEach((key, note) -> origins.put(key, note.origin));
    }

    /** Returns false if the file is refused. */
    boolean execute() throws IOException {
      try {
        plan = NotePlan.of(request, this);
      } catch (IllegalArgumentException refused) {
        return false;
      }
      plan.moves().forEach((id, path) -> notes.get(id).path = path);
      if (writes(plan)) {
        ModelNote note = notes.computeIfAbsent(plan.id(), id -> new ModelNote());
        note.path = plan.path();
        note.text = text;
        note.permission = plan.permission();
        note.schedule = plan.schedule();
        note.origin = NoteOrigin.parse(plan.id(), plan.origin().text(plan.id())).orElseThrow();
        note.revisions++;
      }
      return true;
    }

    Object former(String part) {
      return before.getOrDefault(plan.id(), Map.of()).get(part);
    }

    @Override
    public String idInFile() {
      return innerId;
    }

    @Override
    public NoteSchedule scheduleInFile() {
      return schedule;
    }

    @Override
    public List<String> warningsOfFile() {
      return List.of();
    }

    @Override
    public boolean isJupyter() {
      return request.format == FileFormat.IPYNB;
    }

    @Override
    public boolean hasStamp() {
      return stamped;
    }

    @Override
    public boolean hasOwnStamp() {
      return ownStamp;
    }

    @Override
    public FirstPermissions returned() {
      return new FirstPermissions(view, true);
    }

    @Override
    public int revisionsOfFile() {
      return 0;
    }

    @Override
    public String newId() {
      return new UUID(random.nextLong(), 0).toString();
    }

    @Override
    public Permission defaultPermission() {
      return usual;
    }

    @Override
    public Optional<String> noteAt(String path) {
      return notes.keySet().stream().filter(id -> notes.get(id).path.equals(path)).findFirst();
    }

    @Override
    public Optional<String> pathOf(String id) {
      return Optional.ofNullable(notes.get(id)).map(note -> note.path);
    }

    @Override
    public Optional<Permission> permissionOf(String id) {
      return Optional.ofNullable(notes.get(id)).map(note -> note.permission);
    }

    @Override
    public boolean hasTextOfFile(String id) {
      return notes.get(id).text == text;
    }

    @Override
    public boolean sharesParagraph(String id) {
      return notes.get(id).text % 2 == text % 2;
    }

    @Override
    public NoteSchedule scheduleOf(String id) {
      return notes.get(id).schedule;
    }

    @Override
    public NoteOrigin originOf(String id) {
      return notes.get(id).origin;
    }

    @Override
    public Set<String> namesOf(String user) {
      return Set.of(user);
    }

    @Override
    public boolean mayRunAll(Set<String> names) {
      return false;
    }

    @Override
    public Optional<String> whyNeverDue(String cron, String path) {
      return Optional.empty();
    }
  }

  @Test
  public void aStampedFileAddsALockedNoteAndTheMarkAddsNone() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      Trial trial = new Trial(new TreeMap<>(), random);
      trial.stamped = true;
      assertEquals(FirstPermissions.LOCKED, NotePlan.of(trial.request, trial).permission());

      ImportRequest mark =
          new ImportRequest(
              trial.request.source,
              trial.request.format,
              CopyMark.NOTE_ID,
              "/mark",
              "",
              Optional.empty(),
              "ann");
      assertThrows(IllegalArgumentException.class, () -> NotePlan.of(mark, trial));
    }
  }

  @Test
  public void aFileGetsThePermissionsOfItsRemovedNoteOrIsRefused() throws IOException {
    List<String> dora = List.of("dora");
    PermissionEntry former = new PermissionEntry(dora, dora, dora, dora);
    ContentEntry text = new ContentEntry(new SegmentPointer(1, 1, 1, ByteBuffer.allocate(32)));
    InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
    metadata.apply(Schema.REMOVED_NOTES.put("A", new RemovedEntry("/a", former, text, 0)));
    Set<Boolean> seen = new HashSet<>();
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      Trial trial = new Trial(new TreeMap<>(), random);
      trial.view = metadata.local();
      trial.stamped = random.nextBoolean();
      trial.ownStamp = trial.stamped && random.nextBoolean();
      if (trial.request.id.equals("A")) {
        boolean foreign = trial.stamped && !trial.ownStamp;
        seen.add(foreign);
        if (foreign) {
          Exception refusal =
              assertThrows(IllegalArgumentException.class, () -> NotePlan.of(trial.request, trial));
          assertTrue(refusal.getMessage(), refusal.getMessage().contains("removed note"));
        } else {
          assertEquals(Permission.of(former), NotePlan.of(trial.request, trial).permission());
        }
      }
    }
    assertEquals(Set.of(true, false), seen);
  }

  /** While a cluster is upgraded, it can have what a crash of release 0.6.0 has left. */
  @Test
  public void anUnfinishedImportDoesNotOpenTheNextFile() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      Trial trial = new Trial(new TreeMap<>(), random);
      if (!trial.request.id.isEmpty()) {
        NotePlan without = NotePlan.of(trial.request, trial);
        InMemoryMetadata metadata = new InMemoryMetadata(Format.SAFE_DEFAULTS);
        metadata.apply(Schema.NOTE_STORE.set(0, new StoreEntry("store", List.of("a"))));
        metadata.apply(
            Schema.PERMISSIONS.put(without.id(), Permission.PUBLIC.entry()),
            Schema.OPENED_NOTES.put(without.id(), Flag.SET));
        trial.view = metadata.local();
        assertEquals(without.permission(), NotePlan.of(trial.request, trial).permission());
      }
    }
  }

  /** Its revisions come only with the repair of its own file. */
  @Test
  public void noFileAddsANoteThatTheFirstImportHasLeftBehind() {
    InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
    List<String> dora = List.of("dora");
    for (String id : IDS) {
      metadata.apply(Schema.AWAITED_NOTES.put(id, new PermissionEntry(dora, dora, dora, dora)));
    }
    metadata.apply(Schema.NOTE_STORE.set(0, new StoreEntry("store", List.of("a"))));
    Random random = new Random(1);
    Stream.generate(() -> new Trial(new TreeMap<>(), random))
        .filter(trial -> !trial.request.id.isEmpty())
        .limit(50)
        .forEach(
            trial -> {
              trial.view = metadata.local();
              Exception refusal =
                  assertThrows(
                      IllegalArgumentException.class, () -> NotePlan.of(trial.request, trial));
              assertTrue(refusal.getMessage(), refusal.getMessage().contains("report.txt"));
            });
  }

  @Test
  public void anotherTextFromTheCopyOfAnotherClusterLocksItsNote() throws IOException {
    Set<Boolean> seen = new HashSet<>();
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      Trial trial = new Trial(new TreeMap<>(), random);
      if (trial.request.source == Source.DEPLOYED && trial.execute()) {
        trial.stamped = true;
        trial.ownStamp = round % 2 == 0;
        assertFalse(NotePlan.of(trial.request, trial).locks());
        trial.notes.get(trial.plan.id()).text = -1;
        assertEquals(!trial.ownStamp, NotePlan.of(trial.request, trial).locks());
        seen.add(trial.ownStamp);
      }
    }
    assertEquals(Set.of(true, false), seen);
  }

  private interface Property {
    void check(Trial trial, ModelNote note) throws IOException;
  }

  private static boolean writes(NotePlan plan) {
    return plan.result() == NotePlan.Result.ADDED || plan.result() == NotePlan.Result.UPDATED;
  }

  private static <T> T any(Random random, List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Public, or with one owner and one reader. */
  private static Permission permission(Random random) {
    return random.nextInt(4) == 0
        ? Permission.PUBLIC
        : Permission.privateTo(any(random, USERS)).with(Kind.READERS, Set.of(any(random, USERS)));
  }

  private static NoteSchedule schedule(Random random) {
    JsonObject config = new JsonObject();
    config.addProperty("cron", any(random, List.of("", "0 0 3 * * ?", "0 0 4 * * ?")));
    config.addProperty("cronExecutingUser", random.nextInt(4) == 0 ? "" : any(random, USERS));
    config.addProperty("cronExecutingRoles", any(random, List.of("", "[\"ann\"]")));
    return new NoteSchedule(config);
  }

  private static void userActs(Map<String, ModelNote> notes, Random random) {
    String id = any(random, IDS);
    String path = any(random, PATHS);
    if (random.nextInt(3) == 0) {
      notes.values().removeIf(note -> note.path.equals(path));
    } else if (notes.values().stream().noneMatch(note -> note.path.equals(path))) {
      notes.computeIfAbsent(id, key -> new ModelNote()).path = path;
    }
    if (notes.containsKey(id)) {
      notes.get(id).permission = permission(random);
      notes.get(id).schedule = schedule(random);
    }
  }

  private static void forAll(Property property) throws IOException {
    Set<Object> seen = new HashSet<>();
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      Map<String, ModelNote> notes = new TreeMap<>();
      for (int step = 0; step < 30; step++) {
        if (random.nextBoolean()) {
          userActs(notes, random);
        }
        Trial trial = new Trial(notes, random);
        if (trial.execute()) {
          seen.addAll(List.of(trial.plan.result(), trial.plan.moves().size()));
          try {
            property.check(trial, notes.get(trial.plan.id()));
          } catch (AssertionError e) {
            throw new AssertionError(
                "seed " + seed + ", step " + step + ": " + trial.plan.json(), e);
          }
        }
      }
    }
    assertEquals("four results, and up to two moves: " + seen, 7, seen.size());
  }

  @Test
  public void exactlyThePartsChangeThatThePlanNames() throws IOException {
    forAll(
        (trial, note) -> {
          Map<?, ?> said = (Map<?, ?>) trial.plan.json().get("plan");
          note.parts()
              .forEach(
                  (part, value) ->
                      assertEquals(
                          part, said.get(part).equals("kept"), value.equals(trial.former(part))));
          trial.before.forEach(
              (id, parts) -> {
                ModelNote other = trial.notes.get(id);
                assertTrue(
                    id.equals(trial.plan.id())
                        || parts.equals(other.parts())
                        || said.get("path").toString().endsWith("moves to " + other.path));
              });
          assertEquals(
              trial.notes.size(),
              trial.notes.values().stream().map(each -> each.path).distinct().count());
        });
  }

  @Test
  public void aSecondRunChangesNothing() throws IOException {
    forAll(
        (trial, note) -> {
          NotePlan second = NotePlan.of(trial.request, trial);
          assertFalse(writes(second));
          assertEquals(Map.of(), second.moves());
        });
  }

  @Test
  public void noPrivateNoteGainsAReader() throws IOException {
    forAll(
        (trial, note) -> {
          if (trial.former("permissions") != null) {
            assertEquals(trial.former("permissions"), note.permission);
          } else if (trial.request.source == Source.FOUND) {
            Stream.of(Kind.values())
                .forEach(kind -> assertEquals(Set.of("ann"), note.permission.names(kind)));
          } else {
            assertEquals(trial.request.permission.orElse(trial.usual), note.permission);
          }
        });
  }

  @Test
  public void noScheduleIsSetForAUserWithoutTheRight() throws IOException {
    forAll(
        (trial, note) -> {
          if (note.schedule.exists() && !note.schedule.equals(trial.former("schedule"))) {
            Set<String> owners = note.permission.names(Kind.OWNERS);
            if (owners.isEmpty() || owners.contains(note.schedule.user())) {
              return;
            }
            assertNotEquals(Source.FOUND, trial.request.source);
            NoteSchedule former = trial.plan.formerSchedule();
            boolean ofUser = former.exists() && !trial.origins.get(trial.plan.id()).hasSet(former);
            if (note.schedule.namesUser() || ofUser) {
              assertTrue(note.schedule.roles().containsAll(owners));
              assertTrue(trial.plan.json().get("warnings").toString().contains("Only the roles"));
            } else if (!note.schedule.roles().containsAll(owners)) {
              assertTrue(trial.plan.json().get("warnings").toString().contains("may not run"));
            }
          }
        });
  }

  @Test
  public void aBackupChangesOnlyTheTextOfAnExistingNote() throws IOException {
    forAll(
        (trial, note) -> {
          if (trial.request.source.isBackup() && trial.former("path") != null) {
            assertEquals(trial.former("path"), note.path);
            assertEquals(trial.former("schedule"), note.schedule);
          }
        });
  }

  @Test
  public void aFoundFileReplacesAndDoublesNoNoteOfAnotherOrigin() throws IOException {
    forAll(
        (trial, note) -> {
          if (trial.request.source != Source.FOUND) {
            return;
          }
          assertEquals(Map.of(), trial.plan.moves());
          if (trial.plan.result() == NotePlan.Result.ADDED) {
            assertFalse(trial.before.containsKey(trial.innerId));
          } else {
            NoteOrigin origin = trial.origins.get(trial.plan.id());
            FileFormat former = origin.format;
            if (former == FileFormat.UNKNOWN || !origin.mayBeAt(note.path)) {
              assertEquals("a shared paragraph", (int) trial.former("text") % 2, trial.text % 2);
            }
            assertEquals(
                former == FileFormat.UNKNOWN ? FileFormat.JSON : former, trial.request.format);
          }
        });
  }

  @Test
  public void aZplnInheritsNothingFromADraftAndDoublesNoMovedNote() throws IOException {
    forAll(
        (trial, note) -> {
          ImportRequest request = trial.request;
          if (request.source != Source.DEPLOYED || request.format != FileFormat.ZPLN) {
            return;
          }
          assertFalse(note.origin.format.isForeign());
          if (!request.id.isEmpty()) {
            return;
          }
          if (trial.plan.result() != NotePlan.Result.ADDED) {
            boolean draft =
                trial.origins.get(trial.plan.id()).format.isForeign()
                    && note.permission.equals(Permission.privateTo("ann"));
            assertFalse(
                draft && note.path.equals(request.path) && !note.permission.equals(trial.usual));
          } else if (trial.before.containsKey(request.formerId) && trial.plan.moves().isEmpty()) {
            assertFalse(trial.hasTextOfFile(request.formerId));
          }
        });
  }
}
