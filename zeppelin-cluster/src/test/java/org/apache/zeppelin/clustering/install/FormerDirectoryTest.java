// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Which files in an imported directory give a warning, and which follow the plain copy. */
public class FormerDirectoryTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path notes;
  private Path copy;
  private OriginalFiles files;
  private final Map<Path, Long> copied = new HashMap<>();
  private final Set<String> existing = new HashSet<>(Set.of("A"));
  private final Set<String> members = new HashSet<>(Set.of("one", "two"));

  @Before
  public void imported() throws IOException {
    notes = folder.newFolder().toPath();
    copy = folder.newFolder().toPath();
    files = new OriginalFiles(folder.newFolder().toPath());
    write("old_A.zpln", 1);
    write("marker", 5);
  }

  private void write(String name, long seconds) throws IOException {
    Files.setLastModifiedTime(
        Files.writeString(notes.resolve(name), "{}"), FileTime.fromMillis(seconds * 1_000));
  }

  private NotebookUpdates start(String server) {
    NotebookUpdates updates = new NotebookUpdates(notes, server, members::contains, 0);
    new FormerDirectory(notes.resolve("marker"), files, new InstallReport(files), updates)
        .check("store");
    return updates;
  }

  private void copy(String name, String text, long seconds) throws IOException {
    String id = NotebookUpdates.id(Path.of(name));
    existing.add(id);
    copied.keySet().removeIf(former -> NotebookUpdates.id(former).equals(id));
    Files.createDirectories(copy.resolve(name).getParent());
    Files.writeString(copy.resolve(name), text);
    copied.put(Path.of(name), seconds * 1_000);
  }

  /** Returns all files of notes, also the hidden ones, with their texts. */
  private String follow(NotebookUpdates updates) throws IOException {
    updates.follow(copy, copied, existing::contains);
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> all = Files.walk(notes)) {
      for (Path file : all.filter(it -> it.toString().endsWith(".zpln")).toArray(Path[]::new)) {
        texts.put(notes.relativize(file).toString(), Files.readString(file));
      }
    }
    return texts.toString().replace(".zpln", "").replace(NotebookUpdates.ASIDE, "kept");
  }

  @Test
  public void theDirectoryGetsThePresentNotesAndKeepsTheImportedFiles() throws IOException {
    write("removed_R.zpln", 2);
    NotebookUpdates updates = start("one");
    assertEquals("{kept/removed_R={}, old_A={}}", follow(updates));
    copy("old_A.zpln", "edited", 10);
    copy("team/new_B.zpln", "new", 11);
    String kept = "{kept/old_A={}, kept/removed_R={}, ";
    assertEquals(kept + "old_A=edited, team/new_B=new}", follow(updates));
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(notes)));
    assertEquals(List.of(), check());

    copy("moved_A.zpln", "again", 12);
    copied.remove(Path.of("team/new_B.zpln"));
    existing.remove("B");
    assertEquals(kept + "moved_A=again}", follow(start("one")));
    assertFalse(Files.exists(notes.resolve("team")));
  }

  @Test
  public void noFileOfSomebodyElseIsOverwrittenOrDeleted() throws IOException {
    new InstallReport(files).leaveBehind("D", "It is damaged.");
    write("damaged_D.zpln", 1);
    NotebookUpdates updates = start("one");
    copy("old_A.zpln", "edited", 10);
    follow(updates);

    write("old_A.zpln", 3);
    write("put_P.zpln", 2);
    copy("old_A.zpln", "again", 20);
    String untouched = "{kept/old_A={}, damaged_D={}, old_A={}, put_P={}}";
    assertEquals(untouched, follow(updates));
    assertEquals(untouched, follow(start("one")));

    assertEquals(List.of("It is damaged.", "old_A.zpln", "put_P.zpln"), check());
    assertEquals(
        "{kept-2/old_A={}, kept/old_A={}, kept/put_P={}, damaged_D={}, old_A=again}",
        follow(start("one")));
  }

  @Test
  public void nothingBehindALinkIsChangedAndOtherNotesGoOn() throws IOException {
    Path outside = folder.newFolder().toPath();
    Files.createSymbolicLink(notes.resolve("team"), outside);
    write("team/theirs_T.zpln", 1);
    NotebookUpdates updates = start("one");
    copy("team/private_P.zpln", "secret", 10);
    copy("old_A.zpln", "edited", 10);
    assertTrue(
        assertThrows(IOException.class, () -> follow(updates)).getMessage().contains("link"));
    assertEquals(List.of("theirs_T.zpln"), List.of(outside.toFile().list()));
    assertEquals("edited", Files.readString(notes.resolve("old_A.zpln")));
  }

  @Test
  public void inADirectoryThatAllCanReadTheFilesArePrivate() throws IOException {
    NotebookUpdates updates = start("one");
    copy("old_A.zpln", "edited", 10);
    follow(updates);
    Files.setPosixFilePermissions(notes, PosixFilePermissions.fromString("rwxr-xr-x"));
    copy("new_B.zpln", "secret", 11);
    follow(updates);
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(notes.resolve("new_B.zpln")));
  }

  @Test
  public void oneMemberUpdatesASharedDirectory() throws IOException {
    NotebookUpdates one = start("one");
    NotebookUpdates two = start("two");
    copy("old_A.zpln", "first", 10);
    follow(one);
    copy("old_A.zpln", "second", 20);
    assertEquals("{kept/old_A={}, old_A=first}", follow(two));
    assertEquals("{kept/old_A={}, old_A=first}", follow(start("two")));
    Path shared = notes;
    notes = folder.newFolder().toPath();
    for (String name : List.of("old_A.zpln", ".updated-files")) {
      Files.copy(shared.resolve(name), notes.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
    }
    assertEquals("a copy is not shared", "{old_A=second}", follow(start("two")));
    notes = shared;
    members.remove("one");
    assertEquals("{kept/old_A={}, old_A=second}", follow(start("two")));
    assertEquals(List.of(), new InstallReport(files).lines());
  }

  /** As after a restart. Returns the reported files, and ends the warning. */
  private List<String> check() throws IOException {
    InstallReport report = new InstallReport(files);
    start("one");
    List<String> lines = report.lines();
    Files.deleteIfExists(report.file());
    return lines.stream()
        .map(line -> line.replaceAll(".*/(\\S+) is new .*zeppelin-cluster import.*", "$1"))
        .collect(Collectors.toList());
  }

  @Test
  public void eachChangeIsReportedOnce() throws IOException {
    write("late_B.zpln", 6);
    assertEquals(List.of("late_B.zpln"), check());
    assertEquals(List.of(), check());
    write("old_A.zpln", 7);
    write("with-its-old-time_C.zpln", 1);
    write("other.txt", 8);
    assertEquals(List.of("old_A.zpln", "with-its-old-time_C.zpln"), check());
    assertEquals(List.of(), check());
  }

  @Test
  public void aDirectoryThatIsAwayForAWhileHasNotChanged() throws IOException {
    assertEquals(List.of(), check());
    Path away = Files.move(notes, notes.resolveSibling("away"));
    assertEquals(List.of(), check());
    Files.move(away, notes);
    assertEquals(List.of(), check());
  }
}
