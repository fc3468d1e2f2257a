// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.common.collect.Collections2;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests how the tree follows the files that others change in a shared storage. */
public class StorageListingTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final FileStore store = mock(FileStore.class);

  /** The paths of the files, by note id. */
  private final Map<String, String> files = new TreeMap<>();

  /** This server's list of notes. */
  private final Map<String, String> list = new TreeMap<>();

  /** Each runs after one listing has read the files. */
  private final Deque<Runnable> duringListing = new ArrayDeque<>();

  private InMemoryMetadata metadata;
  private TreeFollower follower;
  private StorageListing listing;

  @Before
  public void up() throws IOException {
    when(store.list())
        .thenAnswer(
            call -> {
              Map<String, String> read = Map.copyOf(files);
              Optional.ofNullable(duringListing.poll()).ifPresent(Runnable::run);
              return read;
            });
    when(store.exists(any(), any()))
        .thenAnswer(call -> call.getArgument(1).equals(files.get(call.<String>getArgument(0))));
    metadata = new InMemoryMetadata(Format.JOBS);
    Servers servers = mock(Servers.class);
    when(servers.id()).thenReturn(InMemoryMetadata.SERVER);
    when(servers.requireSession()).thenReturn(InMemoryMetadata.SESSION);
    LocalTree local =
        new LocalTree() {
          @Override
          public Map<String, String> paths() {
            return list;
          }

          @Override
          public void apply(Map<String, Optional<String>> changes) {
            changes.forEach((noteId, path) -> list.compute(noteId, (id, old) -> path.orElse(null)));
          }
        };
    follower = new TreeFollower(metadata, local, true);
    StorageFence fence = new StorageFence(metadata);
    fence.add(folder.getRoot().toPath());
    listing = new StorageListing(metadata, servers, follower, fence, store, this::permit);
  }

  private void permit(MetadataView listed, Map<String, String> paths) {
    paths.keySet().stream().filter(id -> !hasPermissions(id)).forEach(metadata::setOwners);
  }

  private boolean hasPermissions(String noteId) {
    return metadata.local().get(Keys.permission(noteId)).isPresent();
  }

  private Set<String> reload(Map<String, String> present) throws IOException {
    files.clear();
    files.putAll(present);
    return listing.reload();
  }

  private Set<String> behind() {
    return metadata.local().versions(Schema.FILES).keySet();
  }

  /** 64 KiB is the lowest value of zeppelin.cluster.message.max.bytes. */
  @Test
  public void eachRequestOfALargeListingFitsIntoTheSmallestMessage() throws IOException {
    Map<String, String> many = new TreeMap<>();
    for (int i = 0; i < 1_500; i++) {
      many.put("2T" + i, "/" + "\u00e4".repeat(i % 2 == 0 ? 400 : 1) + i);
    }
    List<Integer> sizes = new ArrayList<>();
    measureNextCommit(sizes);
    reload(many);
    assertEquals(many, metadata.paths());
    assertTrue(sizes.toString(), Collections.max(sizes) < 64 << 10);
  }

  private void measureNextCommit(List<Integer> sizes) {
    metadata.beforeNextCommit(
        commands -> {
          sizes.add(commands.stream().mapToInt(command -> Codec.encode(command).length).sum());
          measureNextCommit(sizes);
        });
  }

  @Test
  public void theFirstListingCreatesTheTreeAfterThePermissions() throws IOException {
    assertFalse(follower.hasTree(metadata.local()));
    metadata.beforeNextCommit(commands -> assertTrue(hasPermissions("1") && hasPermissions("2")));
    assertEquals(Set.of("1", "2"), reload(Map.of("1", "/x", "2", "/a/y")));
    assertTrue(follower.hasTree(metadata.local()));
    assertEquals(files, list);

    long index = metadata.local().index();
    assertEquals(Set.of(), listing.reload());
    assertEquals("nothing is committed", index, metadata.local().index());
  }

  @Test
  public void anEmptyStorageHasATree() throws IOException {
    listing.reload();
    assertTrue(follower.hasTree(metadata.local()));
  }

  @Test
  public void theTreeFollowsAddedMovedAndDeletedFiles() throws IOException {
    reload(Map.of("1", "/x", "2", "/y", "3", "/z"));
    assertEquals(Set.of("0"), reload(Map.of("0", "/z", "1", "/x", "2", "/a/y")));
    assertEquals(files, list);
    assertEquals(Set.of(), behind());
    assertTrue("the file can come back", hasPermissions("3"));
  }

  /** As after a pull from Git, in each order of the ids. */
  @Test
  public void aFileCanTakeThePathThatAnotherOneHasLeft() throws IOException {
    for (List<String> ids : Collections2.permutations(List.of("1", "2", "3"))) {
      reload(Map.of());
      reload(Map.of(ids.get(0), "/report", ids.get(1), "/former"));
      reload(Map.of(ids.get(0), "/former", ids.get(1), "/oldest", ids.get(2), "/report"));
      assertEquals(files, list);
      assertEquals(Set.of(), behind());
    }
  }

  @Test
  public void twoFilesThatHaveExchangedTheirPathsStayInTheTree() throws IOException {
    reload(Map.of("1", "/x", "2", "/y"));
    reload(Map.of("1", "/y", "2", "/x"));
    assertEquals(Map.of("1", "/y", "2", "/x_2"), list);
    assertEquals(Set.of("2"), behind());
  }

  @Test
  public void aNoteThatIsCreatedDuringTheListingStays() throws IOException {
    reload(Map.of());
    duringListing.add(
        () -> {
          metadata.addNote("new", "/new");
          files.put("new", "/new");
        });
    listing.reload();
    assertEquals(Map.of("new", "/new"), metadata.paths());
  }

  @Test
  public void aDraftStaysWithAndWithoutAFile() throws IOException {
    for (String noteId : List.of("1", "2")) {
      metadata.apply(
          new TreeCommand(TreeStep.DRAFT, noteId)
              .setPath("/" + noteId)
              .setSession(InMemoryMetadata.SESSION));
    }
    assertEquals(Set.of(), reload(Map.of("1", "/1")));
    assertEquals(Map.of("1", "/1", "2", "/2"), list);
  }

  @Test
  public void aNoteThatIsRemovedDuringTheListingDoesNotReturn() throws IOException {
    reload(Map.of("1", "/x", "2", "/y"));
    duringListing.add(
        () -> {
          metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, "1"));
          metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, "2"));
          files.remove("2");
          metadata.apply(Commands.delete(Keys.file("2")), Commands.delete(Keys.permission("2")));
        });
    assertEquals(Set.of(), listing.reload());
    assertEquals(Map.of(), metadata.paths());
    assertFalse(hasPermissions("2"));
  }

  /** The file is at its new place when the comparison ends, and the listings have missed it. */
  @Test
  public void aNoteThatIsMovedDuringTheListingStays() throws IOException {
    reload(Map.of("1", "/x"));
    duringListing.add(() -> {});
    duringListing.add(
        () -> {
          metadata.apply(new TreeCommand(TreeStep.MOVE_NOTE, "1").setPath("/y"));
          metadata.apply(Commands.delete(Keys.file("1")));
        });
    reload(Map.of());
    assertEquals(Map.of("1", "/y"), list);
  }

  @Test
  public void aSecondFileWithTheIdOfANoteDoesNotMoveIt() throws IOException {
    reload(Map.of("1", "/x"));
    doReturn(true).when(store).exists("1", "/x");
    reload(Map.of("1", "/copy"));
    assertEquals(Map.of("1", "/x"), list);
  }

  @Test
  public void aSecondFileWithThePathOfANoteGetsAnotherOne() throws IOException {
    reload(Map.of("2", "/x"));
    reload(Map.of("1", "/x", "2", "/x"));
    assertEquals(Map.of("1", "/x_1", "2", "/x"), list);
    assertEquals(Set.of("1"), behind());
    assertEquals(Set.of(), listing.reload());
    assertEquals(Map.of("1", "/x_1", "2", "/x"), list);
  }

  @Test
  public void aFolderThatIsNoLongerMountedRemovesNoNote() throws IOException {
    reload(Map.of("1", "/x"));
    Path root = folder.getRoot().toPath();
    Files.move(root.resolve(StorageFence.DIRECTORY), root.resolve("elsewhere"));
    assertThrows(IOException.class, () -> reload(Map.of()));
    assertEquals(Map.of("1", "/x"), metadata.paths());
  }

  @Test
  public void aDraftOfAnotherServerIsListedAfterItsFirstSave() throws IOException {
    reload(Map.of());
    metadata.apply(Commands.open("theirs", "other"));
    metadata.apply(new TreeCommand(TreeStep.DRAFT, "1").setPath("/x").setSession("theirs"));
    follower.follow();
    assertEquals(Map.of(), list);
    metadata.apply(EntryCommands.stored("1"));
    follower.follow();
    assertEquals(Map.of("1", "/x"), list);
  }
}
