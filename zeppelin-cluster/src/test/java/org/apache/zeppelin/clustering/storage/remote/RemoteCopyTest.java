// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.TreeBasedTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.FileEntry;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.junit.Test;

/** Single stories of one server and a storage in memory. */
public class RemoteCopyTest {

  private static final String TEXT = "{\"text\":\"a\"}";
  private static final long LISTINGS_MILLIS = 30_000;

  private final TreeBasedTable<String, String, String> files = TreeBasedTable.create();

  private final class Bucket implements RemoteFiles {
    @Override
    public Map<String, String> list() {
      Map<String, String> places = new TreeMap<>();
      files.cellSet().forEach(file -> places.put(file.getRowKey(), file.getColumnKey()));
      return places;
    }

    @Override
    public Optional<String> read(String noteId, String place) throws IOException {
      if (place.equals("/denied")) {
        throw new IOException("Access denied");
      }
      return Optional.ofNullable(files.get(noteId, place));
    }

    @Override
    public void write(String noteId, String place, String text) {
      files.put(noteId, place, text);
    }

    @Override
    public void remove(String noteId, String place) {
      files.remove(noteId, place);
    }

    @Override
    public String place(String path) {
      return path;
    }
  }

  private final class Server implements CopiedNotes {
    final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
    final ManualReconciler clock = new ManualReconciler();
    final Map<String, Boolean> locked = new TreeMap<>();
    final List<String> kept = new ArrayList<>();
    final RemoteCopy copy;
    volatile Optional<String> session = Optional.of(InMemoryMetadata.SESSION);

    /** Without those that save only what has changed. */
    int saves;

    Server(boolean fromStorage) {
      metadata.apply(
          Commands.put(Keys.IDENTITY, EntryValue.lock(new LockEntry("cluster", ""))),
          Commands.put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("store", List.of()))));
      RemoteCopy.begin(metadata, fromStorage);
      Config settings = Config.DEFAULTS.with(Settings.NOTES_FORMER_CHECK_MS, 10_000L);
      copy =
          new RemoteCopy(
              metadata,
              clock.reconciler,
              () -> session,
              settings,
              new Bucket(),
              this,
              clock::nanos);
      copy.start();
    }

    Server settle() {
      clock.pass(LISTINGS_MILLIS);
      return this;
    }

    void create(String noteId, String path) {
      SegmentPointer none = new SegmentPointer(1, 1, 1, ByteBuffer.allocate(0));
      metadata.apply(
          Commands.put(
              Keys.content(noteId),
              EntryValue.content(new ContentEntry(none).setPatch(TEXT.getBytes(UTF_8)))),
          EntryCommands.found(noteId, 0, path));
    }

    void stop() {
      CompletableFuture<Void> end = CompletableFuture.runAsync(copy::finish);
      while (!end.isDone()) {
        clock.pass(1);
      }
      end.join();
    }

    void reload() {
      clock.runDuring(
          () -> {
            try {
              copy.reload();
            } catch (IOException e) {
              throw new AssertionError(e);
            }
          });
    }

    @Override
    public Streamed text(String noteId, ContentEntry pointer) {
      return Streamed.of(pointer.getPatch());
    }

    @Override
    public Optional<String> asNote(String noteId, String path, String file) {
      return Optional.of(file).filter(text -> text.endsWith("}"));
    }

    @Override
    public void add(String noteId, String path, String text, boolean hadPermissions) {
      locked.put(noteId, hadPermissions);
      create(noteId, path);
    }

    @Override
    public void keep(String noteId, String path, String file, String original) {
      kept.add(file);
    }

    @Override
    public boolean replace(String noteId, String text, String digest) {
      throw new AssertionError("No story changes a text");
    }

    @Override
    public void savePermissions(boolean doubted) {
      saves += doubted ? 1 : 0;
    }
  }

  @Test
  public void aRestoredClusterLocksFilesWithoutAStamp() {
    Server server = new Server(false).settle();
    files.put("A", "/a", TEXT);
    server.reload();
    assertEquals(Map.of("A", true), server.locked);
  }

  @Test
  public void aSecondFileOfARemovedNoteIsLocked() {
    Server server = new Server(true);
    server.create("A", "/z");
    server.create("B", "/b");
    server.settle();
    files.put("A", "/hidden", TEXT);
    files.put("C", "/new", TEXT);
    server.metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, "A"));
    server.metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, "B"));
    server.settle().reload();
    server.settle();
    assertEquals(Map.of("A", true, "C", false), server.locked);
    assertEquals(Set.of("A"), server.metadata.local().versions(Keys.COPY_REMOVED_PREFIX).keySet());

    Map<String, Permission> atImport = Map.of("A", Permission.PUBLIC, "C", Permission.PUBLIC);
    FormerPermissions former = new FormerPermissions(atImport, Map.of(), false);
    assertTrue(former.isOutdated(server.metadata.local(), "A"));
    assertFalse(former.isOutdated(server.metadata.local(), "C"));
  }

  @Test
  public void theStopOfAServerWithAnOldStateWritesNothing() {
    Server stale = new Server(true);
    stale.create("A", "/a");
    stale.settle().session = Optional.empty();
    stale.settle();
    assertTrue(files.containsRow("A"));

    // The rest of the same cluster, after the removal of the note.
    Server current = new Server(true);
    while (current.metadata.local().index() <= stale.metadata.local().index()) {
      current.metadata.apply(EntryCommands.remove(Keys.content("A")));
    }
    current.settle();
    int saves = current.saves;
    current.stop();
    assertEquals(saves + 1, current.saves);
    assertFalse(files.containsRow("A"));

    String before = files.toString() + stale.saves;
    stale.stop();
    assertEquals(before, files.toString() + stale.saves);
  }

  @Test
  public void aTruncatedFileOfAnUnchangedNoteIsKeptAndReplaced() {
    Server server = new Server(true);
    server.create("A", "/a");
    server.settle();
    files.put("A", "/a", "{\"te");
    assertThrows(DamagedFileException.class, () -> server.copy.reload("A"));
    server.settle();
    assertEquals(List.of("{\"te"), server.kept);
    assertEquals(Stamp.digest(TEXT), Stamp.digest(files.get("A", "/a")));
  }

  @Test
  public void aRemovalInASharedStorageIsFinished() {
    files.put("A", "/a", TEXT);
    Server server = new Server(true);
    server.metadata.apply(Commands.put(Keys.file("A"), EntryValue.file(new FileEntry(List.of()))));
    server.settle();
    assertFalse(files.containsRow("A"));
    assertEquals(0, server.metadata.local().version(Keys.file("A")));
  }

  @Test
  public void oneUnreadableFileFailsNoReload() {
    Server server = new Server(true).settle();
    files.put("A", "/denied", TEXT);
    assertThrows(RuntimeException.class, server::reload);
    files.put("B", "/b", TEXT);
    server.reload();
    assertEquals(Set.of("B"), server.locked.keySet());
  }
}
