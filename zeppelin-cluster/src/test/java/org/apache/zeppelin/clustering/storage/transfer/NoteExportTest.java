// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.mockito.Mockito;

public class NoteExportTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final FakeNotes notes = new FakeNotes();
  private final AtomicLong nanos = new AtomicLong();
  private Path directory;
  private NoteExport copies;

  @Before
  public void up() {
    directory = folder.getRoot().toPath().resolve("copy");
    restart();
  }

  private void restart() {
    restart(notes::stream);
  }

  private void restart(NoteExport.Texts texts) {
    copies =
        new NoteExport(
            notes.metadata,
            new ExportDirectory(directory, 0, FileNames.PORTABLE, new DurableFiles()),
            texts,
            nanos::get,
            () -> TimeUnit.DAYS.toMillis(20_000) + TimeUnit.NANOSECONDS.toMillis(nanos.get()));
  }

  /** Runs once, then stops. */
  private void finish() {
    copies.run();
    copies.close();
  }

  private void pass(long seconds) {
    copies.run();
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    copies.run();
  }

  private Map<String, String> plain() throws IOException {
    return FakeNotes.plain(directory);
  }

  @Test
  public void aPlainZeppelinFindsAllNotes() throws IOException {
    notes.save("n1", "/team/plan", "one");
    notes.save("n2", "/other", "two");
    pass(59);
    assertEquals(Map.of(), plain());
    assertFalse("notes wait", copies.run());
    pass(1);
    assertTrue("nothing waits", copies.run());
    assertEquals(Map.of("/team/plan", "one", "/other", "two"), plain());
    notes.save("n1", "/team/plan", "changed");
    notes.move("n2", "/team/other");
    pass(0);
    assertEquals(Map.of("/team/plan", "one", "/team/other", "two"), plain());
    notes.remove("n1");
    notes.move("n2", "/other");
    pass(0);
    assertEquals(Map.of("/other", "two"), plain());
    assertFalse("an empty folder", Files.exists(directory.resolve("team")));
  }

  @Test
  public void aNoteThatChangesAllTheTimeIsCopiedAfterAQuarterOfAnHour() throws IOException {
    for (int i = 0; i < 30; i++) {
      assertEquals(Map.of(), plain());
      notes.save("n", "/busy", "text " + i);
      pass(30);
    }
    assertEquals(Map.of("/busy", "text 29"), plain());
  }

  @Test
  public void aNoteThatFillsTheHeapDoesNotStopTheCopyOfOthers() throws IOException {
    restart(
        (noteId, pointer) -> {
          if (noteId.equals("large")) {
            throw new OutOfMemoryError("of the test");
          }
          return notes.stream(noteId, pointer);
        });
    notes.save("large", "/large", "one");
    notes.save("small", "/small", "two");
    pass(60);
    assertEquals(Map.of("/small", "two"), plain());
  }

  @Test
  public void noFileIsWrittenWhileManyNotesArrive() throws IOException {
    notes.save("first", "/first", "text");
    pass(5);
    for (int i = 0; i <= NoteExport.MANY_NOTES; i++) {
      notes.save("n" + i, "/note" + i, "text");
    }
    nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
    assertFalse(copies.run());
    assertEquals(Map.of(), plain());
    copies.run();
    assertEquals(Map.of("/first", "text"), plain());
  }

  @Test
  public void onlyChangedNotesAreWrittenAfterARestart() throws IOException {
    notes.save("n1", "/one", "one");
    notes.save("n2", "/two", "two");
    finish();
    assertEquals(2, notes.reads);
    notes.save("n2", "/two", "changed");
    restart();
    finish();
    assertEquals(3, notes.reads);
    assertEquals(Map.of("/one", "one", "/two", "changed"), plain());
  }

  @Test
  public void aChangeAmongThousandsOfNotesTouchesOneFile() throws IOException {
    for (int i = 0; i < 3_000; i++) {
      notes.save("n" + i, "/note" + i, "text");
    }
    DurableFiles unflushed =
        new DurableFiles() {
          @Override
          public void flush(FileChannel file) {}
        };
    ExportDirectory real = new ExportDirectory(directory, 0, FileNames.PORTABLE, unflushed);
    NoteExport first = new NoteExport(notes.metadata, real, notes::stream, nanos::get, () -> 0);
    first.run();
    first.close();
    ExportDirectory files = Mockito.spy(real);
    copies = new NoteExport(notes.metadata, files, notes::stream, nanos::get, () -> 0);
    copies.run();
    Mockito.clearInvocations(files);

    notes.save("n1", "/moved", "changed");
    pass(60);
    pass(60);
    assertEquals("changed", Files.readString(directory.resolve("moved_n1.zpln")));
    verify(files, times(2)).move(anyString(), anyString());
    verify(files, never()).writePaths(any());

    notes.move("n2", "/C++");
    copies.run();
    assertEquals("needed at once", "/C++", NoteFiles.paths(directory).get("n2"));
  }

  /** Otherwise a server that starts alone would delete the files of newer notes. */
  @Test
  public void nothingIsDeletedBeforeTheServerHasCaughtUp() throws IOException {
    notes.save("n", "/one", "one");
    finish();
    when(notes.metadata.get(anyString()))
        .thenReturn(CompletableFuture.failedFuture(new MetadataException("no majority")));
    notes.remove("n");
    restart();
    finish();
    assertEquals(Map.of("/one", "one"), plain());
  }

  @Test
  public void theFileOfARemovedNoteIsKeptForADay() throws IOException {
    notes.save("n1", "/team/plan", "one");
    notes.save("n2", "/other", "two");
    finish();
    notes.remove("n1");
    restart();
    pass(TimeUnit.HOURS.toSeconds(23));
    assertEquals(Map.of("/other", "two"), plain());
    Path kept = directory.resolve(".removed/team/plan_n1.zpln");
    assertEquals("one", Files.readString(kept));

    restart();
    pass(TimeUnit.HOURS.toSeconds(2));
    assertFalse(Files.exists(directory.resolve(".removed")));
    assertEquals(Map.of("/other", "two"), plain());
  }

  @Test
  public void aNoteThatHasSeveralFilesAfterAPowerLossKeepsOne() throws IOException {
    notes.save("n", "/new", "one");
    finish();
    Path file = directory.resolve("new_n.zpln");
    for (String former : List.of("old_n.zpln", "older_n.zpln")) {
      Files.copy(file, directory.resolve(former), StandardCopyOption.COPY_ATTRIBUTES);
    }
    restart();
    finish();
    // Zeppelin lists only one of them.
    assertFalse(Files.exists(directory.resolve("old_n.zpln")));
    assertFalse(Files.exists(directory.resolve("older_n.zpln")));
    assertEquals(Map.of("/new", "one"), plain());
  }

  /** A user has continued with a plain Zeppelin. */
  @Test
  public void notesThatAnotherProgramHasWrittenAreKept() throws IOException {
    notes.save("n", "/one", "one");
    finish();
    Path added = directory.resolve("new_n2.zpln");
    Files.writeString(added, "new");
    Files.setLastModifiedTime(
        added, FileTime.fromMillis(Files.getLastModifiedTime(added).toMillis() + 1_000));
    restart();
    notes.save("n", "/one", "changed");
    finish();
    assertEquals(Map.of("/one", "one", "/new", "new"), plain());

    Files.delete(directory.resolve(".copy-of"));
    Files.delete(added);
    restart();
    finish();
    assertEquals(Map.of("/one", "one"), plain());
    assertEquals(1, notes.reads);
  }
}
