// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Test;

/** Tests the list of the notes that a user may see. */
public class AllowedNotesTest {

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final Servers servers = mock(Servers.class);
  private final Permissions permissions =
      new Permissions(metadata, servers, mock(NoteOwners.class), noteId -> {});

  private void add(String noteId, String path, String owner) {
    metadata.addNote(noteId, path);
    metadata.setOwners(noteId, owner);
  }

  private boolean isAnns(String noteId) {
    return permissions.of(noteId).orElseThrow().entry().getOwners().contains("ann");
  }

  private List<String> list(Predicate<String> allowed) throws IOException {
    List<String> paths = new ArrayList<>();
    permissions.forEachAllowed(allowed, (noteId, path) -> paths.add(path));
    return paths;
  }

  @Test
  public void equalPermissionsAreDecidedOnce() throws IOException {
    add("1", "/z", "ann");
    add("2", "/y", "bob");
    add("3", "/x", "ann");
    List<String> asked = new ArrayList<>();
    assertEquals(List.of("/x", "/z"), list(noteId -> asked.add(noteId) && isAnns(noteId)));
    assertEquals(List.of("3", "2"), asked);
  }

  @Test
  public void draftsAndNotesWithoutPermissionsAreNotListed() throws IOException {
    metadata.apply(EntryCommands.found("1", 0, "/x"));
    metadata.apply(
        new TreeCommand(TreeStep.DRAFT, "2").setPath("/y").setSession(InMemoryMetadata.SESSION));
    assertEquals(List.of(), list(noteId -> true));
  }

  /** Otherwise the user would see the private name, and all other notes of its former owner. */
  @Test
  public void pathsAndPermissionsAreThoseOfOneMoment() throws IOException {
    add("1", "/a", "ann");
    add("2", "/private", "bob");
    add("3", "/secret", "bob");
    Predicate<String> meanwhile =
        noteId -> {
          if (noteId.equals("1")) {
            metadata.apply(new TreeCommand(TreeStep.MOVE_NOTE, "2").setPath("/shared"));
            metadata.setOwners("2", "ann");
          }
          return isAnns(noteId);
        };
    permissions.beginListing();
    try {
      assertEquals(List.of("/a"), list(meanwhile));
      assertEquals(List.of("/a", "/shared"), list(this::isAnns));
    } finally {
      permissions.endListing();
    }
  }

  @Test
  public void aServerWithoutASessionListsNothing() {
    add("1", "/x", "ann");
    when(servers.requireSession(anyLong())).thenThrow(new MetadataException("no majority"));
    assertThrows(IOException.class, () -> list(noteId -> true));
  }
}
