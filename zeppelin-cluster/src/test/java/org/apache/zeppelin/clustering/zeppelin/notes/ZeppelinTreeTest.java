// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Test;

/** Tests the list of notes on Zeppelin's own {@code NoteManager}. */
public class ZeppelinTreeTest {

  private static final AuthenticationInfo USER = AuthenticationInfo.ANONYMOUS;

  private final NotebookRepo storage = mock(NotebookRepo.class);
  private final Set<String> moved = new TreeSet<>();
  private final Set<String> removed = new TreeSet<>();
  private NoteManager notes;
  private ZeppelinTree tree;

  /** Zeppelin starts with the notes of its storage. */
  private void start(Map<String, String> paths) throws IOException {
    when(storage.list(any())).thenReturn(Maps.transformEntries(paths, NoteInfo::new));
    // As the hooks do.
    doAnswer(call -> ZeppelinTree.skipsStorage()).when(storage).save(any(), any());
    notes = new NoteManager(storage);
    tree =
        new ZeppelinTree(
            notes,
            Releases.present(),
            (movedNow, removedNow) -> {
              moved.addAll(movedNow);
              removed.addAll(removedNow);
            });
  }

  private void move(String noteId, String path) {
    tree.apply(Map.of(noteId, Optional.ofNullable(path)));
  }

  private void assertList(Map<String, String> paths) {
    assertEquals(paths, notes.getNotesInfo());
    Map<String, String> nodes = new TreeMap<>();
    tree.in("/").forEach(node -> assertNull(nodes.put(node.getNoteId(), node.getNotePath())));
    assertEquals(paths, nodes);
    paths.forEach((noteId, path) -> assertEquals(Optional.of(noteId), tree.noteAt(path)));
  }

  /** Few paths for many notes, so that there are exchanges, chains and cycles. */
  @Test
  public void theListAndTheFoldersFollowRandomChanges() throws IOException {
    start(Map.of());
    List<String> free = new ArrayList<>(List.of("/a", "/x", "/a/x", "/a/y", "/a/b/x", "/c/d/x"));
    Random random = new Random(1);
    Map<String, String> paths = new TreeMap<>();
    for (int step = 0; step < 500; step++) {
      Map<String, String> before = Map.copyOf(paths);
      List<String> ids = new ArrayList<>(List.of("1", "2", "3", "4", "5"));
      Collections.shuffle(ids, random);
      ids = ids.subList(0, 1 + random.nextInt(5));
      ids.stream().map(paths::remove).filter(Objects::nonNull).forEach(free::add);
      Map<String, Optional<String>> changes = new LinkedHashMap<>();
      for (String noteId : ids) {
        if (random.nextInt(5) > 0) {
          paths.put(noteId, free.remove(random.nextInt(free.size())));
        }
        changes.put(noteId, Optional.ofNullable(paths.get(noteId)));
      }
      moved.clear();
      removed.clear();
      tree.apply(changes);
      assertList(paths);
      assertEquals(Maps.difference(before, paths).entriesDiffering().keySet(), moved);
      assertEquals(Maps.difference(before, paths).entriesOnlyOnLeft().keySet(), removed);
      for (String folder : List.of("/a", "/a/b", "/c", "/c/d")) {
        assertEquals(
            folder + " in " + paths,
            paths.values().stream().anyMatch(path -> path.startsWith(folder + "/")),
            notes.containsFolder(folder));
      }
    }
    verify(storage, never()).get(any(), any(), any());
    verify(storage, never()).move(any(), any(), any(), any());
  }

  @Test
  public void notesThatZeppelinHasListedAtOnePathGetTheirOwn() throws IOException {
    for (List<String> order : List.of(List.of("1", "2"), List.of("2", "1"))) {
      for (Map<String, String> wanted :
          List.of(Map.of("1", "/a/x", "2", "/a/y"), Map.of("2", "/a/x"), Map.of("1", "/a/x"))) {
        start(Map.of("1", "/a/x", "2", "/a//x"));
        tree.apply(Maps.toMap(order, noteId -> Optional.ofNullable(wanted.get(noteId))));
        assertList(wanted);
      }
    }
  }

  private Note add(String path) throws IOException {
    Note note = new Note();
    move(note.getId(), path);
    tree.add(note, USER);
    return note;
  }

  /** It may be running. */
  @Test
  public void aMovedNoteStaysInMemory() throws IOException {
    start(Map.of());
    Note note = add("/a/x");
    move(note.getId(), "/b/y");
    assertSame(note, notes.getNote(note.getId()));
    assertEquals("/b/y", note.getPath());
  }

  @Test
  public void aSaveWithAnOldPathDoesNotChangeTheList() throws IOException {
    start(Map.of("other", "/other"));
    Note note = add("/a/x");
    move(note.getId(), "/b/y");
    move("other", "/a/x");
    note.setPath("/a/x");
    assertTrue(tree.save(note, USER));
    assertEquals("/b/y", note.getPath());
    assertList(Map.of(note.getId(), "/b/y", "other", "/a/x"));
    assertFalse(ZeppelinTree.isInside());
  }

  @Test
  public void aSaveDoesNotBringBackARemovedNote() throws IOException {
    start(Map.of());
    Note note = add("/a/x");
    move(note.getId(), null);
    String message = assertThrows(IOException.class, () -> tree.save(note, USER)).getMessage();
    assertTrue(message, message.contains("it was removed"));
    assertList(Map.of());
  }

  /** It has no paragraphs. */
  @Test
  public void anUnloadedNoteIsNotWritten() throws IOException {
    start(Map.of());
    Note note = add("/x");
    assertTrue(tree.save(note, USER));
    note.setLoaded(false);
    assertFalse(tree.save(note, USER));
  }
}
