// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests the copies of the permissions that each server has. */
@Category(Slow.class)
public class PermissionCopiesTest extends PermissionServers {

  @Test
  public void theNextOwnerHasThePermissionsThatTheLastOneCommitted() throws Exception {
    make(0, "n", ANNS);
    for (int round = 0; round < 30; round++) {
      Permission wanted = readers(ANNS, "r" + round);
      permissions.get(round % 3).change("n", p -> wanted);
      open.get(round % 3).releaser().release("n");
      int next = (round + 1) % 3;
      TestNodes.await("the next server owns the note", () -> claims(next));
      // This reads the local replica, which must have the change by now.
      assertEquals(
          Optional.of(wanted.entry()),
          nodes.get(next).applied("permission/n").map(EntryValue::getPermission));
      assertEquals(Optional.of(wanted), permissions.get(next).of("n"));
    }
  }

  private boolean claims(int server) {
    try {
      return open.get(server).requests().forward(new RestCall().setNoteId("n")).isEmpty()
          && open.get(server).owners().owns("n");
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  public void onlyTheFirstServerImportsExistingPermissions() throws Exception {
    make(0, "made", ANNS);
    List<String> all = new ArrayList<>(List.of("made"));
    for (int i = 0; i < 450; i++) {
      all.add("old" + i);
    }
    importTo(1).run(nodes.get(1).metadata.local(), all, id -> readers(ANNS, id));
    importTo(2).run(nodes.get(2).metadata.local(), all, id -> Permission.PUBLIC);
    assertEquals(Optional.of(ANNS), permissions.get(2).of("made"));
    assertEquals(Optional.of(readers(ANNS, "old0")), awaited("old0"));
    assertEquals(Optional.of(readers(ANNS, "old449")), awaited("old449"));
  }

  /** A server that starts needs seconds between its list of notes and their permissions. */
  @Test
  public void aNoteThatWasRemovedAfterTheListGetsNoPermissions() throws Exception {
    make(0, "removed", ANNS);
    MetadataView listed = nodes.get(1).metadata.latest();
    nodes.get(0).metadata.commit(List.of(Commands.delete("permission/removed"))).get();
    nodes.get(1).metadata.latest();
    importTo(1).run(listed, List.of("removed", "old"), id -> Permission.PUBLIC);
    assertEquals(Optional.empty(), permissions.get(2).of("removed"));
    assertEquals(Optional.of(Permission.PUBLIC), awaited("old"));
  }

  @Test
  public void onlyAnAdministratorUnlocksANoteThatCameBack() throws Exception {
    Map<String, Permission> locks =
        Map.of("back", FirstPermissions.LOCKED, "waiting", FormerPermissions.LOCKED, "own", ANNS);
    importTo(0).run(nodes.get(0).metadata.local(), locks.keySet(), locks::get);
    nodes.get(0).metadata.latest();
    Permission older = readers(ANNS, "bob");
    importTo(0)
        .unlock(
            locks.keySet(),
            new FormerPermissions(Maps.toMap(locks.keySet(), id -> older), Map.of()));
    assertEquals(Optional.of(older), awaited("waiting"));
    assertEquals(Optional.of(FirstPermissions.LOCKED), awaited("back"));

    importTo(0).unlockAll(id -> Optional.of(Permission.PUBLIC));
    assertEquals(Optional.of(Permission.PUBLIC), awaited("back"));
    assertEquals(Optional.of(older), awaited("waiting"));
    assertEquals(Optional.of(ANNS), awaited("own"));
  }

  private Optional<Permission> awaited(String noteId) {
    assertEquals("no user has a right yet", Optional.empty(), permissions.get(2).of(noteId));
    return nodes.get(2).metadata.latest().value(Schema.AWAITED_NOTES, noteId).map(Permission::of);
  }

  private PermissionImport importTo(int server) {
    return new PermissionImport(nodes.get(server).metadata, nodes.get(server).servers);
  }

  @Test
  public void permissionsAreAppliedBeforeLaterEntriesOfTheLog() throws Exception {
    List<String> unknown = new CopyOnWriteArrayList<>();
    List<String> heard = new CopyOnWriteArrayList<>();
    nodes
        .get(2)
        .metadata
        .watch(
            new MetadataListener() {
              @Override
              public void published(long index, String topic, byte[] payload) {
                heard.add(topic);
                if (nodes.get(2).metadata.local().get("permission/" + topic).isEmpty()) {
                  unknown.add(topic);
                }
              }
            });
    for (int i = 0; i < 30; i++) {
      make(0, "n" + i, ANNS);
      nodes.get(0).metadata.commit(List.of(Commands.publish("n" + i, ""))).join();
    }
    TestNodes.await("all messages have arrived", () -> heard.size() == 30);
    assertEquals(List.of(), unknown);
  }

  @Test
  public void committedPermissionsAreCopiedToZeppelin() throws Exception {
    make(0, "before", ANNS);
    Map<String, Permission> mirrored = new ConcurrentHashMap<>();
    List<Map<String, Permission>> lists = new CopyOnWriteArrayList<>();
    List<Map<String, Permission>> files = new CopyOnWriteArrayList<>();
    PermissionFollower follower =
        new PermissionFollower(
            nodes.get(1).metadata,
            nodes.get(1).servers.reconciler(),
            new LocalPermissions() {
              @Override
              public void follow(String noteId, Optional<Permission> permission) {
                if (permission.isPresent()) {
                  mirrored.put(noteId, permission.get());
                } else {
                  mirrored.remove(noteId);
                }
              }

              @Override
              public void show() {
                lists.add(Map.copyOf(mirrored));
              }

              @Override
              public void save() {
                files.add(Map.copyOf(mirrored));
              }
            });
    follower.start();
    try {
      make(0, "after", ANNS);
      permissions.get(0).change("before", p -> readers(p, "bob"));
      Map<String, Permission> wanted = Map.of("before", readers(ANNS, "bob"), "after", ANNS);
      TestNodes.await("the list follows all permissions", () -> lists.contains(wanted));
      TestNodes.await("the file has all permissions", () -> files.contains(wanted));
      remove("after");
      Map<String, Permission> left = Map.of("before", readers(ANNS, "bob"));
      TestNodes.await("the list follows the removal", () -> lists.contains(left));
      follower.close();
      assertEquals(left, files.get(files.size() - 1));
    } finally {
      follower.close();
    }
  }
}
